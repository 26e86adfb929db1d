#!/usr/bin/env bash
# Installs or removes the program, its manual page and its completions.
#
# usage: install.sh install | uninstall PREFIX ZSH-DIRECTORY
. assets/scripts/common.sh
umask 022

prefix=$2
manual=$prefix/share/man/man1/raft-tui.1
for_bash=$prefix/share/bash-completion/completions/raft-tui
for_zsh=$prefix/share/${3:?PREFIX is empty}/_raft-tui
for_fish=$prefix/share/fish/vendor_completions.d/raft-tui.fish

# copy FILE DIRECTORY OPTION...
copy() {
    mkdir -p "$2" && install "${@:3}" "$1" "$2" && return
    fail "can't install into $2: use sudo, or make install PREFIX=\$HOME/.local"
}

# generate FILE ARGUMENT...: writes the program's output to a file.
generate() {
    mkdir -p "${1%/*}"
    $binary "${@:2}" >"$1"
    [ -s "$1" ] || fail "can't write $1: free some disk space"
}

if [ "$1" = uninstall ]; then
    result="removed $prefix/bin/raft-tui"
    [ -e "$prefix/bin/raft-tui" ] || result="$prefix/bin/raft-tui wasn't installed: check PREFIX"
    rm -rf "$prefix/bin/raft-tui" "$prefix/lib/raft-tui" "$prefix/share/raft-tui"
    rm -f "$manual" "$for_bash" "$for_zsh" "$for_fish"
    echo "$result"
    exit
fi
copy $binary "$prefix/bin" -m 755 -s
if is_linux; then copy $node_clock "$prefix/lib/raft-tui" -m 644; fi
if [ -e raft-tui.html ]; then copy raft-tui.html "$prefix/share/raft-tui" -m 644; fi
generate "$manual" help --man
generate "$for_bash" --generate-completion-script bash
generate "$for_zsh" --generate-completion-script zsh
generate "$for_fish" --generate-completion-script fish
echo "installed $prefix/bin/raft-tui"
