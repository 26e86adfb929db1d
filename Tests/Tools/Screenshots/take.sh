#!/usr/bin/env bash
# Takes the README's pictures: the dashboard in tmux, with keys pressed, kept by its own :screenshot command.
#
# usage: take.sh
set -euo pipefail
cd "$(dirname "$0")/../../.."
program="$PWD/.build/release/raft-tui"
session="raft-tui-screenshots-$$"
trap 'tmux kill-session -t "$session" 2>/dev/null || true' EXIT

wait_for() {
    for _ in $(seq 600); do
        if tmux capture-pane -p -t "$session" | grep -q -- "$1"; then return; fi
        sleep 0.05
    done
    echo "the screen never showed '$1'" >&2
    exit 1
}

open_dashboard() { # COLUMNS ROWS [OPTION...]
    local columns=$1 rows=$2
    shift 2
    tmux kill-session -t "$session" 2>/dev/null || true
    XDG_STATE_HOME=$(mktemp -d) tmux -u new-session -d -s "$session" -x "$columns" -y "$rows" "$program" "$@"
    wait_for 'leader n'
}

press() { tmux send-keys -t "$session" -l "$1"; }

type_line() {
    tmux send-keys -t "$session" : && tmux send-keys -t "$session" -l "$1" && tmux send-keys -t "$session" Enter
}

shoot() { # NAME
    # The dashboard would keep the old picture beside the new one.
    rm -f "assets/$1.svg"
    type_line "screenshot $PWD/assets/$1.svg"
    wait_for 'screenshot saved to'
}

# The animation: a write, the leader's death and return, and a partition that is healed.
recording=$(mktemp)
presses=$(mktemp)
press_and_note() { # KEY MEANING
    printf '%s\t%s\t%s\n' "$(date +%s.%N)" "$1" "$2" >>"$presses"
    press "$1"
}
open_dashboard 80 24
wait_for 'and can commit'
sleep 2
type_line "record $recording"
began=$(date +%s.%N)
sleep 0.5
press_and_note '=' 'write a value'
wait_for 'answered set x'
sleep 1
press_and_note X 'kill the leader'
wait_for 'won term'
sleep 1.5
press_and_note x 'revive it'
wait_for 'started again'
sleep 2
press_and_note '|' 'preview a partition'
sleep 1.2
press_and_note '|' 'partition the network'
wait_for 'two leaders'
sleep 2.5
press_and_note H 'heal the network'
wait_for '^ n. leads term .*, and can commit\. *$'
sleep 2
type_line 'record off'
wait_for 'Recording saved'
Tests/Tools/Screenshots/animate.py "$recording" "$presses" "$began" assets/dashboard.gif
rm -f "$recording" "$recording.1" "$presses"

# The guide's demo of traffic: a follower dies, then the leader, and then a third node.
open_dashboard 120 40
press '&'
sleep 4
for line in 'kill 5' 'kill leader' 'kill leader' 'revive 5'; do
    type_line "$line"
    sleep 3.5
done
sleep 2
shoot clients

# The panes with long logs, several keys, and a node that is behind.
open_dashboard 120 40 --speed 1
keys=(x alice bob y z carol)
for value in $(seq 56); do
    type_line "set ${keys[value % 6]} $value"
    sleep 0.2
    case $value in
    20 | 38) press X && sleep 1.5 && press u && sleep 1 ;;
    54) type_line 'isolate 3' && sleep 1.5 ;;
    esac
done
shoot panes

# Why there is a leader: back to the command that killed the one before.
open_dashboard 120 40 --seed 4 --speed 1
type_line 'kill leader'
wait_for 'won term [2-9]'
sleep 1
tmux send-keys -t "$session" e
wait_for 'because'
shoot why

present() { # COLUMNS ROWS SENTENCE [OPTION...]
    local columns=$1 rows=$2 sentence=$3
    shift 3
    tmux kill-session -t "$session"
    XDG_STATE_HOME=$(mktemp -d) tmux -u new-session -d -s "$session" -x "$columns" -y "$rows" "$program" lesson "$@"
    wait_for "$sentence"
}

# A question of a lesson, before its answer: Figure 8 of the paper.
present 100 30 'Does n1 commit the entry' figure-8 --step 5
tmux send-keys -t "$session" 1
shoot lesson

# A lesson on a projector: two leaders, and the clients of both.
present 80 24 'x = owl is committed' minority --step 4
shoot projector

# The time diagram of a stale read.
present 120 30 'a stale read\.' stale-read --step 4
shoot time

# Three members of real etcd: the first leader is down, and the second sends a new entry to the member that is left.
tmux kill-session -t "$session"
XDG_STATE_HOME=$(mktemp -d) tmux -u new-session -d -s "$session" -x 100 -y 30 "$program" etcd
wait_for 'leader n'
for line in 'set capital Reykjavik' 'incr visits' 'kill leader'; do
    type_line "$line"
    sleep 1.5
done
wait_for 'leader n'
sleep 1.5
type_line 'set x 1'
wait_for 'x←1'
type_line 'freeze'
wait_for FROZEN
shoot etcd
