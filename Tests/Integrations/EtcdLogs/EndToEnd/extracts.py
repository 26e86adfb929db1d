#!/usr/bin/env python3
"""Checks that the answer to an extract of recorded logs says nothing that the whole logs refute.

People paste a few lines of one or two members, often after grep. An extract may prove less than the whole, but nothing else.
This script reads the members' leaders from the whole logs itself, and checks who wrote each line that an answer names.

usage: extracts.py BINARY COUNT SET...
"""
import glob
import gzip
import json
import os
import random
import re
import subprocess
import sys
import tempfile
from datetime import datetime

binary, count, sets = sys.argv[1], int(sys.argv[2]), sys.argv[3:]
# Raft's lines of 3.4 have whole seconds, and so has the answer.
TOLERANCE = 2
FILTERS = {"": "", "leader": "leader", "raft": "raft", "warnings": r'"warn"| [WE] \| |elected|changed leader'}
# A cause, and one that says the same with less detail.
VAGUER = {"planned stop": "transfer", "leader removed": "transfer"}


def seconds(text):
    found = re.search(r"(\d{4})[-/](\d\d)[-/](\d\d)[T ](\d\d):(\d\d):(\d\d)(\.\d+)?", text)
    return found and datetime(*map(int, found.groups()[:6])).timestamp() + float(found[7] or 0)


class Member:
    """A member's whole log, with the time of each line, and the leader that the member had then."""

    def __init__(self, path):
        self.name = os.path.basename(path).split(".")[0]
        self.lines = (gzip.open if path.endswith(".gz") else open)(path, "rt").read().splitlines()
        text = "\n".join(self.lines)
        self.id = re.search(r"(\w+) became follower", text)[1]
        self.published = re.search(r"{Name:(\w+)|$", text)[1] or self.name
        self.times, self.leaders, time, leader = [], [], 0, None
        for line in self.lines:
            time = seconds(line) or time
            if found := re.search(r"(?:elected leader|changed leader from \w+ to) (\w+) at term", line):
                leader = found[1]
            elif re.search("lost leader|newRaft", line):
                leader = None
            self.times.append(time)
            self.leaders.append(leader)

    def leaders_near(self, index):
        """Raft writes a change of the leader a few lines after its cause."""
        near = range(index, min(index + 8, len(self.lines)))
        return {self.leaders[other] for other in near if self.times[other] - self.times[index] <= 1}


def ask(paths):
    output = subprocess.run([binary, "why", "--json", *paths], capture_output=True, text=True).stdout
    return [json.loads(line) for line in output.splitlines()]


def with_ids(answer, members):
    text = json.dumps(answer)
    for member in members:
        text = re.sub(rf"\b({member.name}|{member.published})\b", member.id, text)
    return json.loads(re.sub(r"the writer of all\.log(:\d+)?", "all", text))


def false_elections(answer, whole):
    for election in answer["elections"]:
        true = next((other for other in whole["elections"] if other["term"] == election["term"]), None)
        if not true:
            yield f"an election of term {election['term']}"
            continue
        # An extract may lack the leaders in between.
        earlier = [other["from"] for other in whole["elections"] if other["term"] <= election["term"]]
        if election["to"] != true["to"] or election["from"] not in earlier:
            yield f"the leaders {election['from']} and {election['to']}"
        # Several explanations claim nothing. A single one rests on a line that states it.
        causes = ["unknown", VAGUER.get(true["cause"]), *(fit["cause"] for fit in true["fits"])]
        if not election.get("partial") and election["cause"] not in causes:
            yield f"the cause {election['cause']}, not {true['cause']}"


def false_lines(paths, members, origins):
    """Checks each sentence that a member wrote something. `origins` has the member and its line for each place."""
    answer = subprocess.run([binary, "why", *paths], capture_output=True, text=True).stdout
    for time, writer, file, number in re.findall(r"(?m)^- (?:\S+ )??([\d:]{8}) (?:UTC )?(\w+) .*\(`(\S+):(\d+)`", answer):
        member, index = origins[file, int(number)]
        named = [other for other in members if writer in (other.name, other.published, other.id)]
        if named and named != [member]:
            yield f"that {writer} wrote a line of {member.name}"
        if time not in member.lines[index]:
            yield f"the time {time} for line {index + 1} of {member.name}"


def false_names(answer, members):
    known = set(re.findall(r"\b[0-9a-f]{15,16}\b", "\n".join(line for member in members for line in member.lines)))
    state = answer["state"]
    names = [event["member"] for event in answer["events"]] + [silent["member"] for silent in state["silent"]]
    for name in set(names + [state.get("leader", "all")]) - known - {"all", "a member"}:
        yield f"a member {name}"


def false_state(state, whole, members, ends):
    """`ends` has the last line of each member in the extract."""
    known = set().union(*(member.leaders_near(end) for member, end in ends.items()))
    if state["leadership"] == "leader":
        has_ended = state["stopped"] or "leaderSilentSince" in state
        if state["leader"] not in known and not has_ended and state["leader"] != "all":
            yield "a leader that no member has"
        elections = [election for election in whole["elections"] if election["term"] == state.get("term")]
        if elections and "leaderSince" in state:
            if abs(seconds(state["leaderSince"]) - seconds(elections[0]["time"])) > TOLERANCE:
                yield "another time of the election"
    if state["leadership"] == "no leader":
        if None not in known and not state["stopped"]:
            yield "no leader, though the members have one"
        end = max(member.times[index] for member, index in ends.items())
        if state["noLeaderProven"] and is_led(members, end - TOLERANCE, end + TOLERANCE):
            yield "no leader in the whole cluster"


def is_led(members, start, end):
    """Whether a majority has followed one running leader all this time."""
    views = []
    for member in members:
        indices = [index for index, time in enumerate(member.times) if time <= end]
        first = max([0] + [index for index in indices if member.times[index] <= start])
        leaders = {member.leaders[index] for index in indices[first:]}
        if len(leaders) == 1 and member.times[-1] >= end:
            views.append(leaders.pop())
    return any(leader and views.count(leader) > len(members) / 2 for leader in views)


def draw_extract(draw, members):
    """Returns a filter's name, and the numbers of the lines of each member. They lie around the same moment."""
    chosen = draw.sample(members, draw.choice([1, 1, draw.randint(1, len(members))]))
    name = draw.choice(["", "", *FILTERS])
    moment = draw.choice(chosen[0].times[len(chosen[0].times) // 3 :])
    extract = {}
    for member in chosen:
        places = [index for index, line in enumerate(member.lines) if re.search(FILTERS[name], line)]
        size = draw.choice([5, 8, 12, 20, 40])
        start = max(0, sum(member.times[index] < moment for index in places) - draw.randrange(size))
        if places[start:]:
            extract[member] = places[start : start + size]
    return name, extract


def has_seams(extract):
    """Whether the time goes back between the members' lines. Otherwise, nothing tells whose they are in one file."""
    spans = [(member.times[places[0]], member.times[places[-1]]) for member, places in extract.items()]
    return all(start < end - TOLERANCE for (_, end), (start, _) in zip(spans, spans[1:]))


def check(path, folder):
    paths = sorted(glob.glob(f"{path}/*.log*"))
    members = [Member(path) for path in paths]
    whole = with_ids(ask(paths)[0], members)
    failures = 0
    for seed in range(count):
        draw = random.Random(f"{os.path.basename(path)} {seed}")
        name, extract = draw_extract(draw, members)
        is_joined = seed % 2 == 1 and has_seams(extract)
        files, origins = {}, {}
        for member, places in extract.items():
            file = f"{folder}/{'all' if is_joined else member.name}.log"
            for index in places:
                files.setdefault(file, []).append(member.lines[index] + "\n")
                origins[os.path.basename(file), len(files[file])] = member, index
        for file, lines in files.items():
            if seed % 3 == 0:
                # The mouse has missed the beginning and the end.
                lines[0] = lines[0][draw.randrange(len(lines[0])) :]
                lines[-1] = lines[-1][: draw.randrange(len(lines[-1]))]
            with open(file, "w") as output:
                output.writelines(lines)
        for answer in with_ids(ask(files), members):
            claims = [*false_elections(answer, whole), *false_lines(files, members, origins)]
            claims += false_names(answer, members)
            if name != "warnings" and seed % 3:
                ends = {member: places[-1] for member, places in extract.items()}
                claims += false_state(answer["state"], whole, members, ends)
            lines = " ".join(f"{member.name}:{places[0] + 1}-{places[-1] + 1}" for member, places in extract.items())
            for claim in claims:
                print(f"FAILED: {path} {lines}{' in one file' * is_joined}, filter '{name}', seed {seed}: the answer claims {claim}")
            failures += len(claims)
    if not failures:
        print(f"ok: {count} extracts of {path}")
    return failures


with tempfile.TemporaryDirectory() as folder:
    sys.exit(1 if sum(check(path, folder) for path in sets) else 0)
