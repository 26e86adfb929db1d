#!/usr/bin/env bash
# Prints the licences and notices of the code that make dist puts into the packages, as its authors have written them.
. assets/scripts/common.sh
shopt -s nullglob

heading() { printf '\n======== %s ========\n\n' "$1"; }

# first_of TITLE FILE...: prints the first of the files that exists. Distributions keep them in different places.
first_of() {
    local file
    for file in "${@:2}"; do
        [ -s "$file" ] || continue
        heading "$1"
        cat "$file"
        return
    done
    fail "can't find the licence of $1: install the package that has $2"
}

echo "The licence of raft-tui is in the file copyright. The program is built with the following code."
echo "Only the .tar.gz contains ncurses and zlib. The .deb uses those of the system."

for package in .build/checkouts/*; do
    first_of "${package##*/}" "$package"/LICENSE{.txt,.md,}
    # The notice, and the licences of the code that the package has copied, such as llhttp in SwiftNIO.
    find "$package"/{NOTICE*,Sources} -type f \( -name 'NOTICE*' -o -name 'LICENSE*' \) | sort | while read -r file; do
        first_of "${file#.build/checkouts/}" "$file"
    done
done

libraries=$("${swift[@]}" -print-target-info | sed -n 's/.*"runtimeResourcePath": "\(.*\)".*/\1/p')
first_of "Swift's runtime, its standard library, Dispatch and Foundation" "$libraries/../../share/swift/LICENSE.txt"
# This part of Foundation has another licence, which the toolchain has only in a header.
heading "Foundation's code for UUIDs"
sed '/\*\//q' "${libraries}_static/_FoundationCShims/uuid.h"

first_of ncurses /usr/share/doc/libncurses-dev/copyright /usr/share/{licenses,doc}/ncurses{-base,}/COPYING
first_of zlib /usr/share/doc/zlib1g-dev/copyright /usr/share/licenses/zlib*/{LICENSE*,README}
first_of libsodium /usr/share/doc/libsodium{-dev,[0-9]*}/copyright /usr/share/licenses/libsodium/LICENSE
