#!/usr/bin/env python3
"""Runs a benchmark several times, and prints its lines with the median and the range in the place of each number.

usage: rounds.py ROUNDS COMMAND...

For example, "reopen in 260 ms" becomes "reopen in 281 (260–350) ms". A number that never changes stays as it is. If a
line's words differ between the rounds, all its versions are printed.
"""
import itertools
import re
import statistics
import subprocess
import sys

NUMBER = r"(\d+(?:\.\d+)?)"


def median_and_range(values: list[float], decimals: int) -> str:
    middle, lowest, highest = (f"{value:,.{decimals}f}" for value in (statistics.median(values), min(values), max(values)))
    return f"{middle} ({lowest}–{highest})"


def summary(versions: tuple[str, ...]) -> str:
    """Returns one line for its versions from all rounds."""
    # Words and numbers take turns in each of these lists.
    pieces = [re.split(NUMBER, line) for line in versions]
    if len({tuple(line[::2]) for line in pieces}) > 1:
        return "\n".join(versions)
    text = ""
    for column in zip(*pieces):
        decimals = max(len(piece.partition(".")[2]) for piece in column)
        text += column[0] if len(set(column)) == 1 else median_and_range([float(piece) for piece in column], decimals)
    return text


if __name__ == "__main__":
    if len(sys.argv) < 3 or not sys.argv[1].isdigit():
        sys.exit(__doc__)
    outputs = [subprocess.check_output(sys.argv[2:], text=True).splitlines() for _ in range(int(sys.argv[1]))]
    for lines in itertools.zip_longest(*outputs, fillvalue=""):
        print(summary(lines))
