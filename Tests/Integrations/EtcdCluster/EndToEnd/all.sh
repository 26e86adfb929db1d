#!/usr/bin/env bash
# Plays on each of several versions of etcd, side by side: the lessons for it, and a minute of faults, in which no
# property of Raft may break.
#
# usage: all.sh PROGRAM ETCD...
set -euo pipefail
here=${0%/*}
program=$1
directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT

# play ETCD DIRECTORY: plays on this program, with files in this directory.
play() {
    PATH=$(dirname "$1"):$PATH
    etcd --version | sed -n 1p
    for lesson in $("$program" lessons | awk '/--on etcd/ { print $1 }'); do
        # One that fails is printed as a whole.
        "$program" run --lesson "$lesson" --on etcd > "$2/lesson" || { cat "$2/lesson"; exit 1; }
        echo "$lesson: $(tail -n 1 "$2/lesson")"
    done
    "$program" run "$here/faults.raft" --on etcd --trace "$2/trace"
    "$program" check "$2/trace"
}

runs=()
for etcd in "${@:2}"; do
    files=$directory/${#runs[@]}
    mkdir "$files"
    play "$etcd" "$files" > "$files/output" 2>&1 &
    runs+=($!)
done
status=0
for index in "${!runs[@]}"; do
    wait "${runs[index]}" || status=1
    cat "$directory/$index/output"
done
exit $status
