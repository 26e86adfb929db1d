# shellcheck shell=bash disable=SC2034 # The scripts that read this file use its variables.
# Definitions for the Makefile's scripts. They run in the package's directory, and use nothing newer than macOS's bash 3.2.
set -eo pipefail

binary=.build/release/raft-tui
node_clock=.build/libraft-tui-clock.so
test_bundle=.build/release/raft-tuiPackageTests.xctest
try_build=.build/try
check_build=.build/check
# A later etcd than Debian's.
later_etcd=.build/etcd-3.5/etcd
apple_headers=.build/apple-headers
# SWIFT is a part of a command line, and may have quotes or a ~.
swift=()
eval "swift=(${SWIFT:-swift})"

fail() {
    echo "$*" >&2
    exit 1
}

has() { command -v "$1" >/dev/null; }

is_linux() { [ "$(uname)" = Linux ]; }

# Whether the optimized program is up to date. make try and make test then use it, instead of a build of their own.
has_optimized_build() { MAKEFLAGS='' make -q --no-print-directory $binary; }

# Runs the C compiler, preferably the one that Swift uses.
compile_c() {
    local compiler
    for compiler in "$(dirname "$(readlink -f "$(command -v "${swift[0]}")")")/clang" clang cc; do
        if has "$compiler"; then break; fi
    done
    "$compiler" "$@"
}

# Prints the library of functions that the compiler calls in WebAssembly, such as those for numbers of 128 bits.
wasm_builtins() { compgen -G '/usr/lib/llvm-*/lib/clang/*/lib/wasi/libclang_rt.builtins-wasm32.a' | sort | tail -n 1; }
