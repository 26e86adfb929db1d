"""Draws the cells of a terminal as a picture, with lines and blocks that join as they do in a terminal."""
import functools

import pyte
from PIL import Image, ImageDraw, ImageFont

FONTS = "/usr/share/fonts/truetype/dejavu/"
WIDTH, HEIGHT, FONT_SIZE = 10, 20, 16
DARK = {"paper": "#16181d", "ink": "#e6e6e6"}
LIGHT = {"paper": "#ffffff", "ink": "#1a1a1a"}

# The left, top, right and bottom edge of a block, as shares of its cell.
BLOCKS = {
    "█": (0, 0, 1, 1), "▀": (0, 0, 1, .5), "▄": (0, .5, 1, 1), "▌": (0, 0, .5, 1), "▐": (.5, 0, 1, 1),
    "▘": (0, 0, .5, .5), "▝": (.5, 0, 1, .5), "▖": (0, .5, .5, 1), "▗": (.5, .5, 1, 1),
}
# The thickness of the lines to the left, top, right and bottom of a cell's centre.
LINES = {
    "─": "1010", "│": "0101",  "╭": "0011", "╮": "1001",
    "╰": "0110", "╯": "1100", "━": "3030", "┃": "0303", "┫": "3303",
}
BRAILLE_DOTS = [(0, 0), (0, 1), (0, 2), (1, 0), (1, 1), (1, 2), (0, 3), (1, 3)]


def terminal(columns, rows):
    """Returns an empty screen, and the stream that writes to it."""
    screen = pyte.Screen(columns, rows)
    return screen, pyte.Stream(screen)


@functools.cache
def font(is_bold):
    return ImageFont.truetype(FONTS + ("DejaVuSansMono-Bold.ttf" if is_bold else "DejaVuSansMono.ttf"), FONT_SIZE)


@functools.cache
def tile(text, ink, paper, is_bold, is_underlined):
    image = Image.new("RGB", (WIDTH, HEIGHT), paper)
    pen = ImageDraw.Draw(image)
    if text in BLOCKS:
        left, top, right, bottom = BLOCKS[text]
        pen.rectangle((left * WIDTH, top * HEIGHT, right * WIDTH - 1, bottom * HEIGHT - 1), ink)
    elif text in LINES:
        x, y = WIDTH // 2, HEIGHT // 2
        for thickness, end in zip(map(int, LINES[text]), [(0, y), (x, 0), (WIDTH, y), (x, HEIGHT)]):
            if thickness:
                pen.line([(x, y), end], ink, thickness)
    elif "\u2800" <= text <= "\u28ff":
        for bit, (column, row) in enumerate(BRAILLE_DOTS):
            if ord(text) >> bit & 1:
                pen.rectangle((2 + 5 * column, 1 + 5 * row, 3 + 5 * column, 2 + 5 * row), ink)
    else:
        pen.text((0, 0), text, ink, font(is_bold))
    if is_underlined:
        pen.line([(0, HEIGHT - 2), (WIDTH, HEIGHT - 2)], ink)
    return image


def picture(screen, colours=DARK, margin=8):
    def colour(name, default):
        return default if name == "default" else "#" + name if len(name) == 6 and name != "yellow" else name

    size = (screen.columns * WIDTH + 2 * margin, screen.lines * HEIGHT + 2 * margin)
    image = Image.new("RGB", size, colours["paper"])
    for row in range(screen.lines):
        for column, cell in screen.buffer[row].items():
            ink, paper = colour(cell.fg, colours["ink"]), colour(cell.bg, colours["paper"])
            if cell.reverse:
                ink, paper = paper, ink
            place = (margin + column * WIDTH, margin + row * HEIGHT)
            image.paste(tile(cell.data, ink, paper, cell.bold, cell.underscore), place)
    return image
