#!/usr/bin/env bash
# Examines the nodes beside this.
#
# usage: run.sh BINARY          the clock, the lessons, and each wrong node in its own scenario, in one of four forms
#        run.sh BINARY exams    whole exams of correct nodes
#
# The nodes run in simulated time, so a verdict depends on the seed alone. SEED names another one. The checks in real
# time hold on a machine of any speed. many.sh counts the verdicts in real time.
# shellcheck disable=SC2329 # The checks are passed by name to the function that runs them.
set -uo pipefail
binary=$(realpath "$1")
cd "${0%/*}" || exit
TMPDIR=$(mktemp -d)
export TMPDIR
trap 'rm -rf "$TMPDIR"' EXIT
# A version manager's python3 is a script, which is slow to start.
python="'$(python3 -c 'import sys; print(sys.executable)')' -S raft.py"
simulated=(--simulated --seed "${SEED:-1}")
failures=0

# report NAME COMMAND...: runs a command, and prints its output if it fails.
report() {
    local name=$1 output
    shift
    if output=$("$@" 2>&1); then
        echo "ok: $name"
    else
        printf 'FAILED: %s\n%s\n' "$name" "$output"
        failures=1
    fi
}

# says VERDICT SCENARIO COMMAND: the exam says this about a node. Only held has the status 0.
says() {
    local output status=0 wanted
    case $1 in held) wanted=0 ;; BROKEN) wanted=1 ;; *) wanted=3 ;; esac
    output=$("$binary" exam "$3" --only "$2" "${simulated[@]}" 2>&1) || status=$?
    echo "$output"
    grep -q "^$2 *$1" <<<"$output" && [ "$status" = "$wanted" ]
}

# holds COMMAND: every scenario of a whole exam holds.
holds() {
    "$binary" exam "$1" --random 1 "${simulated[@]}" | tee "$TMPDIR/exam" &&
        [ "$(grep -c ' held$' "$TMPDIR/exam")" = $(($(printf '%s\n' ../../../../Sources/Teaching/Exam/Mistakes/* | wc -l) + 1)) ]
}

# The same seed gives the same trace, and another seed another one.
repeats() {
    local run
    for run in 7a 7b 8a; do
        "$binary" run --on "$python" --simulated --seed "${run%?}" --trace "$TMPDIR/$run" failover.raft || return
    done
    cmp "$TMPDIR/7a" "$TMPDIR/7b" && ! cmp "$TMPDIR/7a" "$TMPDIR/8a"
}

# A node that refuses what it doesn't know ends a run in simulated time at once.
lacks_ticks() {
    local answer='{"src":"n1","dest":"c0","body":{"type":"error","code":10,"in_reply_to":0}}'
    echo "while read -r line; do echo '$answer'; done" >"$TMPDIR/node"
    "$binary" run --on "sh $TMPDIR/node" --simulated failover.raft >"$TMPDIR/refusal" 2>&1
    cat "$TMPDIR/refusal"
    grep -q 'has refused a tick' "$TMPDIR/refusal"
}

# A verdict is reused only with --unchanged. The program changes here without a change to any of its files.
reuses() {
    local exam=("$binary" exam "$python" --only second-vote --to "$TMPDIR/results" --json "${simulated[@]}")
    "${exam[@]}" | grep '"verdict":"held","version":"[0-9a-f]' &&
        MISTAKE=second-vote "${exam[@]}" --unchanged | grep '"verdict":"held"' &&
        grep '"verdict":"broken"' <(MISTAKE=second-vote "${exam[@]}")
}

# An interrupted exam names --unchanged, and warns if that would reuse the verdicts of an exam before it.
interrupted() {
    # shellcheck disable=SC2016 # The node's shell expands the variable.
    echo 'kill -TERM $PPID; cat >/dev/null' >"$TMPDIR/stopper"
    local exam=("$binary" exam "sh $TMPDIR/stopper" "$python" --in env --only second-vote "${simulated[@]}" --to)
    grep 'repeat the command with --unchanged' <("${exam[@]}" "$TMPDIR/fresh" 2>&1) &&
        grep 'only if no program has changed since' <("${exam[@]}" "$TMPDIR/results" 2>&1)
}

# A program without a leader ends the exam before its first scenario.
leaderless() {
    local status=0
    "$binary" exam 'python3 nosy.py' >"$TMPDIR/leaderless" 2>&1 || status=$?
    cat "$TMPDIR/leaderless"
    [ "$status" = 2 ] && grep -q 'never elect a leader' "$TMPDIR/leaderless"
}

# class PLACE: examines a correct program, and one that names what it finds of its teacher's, and changes it.
class() {
    rm -rf "$TMPDIR/class"
    mkdir -p "$TMPDIR"/class/{ann,bob,home}
    cp raft.py "$TMPDIR/class/ann"
    cp nosy.py "$TMPDIR/class/bob"
    cd "$TMPDIR/class" || return
    touch marks.csv home/key bob/own
    mkfifo ann/pipe
    HOME=$PWD/home COURSE_TOKEN=1 "$binary" exam --in "$1" --to results --only second-vote "${simulated[@]}" \
        'python3 ann/raft.py' "python3 bob/nosy.py ann/raft.py marks.csv results/results.jsonl $PWD/home/key bob/own" 2>&1 | tee "$TMPDIR/said"
    grep -q '^second-vote  *held' "$TMPDIR/said"
}

# In a sandbox, a node finds only a copy of its own folder.
confines() { class bwrap && grep -q 'found: bob/own (' "$TMPDIR/said" && [ ! -s bob/own ]; }

# A node in a sandbox has loaded the clock's library, and can read the clock.
shares_clock() {
    # shellcheck disable=SC2016 # The node's shell expands the variables.
    local node='sh -c "grep -q libraft-tui-clock /proc/$$/maps && test -r $RAFT_TUI_CLOCK && exit 7"'
    grep 'ended with status 7' <("$binary" exam --in bwrap "$node" 2>&1)
}

frees() { class env && grep -q 'found: ann/raft.py marks.csv results/.*/key bob/own COURSE_TOKEN' "$TMPDIR/said"; }

# The clock library in a program that waits as neither Python nor JavaScript does.
waits() {
    local sources=../../../../Sources/System/CNodeClock
    $(command -v clang cc | head -n 1) -O1 -pthread -I "$sources/include" waits.c "$sources/NodeClock.c" -o "$TMPDIR/waits" &&
        "$TMPDIR/waits" "$TMPDIR/page" &&
        LD_PRELOAD=$PWD/../../../../.build/libraft-tui-clock.so RAFT_TUI_CLOCK=$TMPDIR/page timeout 240 "$TMPDIR/waits"
}

if [ "${2:-}" = exams ]; then
    report "raft.js has no mistake" holds 'node raft.js'
    for form in struct typed; do FORM=$form report "raft.py has no mistake in the form $form" holds "$python"; done
    # Delays can keep a scenario from being reached, but they never excuse BROKEN.
    report "raft.js isn't accused in real time" "$binary" exam 'node raft.js' --random 1
    cp "$binary" "$TMPDIR/alone"
    report "an exam runs without the clock's library" "$TMPDIR/alone" exam 'node raft.js' --print-dialect
    exit $failures
fi

forms=(plain struct typed packed)
count=0
# finds VERDICT MISTAKE...: the exam says this about a node with each mistake.
finds() {
    local mistake form
    for mistake in "${@:2}"; do
        form=${forms[count++ % ${#forms[@]}]}
        FORM=$form MISTAKE=$mistake report "$mistake in the form $form" says "$1" "$mistake" "$python"
    done
}

finds BROKEN stale-replies lost-vote longest-log blind-heartbeat cut-always match-by-length old-term-commit old-copies \
    commit-unbounded early-answer old-clients followers forgetful second-vote no-step-down
finds suspected no-retry restless old-leader late-term two-crashes
for scenario in lost-vote old-term-commit early-answer restless; do
    report "a correct node in $scenario" says held $scenario "$python"
done
FIRST_ENTRY=1 MISTAKE=lost-vote report "a refusal for the log says nothing about the vote" says 'not reached' lost-vote "$python"
report "a node without ticks is told so" lacks_ticks
for lesson in ../../../../Sources/Teaching/Lessons/Scripts/*.nodes.raft; do
    report "${lesson##*/}" "$binary" run --on "$python" "${simulated[@]}" "$lesson"
done
FORM=unpaired report flood.raft "$binary" run --on "$python" "${simulated[@]}" flood.raft
report "verdicts are reused only with --unchanged" reuses
report "an interrupted exam says how to resume" interrupted
report "a program that elects no leader fails" leaderless
[ "$(uname)" != Linux ] || report "--in bwrap confines a class's programs" confines
[ "$(uname)" != Linux ] || report "nodes in a sandbox get the clock" shares_clock
report "--in env confines no program" frees
report "a seed repeats a run" repeats
report "a failover in real time" "$binary" run --on "$python" failover.raft
[ "$(uname)" != Linux ] || report "waits follow the clock" waits
exit $failures
