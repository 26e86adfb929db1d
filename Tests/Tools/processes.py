#!/usr/bin/env python3
"""Runs the Swift tests in several processes, each with one test at a time. A crash names its test, and the tests after it
run in a new process. No test runs twice. The long tests are left out, unless RAFT_TUI_ALL_TESTS is 1."""

import argparse
import contextlib
import json
import os
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor

# Suites that start first. With the long tests, they take so long that each test gets a process.
SLOW = r"InTmux$|OnBoth$"
# The longest of each kind, which would otherwise end last and leave a core idle.
FIRST = r"Lesson|^(EffectRunner|RaftSimulator)Tests"
# Starting a process costs as much as several quick tests. So of the quick tests, only this module's are split by suite.
LARGEST = "ProgramTests."
PASSED = re.compile("^✔ Test (?!run ).* passed after .*\n".encode(), re.MULTILINE)
RUNS_ALL = os.environ.get("RAFT_TUI_ALL_TESTS") == "1"
EVENT_OPTIONS = ["--event-stream-version", "0", "--event-stream-output-path"]


def batches(tests, by_module):
    """Returns the tests of each process, by the beginning that their names share."""
    found = {}
    for test in sorted(tests, key=lambda test: (not is_slow(test), not re.search(FIRST, test))):
        is_alone = RUNS_ALL and is_slow(test)
        shares_module = by_module or not (RUNS_ALL or test.startswith(LARGEST))
        if shares_module:
            start = test.split(".")[0] + "."
        else:
            start = test if is_alone else test.split("/")[0] + "/"
        found.setdefault(start, []).append(test)
    return found


def is_slow(test):
    return re.search(SLOW, test.split("/")[0]) is not None


def run(command, start, tests, skipped):
    """Runs the tests whose names begin with `start`. Returns whether they passed, their output, and how many were
    left out."""
    waiting, has_passed, output, left_out = set(tests), True, "", 0
    is_alone = len(tests) == 1 and not skipped
    while waiting:
        status, text, seen, kinds = run_once(command, start, skipped, is_alone)
        begun, ended = seen["testStarted"] & waiting, seen["testEnded"] & waiting
        # When all tests must run, one that is left out counts as lost.
        if not RUNS_ALL:
            left_out += len(waiting & seen["testSkipped"])
            waiting -= seen["testSkipped"]
        has_ended = "runEnded" in kinds
        is_clean = has_ended and "issueRecorded" not in kinds
        output += text
        has_passed = has_passed and status == 0 and is_clean and ended == waiting
        end = f"signal {-status}" if status < 0 else f"status {status}"
        # Without progress, another process would end in the same way.
        lost = begun - ended if begun else waiting
        for test in sorted(lost):
            output += f'\n✘ Test "{test}" failed after its process had ended with {end}.\n'
        if not lost and (status not in (0, 1) or not has_ended):
            output += f'\n✘ Test "{start}" failed after a test was over: its process ended with {end}.\n'
        waiting -= begun | lost
        skipped = skipped + ["^" + re.escape(test) for test in begun]
    return has_passed, output, left_out


def run_once(command, start, skipped, is_alone):
    """Returns the exit status and the output of one process, the tests that have begun, ended or were left out in it,
    and the kinds of its events."""
    with tempfile.NamedTemporaryFile("r") as events, tempfile.NamedTemporaryFile() as output:
        words = command + ["--filter", "^" + re.escape(start)]
        words += EVENT_OPTIONS + [events.name]
        words += [word for pattern in skipped for word in ("--skip", pattern)] + ([] if is_alone else ["--no-parallel"])
        process = subprocess.Popen(words, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        text = follow(process, output.name)
        seen = {"testStarted": set(), "testEnded": set(), "testSkipped": set()}
        kinds = set()
        for line in events:
            event = json.loads(line)["payload"] if line.endswith("\n") else {}
            kinds.add(event.get("kind"))
            if event.get("kind") in seen:
                # The name ends with the place in the source. The list has that only where two names are equal.
                seen[event["kind"]].update([event["testID"], event["testID"].rpartition("/")[0]])
        return process.returncode, text, seen, kinds


def follow(process: subprocess.Popen, path: str) -> str:
    """Waits for a process, and prints each test when it has passed. Returns the rest of the output in the file `path`."""
    rest = b""
    with open(path, "rb") as output:
        while process.returncode is None:
            with contextlib.suppress(subprocess.TimeoutExpired):
                process.wait(timeout=1)
            rest += output.read()
            print(b"".join(PASSED.findall(rest)).decode(errors="replace"), end="", flush=True)
            rest = PASSED.sub(b"", rest)
    return rest.decode(errors="replace")


def list_tests(command: list[str]) -> dict[str, str]:
    """Returns the name of each test, with its sentence and its file."""
    with tempfile.NamedTemporaryFile("r") as events:
        names = subprocess.check_output(command + ["--list-tests"] + EVENT_OPTIONS + [events.name], text=True).split()
        texts = {}
        for line in events:
            test = json.loads(line)["payload"]
            if test.get("kind") == "function":
                name, _, place = test["id"].rpartition("/")
                texts[test["id"]] = texts[name] = test.get("displayName", "") + "\n" + place.partition(":")[0]
    return {name: texts.get(name, "") for name in names}


def mentions(text: str, wanted: str) -> bool:
    """Returns whether a text has one of the alternatives in `wanted`, in any case."""
    return not wanted or any(part.lower() in text.lower() for part in wanted.split("|") if part)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--jobs", type=int, default=1, help="processes at the same time")
    parser.add_argument("--by-module", action="store_true", help="a process for each module, instead of each suite")
    parser.add_argument("--filter", default="", help="only the suites that match")
    parser.add_argument("--skip", help="without the suites that match")
    parser.add_argument("--only", default="", help="only the tests with this text in their name, sentence or file")
    parser.add_argument("--dry-run", action="store_true", help="only check that some test is chosen")
    parser.add_argument("command", nargs="+", help="the program with the tests")
    options = parser.parse_args()
    names = list_tests(options.command)
    suites = {name: name.split("/")[0] for name in names}
    tests = [
        name for name, suite in suites.items()
        if re.search(options.filter, suite) and not (options.skip and re.search(options.skip, suite))]
    # Before Python 3.13, argparse turns the value -- into an empty list.
    wanted = "--" if options.only == [] else options.only
    matches = {name for name, text in names.items() if mentions(name + "\n" + text, wanted)}
    if not matches:
        sys.exit(f"no test has '{wanted}' in its file name, suite, function or sentence: change FILTER or MODULE")
    tests = [name for name in tests if name in matches]
    if not tests:
        sys.exit(f"this run leaves out all tests with '{wanted}': make test-long runs the longest ones")
    if options.dry_run:
        return
    chosen_suites = {suites[name] for name in tests}

    def run_and_print(batch):
        others = [name for name in names if name.startswith(batch[0]) and name not in batch[1]]
        skipped = {name if suites[name] in chosen_suites else suites[name] + "/" for name in others}
        has_passed, output, left_out = run(options.command, *batch, ["^" + re.escape(start) for start in skipped])
        print(re.sub(r"(?m)^(. Test run |➜ |↳ Testing Library|↳ Target Platform).*\n", "", output), end="", flush=True)
        return has_passed, left_out

    with ThreadPoolExecutor(options.jobs) as pool:
        results = list(pool.map(run_and_print, batches(tests, options.by_module).items()))
    left_out = sum(count for _, count in results)
    count = len(tests) - left_out
    print(f"Test run with {count} {'test' if count == 1 else 'tests'} ended, and {left_out} left out.")
    sys.exit(0 if all(has_passed for has_passed, _ in results) else 1)


if __name__ == "__main__":
    main()
