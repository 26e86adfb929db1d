#!/usr/bin/python3
"""Turns a recording of the dashboard into a GIF, with the last key that was pressed below each frame.

Frames that show the recording's own commands are left out.

usage: animate.py RECORDING PRESSES BEGAN GIF

PRESSES has a line for each key: its time, the key and its meaning, separated by tabs. BEGAN is the time at which the
recording began. Times are seconds since 1970.
"""
import json
import sys

from PIL import Image, ImageChops, ImageDraw

import cells

FRAME_SECONDS, LAST_FRAME_SECONDS, COLOURS = 0.08, 3, 127
STRIP_HEIGHT, STRIP_COLOUR, FRESH_KEY_COLOUR, FRESH_KEY_SECONDS = 48, "#2a2e38", "#ffd75f", 1


def with_key(picture: Image.Image, key: str, meaning: str, is_fresh: bool) -> Image.Image:
    """Returns the picture above a strip with a key and its meaning. A key that was just pressed is bright."""
    frame = Image.new("RGB", (picture.width, picture.height + STRIP_HEIGHT), STRIP_COLOUR)
    frame.paste(picture)
    pen = ImageDraw.Draw(frame)
    x, y, radius = picture.width // 2 - 100, picture.height + STRIP_HEIGHT // 2, 17
    colour = FRESH_KEY_COLOUR if is_fresh else cells.DARK["ink"]
    pen.rounded_rectangle((x - radius, y - radius, x + radius, y + radius), 6, colour)
    pen.text((x, y), key, cells.DARK["paper"], cells.font(is_bold=True), anchor="mm")
    pen.text((x + 2 * radius, y), meaning, colour, cells.font(is_bold=True), anchor="lm")
    return frame


recording_path, presses_path, began, gif_path = sys.argv[1:]
header, *changes = map(json.loads, open(recording_path))
rows = [line.rstrip("\n").split("\t") for line in open(presses_path)]
presses = [(float(time) - float(began), key, meaning) for time, key, meaning in rows]
screen, stream = cells.terminal(header["width"], header["height"])
frames, times = [], []
for time, _, text in changes:
    stream.feed(text)
    if any(line.startswith(":") or "recording" in line for line in screen.display):
        continue
    # The first frame is also the preview, so it shows a message with an entry.
    if not times and not any("←1 ►" in line for line in screen.display):
        continue
    if not times or time - times[-1] >= FRAME_SECONDS:
        pressed_at, key, meaning = max(press for press in presses if press[0] <= time)
        frames.append(with_key(cells.picture(screen), key, meaning, time - pressed_at < FRESH_KEY_SECONDS))
        times.append(time)

# With one palette for all frames, each frame needs only what has changed.
samples = frames[:: len(frames) // 12]
sheet = Image.new("RGB", (frames[0].width, frames[0].height * len(samples)))
for number, frame in enumerate(samples):
    sheet.paste(frame, (0, number * frame.height))
palette = sheet.quantize(COLOURS, Image.Quantize.MAXCOVERAGE)
first, *others = [frame.quantize(palette=palette, dither=Image.Dither.NONE) for frame in frames]
for before, frame, stored in zip(frames, frames[1:], others):
    stored.paste(COLOURS, mask=ImageChops.difference(before, frame).convert("L").point(lambda level: 0 if level else 255))
seconds = [later - time for time, later in zip(times, times[1:])] + [LAST_FRAME_SECONDS]
first.save(
    gif_path, save_all=True, append_images=others, duration=[round(1000 * each) for each in seconds], loop=0,
    transparency=COLOURS, disposal=1, optimize=False)
