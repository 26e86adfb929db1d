#!/usr/bin/env python3
"""How a node that is far behind gets a large store, and what the others notice of it.

usage: transfer.py [--keys N --value BYTES] [--rate WRITES-A-SECOND] [--snapshot-every N] [--kill]

Two of three nodes (`raft-tui node`, each a process) have the store on their disks and take small writes at a steady rate.
Then the third starts with one entry. Prints how long it takes until it answers a read by its own store, whether the
leader stayed, the writes' 99th percentile before and meanwhile, and what the leader's memory grew by. With --kill the
other follower is killed during the transfer: writes wait until the new node has caught up, and then go on.
Without --keys both stores of 300 MB are measured, each with and without --kill.
"""
import argparse
import json
import os
import selectors
import shutil
import signal
import socket
import statistics
import subprocess
import sys
import tempfile
import time

here = os.path.dirname(os.path.abspath(__file__))
release = os.path.join(here, "../../.build/release")
HTTP, RAFT = 9101, 8101


class Node:
    def __init__(self, number, data, every):
        self.number = number
        peers = ",".join(f"{n}=127.0.0.1:{RAFT + n}" for n in (1, 2, 3) if n != number)
        self.log = open(f"{data}/node-{number}.log", "a")
        self.process = subprocess.Popen(
            [f"{release}/raft-tui", "node", "--id", str(number), "--raft", f"127.0.0.1:{RAFT + number}",
             "--http", f"127.0.0.1:{HTTP + number}", "--peers", peers, "--data-dir", data,
             "--snapshot-every", str(every)],
            stdout=subprocess.DEVNULL, stderr=self.log)

    def ask(self, path):
        """The answer's status and body; None while the node can't be reached."""
        try:
            with socket.create_connection(("127.0.0.1", HTTP + self.number), timeout=10) as connection:
                connection.sendall(f"GET {path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n".encode())
                answer = b"".join(iter(lambda: connection.recv(1 << 16), b""))
            head, _, body = answer.partition(b"\r\n\r\n")
            return int(head.split()[1]), body
        except (OSError, IndexError):
            return None

    def status(self):
        answer = self.ask("/status")
        return json.loads(answer[1]) if answer and answer[0] == 200 else {}

    def memory(self, what):
        """Megabytes: VmRSS now, VmHWM at most."""
        for line in open(f"/proc/{self.process.pid}/status"):
            if line.startswith(what):
                return int(line.split()[1]) / 1024


class Writers:
    """Small writes at a steady rate to one node; a write's time counts from when it was due."""

    def __init__(self, port, rate, connections=16):
        self.port, self.rate, self.number = port, rate, 0
        self.selector = selectors.DefaultSelector()
        self.free = []
        for _ in range(connections):
            connection = socket.create_connection(("127.0.0.1", port))
            connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            self.free.append(connection)
        self.due = time.monotonic()
        self.asked = {}

    def run(self, seconds=3600, until=lambda: False, every=0.2):
        """The latencies of what was answered meanwhile, in ms, and the failures."""
        end, look, latencies, failures = time.monotonic() + seconds, time.monotonic(), [], 0
        while (now := time.monotonic()) < end:
            if now >= look:
                if until():
                    break
                look = time.monotonic() + every
            while self.due <= now and self.free:
                connection = self.free.pop()
                body = b'{"key":"w%d","value":"0123456789"}' % (self.number % 1000)
                connection.sendall(
                    b"POST /set HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                    b"Content-Length: %d\r\n\r\n" % len(body) + body)
                self.selector.register(connection, selectors.EVENT_READ)
                self.asked[connection] = self.due
                self.number += 1
                self.due += 1 / self.rate
            for key, _ in self.selector.select(max(0, min(self.due - time.monotonic(), 0.01)) if self.free else 0.01):
                answer = key.fileobj.recv(1 << 16)
                self.selector.unregister(key.fileobj)
                latencies.append((time.monotonic() - self.asked.pop(key.fileobj)) * 1000)
                failures += not answer.startswith(b"HTTP/1.1 200")
                self.free.append(key.fileobj)
        return latencies, failures


def p99(latencies):
    return statistics.quantiles(latencies, n=100)[98] if len(latencies) > 100 else float("nan")


def wait(condition, seconds, what):
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            sys.exit(f"{what}: not within {seconds} s")
        time.sleep(0.05)


def measure(keys, size, rate, every, kills):
    data = tempfile.mkdtemp(prefix="raft-transfer-", dir=os.environ.get("TMPDIR", "/tmp"))
    nodes = {}
    try:
        subprocess.run([f"{release}/compaction-benchmark", "store", data, str(keys), str(size)], check=True)
        nodes = {number: Node(number, data, every) for number in (1, 2)}
        wait(lambda: any(node.status().get("role") == "leader" for node in nodes.values()), 120, "a leader")
        leader = next(node for node in nodes.values() if node.status().get("role") == "leader")
        other = next(node for node in nodes.values() if node is not leader)
        writers = Writers(HTTP + leader.number, rate)
        writers.run(3)
        before, failures = writers.run(10)
        memory, term = leader.memory("VmRSS"), leader.status()["term"]
        start = time.monotonic()
        third = nodes[3] = Node(3, data, every)
        def answers():
            return (third.ask(f"/kv/key-{keys - 1}?read=local") or [0])[0] == 200
        during, lost = writers.run(120, lambda: answers() or kills and time.monotonic() > start + 2)
        if kills and not answers():
            other.process.send_signal(signal.SIGKILL)
            more, more_lost = writers.run(120, answers)
        took = time.monotonic() - start
        peak = leader.memory("VmHWM")
        after, lost_after = writers.run(5)
        status = leader.status()
        stayed = status.get("role") == "leader" and status.get("term") == term
        print(
            f"{keys} keys of {size} bytes{', the other follower killed' if kills else ''}: the new node answers after "
            f"{took:.1f} s; the leader {'stays' if stayed else 'CHANGES'}; p99 of writes {p99(before):.1f} ms before, "
            f"{p99(during):.1f} ms meanwhile, {p99(after):.1f} ms afterwards; {failures + lost + lost_after} failed; "
            f"the leader's memory {memory:.0f} MB before, {peak:.0f} MB at most", flush=True)
    finally:
        for node in nodes.values():
            node.process.kill()
            node.process.wait()
        shutil.rmtree(data)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--keys", type=int)
    parser.add_argument("--value", type=int, default=100)
    parser.add_argument("--rate", type=int, default=1000)
    parser.add_argument("--snapshot-every", type=int, default=100_000)
    parser.add_argument("--kill", action="store_true")
    arguments = parser.parse_args()
    if arguments.keys:
        measure(arguments.keys, arguments.value, arguments.rate, arguments.snapshot_every, arguments.kill)
    else:
        for keys, size in ((3_000, 100_000), (3_000_000, 100)):
            for kills in (False, True):
                measure(keys, size, arguments.rate, arguments.snapshot_every, kills)
