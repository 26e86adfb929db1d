#!/usr/bin/env bash
# Whether the simulator would notice: with any rule switched off, or a disk that lies, it finds a broken property within
# 300 seeds, and with all rules kept it finds none. Prints a table with the first seed that finds each.
#
# The run that finds a rule's absence must have a node's report that it has skipped this rule.
#
# The search begins at a seed that is known to find it. With THOROUGH=1 it begins at 1, and all rules are kept
# for 600 seeds instead of 100.
#
# usage: mutants.sh [PROGRAM]
set -euo pipefail
program=${1:-.build/release/raft-tui}
known_seeds="commitOnlyOwnTerm=27 readIndexNeedsMajority=10 leaseExpires=32 keepMatchingSuffix=77
    jointNeedsBothMajorities=229 oneChangeAtATime=11 configurationAfterOwnCommit=64 rememberIdentity=34 refuseEarlierTerm=28
    kept-founding=28"
kept_seeds=1...$([ -n "${THOROUGH:-}" ] && echo 600 || echo 100)
status=0
trace=$(mktemp)
trap 'rm -f "$trace"' EXIT

row() { # NAME OPTION...
    local name=$1 first='' seeds found
    shift
    [ -n "${THOROUGH:-}" ] || first=$(tr ' ' '\n' <<<"$known_seeds" | sed -n "s/^$name=//p")
    seeds=${first:-1}...$((${first:-1} + 299))
    if found=$("$program" simulate --seeds "$seeds" "$@"); then
        echo "NOT FOUND: no violation without $name in seeds $seeds" >&2
        status=1
    else
        read -r seed property < <(sed -n 's/^seed \([0-9]*\): \(n[0-9]*[^:]*\|[a-z-]*\)\(:\| \).*/\1 \2/p' <<<"$found") ||
            { echo "FAILED: the simulator ended without a verdict on $name" >&2; status=1; return; }
        echo "| \`$name\` | $property | $seed |"
        [ "$1" = --without ] || return 0
        "$program" simulate --seed "$seed" --trace "$trace" "$@" >/dev/null || true
        grep -q "\"rule\":\"$name\"" "$trace" || { echo "NOT REPORTED: no node skips $name in seed $seed" >&2; status=1; }
    fi
}

# With all rules kept, meanwhile.
exec 3< <("$program" simulate --seeds "$kept_seeds" 2>&1)
kept=$!

echo "| without | broken | first seed |"
echo "| --- | --- | --- |"
rules=$("$program" rules | cut -d ' ' -f 1)
for rule in $rules; do row "$rule" --without "$rule"; done
for fault in lying-sync forgotten-vote; do row "$fault" --sabotage "$fault"; done
# These need only the accident at the end of a seed.
for fault in no-founding unmarked-sectors restored-copy lost-notices kept-founding \
    forgotten-halt unawaited-founders counted-empty-disk; do
    row "$fault" --sabotage "$fault" --duration 1s
done
cat <&3
wait "$kept" || status=1
exit $status
