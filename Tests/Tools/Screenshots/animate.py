#!/usr/bin/python3
"""Turns a recording of the dashboard into a GIF. Frames that show the recording's own commands are left out.

usage: animate.py RECORDING GIF
"""
import json
import sys

from PIL import Image, ImageChops

import cells

FRAME_SECONDS, LAST_FRAME_SECONDS, COLOURS = 0.08, 2, 127

header, *changes = map(json.loads, open(sys.argv[1]))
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
        frames.append(cells.picture(screen))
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
    sys.argv[2], save_all=True, append_images=others, duration=[round(1000 * each) for each in seconds], loop=0,
    transparency=COLOURS, disposal=1, optimize=False)
