#!/usr/bin/env bash
# Runs the benchmarks of make bench.
. assets/scripts/common.sh

five_times() { Tests/Benchmarks/rounds.py 5 "$@"; }

for name in linearizability what-if compaction futures views; do
    assets/scripts/build.sh swift build --product $name-benchmark
done
# These four have rounds of their own.
.build/release/what-if-benchmark
python3 Tests/Benchmarks/launch.py
python3 Tests/Benchmarks/failover.py
.build/release/compaction-benchmark snapshot
five_times python3 Tests/Benchmarks/idle.py 5
Tests/Benchmarks/rounds.py 3 python3 Tests/Benchmarks/moves.py
five_times .build/release/compaction-benchmark reopen
five_times python3 Tests/Benchmarks/transfer.py --keys 3000 --value 100000
# These show the effect of a change. The manual doesn't have their figures.
$binary bench
.build/release/compaction-benchmark catch-up
.build/release/linearizability-benchmark
.build/release/futures-benchmark
# This one comes last, because it fails if something has become too slow.
Tests/Benchmarks/growth.py $binary .build/release/views-benchmark
