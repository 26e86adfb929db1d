#!/usr/bin/env python3
"""What writes notice while other clients list the keys of a large store.

usage: lists.py [KEYS]

Three nodes have the store on their disks and take 500 small writes a second. Meanwhile eight clients ask the leader, each
for one thing after the other: first for a single key, then for the keys with a prefix that none has, which searches all.
Prints the writes' 99th percentile and the slowest for both, and whether the leader stayed.
"""
import http.client
import multiprocessing
import shutil
import subprocess
import sys
import tempfile
import time

import transfer

CLIENTS, SECONDS = 8, 10


def ask(port, path, count):
    connection = http.client.HTTPConnection("127.0.0.1", port)
    while True:
        connection.request("GET", path)
        connection.getresponse().read()
        with count.get_lock():
            count.value += 1


def measure(leader, path):
    count = multiprocessing.Value("i", 0)
    port = transfer.HTTP + leader.number
    clients = [multiprocessing.Process(target=ask, args=(port, path, count), daemon=True) for _ in range(CLIENTS)]
    for client in clients:
        client.start()
    latencies, failures = transfer.Writers(port, 500).run(SECONDS)
    for client in clients:
        client.kill()
        client.join()
    status = leader.status()
    print(
        f"GET {path}: {count.value / SECONDS:.0f} answers a second; writes: p99 {transfer.p99(latencies):.1f} ms, slowest "
        f"{max(latencies):.1f} ms, {failures} failed; {status['role']} in term {status['term']}", flush=True)


keys = int(sys.argv[1]) if len(sys.argv) > 1 else 1_000_000
data = tempfile.mkdtemp(prefix="raft-lists-")
nodes = []
try:
    subprocess.run([f"{transfer.release}/compaction-benchmark", "store", data, str(keys), "10"], check=True)
    nodes = [transfer.Node(number, data, 10_000_000) for number in (1, 2, 3)]
    transfer.wait(lambda: any(node.status().get("role") == "leader" for node in nodes), 120, "a leader")
    time.sleep(2)
    leader = next(node for node in nodes if node.status().get("role") == "leader")
    for path in ("/kv/key-1", "/kv?prefix=none", "/kv/key-1", "/kv?prefix=none"):
        measure(leader, path)
finally:
    for node in nodes:
        node.process.kill()
        node.process.wait()
    shutil.rmtree(data)
