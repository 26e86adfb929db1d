#!/usr/bin/env bash
# Explains the logs beside this. They are those of real etcd 3.4.23 and 3.5.1, and each cause was made: a killed, stopped or
# suspended process, a cut link, writes to the disk delayed by strace, a member added or removed, a small quota.
#
# usage: run.sh BINARY    With UPDATE_GOLDENS=1, the stored answers are written again.
set -uo pipefail
binary=$(realpath "$1")
cd "${0%/*}" || exit
failures=0
folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT

# says PATTERN ARGUMENT...: the first line of the answer matches.
says() {
    local found
    found=$("$binary" why "${@:2}" 2>&1 | head -n 1)
    if [[ $found =~ $1 ]]; then echo "ok: $1"; else echo "FAILED: ${*:2}: $found, not $1"; failures=1; fi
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

# renamed SET: other names of hosts and files change only the names, also if they look like a month or a word of etcd's.
renamed() {
    local names member log host
    for names in "alfa bravo charlie" "nova prod mar" "dec sun wal"; do
        rm -rf "$folder/hosts"
        mkdir "$folder/hosts"
        read -ra names <<< "$names"
        for log in "$1"/*.gz; do
            member=${log//[^0-9]/}
            host=${names[${member: -1} - 1]}
            gzip -dc "$log" | grep -v "published\|starting an etcd" | sed "s/^/Dec 21 00:00:00 $host etcd[7]: /" > "$folder/hosts/$host.txt"
        done
        "$binary" why "$folder"/hosts/{"${names[0]}","${names[1]}","${names[2]}"}.txt 2>&1 | sed '2d; s/, also [^)]*//' |
            sed -E "s/\b(${names[0]})(\.txt|\b)/N1/g; s/\b(${names[1]})(\.txt|\b)/N2/g; s/\b(${names[2]})(\.txt|\b)/N3/g" | cksum
    done | uniq | wc -l | grep -qx ' *1' && echo "ok: $1 with other names" && return
    echo "FAILED: $1 with other names"
    failures=1
}

sets=(*/n1.log.gz)
sets=("${sets[@]%/*}")
python3 answers.py "$binary" "${sets[@]}" || failures=1
for set in "${sets[@]}"; do
    forms "$set"
    wrapped "$set"
done
for set in ended moved stopped; do renamed $set; done
python3 extracts.py "$binary" "${EXTRACTS:-$([ -n "${THOROUGH:-}" ] && echo 25 || echo 8)}" "${sets[@]}" || failures=1

# Options and files
says 'takes a time' --at 25:99 ended
says 'takes a time' --at 19.59 ended
says 'no election has ended' --at 23:59 ended
mkdir "$folder/words"
for member in n1 n2 n3; do gzip -dc disk-3.5/$member.log.gz | fmt -s -w 100 > "$folder/words/$member.log"; done
says '"cause":"slow disk"' --json "$folder/words"
says '^# Cluster 1 of 2' alone/n1.log.gz quiet/n2.log.gz
line='2026-01-02 03:04:05 abcdef01 became leader at term 3'
says '^# Part 1 of 2' <(echo "$line") <(echo "${line/abcdef01/abcdef02}")
says 'logs: n1, term' - < <(head -c 100 /dev/zero; gzip -dc alone/n1.log.gz)
says 'logs: n1, term' - < <(gzip -dc waiting/n1.log.gz | tr '\n' '\r')
says 'logs: [0-9a-f]{16}, term' - < <(gzip -dc alone/n1.log.gz | grep leader)
for member in n1 n2; do
    mkdir -p "$folder/pods/etcd-$member/logs"
    gzip -dc added/$member.log.gz | grep leader > "$folder/pods/etcd-$member/logs/current.log"
done
says 'logs: etcd-n1, term' "$folder/pods"
head -c 900 alone/n1.log.gz > "$folder/cut.gz"
says 'is damaged' "$folder/cut.gz"
says 'its end may be missing' - < <(cat alone/n1.log.gz; echo plain text)
says 'its end may be missing' - < <(cat "$folder/cut.gz" alone/n1.log.gz)
says 'logs: n1, term' - < <(gzip <<< unknown; head -c 512 /dev/zero; cat waiting/n1.log.gz)
says 'file 1 has no line whose meaning raft-tui knows: give' --anonymous forms.py
exit $failures
