#!/usr/bin/env python3
"""Writes the logs of three members again, in a form drawn with a seed: as journals, containers, collectors and people save them.

usage: forms.py SEED SOURCE TARGET
"""
import csv
import gzip
import io
import json
import os
import random
import re
import sys
from datetime import datetime

seed, source, target = sys.argv[1], sys.argv[2], sys.argv[3]
draw = random.Random(seed)


def lines(path):
    """The lines with their times. Lines without one have that of the line before."""
    time, result = datetime(2026, 1, 2), []
    for line in gzip.open(path, "rt").read().splitlines():
        found = re.search(r"(\d{4})[-/](\d\d)[-/](\d\d)[T ](\d\d):(\d\d):(\d\d)(\.\d{1,6})?", line)
        if found:
            parts = [int(part) for part in found.groups()[:6]]
            time = datetime(*parts, int(float(found[7] or 0) * 1e6))
        result.append((time, line))
    return result


# Each layer stands around the one before it.
def journal(member, number, time, text):
    return f"{time:%b %d %H:%M:%S} {member} etcd[{member_process[member]}]: {text}"


def syslog(member, number, time, text):
    return f"<30>1 {time.isoformat()}Z {member} etcd {member_process[member]} - - {text}"


def container(member, number, time, text):
    return f"{time.isoformat(timespec='microseconds')}Z stderr F {text}"


def pod(member, number, time, text):
    return f"[pod/etcd-{member}/etcd] {text}"


def compose(member, number, time, text):
    return f"\x1b[3{draw.randint(1, 6)}m{member}  |\x1b[0m {text}"


def found(member, number, time, text):
    return f"{member}.log:{number}:{text}"


def collector(member, number, time, text):
    fields = [("message", text), ("time", time.isoformat(timespec="microseconds") + "Z"), ("hostname", member)]
    return json.dumps(dict(sorted(fields, key=lambda field: (field[0] + str(seed))[::-1])))


def table(member, number, time, text):
    row = io.StringIO()
    csv.writer(row).writerow([time.isoformat(timespec="microseconds") + "Z", member, text])
    return row.getvalue().rstrip("\r\n")


def quoted(member, number, time, text):
    return draw.choice(["> ", "    ", "\t", "| "]) + text


named = [journal, syslog, pod, compose, found, collector, table]
member_process = {name: draw.randint(100, 30_000) for name in ("n1", "n2", "n3")}
layers = draw.choice([[], [container], [draw.choice(named)], [container, draw.choice(named)], [draw.choice(named), quoted]])
logs = {}
for name in sorted(os.listdir(source)):
    member = name.split(".")[0]
    logs[member] = []
    for number, (time, text) in enumerate(lines(f"{source}/{name}"), 1):
        for layer in layers:
            text = layer(member, number, time, text)
        logs[member].append((time, text))

os.makedirs(target, exist_ok=True)
is_together = any(layer in named for layer in layers) and draw.random() < 0.5
files = {"current": sorted((line for log in logs.values() for line in log), key=lambda line: line[0])} if is_together else logs
is_reversed = draw.random() < 0.2
ending = draw.choice(["\n", "\r\n"])
encoding = draw.choice(["utf-8", "utf-8-sig"])
for name, log in files.items():
    text = ending.join(line for _, line in (reversed(log) if is_reversed else log)) + ending
    with open(f"{target}/{name}.log", "wb") as file:
        file.write(text.encode(encoding))
print(" ".join(layer.__name__ for layer in layers) or "plain", "together" * is_together, "reversed" * is_reversed, encoding)
