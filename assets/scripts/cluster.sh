#!/usr/bin/env bash
# Supervises three nodes in processes of their own.
#
# usage: cluster.sh cluster | node ID | status | logs | stop
. assets/scripts/common.sh

# The Makefile sets these. Not every shell expands the ~ in RUN=~/nodes.
run=${RUN:?} secret=${SECRET:?} urls=${URLS:?}
run=${run/#\~/$HOME} secret=${secret/#\~/$HOME}
read -ra ids <<<"${IDS:?}"

process_of() { cat "$run/node-$1.pid" 2>/dev/null || echo none; }

# The ID may belong to another process by now. Small Linux systems have no ps, and macOS has no /proc.
is_running() {
    local process
    process=$(process_of "$1")
    [[ $({ tr '\0' ' ' <"/proc/$process/cmdline" || ps -o args= -p "$process"; } 2>/dev/null) == *"raft-tui node --id $1 "* ]]
}

is_suspended() {
    local process
    process=$(process_of "$1")
    [[ $({ sed -n 's/^State:.//p' "/proc/$process/status" || ps -o state= -p "$process"; } 2>/dev/null) == T* ]]
}

# The secret keeps other processes from joining the cluster in a node's name.
create_secret() {
    (umask 077 && mkdir -p "$run")
    [ ! -e "$secret" ] || return 0
    (umask 077 && head -c 32 /dev/urandom | base64 >"$secret.$$") || fail "can't create $secret: check the free disk space"
    # A link never replaces a file, so two nodes that start at once get the same secret. Shared folders may have no links.
    ln "$secret.$$" "$secret" 2>/dev/null || [ -e "$secret" ] || mv "$secret.$$" "$secret"
    rm -f "$secret.$$"
}

# become_node ID [WRAPPER]: replaces this shell with a node.
become_node() {
    local peer peers='' options=()
    for peer in "${ids[@]}"; do
        [ "$peer" = "$1" ] || peers+=",$peer=127.0.0.1:800$peer"
    done
    # OPTIONS is a part of a command line, and may have quotes.
    eval "options=(${OPTIONS:-})"
    exec "${@:2}" $binary node --id "$1" --raft "127.0.0.1:800$1" --http "127.0.0.1:900$1" --data-dir "$run" \
        --secret-file "$secret" "${options[@]}" --peers "${peers#,}"
}

start() {
    if ! is_running "$1"; then
        # The node must outlive a Ctrl-C of make.
        (trap '' INT QUIT && become_node "$1" nohup) >>"$run/node-$1.log" 2>&1 </dev/null &
        echo $! >"$run/node-$1.pid"
        while kill -0 $! 2>/dev/null && ! is_running "$1"; do sleep 0.01; done
    elif is_suspended "$1"; then
        echo "node $1 was suspended (SIGSTOP): it continues"
        kill -CONT "$(process_of "$1")"
    else
        echo "node $1 runs already${OPTIONS:+: it keeps its options until make stop}"
    fi
}

# require_running ID [CAUSE]
require_running() {
    is_running "$1" && return
    tail -n 3 "$run/node-$1.log"
    fail "${2}node $1 did not start: see above"
}

await() {
    local end=$((SECONDS + 30))
    until curl -s -m 1 --noproxy '*' -o /dev/null "http://127.0.0.1:900$1/status"; do
        require_running "$1"
        [ $SECONDS -lt $end ] || fail "node $1 runs, but port 900$1 doesn't answer: run make stop, then make cluster"
        sleep 0.05
    done
    require_running "$1" "another process serves port 900$1, so "
    echo "node $1 serves http://127.0.0.1:900$1"
}

stop() {
    is_running "$1" || return 0
    local process owner
    process=$(process_of "$1")
    if ! kill "$process" 2>/dev/null && is_running "$1"; then
        owner=$(ps -o user= -p "$process" 2>/dev/null || stat -c %U "/proc/$process")
        fail "node $1 was started by $owner: run make stop as that user"
    fi
    kill -CONT "$process" 2>/dev/null || true
    echo "node $1 is told to stop"
}

case $1 in
cluster)
    create_secret
    for id in "${ids[@]}"; do start "$id"; done
    for id in "${ids[@]}"; do await "$id"; done
    $binary heal "$urls" --secret-file "$secret"
    for _ in {1..50}; do
        $binary status "$urls" >/dev/null 2>&1 && break
        sleep 0.1
    done
    $binary status "$urls" || true
    ;;
node)
    ! is_running "$2" || fail "node $2 runs already: make stop ends it"
    [[ " ${ids[*]} " == *" $2 "* ]] || fail "there is no node $2: the nodes are ${ids[*]}"
    create_secret
    echo $$ >"$run/node-$2.pid"
    become_node "$2"
    ;;
status) $binary status "$urls" || true ;;
logs)
    compgen -G "$run/node-*.log" >/dev/null || fail "no logs yet: run make cluster first"
    if [ -t 1 ]; then tail -n 20 -F "$run"/node-*.log; else tail -n 20 "$run"/node-*.log; fi
    ;;
stop)
    for id in "${ids[@]}"; do stop "$id"; done
    for id in "${ids[@]}"; do
        while is_running "$id"; do sleep 0.05; done
        rm -f "$run/node-$id.pid"
    done
    ;;
esac
