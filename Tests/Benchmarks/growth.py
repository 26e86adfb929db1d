#!/usr/bin/env python3
"""Times the subcommands that read a file, and the dashboard's views, on a usual input and on ten times as much.

usage: growth.py PROGRAM VIEWS-BENCHMARK [WORD]

Prints a table in Markdown, with only the rows that have the word. Exits with status 1 if a figure grows more than
fifteen times, or a key takes more than 100 ms.
"""
import argparse
import json
import os
import random
import resource
import signal
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from datetime import datetime, timedelta
from pathlib import Path
from typing import NamedTuple

import dashboard

GROWTH_MAX = 15
KEY_MILLISECONDS_MAX = 100
# The subcommands that open a dashboard, each with a word that shows when it is ready.
WORDS_ON_SCREEN = {"play": "Finished", "replay": "FROZEN"}


class Cost(NamedTuple):
    milliseconds: float
    megabytes: float

    @staticmethod
    def of(usage: resource.struct_rusage) -> "Cost":
        bytes_in_unit = 1 if sys.platform == "darwin" else 1024
        return Cost((usage.ru_utime + usage.ru_stime) * 1e3, usage.ru_maxrss * bytes_in_unit / 1e6)


def measure(command: list[str], folder: Path) -> tuple[Cost, str]:
    """Returns the CPU time and the peak memory of a command, and its output."""
    with open(folder / "output", "w+") as output:
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        _, status, usage = os.wait4(process.pid, 0)
        output.seek(0)
        text = output.read(10_000)
    # Status 1 is a verdict, such as "not passed".
    if os.waitstatus_to_exitcode(status) not in (0, 1):
        sys.exit(f"{' '.join(command)} has failed: {text}")
    return Cost.of(usage), text


def measure_opening(arguments: list[str], word: str) -> Cost:
    """Returns the cost of opening a dashboard, until the word is on its screen."""
    child, terminal = dashboard.start(120, 40, *arguments)
    output = b""
    while word.encode() not in output:
        output = output[-100:] + os.read(terminal, 65536)
    os.kill(child, signal.SIGKILL)
    os.close(terminal)
    return Cost.of(os.wait4(child, 0)[2])


class Inputs:
    """Writes files into a folder. Each method returns the arguments with which the program reads them."""

    def __init__(self, program: str, folder: Path) -> None:
        self.program, self.folder, self.draw = program, folder, random.Random(1)

    def write(self, name: str, lines: list[str]) -> str:
        path = self.folder / name
        path.parent.mkdir(exist_ok=True)
        path.write_text("\n".join(lines) + "\n")
        return str(path)

    def run(self, lines: list[str], *options: str) -> None:
        subprocess.run([self.program, "run", self.write("setup.raft", lines), *options], check=True, stdout=subprocess.DEVNULL)

    def writes(self, count: int) -> list[str]:
        return ["cluster 5", "timeout 1", "wait leader"] + [
            f"set k{self.draw.randrange(count)} {n} as c{self.draw.randrange(count)}" for n in range(count)]

    def script(self, count: int) -> list[str]:
        lines = self.writes(count)
        lines.insert(3, "when entry never = 1 on any do kill 1")
        return ["run", "--simulated", self.write("s.raft", lines + ["wait converged", "expect linearizable"])]

    def homework(self, count: int) -> list[str]:
        self.write("class/Student.raft", self.writes(count))
        return ["grade", "two-down", str(self.folder / "class"), "--to", str(self.folder / "to")]

    def lesson(self, count: int) -> list[str]:
        steps = [line for n in range(1, count) for line in (f"set k{n} {n}", f'say "This is write {n}."')]
        path = self.write("s.raft", self.writes(0) + steps + [f'say "{WORDS_ON_SCREEN["play"]}"'])
        return ["play", path, "--simulated", "--step", str(count)]

    def class_folder(self, count: int) -> list[str]:
        for number in range(count):
            self.write(f"class/Student {number}.raft", ["wait leader", "kill 4 5", f"set x 1 # {number}"])
        students = self.write("list.csv", ["Name,ID"] + [f"Student {number},{1000 + number}" for number in range(count)])
        return ["grade", "two-down", str(self.folder / "class"), "--students", students, "--to", str(self.folder / "to")]

    def trace(self, seconds: int) -> str:
        path = str(self.folder / "trace")
        lines = ["cluster 5", "latency 10ms..14ms", "wait leader", "load 40/s", "chaos on", f"sleep {seconds}s"]
        self.run(lines, "--simulated", "--trace", path)
        return path

    def check(self, seconds: int) -> list[str]:
        return ["check", self.trace(seconds)]

    def replay(self, seconds: int) -> list[str]:
        return ["replay", self.trace(seconds)]

    def plain_replay(self, seconds: int) -> list[str]:
        return self.replay(seconds) + ["--plain"]

    def etcd_logs(self, count: int) -> list[str]:
        members = [letter * 16 for letter in "abc"]
        logs: dict[str, list[str]] = {member: [] for member in members}
        time, leader = datetime(2026, 1, 1), members[0]
        for term in range(2, count + 2):
            time += timedelta(seconds=self.draw.uniform(3, 30))
            old, leader = leader, self.draw.choice(members)
            for member in members:
                messages = [f"{member} became follower at term {term}", f"raft.node: {member} lost leader {old} at term {term}",
                            f"raft.node: {member} elected leader {leader} at term {term}"]
                for step, message in enumerate(messages):
                    stamp = (time + timedelta(milliseconds=300 * step)).isoformat(timespec="milliseconds") + "Z"
                    line = {"level": "info", "ts": stamp, "logger": "raft", "caller": "etcdserver/zap_raft.go:77", "msg": message}
                    logs[member].append(json.dumps(line, separators=(",", ":")))
        return ["why"] + [self.write(f"{member[0]}.log", lines) for member, lines in logs.items()]

    def disk(self, count: int) -> str:
        lines = ["cluster 1", "wait leader", "option snapshot-every off", "load 20000/s", f"wait commit 1 >= {count}"]
        self.run(lines, "--data-dir", str(self.folder / "disks"))
        return str(self.folder / "disks/n1")

    def log(self, count: int) -> list[str]:
        return ["log", self.disk(count)]

    def salvage(self, count: int) -> list[str]:
        return ["salvage", "--force", self.disk(count)]


# The subcommand, the unit of its input, the usual amount, and the method that writes the input.
SUBCOMMANDS: list[tuple[str, str, int, Callable[[Inputs, int], list[str]]]] = [
    ("run", "writes", 500, Inputs.script),
    ("play", "steps, opened at the last", 20, Inputs.lesson),
    ("grade", "writes in a script that fails", 100, Inputs.homework),
    ("grade", "students", 50, Inputs.class_folder),
    ("check", "seconds of traffic", 30, Inputs.check),
    ("replay", "seconds of traffic", 30, Inputs.replay),
    ("replay --plain", "seconds of traffic", 30, Inputs.plain_replay),
    ("why", "elections", 400, Inputs.etcd_logs),
    ("log", "entries", 5_000, Inputs.log),
    ("salvage", "entries", 5_000, Inputs.salvage),
]
# The argument of the views' benchmark, its unit, and the usual amount.
USES = [("traffic", "minutes of traffic", 6), ("idle", "idle minutes", 6), ("keys", "keys in the store", 10_000)]


class Row(NamedTuple):
    what: str
    input: str
    usual: Cost
    large: Cost
    is_key: bool = False

    @property
    def growths(self) -> list[float]:
        return [large / usual for usual, large in zip(self.usual, self.large)]

    @property
    def is_too_slow(self) -> bool:
        return max(self.growths) > GROWTH_MAX or self.is_key and self.large.milliseconds > KEY_MILLISECONDS_MAX

    def __str__(self) -> str:
        cells = [f"{usual:,.0f} → {large:,.0f} (×{large / usual:.1f})" for usual, large in zip(self.usual, self.large)]
        return f"| {self.what} | {self.input} | {' | '.join(cells)} |"


def subcommand_rows(program: str, word: str) -> Iterator[Row]:
    for name, unit, usual, write in SUBCOMMANDS:
        if word not in f"{name} {unit}":
            continue
        costs = []
        for amount in usual, 10 * usual:
            with tempfile.TemporaryDirectory() as folder:
                os.environ.update(XDG_STATE_HOME=folder)
                arguments = write(Inputs(program, Path(folder)), amount)
                if name in WORDS_ON_SCREEN:
                    costs.append(measure_opening(arguments, WORDS_ON_SCREEN[name]))
                else:
                    costs.append(measure([program] + arguments, Path(folder))[0])
        yield Row(f"`{name}`", f"{usual:,} {unit}", *costs)


def view_rows(benchmark: str, word: str) -> Iterator[Row]:
    """Has a row for each use, with the view whose slowest key takes longest."""
    for use, unit, usual in USES:
        if word not in f"views {unit}":
            continue
        costs = []
        for amount in usual, 10 * usual:
            with tempfile.TemporaryDirectory() as folder:
                cost, output = measure([benchmark, use, str(amount)], Path(folder))
            view, _, milliseconds = max((line.split("\t") for line in output.splitlines()), key=lambda row: float(row[2]))
            costs.append(Cost(float(milliseconds), cost.megabytes))
        yield Row(f"the slowest key of any view ({view})", f"{usual:,} {unit}", *costs, is_key=True)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("views")
    parser.add_argument("word", nargs="?", default="")
    options = parser.parse_args()
    dashboard.BINARY = options.program
    print("| what | usual input | CPU time in ms | memory in MB |\n| --- | --- | --- | --- |")
    misses = []
    for rows in subcommand_rows(options.program, options.word), view_rows(options.views, options.word):
        for row in rows:
            print(row, flush=True)
            misses += [f"{row.what} with {row.input}"] if row.is_too_slow else []
    sys.exit(f"too slow: {'; '.join(misses)}" if misses else 0)
