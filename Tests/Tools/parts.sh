#!/usr/bin/env bash
# Lists the parts of the tests for each target of the Makefile, and passes them to run.sh.
#
# usage: parts.sh TARGET
. assets/scripts/common.sh

# See Package.swift.
export RAFT_TUI_ALL_TESTS=1

quick=$(sed -n '/^let quickTests/,/^]/{/^ /p;}' Package.swift | grep -oE '[A-Za-z]+' | paste -sd '|' -)
quick="^($quick)Tests"
# These take longer, but need no socket, terminal or other process either. So a process can run a whole module.
computing="$quick|^(Dashboard|EffectRunner|Futures|Homework|RaftSimulator|RaftStorage)Tests|PictureTests"
# The tests that take minutes, or need more than the program and tmux.
slow='EtcdLessons|ProgramTests.TransferTests'

# The tests of the last build, without XCTest. Only on Linux are they a program.
tests="assets/scripts/build.sh swift test --skip-build --disable-xctest"
if is_linux; then tests="$test_bundle --testing-library swift-testing"; fi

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
if is_linux; then long+=("$mac"); fi
web=Tests/Products/WebPage
page=(
    "page=nice -n 10 node $web/program.mjs $binary"
    "browser=node $web/browser.mjs $binary && node $web/audience.mjs $binary"
    'then' "phones=node $web/phones.mjs $binary"
    'then' "hosts=node $web/hosts.mjs $binary && xvfb-run -a -s -noreset node $web/webkit.mjs"
)

case $1 in
test)
    echo "The tests take 10 to 15 minutes on two cores. The longest ones start first."
    parts=("${usual[@]}")
    ;;
check) parts=("quick=$by_module '$quick' -- $tests") ;;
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
