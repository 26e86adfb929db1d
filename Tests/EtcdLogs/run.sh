#!/usr/bin/env bash
# Explains the logs beside this. They are those of real etcd 3.4.23 and 3.5.1, and each cause was made: a killed, stopped or
# suspended process, a cut link, writes to the disk delayed by strace, a member added or removed, a small quota.
#
# usage: run.sh BINARY
set -uo pipefail
binary=$(realpath "$1")
cd "${0%/*}"
failures=0
folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT

# cause FILE...: the cause of the last election; - if there is none.
cause() {
    "$binary" why --json "$@" 2>&1 | sed 's/^{"elections":\[\].*/-/; s/^{"elections":\[\(.*\)\],"events".*/\1/; s/.*"cause":"\([^"]*\)".*/\1/'
}

# expect CAUSE FILE...: the last election in these logs has this cause; - for no election.
expect() {
    local found
    found=$(cause "${@:2}")
    if [ "$found" = "$1" ]; then echo "ok: ${*:2}"; else echo "FAILED: ${*:2}: $found, not $1"; failures=1; fi
}

# says PATTERN ARGUMENT...: the first line of the answer matches.
says() {
    local found
    found=$("$binary" why "${@:2}" 2>&1 | head -n 1)
    if [[ $found =~ $1 ]]; then echo "ok: $1"; else echo "FAILED: ${*:2}: $found, not $1"; failures=1; fi
}

# has PATTERN ARGUMENT...: a line of the answer matches.
has() {
    if "$binary" why "${@:2}" 2>&1 | grep -E -- "$1" >/dev/null; then echo "ok: $1"; else echo "FAILED: ${*:2}: no $1"; failures=1; fi
}

# answer FILE...: the causes, the terms and the state, without the names and times that depend on the form.
answer() {
    "$binary" why --json "$@" 2>&1 | grep -oE '"(cause|term|leadership|missingForMajority|storeFull)":[^,}]*' | xargs
}

# forms SET: the same logs in any form give the same answer. SEEDS names other seeds.
forms() {
    local seed form plain found
    plain=$(answer "$1")
    for seed in ${SEEDS:-1 ${THOROUGH:+2 3 4}}; do
        form=$(python3 forms.py "$1$seed" "$1" "$folder/$1$seed")
        found=$(answer "$folder/$1$seed")
        if [ "$found" = "$plain" ]; then
            echo "ok: $1 as $form"
        else
            echo "FAILED: $1 as $form, seed $seed: $found, not $plain"
            failures=1
        fi
    done
}

# wrapped SET: the logs give the same answer after a terminal has wrapped their lines.
wrapped() {
    local width log
    for width in 80 120; do
        mkdir "$folder/$1-$width"
        for log in "$1"/*.gz; do gzip -dc "$log" | fold -w $width > "$folder/$1-$width/$(basename "$log" .gz)"; done
        if [ "$(answer "$folder/$1-$width")" = "$(answer "$1")" ]; then
            echo "ok: $1 in $width columns"
        else
            echo "FAILED: $1 in $width columns"
            failures=1
        fi
    done
}

while read -r set cause; do
    expect "$cause" "$set"
    forms "$set"
    wrapped "$set"
done <<'END'
ended process ended
disk slow disk
disk-3.5 slow disk
stopped planned stop
majority majority lost
stalled stall (pause or CPU)
paused stall (pause or CPU)
starved stall (pause or CPU)
follower member came back
moved transfer
cut-off member came back
returned one member heard nothing
alone restart
added member added before it ran
removed leader removed
unreachable network
two-ended process ended
aftermath member came back
alarms planned stop
follower-disk -
down -
quiet -
END
# One member's log can be enough.
expect 'planned stop' stopped/n1.log.gz
expect 'planned stop' stopped/n3.log.gz
expect 'member came back' follower/n3.log.gz
expect 'network' unreachable/n3.log.gz
# A request that gets no answer shows no orderly end.
expect 'unknown' <(gzip -dc ended/n3.log.gz | tail -n +70)
# The old leader's log is missing, or ends with its process.
expect 'unknown' disk/n1.log.gz
expect '-' ended/n2.log.gz

# An extract proves less than the whole, but nothing else.
python3 extracts.py "$binary" "${EXTRACTS:-$([ -n "${THOROUGH:-}" ] && echo 25 || echo 8)}" $(dirname ./*/n1.log.gz) || failures=1

# The story
has 'at least 19.5 s without a leader$' two-ended
has "n1 didn't answer either" two-ended
has 'without a shutdown.$' ended
has 'n3 had raised its term' aftermath
has 'the alarm was disarmed \(' alarms
has 'or earlier: m1 →' paused/n1.log.gz

# The state at the end
says 'No leader since .* answer: connection refused.* 1 more must answer' down
says 'No leader since .* was just added' waiting
says 'n1 leads since .*term 8...$' added
says 'n3 leads since .*term 4... n1 was removed from the cluster.$' removed
says 'The store is full' full
says "term 3... n1 doesn't answer: i/o timeout. n1 knows no leader.$" unreachable

# Pastes and tables
line='2026-01-02 03:04:05 abcdef01 became leader at term 3'
says 'leads .*term 3\.' - <<< "${line// /$'\xc2\xa0'}"
says 'leads .*term 3\.' - <<< "$line"$'\n5 minutes later, it was down.'
says '^..abcdef01 leads' - <<< "time=\"2026-01-02 03:04:05\" level=info msg=\"$line\""
says 'since 2026-01-02 03:04:05' - <<< "2026-01-02T03:10:00Z * ${line/ abc/ I | raft: abc}"
says 'since 2026-01-02 11:04:05' - <<< "Jan 02 11:04:05 alfa etcd[7]: ${line/ abc/ I | raft: abc}"
says 'alfa leads.*as last seen at 2026-01-02 03:04:05' - <<< "alfa $line"$'\nbravo 2026-01-02 03:09:00 slow fdatasync'
says '^..abcdef01 leads' - <<< "2026/1/2 下午4:04:05$line"
says '^..alfa leads' - <<< "an 02 03:04:05 alfa etcd[7]: $line"
probe='{"level":"warn","ts":"2026-01-02T03:04:05Z","msg":"prober detected unhealthy status","error":"refused","remote-peer-id":"abcdef0'
says " abcdef012 doesn't answer" - <<< "$probe"$'\n12"}'
says 'term 3...$' - <<< "$line"$'\n'"$probe"
says '^..alfa leads' - <<< "lfa $line"$'\n'"alfa ${line/became leader at term 3/switched to configuration voters=(2882400001)}"
says '^..alfa leads' - <<< "janv. 02 03:04:05 alfa etcd[7]: $line"
says '^..abcdef01 leads' - <<< "2026-01-02 04:04:05 CEST $line"
says 'alfa leads' - <<< $'Message,Id,Host\n'"$line,x7,alfa"
says 'alfa leads' - <<< $'message;node;kubernetes.pod.name\n'"\"$line; a\";bravo;\"alfa\""

says 'time goes back' - <<< "${line/:05/:04}"$'\n'"$line"$'\n'"${line/04:05/03:00}"
says 'takes a time' --at 25:99 ended
says 'takes a time' --at 19.59 ended
mkdir "$folder/words"
for member in n1 n2 n3; do gzip -dc disk-3.5/$member.log.gz | fmt -s -w 100 > "$folder/words/$member.log"; done
expect 'slow disk' "$folder/words"
says '^..No leader' - <<< "${line/became leader/became candidate}"$'\n:04 INFO: raft.node: abcdef02 elected leader abcdef01 at term 2'

# Files
says '^# Cluster 1 of 2' alone/n1.log.gz quiet/n2.log.gz
says '^# Part 1 of 2' <(echo "$line") <(echo "${line/abcdef01/abcdef02}")
says 'alfa ended with an error' - <<< "Jan 02 03:04:05 alfa etcd[7]: $line"$'\nJan 02 03:04:06 alfa etcd[7]: panic: nil map'
says "can't tell .* who leads" - <<< "Jan 02 03:04:05 alfa etcd[7]: $line"$'\nJan 02 03:04:09 alfa etcd[8]: finished scheduled compaction'
says 'alfa leads' - <<< "Jan 02 03:04:05 alfa etcd[7]: $line"$'\nJan 02 03:04:06 alfa kubelet[8]: panic: nil map'
says 'alfa leads' - <<< "Jan 02 03:04:05 alfa k3s[7]: $line"$'\nJan 02 03:04:06 alfa k3s[7]: Observed a panic: nil map'
says 'alfa ended with an error' - <<< 'Jan 02 03:04:06 alfa etcd[7]: panic: nil map'
says 'ended with an error' - <<< $'2026-01-02 03:04:05.1 I | embed: serving client requests\npanic: nil map'
says 'etcd warns in line 1, "failed to write …"' - <<< '2026-01-02 03:04:05.1 W | rafthttp: failed to write 7 bytes'
says 'alfa leads' - <<< "Jan 02 03:04:05 alfa etcd[7]: $line"$'\nJan 02 03:04:06 alfa etcd-backup[8]: panic: nil map'
json='{"_HOSTNAME":"alfa","__REALTIME_TIMESTAMP":"1767323045000000","SYSLOG_IDENTIFIER":"%s","MESSAGE":"%s"}\n'
says 'alfa leads' - < <(printf "$json" etcd "$line" containerd 'panic: nil map')
says 'n1 leads' - < <(head -c 100 /dev/zero; gzip -dc alone/n1.log.gz)
says 'No leader' - < <(gzip -dc waiting/n1.log.gz | tr '\n' '\r')
says '[0-9a-f]{16} leads' - < <(gzip -dc alone/n1.log.gz | grep leader)
for member in n1 n2; do
    mkdir -p "$folder/pods/etcd-$member/logs"
    gzip -dc added/$member.log.gz | grep leader > "$folder/pods/etcd-$member/logs/current.log"
done
says 'etcd-n1 leads' "$folder/pods"
head -c 900 alone/n1.log.gz > "$folder/cut.gz"
says 'is damaged' "$folder/cut.gz"
says 'file 1 has no line whose meaning raft-tui knows: give' --anonymous forms.py
exit $failures
