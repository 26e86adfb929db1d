#!/usr/bin/env bash
# Runs the parts of the tests at the same time, because many tests wait. Prints their progress, a line when a part ends,
# what has failed in it, and at the end the failures and counts of all parts. The whole output of each is in .build/logs.
#
# usage: run.sh [--ending TEXT] [then] [--after 'NAME...'] NAME=COMMAND...
#
# A part after the word `then` starts when the one before it has ended, even if that has failed. All parts that follow
# `--after` wait for the named ones in the same way. The text of `--ending` is printed last.
set -uo pipefail
. assets/scripts/progress.sh
logs=.build/logs
mkdir -p "$logs"
# A test that crashes or is interrupted can't remove its files.
TMPDIR=$(mktemp -d "${TMPDIR:-/tmp}/raft-XXXXXX") || exit
export TMPDIR
trap 'rm -rf "$TMPDIR"' EXIT

# What tests, simulations and scripts print when they have passed or failed.
passed_line='^✔ Test ("|[^ (]+\()|^\| `|, all (safe|passed);|^ok: '
failed_line='^✘ Test ("|[^ (]+\().* failed after |^NOT FOUND|^FAILED: '

# run_part NAME COMMAND [EARLIER]: runs a part when the earlier ones have ended, and notes the second in which it ends.
run_part() {
    local other
    for other in $3; do
        until [ -e "$logs/$other.seconds" ]; do sleep 1; done
    done
    bash -c "$2"
    local status=$?
    echo $SECONDS >"$logs/$1.seconds"
    return $status
}

# stop STATUS: ends all parts, and this script.
stop() {
    for process in "${processes[@]}"; do kill -- "-$process" 2>/dev/null; done
    # A dashboard whose terminal closes has two seconds to save its run, which would create its folder again.
    sleep 2
    exit "$1"
}

names=() all_logs=() processes=() process='' name='' earlier='' after='' ending=''
# Each part is a process group of its own, which ends with this script.
set -m
trap 'stop 130' HUP INT QUIT TERM
while [ $# -gt 0 ]; do
    part=$1
    shift
    case $part in
    'then') earlier=$name; continue ;;
    --after) after=$1; shift; continue ;;
    --ending) ending=$1; shift; continue ;;
    esac
    name=${part%%=*}
    rm -f "$logs/$name.seconds"
    : >"$logs/$name.log"
    run_part "$name" "${part#*=}" "$after $earlier" >"$logs/$name.log" 2>&1 </dev/null &
    names+=("$name") all_logs+=("$logs/$name.log") processes+=($!) earlier=
done
# With job control, Ctrl-C would reach only the command that runs at that moment.
set +m
echo "running: ${names[*]}"

count() { grep -aEc "$1" "$log"; }

# Cuts the middle out of long lines. A failed expectation prints its values, which can be whole clusters.
shorten() {
    local line
    while IFS= read -r line; do
        [ ${#line} -le 750 ] || line="${line:0:500} ... ${line: -200}"
        printf '%s\n' "$line"
    done
}

passed=0 failed=0 status=0 failures=''

# report INDEX: prints the result of a part that has ended, and adds it to the counts.
report() {
    local index=$1 result=0 good bad all long
    local name=${names[index]} log=$logs/${names[index]}.log
    wait "${processes[index]}" || result=$?
    good=$(count "$passed_line") bad=$(count "$failed_line")
    # Lines of tests that end at the same time can stand in one line. The last line has the number of all.
    all=$(sed -nE 's/^.*Test run with ([0-9]+) tests? .*/\1/p' "$log" | tail -n 1)
    [ -z "$all" ] || good=$((all - bad))
    long=$(sed -nE 's/^Test run with .* and ([1-9][0-9]*) left out.*/\1/p' "$log")
    # A script without such lines is one test, and one that ends early has failed.
    [ "$result" -ne 0 ] || [ $((good + bad + ${long:-0})) -gt 0 ] || good=1
    [ "$result" -eq 0 ] || [ "$bad" -gt 0 ] || bad=1
    # A part that was killed hasn't noted its end, and the next part may wait for that.
    [ -s "$logs/$name.seconds" ] || echo $SECONDS >"$logs/$name.seconds"
    clear_line
    echo "$name: $good passed, $bad failed, ${long:+$long left to make test-more, }$(time_text "$(cat "$logs/$name.seconds")")"
    passed=$((passed + good)) failed=$((failed + bad))
    [ "$bad" -eq 0 ] && return
    status=1
    # Leave out the lines about what started or passed, which are several where an argument has several.
    awk '/^(◇|✔) / { skips = 1 } !skips && NF; / (started|passed after .*)\.$/ { skips = 0 }' "$log" | tail -n 200 | shorten
    # The reasons for crashes and the names come last, because the end of a long output may lack some.
    grep -aE ': (Fatal error|Precondition failed|Assertion failed)' "$log" | shorten
    grep -aE "$failed_line" "$log" || echo "it ended with status $result"
    echo "the whole output is in $log"
    failures+=$(summarize_failures "$name")$'\n'
}

# summarize_failures NAME: prints a part's first failures in short, for a reader who sees only the end of the output.
summarize_failures() {
    echo "failed in $1:"
    { grep -aE -m 4 "$failed_line|^✘ .* recorded an issue" "$log" || tail -n 4 "$log"; } | cut -c 1-400 | sed 's/^/  /'
}

# Prints the five Swift tests that took longest. Tests run beside each other, so a time includes waiting for a core.
print_slowest() {
    local slowest
    slowest=$(sed -nE 's/^✔ Test (".*")( with .*)? passed after ([0-9]+\.[0-9])[0-9]* seconds\.$/\3 s  \1/p' "${all_logs[@]}" |
        LC_ALL=C sort -rn | head -n 5 | sed 's/^/  /')
    [ -z "$slowest" ] || printf 'slowest:\n%s\n' "$slowest"
}

# Prints the counts so far.
progress() {
    local good=$passed bad=$failed name log
    for name in "${names[@]}"; do
        log=$logs/$name.log
        good=$((good + $(count "$passed_line")))
        bad=$((bad + $(count "$failed_line")))
    done
    printf '%s: %d passed, %d failed so far' "$(time_text $SECONDS)" $good $bad
}

shown=0
while [ ${#names[@]} -gt 0 ]; do
    sleep 0.5
    if [ -t 1 ]; then
        printf '\r%s' "$(progress)"
    elif [ $SECONDS -ge $((shown + progress_seconds)) ]; then
        echo "$(progress); waiting for ${names[*]}"
        shown=$SECONDS
    fi
    for index in "${!names[@]}"; do
        if kill -0 "${processes[index]}" 2>/dev/null; then continue; fi
        report "$index"
        unset 'names[index]'
    done
done
# An error of the shell ends only the loop.
[ ${#names[@]} -eq 0 ] || stop 1
[ -n "$failures" ] || print_slowest
printf '%s' "$failures"
echo "total: $passed passed, $failed failed"
[ -z "$ending" ] || echo "$ending"
exit $status
