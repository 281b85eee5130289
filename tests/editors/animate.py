"""Joins pictures into a GIF that loops: `animate.py OUTPUT PICTURE MILLISECONDS [PICTURE MILLISECONDS …]`."""

import sys

from PIL import Image

output, *frames = sys.argv[1:]
first, *others = [Image.open(path) for path in frames[::2]]
durations = [int(milliseconds) for milliseconds in frames[1::2]]
first.save(output, save_all=True, append_images=others, duration=durations, loop=0)
