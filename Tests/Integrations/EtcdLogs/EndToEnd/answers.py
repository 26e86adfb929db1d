#!/usr/bin/env python3
"""Compares whole answers with the stored ones: those for the recorded logs in Answers, and those in pastes.txt.

A case in pastes.txt has a line `=== TITLE`, perhaps a line `why OPTIONS`, the input, a line of dashes, and the answer. In
the input, @1 is a member's ID. With UPDATE_GOLDENS=1, the answers are written instead.

usage: answers.py BINARY SET...
"""
import difflib
import os
import subprocess
import sys
from pathlib import Path

binary, sets = sys.argv[1], sys.argv[2:]


def ask(*arguments, text=None):
    return subprocess.run([binary, "why", *arguments], input=text, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT).stdout


def answered(case):
    question = case.split("\n----\n")[0]
    lines = question.split("\n")[1:]
    options = lines.pop(0).split()[1:] if lines[0].startswith("why ") else []
    answer = ask(*options, "-", text="\n".join(lines).replace("@", "abcdef0") + "\n")
    return f"=== {question}\n----\n{answer.replace('abcdef0', '@')}\n"


def is_stored(path, text):
    if os.environ.get("UPDATE_GOLDENS"):
        path.write_text(text)
    difference = list(difflib.unified_diff(path.read_text().splitlines(), text.splitlines(), lineterm=""))
    print("\n".join([f"FAILED: {path}", *difference]) if difference else f"ok: {path}")
    return not difference


results = [is_stored(Path("Answers", f"{Path(name).name}.md"), ask(name)) for name in sets]
pastes = Path("pastes.txt")
results.append(is_stored(pastes, "".join(map(answered, ("\n" + pastes.read_text()).split("\n=== ")[1:]))))
sys.exit(0 if all(results) else 1)
