#!/usr/bin/env bash
# Lists the parts of the tests for each target of the Makefile, and passes them to run.sh.
#
# usage: parts.sh TARGET
. assets/scripts/common.sh

# The modules whose tests use sockets, terminals or other processes. Each of their suites gets a process.
waiting='^(EtcdCluster|Exam|HTTPAPI|LiveCluster|Program|ProgramCluster|RaftTransport|RealNode|StandaloneNode|TerminalSession)Tests'
# The long suites that need etcd, or the disk for themselves.
solitary='EtcdLessons|ProgramTests.TransferTests|ProgramTests.VolumeRounds'

# tests_in DIRECTORY MODE: prints the command that runs the tests of a build, without XCTest. Only on Linux are they a
# program. Elsewhere, Swift runs them, with the options of this mode of build.sh.
tests_in() {
    if is_linux; then
        echo "$1/${test_bundle##*/} --testing-library swift-testing"
    else
        echo "assets/scripts/build.sh $2 test --skip-build --disable-xctest"
    fi
}
tests=$(tests_in .build/release swift)

require_tested_module() {
    local modules=() folder module
    [ -n "$MODULE" ] || return 0
    for folder in Sources/*/*; do
        [ -n "$(find "Tests/${folder#*/}" -name '*.swift' 2>/dev/null)" ] || continue
        module=${folder##*/}
        [ "$module" != "$MODULE" ] || return 0
        modules+=("$module,")
    done
    module="${modules[*]}"
    fail "no tests are named after '$MODULE': set MODULE to one of ${module%,}"
}

# Sets `swift_tests` to the parts that run the Swift tests of `$tests`.
list_swift_tests() {
    swift_tests=(
        "processes=Tests/Tools/processes.py --jobs 4 --filter '$waiting' --skip '$solitary' -- $tests"
        "values=Tests/Tools/processes.py --jobs 2 --by-module --skip '$waiting' -- $tests"
    )
}
list_swift_tests

logs="logs=nice -n 10 Tests/Integrations/EtcdLogs/EndToEnd/run.sh $binary"
mac="mac=nice -n 10 Tests/Tools/Mac/typecheck.py $apple_headers"
# The parts that only compute get the time that is left.
long=(
    "worlds=nice -n 10 Tests/Clusters/RaftSimulator/EndToEnd/small-worlds.sh $binary largest"
    'then' "simulations=nice -n 10 Tests/Clusters/RaftSimulator/EndToEnd/all.sh $binary"
    "package=nice -n 10 Tests/Raft/RaftCore/EndToEnd/run.sh ${swift[*]}"
    'then' "$logs"
)
if is_linux; then long+=("$mac" "notices=Tests/Tools/check-notices.sh"); fi
# Parts in real time take turns, so that two cores keep up with their timers. `long` runs one suite at a time, and after
# `etcd`: its large transfers would stall the disks of etcd's members.
long+=(
    "${swift_tests[@]}"
    "nodes=Tests/Integrations/ProgramCluster/EndToEnd/run.sh $binary"
    --after 'processes values nodes'
    "go=nice -n 10 Tests/Integrations/GoLab/EndToEnd/run.sh $binary"
    "exams=nice -n 5 Tests/Integrations/ProgramCluster/EndToEnd/run.sh $binary exams"
    "etcd=Tests/Integrations/EtcdCluster/EndToEnd/all.sh $binary \$(command -v etcd) $later_etcd"
    'then' "long=Tests/Tools/processes.py --jobs 1 --filter '$solitary' -- $tests"
)
web=Tests/Products/WebPage
page="page=nice -n 10 node $web/program.mjs $binary"
browser="browser=node $web/browser.mjs $binary && node $web/audience.mjs $binary"
# In test-more, these follow `long`, which ends minutes before `browser`.
phones=(
    'then' "phones=node $web/phones.mjs $binary"
    'then' "hosts=node $web/hosts.mjs $binary && xvfb-run -a -s -noreset node $web/webkit.mjs"
)
if [ -n "${THOROUGH:-}" ]; then phones+=('then' "lecture=node $web/lecture.mjs $binary 80 24 20"); fi

case $1 in
test)
    echo "On two cores, the tests take about 2 minutes. Their first build takes 5 more after make try, and 9 without it."
    if has_optimized_build; then
        assets/scripts/build.sh tests
    else
        assets/scripts/build.sh try-tests
        tests=$(tests_in $try_build/release try-swift)
        list_swift_tests
    fi
    left="Left to make test-more: the long tests, the rest of each sweep, etcd, Go labs and browsers."
    parts=(--ending "$left" "${swift_tests[@]}")
    ;;
check)
    require_tested_module
    assets/scripts/build.sh check
    tests=$(tests_in $check_build/debug check-swift)
    # A test that is asked for runs whole, even if it is long.
    [ -z "$FILTER" ] || export RAFT_TUI_ALL_TESTS=1
    runner="Tests/Tools/processes.py --jobs 2 --skip '$solitary' --only=\"\$FILTER\""
    # A filter that finds nothing must not look like a failed test.
    bash -c "$runner --dry-run -- $tests"
    parts=("check=$runner -- $tests")
    ;;
test-more)
    export RAFT_TUI_ALL_TESTS=1
    parts=("$page" "${long[@]}" "${phones[@]}" "$browser")
    ;;
test-long)
    export RAFT_TUI_ALL_TESTS=1
    parts=("${long[@]}")
    ;;
test-mac) parts=("$mac") ;;
test-page) parts=("$page" "$browser" "${phones[@]}") ;;
goldens)
    export RAFT_TUI_ALL_TESTS=1 UPDATE_GOLDENS=1
    parts=("screens=$tests --filter 'DashboardTests|DocumentationTests'" "$logs")
    ;;
esac
exec Tests/Tools/run.sh "${parts[@]}"
