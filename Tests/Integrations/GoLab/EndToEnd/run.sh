#!/usr/bin/env bash
# Runs the lab beside this as a student does, with and without its mistake, and checks what raft-tui says about it.
#
# usage: run.sh BINARY
set -uo pipefail
binary=$(realpath "$1")
lab=$(cd "${0%/*}" && pwd)
cd "$lab/raft" || exit
TMPDIR=$(mktemp -d)
export TMPDIR
trap 'rm -rf "$TMPDIR"' EXIT
copy=$TMPDIR/copy
cp -r "$lab" "$copy"
failures=0
before=$(git status --porcelain -- "$lab")

# expect NAME STATUS TEXT COMMAND...: the command ends with this status, or one that fits this pattern, and prints this
# text.
expect() {
    local name=$1 status=$2 text=$3 result=0
    shift 3
    "$@" >"$TMPDIR/output" 2>&1 || result=$?
    # shellcheck disable=SC2053 # The expected status is a pattern.
    if [[ $result == $status ]] && grep -q -- "$text" "$TMPDIR/output"; then
        echo "ok: $name"
    else
        echo "FAILED: $name: status $result, expected $status and: $text"
        cat "$TMPDIR/output"
        failures=1
    fi
}

expect "a lab without a mistake" 0 "TestElection: no rule broken.*the test passed" "$binary" go test -run 'Election|Three'
expect "the tests' own output" 0 "ok  	lab/raft" "$binary" go test -run 'TwoCandidates|OldLog'
expect "a failed test keeps its status and its trace" 1 "raft-tui replay .*/TestThatFails.jsonl" \
    "$binary" go test -run Fails
export MISTAKE=two-votes
expect "two votes in a term, which the test doesn't notice" 1 "TestTwoCandidates: BROKEN" "$binary" go test -run Two
expect "the rule that was broken" 1 "A node votes once per term" "$binary" go test -run Two
expect "the kept trace is a trace" 1 "^promise  BROKEN" "$binary" check "$(printf '%s\n' "$TMPDIR"/raft-tui-go-*/TestTwoCandidates.jsonl | tail -n 1)"
MISTAKE=older-log expect "a vote for an older log" 1 "doesn't vote for a candidate with an older log" \
    "$binary" go test -run OldLog
MISTAKE=early-commit expect "a commit without copies" 1 "no follower had acknowledged it" "$binary" go test -run OldLog
unset MISTAKE
expect "a mistyped option" 1 "flag provided but not defined: -rum" "$binary" go test -rum Election
expect "a test that doesn't exist" 0 "no test has such a name" "$binary" go test -run Nothing
expect "coverage of labrpc" 0 "leave it out of -coverpkg" "$binary" go test -coverpkg lab/labrpc -run Election
expect "a panic before the first message" 1 "TestThatPanics: .* 0 messages; the test failed" "$binary" go test -run Panics
cd "$TMPDIR" || exit
expect "a makefile" 2 "TestThatFails: no rule broken.*the test failed" "$binary" make -C "$lab" RUN="-v -run Fails" raft
expect "a process that outlives the tests" 0 "no test has sent" timeout 60 "$binary" make -C "$lab" orphan
sed -i 's/^type Raft struct {/type Raft struct { x missing/' "$copy/raft/raft.go"
cd "$copy/raft" || exit
expect "a lab that can't be built" "[12]" "failed before any test started" "$binary" go test -run Election
cp "$lab/raft/raft.go" "$copy/raft/raft.go"
cp "$lab/../../../Released/7f972f3/labrpc.go" "$copy/labrpc/labrpc.go"
MISTAKE=two-votes expect "a network without processReq" 1 "TestTwoCandidates: BROKEN" "$binary" go test -run Two
cp "$lab/labrpc/labrpc.go" "$copy/labrpc/labrpc.go"
sed -i 's/^package labrpc/package wire/' "$copy/labrpc/labrpc.go"
sed -i 's/labrpc\./wire./g' "$copy"/raft/*.go
echo "field Raft.RequestVote Typo none" >"$TMPDIR/dialect"
expect "a network with another name, and its dialect" 1 "^field Raft.RequestVote Term term" \
    "$binary" go --print-dialect --dialect "$TMPDIR/dialect" test -run Fails
grep -q "names Raft.RequestVote.Typo" "$TMPDIR/output" || { echo "FAILED: an unused correction isn't reported"; failures=1; }
cd "$lab" || exit
expect "a package without labrpc" 2 "don't use the package labrpc" "$binary" go test -run Election
if [ "$(git status --porcelain -- "$lab")" = "$before" ]; then
    echo "ok: the checkout stays as it is"
else
    echo "FAILED: files changed"
    failures=1
fi
exit $failures
