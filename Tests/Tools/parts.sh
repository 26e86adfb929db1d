#!/usr/bin/env bash
# Lists the parts of the tests for each target of the Makefile, and passes them to run.sh.
#
# usage: parts.sh TARGET
. assets/scripts/common.sh

# See QuickRunNotice.swift.
export RAFT_TUI_ALL_TESTS=1

quick=$(sed -n '/^let quickTests/,/^]/{/^ /p;}' Package.swift | grep -oE '[A-Za-z]+' | paste -sd '|' -)
quick="^($quick)Tests"
# These take longer, but need no socket, terminal or other process either. So a process can run a whole module.
computing="$quick|^(Dashboard|EffectRunner|Futures|Homework|RaftSimulator|RaftStorage)Tests|PictureTests"
# The tests that take minutes, or need more than the program and tmux.
slow='EtcdLessons|ProgramTests.TransferTests|ProgramTests.VolumeRounds'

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
    local modules module
    [ -n "$MODULE" ] || return 0
    modules=$(tr -d ' \n' <Package.swift | grep -oE 'tests\("[A-Za-z]+' | cut -d '"' -f 2)
    for module in $modules; do [ "$module" != "$MODULE" ] || return 0; done
    fail "no tests are named after '$MODULE': set MODULE to one of ${modules//$'\n'/, }"
}

by_module="Tests/Tools/processes.py --jobs 2 --by-module --filter"
logs="logs=Tests/Integrations/EtcdLogs/EndToEnd/run.sh $binary"
mac="mac=nice -n 10 Tests/Tools/Mac/typecheck.py $apple_headers"
usual=(
    "processes=Tests/Tools/processes.py --jobs 4 --skip '$computing|$slow' -- $tests"
    "values=$by_module '$computing' -- $tests"
    "simulations=Tests/Clusters/RaftSimulator/EndToEnd/all.sh $binary"
    "nodes=Tests/Integrations/ProgramCluster/EndToEnd/run.sh $binary"
    "$logs"
)
# Parts in real time take turns, so that two cores keep up with their timers. Those that only compute get the time that is
# left. `long` runs one suite at a time, and after `etcd`: its large transfers would stall the disks of etcd's members.
long=(
    "etcd=Tests/Integrations/EtcdCluster/EndToEnd/all.sh $binary \$(command -v etcd) $later_etcd"
    'then' "long=Tests/Tools/processes.py --jobs 1 --filter '$slow' -- $tests"
    "go=nice -n 10 Tests/Integrations/GoLab/EndToEnd/run.sh $binary"
    "exams=nice -n 5 Tests/Integrations/ProgramCluster/EndToEnd/run.sh $binary exams"
    "package=nice -n 10 Tests/Raft/RaftCore/EndToEnd/run.sh ${swift[*]}"
    "worlds=nice -n 10 Tests/Clusters/RaftSimulator/EndToEnd/small-worlds.sh $binary largest"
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
    echo "The tests take about 10 minutes on two cores. The longest ones start first."
    parts=("${usual[@]}")
    ;;
check)
    require_tested_module
    assets/scripts/build.sh check
    tests=$(tests_in $check_build/debug check-swift)
    runner="Tests/Tools/processes.py --jobs 2 --skip '$slow' --only=\"\$FILTER\""
    # A filter that finds nothing must not look like a failed test.
    bash -c "$runner --dry-run -- $tests"
    parts=("check=$runner -- $tests")
    ;;
test-more) parts=("${long[@]}" "${page[@]}") ;;
test-long) parts=("${long[@]}") ;;
test-mac) parts=("$mac") ;;
test-page) parts=("${page[@]}") ;;
goldens)
    export UPDATE_GOLDENS=1
    parts=("screens=$tests --filter 'DashboardTests|DocumentationTests'" "$logs")
    ;;
esac
exec Tests/Tools/run.sh "${parts[@]}"
