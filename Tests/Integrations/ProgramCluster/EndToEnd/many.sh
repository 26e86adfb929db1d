#!/usr/bin/env bash
# Counts what the exam says about the nodes beside this: each wrong one N times, and the correct ones 10 N times. Several
# exams run at once, so the machine is busy.
#
# usage: many.sh BINARY N [EXAMS AT ONCE]
set -uo pipefail
BINARY=$(realpath "$1")
export BINARY
cd "${0%/*}" || exit
TMPDIR=$(mktemp -d)
export TMPDIR
trap 'rm -rf "$TMPDIR"' EXIT
mistakes='no-retry restless old-leader no-step-down late-term stale-replies lost-vote longest-log blind-heartbeat cut-always
    match-by-length old-term-commit old-copies commit-unbounded early-answer old-clients followers two-crashes forgetful second-vote'

# Prints the name of a wrong node, and the verdict on it.
wrong() { MISTAKE=$1 "$BINARY" exam 'python3 raft.py' --only "$1" 2>&1 | head -n 1 | sed -E 's/ (BROKEN|suspected|held|not reached).*/ \1/'; }

# Prints the lines about a correct node that aren't "held", or one line.
correct() { "$BINARY" exam "$1" 2>&1 | grep -v 'held$' || echo "$1 held"; }

export -f wrong correct
for _ in $(seq "$2"); do
    for mistake in $mistakes; do echo "wrong $mistake"; done
    for _ in 1 2 3 4 5; do echo "correct 'python3 raft.py'"; echo "correct 'node raft.js'"; done
done | xargs -P "${3:-4}" -d '\n' -n 1 bash -c | sort | uniq -c
