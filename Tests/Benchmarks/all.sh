#!/usr/bin/env bash
# Runs the benchmarks of make bench.
. assets/scripts/common.sh

for name in linearizability looking-back compaction futures; do
    assets/scripts/build.sh swift build --product $name-benchmark
done
python3 Tests/Benchmarks/launch.py
python3 Tests/Benchmarks/failover.py
$binary bench
python3 Tests/Benchmarks/idle.py
.build/release/linearizability-benchmark
.build/release/looking-back-benchmark
.build/release/futures-benchmark
.build/release/compaction-benchmark reopen catch-up snapshot
python3 Tests/Benchmarks/transfer.py
