#!/usr/bin/env bash
# Builds the program, or something that belongs to it.
#
# usage: build.sh program | clock | tests | page
#        build.sh try ARGUMENT...                 runs the optimized program if it is up to date, or else a quick build
#        build.sh swift SUBCOMMAND ARGUMENT...    runs Swift with the options of that build
. assets/scripts/common.sh

# On Linux, the compiler is faster with large pages of memory.
export GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864

# See Package.swift.
export RAFT_TUI_ALL_TESTS=1

run_swift() {
    # The program and its tests share one build. It is optimized, because simulations need that.
    local options=(-c release -debug-info-format none)
    # Swift 6.4 defaults to another build system, whose products have other names.
    options+=(--build-system native)
    # With colours, a terminal and a pipe would get two different builds.
    options+=(--no-color-diagnostics)
    # The compiler's check of its own intermediate code only costs time. Not every version may have this option.
    if "${swift[@]}" -frontend -disable-llvm-verify -version >/dev/null 2>&1; then
        options+=(-Xswiftc -Xfrontend -Xswiftc -disable-llvm-verify)
    fi
    "${swift[@]}" "$1" "${options[@]}" "${@:2}"
}

prepare_sources() {
    if [ ! -d .build/checkouts/swift-nio ]; then
        echo "fetching Swift packages from the network ..."
        "${swift[@]}" package resolve
    fi
    Sources/System/CTexts/generate.sh
}

mkdir -p .build
case $1 in
program)
    prepare_sources
    [ -e $binary ] || echo "The first build takes 5 to 10 minutes on two cores. The counter's total grows as it goes."
    # The program gets the time at which its build began, so that files edited meanwhile are newer.
    touch .build/begun
    run_swift build --product raft-tui
    touch -r .build/begun $binary
    ;;
try)
    if ! MAKEFLAGS='' make -q --no-print-directory $binary; then
        assets/scripts/setup.sh program
        Sources/System/CTexts/generate.sh
        echo "Building without the optimizer, in .build/try. That takes a few minutes; make run takes longer, and builds the fast program."
        run_swift build --product raft-tui --scratch-path .build/try \
            -Xswiftc -Onone -Xswiftc -no-emit-module-separately-wmo </dev/null
        binary=.build/try/release/raft-tui
    fi
    exec $binary "${@:2}"
    ;;
clock)
    compile_c -DPRELOAD -O2 -Wall -Wextra ${RAFT_TUI_STRICT:+-Werror} -shared -fPIC -s -pthread \
        -o $node_clock Sources/System/CNodeClock/preload*.c -ldl
    ;;
tests)
    [ -e $test_bundle ] || echo "Building the tests takes a few minutes."
    run_swift build --product raft-tuiPackageTests
    ;;
page)
    prepare_sources
    node Sources/Products/WebPage/build.mjs "$(wasm_builtins)"
    ;;
swift) run_swift "${@:2}" ;;
esac
