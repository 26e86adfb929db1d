#!/usr/bin/env bash
# Lists the parts of the tests for each target of the Makefile, and passes them to run.sh.
#
# usage: parts.sh TARGET
. assets/scripts/common.sh

# The modules whose tests use sockets, terminals or other processes. Each of their suites gets a process.
waiting='^(EtcdCluster|Exam|HTTPAPI|LiveCluster|Program|ProgramCluster|RaftTransport|RealNode|Session|StandaloneNode)Tests'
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

# run_swift_tests [PART...]: runs the Swift tests of `$tests`, beside other parts.
run_swift_tests() {
    Tests/Tools/run.sh \
        "processes=Tests/Tools/processes.py --jobs 4 --filter '$waiting' --skip '$solitary' -- $tests" \
        "values=Tests/Tools/processes.py --jobs 2 --by-module --skip '$waiting' -- $tests" "$@"
}

# run_all PART...: runs the Swift tests whole, and then these parts, also after a failure.
run_all() {
    local status=0
    export RAFT_TUI_ALL_TESTS=1
    run_swift_tests "nodes=Tests/Integrations/ProgramCluster/EndToEnd/run.sh $binary" || status=$?
    [ $status != 130 ] || exit $status
    Tests/Tools/run.sh "$@"
    [ $status = 0 ] || fail "some of the first parts have failed: see above, or in .build/logs"
}

logs="logs=nice -n 10 Tests/Integrations/EtcdLogs/EndToEnd/run.sh $binary"
mac="mac=nice -n 10 Tests/Tools/Mac/typecheck.py $apple_headers"
# Parts in real time take turns, so that two cores keep up with their timers. Those that only compute get the time that is
# left. `long` runs one suite at a time, and after `etcd`: its large transfers would stall the disks of etcd's members.
long=(
    "etcd=Tests/Integrations/EtcdCluster/EndToEnd/all.sh $binary \$(command -v etcd) $later_etcd"
    'then' "long=Tests/Tools/processes.py --jobs 1 --filter '$solitary' -- $tests"
    "go=nice -n 10 Tests/Integrations/GoLab/EndToEnd/run.sh $binary"
    "exams=nice -n 5 Tests/Integrations/ProgramCluster/EndToEnd/run.sh $binary exams"
    "package=nice -n 10 Tests/Raft/RaftCore/EndToEnd/run.sh ${swift[*]}"
    'then' "$logs"
    "worlds=nice -n 10 Tests/Clusters/RaftSimulator/EndToEnd/small-worlds.sh $binary largest"
    'then' "simulations=nice -n 10 Tests/Clusters/RaftSimulator/EndToEnd/all.sh $binary"
)
if is_linux; then long+=("$mac" "notices=Tests/Tools/check-notices.sh"); fi
web=Tests/Products/WebPage
page=(
    "page=nice -n 10 node $web/program.mjs $binary"
    "browser=node $web/browser.mjs $binary && node $web/audience.mjs $binary"
    'then' "phones=node $web/phones.mjs $binary"
    'then' "hosts=node $web/hosts.mjs $binary && xvfb-run -a -s -noreset node $web/webkit.mjs"
)
if [ -n "${THOROUGH:-}" ]; then page+=('then' "lecture=node $web/lecture.mjs $binary 80 24 20"); fi

case $1 in
test)
    echo "On two cores, the tests take about 3 minutes. Their first build takes 5 more after make try, and 9 without it."
    if has_optimized_build; then
        assets/scripts/build.sh tests
    else
        assets/scripts/build.sh try-tests
        tests=$(tests_in $try_build/release try-swift)
    fi
    run_swift_tests
    echo "Left to make test-more: the long tests, all lessons, sizes and seeds of a sweep, etcd, Go labs and browsers."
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
    Tests/Tools/run.sh "check=$runner -- $tests"
    ;;
test-more) run_all "${long[@]}" "${page[@]}" ;;
test-long) run_all "${long[@]}" ;;
test-mac) Tests/Tools/run.sh "$mac" ;;
test-page) Tests/Tools/run.sh "${page[@]}" ;;
goldens)
    export RAFT_TUI_ALL_TESTS=1 UPDATE_GOLDENS=1
    Tests/Tools/run.sh "screens=$tests --filter 'DashboardTests|DocumentationTests'" "$logs"
    ;;
esac
