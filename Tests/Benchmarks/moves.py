#!/usr/bin/env python3
"""How long the dashboard takes to react to an early and to a late move in a task.

usage: moves.py [TASK]

Opens the task in a pseudo-terminal, elects a leader, and presses Space 101 times. The figures are the medians of the five
moves around the 5th, and around the 100th.
"""
import os
import select
import statistics
import sys
import tempfile
import time

import dashboard


def await_silence(terminal: int, seconds: float) -> None:
    while select.select([terminal], [], [], seconds)[0]:
        os.read(terminal, 65536)


def processor_time(child: int) -> float:
    with open(f"/proc/{child}/schedstat") as file:
        return int(file.read().split()[0]) / 1e9


def move(child: int, terminal: int) -> tuple[float, float]:
    """Returns the seconds until the screen changes, and the processor time of the whole move."""
    used, start = processor_time(child), time.monotonic()
    os.write(terminal, b" ")
    select.select([terminal], [], [])
    reaction = time.monotonic() - start
    await_silence(terminal, 0.5)
    return reaction, processor_time(child) - used


def main() -> None:
    with tempfile.TemporaryDirectory() as state:
        os.environ["XDG_STATE_HOME"] = state
        child, terminal = dashboard.start(80, 24, "lesson", sys.argv[1] if len(sys.argv) > 1 else "two-down")
        await_silence(terminal, 2)
        os.write(terminal, b"\rt")
        await_silence(terminal, 5)
        moves = [move(child, terminal) for _ in range(101)]
        dashboard.stop(child, terminal)
    for name, own in [("early", moves[1:6]), ("late", moves[-5:])]:
        reaction, cost = (1000 * statistics.median(times) for times in zip(*own))
        print(f"{name} move: {reaction:.0f} ms until the screen reacts, {cost:.0f} ms of processor time")


main()
