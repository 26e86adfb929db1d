#!/usr/bin/env bash
# What three nodes in processes of their own do, with the commands that anybody can type: a write at one node, a read at
# another, the leader killed, and everything still there. Expects that `make cluster` has started them.
set -euo pipefail
cd "$(dirname "$0")/../../../.."

run=${RUN:-.run}
bold='' plain=''
if [ -t 1 ]; then bold=$'\033[1m' plain=$'\033[0m'; fi
say() { printf '\n%s%s%s\n' "$bold" "$*" "$plain"; }
# Shows a command as it can be typed, and does it.
try() {
    local word words=()
    for word in "$@"; do
        case $word in *[!A-Za-z0-9_./:=,-]*) words+=("'$word'") ;; *) words+=("$word") ;; esac
    done
    printf '$ %s\n' "${words[*]}"
    "$@"
}
fail() { echo "demo failed: $*" >&2; exit 1; }
milliseconds() { date +%s%3N; }

# The number of the node that leads, as any node that answers says.
leader() {
    local id number
    for id in 1 2 3; do
        number=$(curl -s -m 1 "http://127.0.0.1:900$id/status" | sed -n 's/.*"leader" *: *\([0-9]\).*/\1/p') || continue
        [ -z "$number" ] || { echo "$number"; return; }
    done
}

say "Write a key at node 2 and read it at node 3. Any node works: it forwards to the leader."
try curl -sf -X POST -d '{"key":"demo","value":"world"}' http://127.0.0.1:9002/set || fail "node 2 rejected the write: see make logs"
try curl -sf 'http://127.0.0.1:9003/get?key=demo'

old=$(leader)
[ -n "$old" ] || fail "there is no leader: see make status"
say "Node $old is the leader. Kill its process."
try kill -9 "$(cat "$run/node-$old.pid")"
killed=$(milliseconds)
other=$((old % 3 + 1))
say "Read at node $other. It answers as soon as there is a new leader."
try curl -sf -m 10 "http://127.0.0.1:$((9000 + other))/get?key=demo" || fail "no answer within ten seconds"
echo "($(($(milliseconds) - killed)) ms after the kill)"
new=$(leader)
[ "$new" != "$old" ] || fail "node $old is still the leader after its kill"
say "Node $new is the new leader. Write a key while node $old is down."
try curl -sf -X POST -d '{"key":"while","value":"away"}' "http://127.0.0.1:$((9000 + other))/set"

say "Restart node $old. It loads its disk and receives what it missed."
try make --no-print-directory cluster
for _ in $(seq 100); do
    missed=$(curl -s -m 1 "http://127.0.0.1:900$old/get?key=while&read=local") && [ "$missed" = away ] && break
    sleep 0.1
done
try curl -sf "http://127.0.0.1:900$old/get?key=while&read=local" || fail "node $old did not receive what it missed"

say "Delete the keys."
try curl -sf 'http://127.0.0.1:9001/del?key=demo'
try curl -sf 'http://127.0.0.1:9001/del?key=while'
try curl -s 'http://127.0.0.1:9002/get?key=demo'
say "make status shows the nodes, make stop stops them."
