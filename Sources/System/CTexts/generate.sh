#!/bin/sh
# Writes texts.inc: a table of all files that the program embeds. `make build` runs this. The table is in the repository,
# so that `swift build` works without make.
set -eu
cd "$(dirname "$0")"
export LC_ALL=C

embed() { for file; do printf '{"%s", (const char[]){\n#embed "%s"\n, 0}},\n' "${file##*/}" "$file"; done; }

table=$(
    echo "// Written by generate.sh."
    embed ../../Teaching/*/*/*.raft
    echo "// The page in a browser serves no audience, and records no lab."
    echo "#ifndef __wasm__"
    embed ../../Integrations/GoLab/*.go ../../Integrations/Phones/*.js ../../Screen/AudienceServer/*.html \
        ../../Screen/AudienceServer/*.js ../../Screen/BrowserDrawing/Browser/*
    echo "#endif"
)
twice=$(printf '%s\n' "$table" | sed -n 's/^{"\([^"]*\)".*/\1/p' | sort | uniq -d)
[ -z "$twice" ] || { echo "two embedded files are called $twice: rename one" >&2; exit 1; }
[ "$table" = "$(cat texts.inc 2>/dev/null)" ] || printf '%s\n' "$table" >texts.inc
