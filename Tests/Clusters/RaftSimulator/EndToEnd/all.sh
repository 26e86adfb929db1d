#!/usr/bin/env bash
# The simulations that are a part of `make test-more`, side by side.
#
# usage: all.sh PROGRAM
set -uo pipefail
here=${0%/*}
status=0

exec 3< <("$here/small-worlds.sh" "$1" 2>&1)
worlds=$!
"$here/mutants.sh" "$1" || status=1
cat <&3
wait "$worlds" || status=1
exit $status
