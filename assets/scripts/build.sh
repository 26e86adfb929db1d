#!/usr/bin/env bash
# Builds the program, or something that belongs to it.
#
# usage: build.sh program | clock | tests | try-tests | check | page
#        build.sh try ARGUMENT...                 runs the optimized program if it is up to date, or else a quick build
#        build.sh swift SUBCOMMAND ARGUMENT...    runs Swift with the options of the optimized build
#        build.sh try-swift SUBCOMMAND ...        runs Swift with the options of make try
#        build.sh check-swift SUBCOMMAND ...      runs Swift with the options of make check
. assets/scripts/common.sh
. assets/scripts/progress.sh

# On Linux, the compiler is faster with large pages of memory.
export GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864

call_swift() {
    # With colours, a terminal and a pipe would get two different builds.
    local options=(--no-color-diagnostics)
    # Swift 6.4 defaults to another build system, whose products have other names. A later version may have only that one.
    if "${swift[@]}" build --build-system native --version >/dev/null 2>&1; then options+=(--build-system native); fi
    # The compiler's check of its own intermediate code only costs time. Not every version may have this option.
    if "${swift[@]}" -frontend -disable-llvm-verify -version >/dev/null 2>&1; then
        options+=(-Xswiftc -Xfrontend -Xswiftc -disable-llvm-verify)
    fi
    # The compiler leaves temporary folders behind.
    local variables=()
    if [ "$1" = build ]; then variables=(TMPDIR="$PWD/.build/tmp"); fi
    # SwiftPM plans the build again whenever the environment differs.
    env -u FILTER -u MAKEFLAGS -u MAKEOVERRIDES "${variables[@]}" "${swift[@]}" "$1" "${options[@]}" "${@:2}"
}

# The program, its tests and the benchmarks share one optimized build. Package.swift reads the variable.
release_swift() { RAFT_TUI_BENCHMARKS=1 call_swift "$1" -c release -debug-info-format none "${@:2}"; }

# The same without the optimizer, which is the quickest way to a whole program.
try_swift() {
    release_swift "$1" --scratch-path $try_build -Xswiftc -Onone -Xswiftc -no-emit-module-separately-wmo "${@:2}"
}

# The build of make check has only the tests of MODULE, and compiles only the files that an edit affects.
check_swift() {
    RAFT_TUI_MODULE=$MODULE call_swift "$1" --scratch-path $check_build -debug-info-format none "${@:2}"
}

prepare_sources() {
    if [ ! -d .build/checkouts/swift-nio ]; then
        echo "fetching Swift packages from the network ..."
        "${swift[@]}" package resolve
    fi
    Sources/System/CTexts/generate.sh
}

mkdir -p .build/tmp
case $1 in
program)
    prepare_sources
    [ -e $binary ] || echo "The first build takes 5 to 10 minutes on two cores. The counter's total grows as it goes."
    # The program gets the time at which its build began, so that files edited meanwhile are newer.
    touch .build/begun
    with_progress "building the program" release_swift build --product raft-tui
    touch -r .build/begun $binary
    ;;
try)
    if ! has_optimized_build; then
        assets/scripts/setup.sh program
        Sources/System/CTexts/generate.sh
        echo "Building without the optimizer, in .build/try. That takes a few minutes; make run takes longer, and builds the fast program."
        try_swift build --product raft-tui </dev/null
        binary=$try_build/release/raft-tui
    fi
    exec $binary "${@:2}"
    ;;
clock)
    compile_c -DPRELOAD -O2 -Wall -Wextra ${RAFT_TUI_STRICT:+-Werror} -shared -fPIC -s -pthread \
        -o $node_clock Sources/System/CNodeClock/preload*.c -ldl
    ;;
tests)
    [ -e $test_bundle ] || echo "Building the tests takes a few minutes."
    with_progress "building the tests" release_swift build --product raft-tuiPackageTests
    ;;
try-tests)
    Sources/System/CTexts/generate.sh
    with_progress "building the program" try_swift build --product raft-tui
    ! is_linux || cp $node_clock $try_build
    with_progress "building the tests" try_swift build --product raft-tuiPackageTests
    ;;
check)
    Sources/System/CTexts/generate.sh
    [ -d $check_build ] || echo "The first build in $check_build takes a few minutes. After an edit, it takes seconds."
    if [ "${MODULE:-Program}" = Program ]; then
        check_swift build --product raft-tui
        ! is_linux || cp $node_clock $check_build
    fi
    check_swift build --product raft-tuiPackageTests
    ;;
page)
    prepare_sources
    TMPDIR=$PWD/.build/tmp node Sources/Products/WebPage/build.mjs "$(wasm_builtins)"
    ;;
swift) release_swift "${@:2}" ;;
try-swift) try_swift "${@:2}" ;;
check-swift) check_swift "${@:2}" ;;
esac
