#!/usr/bin/env python3
"""Compares the writes of raft-tui with those of etcd and libraft. The programs run in turn, each time on a fresh cluster.

usage: peers.py [--seconds 2] [--rounds 5] [--raft-tui FILE] [--etcd FILE]

The defaults of these options come from SECONDS, ROUNDS, RAFT_TUI and ETCD in the environment.

Clients on a socket: `wrk` writes to three processes of `raft-tui node`, and etcd's Go client to three of etcd.
Clients in the leader's process: `raft-tui bench` and libraft.

Every client waits for one write before the next, and a value has 64 bytes. Each figure is the median of the rounds, with
the lowest and the highest in parentheses.
"""
import argparse
import collections
import contextlib
import itertools
import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import urllib.request

from rounds import median_and_range

HERE = os.path.dirname(os.path.abspath(__file__))
ROOT = os.path.normpath(os.path.join(HERE, "../.."))
BUILT = os.path.join(ROOT, ".build/peers")
VALUE_SIZE = 64
CLIENTS = (1, 16, 64, 256)
NODES = 3
HTTP, ETCD = "raft-tui, over HTTP", "etcd, over gRPC"
OURS, LIBRAFT, APART = "raft-tui", "libraft", "libraft, in three processes"
ON_A_SOCKET, IN_THE_PROCESS = (HTTP, ETCD), (OURS, LIBRAFT, APART)
# A run that takes so much longer than it measures is stuck.
PATIENCE = 60


class Missing(Exception):
    """Something can't be measured: what, where, what to do."""


# What is compared

def arguments():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    set_to = os.environ.get
    parser.add_argument("--seconds", type=int, default=set_to("SECONDS") or 2)
    parser.add_argument("--rounds", type=int, default=set_to("ROUNDS") or 5)
    parser.add_argument("--raft-tui", default=set_to("RAFT_TUI") or os.path.join(ROOT, ".build/release/raft-tui"))
    parser.add_argument("--etcd", default=set_to("ETCD") or os.path.join(ROOT, ".build/etcd-3.5/etcd"))
    return parser.parse_args()


def rate(figures):
    return figures["ops_per_second"]


def p99(figures):
    """The 99th percentile in milliseconds."""
    return figures["latency_us"]["p99"] / 1000


# How each is run

def run(command):
    """Runs a program until it ends or is stuck. Returns the JSON at the end of its output."""
    name, patience = os.path.basename(command[0]), said.seconds * 4 + PATIENCE
    process = subprocess.Popen(
        command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, start_new_session=True)
    try:
        output, errors = process.communicate(timeout=patience)
    except BaseException as error:
        # With everything that it has started.
        os.killpg(process.pid, signal.SIGKILL)
        process.wait()
        if isinstance(error, subprocess.TimeoutExpired):
            raise Missing(f"{name} was stuck, it did not end within {patience} s: {' '.join(command)}")
        raise
    if process.returncode != 0:
        raise Missing(f"{' '.join([name, *command[1:2]])} ended with status {process.returncode}: {why(errors)}")
    try:
        return json.loads(output[output.rfind("\n[") + 1:])
    except ValueError:
        raise Missing(f"{name} printed no JSON, but {output[:60]!r}")


def why(errors):
    """What a program has said of its end."""
    lines = errors.strip().splitlines() or ["it said nothing"]
    # Where arguments are refused, usage comes after the error; elsewhere the error is the last thing that is said.
    return next((line for line in lines if line.startswith("Error: ")), lines[-1])


def closed_loop(program, clients, data):
    return run(program + [
        "--nodes", str(NODES), "--clients", str(clients), "--seconds", str(said.seconds),
        "--value-size", str(VALUE_SIZE), "--data-dir", data])[0]


def measure(who, clients, data):
    if who == ETCD:
        return closed_loop([built("etcd"), "--etcd", said.etcd], clients, data)
    if who == HTTP:
        with servers(data) as port:
            return run([
                "wrk", "-t1", f"-c{clients}", f"-d{said.seconds}s", "-s", os.path.join(HERE, "Peers/writes.lua"),
                f"http://127.0.0.1:{port}", "--", str(VALUE_SIZE)])[0]
    if who in (LIBRAFT, APART):
        numbers = (said.seconds, clients, VALUE_SIZE, *free_ports(NODES))
        return run([built("libraft"), data, *map(str, numbers), *(["apart"] if who == APART else [])])[0]
    return closed_loop([ours(), "bench", "--json"], clients, data)


def ours():
    if not os.access(said.raft_tui, os.X_OK):
        raise Missing(f"{said.raft_tui} is not there: `make build` makes it, or name another with RAFT_TUI")
    return said.raft_tui


def node_command(number, raft, http, peers, directory):
    return [
        ours(), "node", "--id", str(number), "--raft", raft, "--http", http, "--peers", peers, "--data-dir", directory]


def free_ports(count):
    with contextlib.ExitStack() as sockets:
        # All are held until all are known, or a port could come twice.
        held = [sockets.enter_context(socket.socket()) for _ in range(count)]
        for each in held:
            each.bind(("127.0.0.1", 0))
        return [each.getsockname()[1] for each in held]


@contextlib.contextmanager
def servers(data):
    """Starts servers, each a process of its own. Answers the HTTP port of the one that leads."""
    ports = free_ports(2 * NODES)
    raft = {number: f"127.0.0.1:{ports[2 * number - 2]}" for number in range(1, NODES + 1)}
    http = {number: ports[2 * number - 1] for number in raft}
    processes, errors, disks = [], os.path.join(data, "errors"), os.path.join(data, "disks")
    os.mkdir(disks)
    try:
        with open(errors, "w") as log:
            for number in raft:
                peers = ",".join(f"{other}={address}" for other, address in raft.items() if other != number)
                processes.append(subprocess.Popen(
                    node_command(number, raft[number], f"127.0.0.1:{http[number]}", peers, disks),
                    stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=log, start_new_session=True))
        yield leader(http, processes, errors)
    finally:
        for process in processes:
            process.terminate()
        for process in processes:
            try:
                process.wait(5)
            except subprocess.TimeoutExpired:
                process.kill()
                process.wait()


def leader(http, processes, errors):
    end = time.monotonic() + 20
    while time.monotonic() < end:
        for process in processes:
            if process.poll() is not None:
                with open(errors) as log:
                    raise Missing(f"{process.args[0]} ended with status {process.returncode}: {why(log.read())}")
        for number, port in http.items():
            with contextlib.suppress(OSError, ValueError):
                with urllib.request.urlopen(f"http://127.0.0.1:{port}/status", timeout=1) as answer:
                    status = json.load(answer)
                if status.get("role") == "leader":
                    return port
        time.sleep(0.05)
    raise Missing(f"none of {len(http)} processes of {processes[0].args[0]} said at /status that it leads within 20 s")


# What has to be built

def built(name):
    if name not in programs:
        try:
            programs[name] = build(name)
        except (Missing, OSError) as error:
            programs[name] = error
    if isinstance(programs[name], Exception):
        raise Missing(str(programs[name]))
    return programs[name]


def build(name):
    source, program = os.path.join(HERE, "Peers"), os.path.join(BUILT, name)
    if name == "libraft":
        return make(program, ["cc", "-O2", "-o", program, os.path.join(source, "libraft.c"), "-lraft", "-luv"])
    if not shutil.which(said.etcd):
        raise Missing(f"etcd is left out: {said.etcd} is no program, and `make setup-peers` fetches one")
    files = [os.path.join(source, file) for file in (f"{name}.go", "load.go")]
    # Debian's packages are source trees below one directory, from before modules.
    environment = dict(os.environ, GO111MODULE="off", GOPATH="/usr/share/gocode", GOFLAGS="")
    return make(program, ["go", "build", "-o", program, *files], env=environment)


def make(program, command, **options):
    os.makedirs(BUILT, exist_ok=True)
    if not shutil.which(command[0]):
        raise Missing(
            f"{os.path.basename(program)} can't be built: there is no {command[0]}, `make setup-peers` installs it")
    done = subprocess.run(command, capture_output=True, text=True, **options)
    if done.returncode != 0:
        lines = done.stderr.strip().splitlines() or ["it said nothing"]
        # Go names the package first, then what is wrong, and that it is too old for it at the end.
        known = " ".join(lines[:2] + [line for line in lines[2:] if line.startswith("note: ")])
        raise Missing(f"{os.path.basename(program)} can't be built, and is left out: {known}")
    return program


# What is printed

def machine():
    """What the figures were taken with."""
    def ask(*command):
        with contextlib.suppress(OSError):
            done = subprocess.run(command, capture_output=True, text=True)
            if done.returncode == 0 and done.stdout.strip():
                return done.stdout.split("\n")[0].strip()
        return "unknown"
    libraft = ask("dpkg-query", "-W", "-f", "${Version}", "libraft-dev")
    etcd = ask(said.etcd, "--version").removeprefix("etcd Version: ")
    return f"{len(os.sched_getaffinity(0))} cores; {ask(said.raft_tui, '--version')}, etcd {etcd}, libraft {libraft}"


def table(title, programs, rounds, figure, decimals):
    """Prints a table in Markdown, with a column for each program."""
    print(f"\n{title}\n\n| clients | {' | '.join(programs)} |\n|{' --- |' * (len(programs) + 1)}")
    for clients in CLIENTS:
        columns = [[figure(each) for each in rounds[who, clients]] for who in programs]
        cells = [median_and_range(values, decimals) if values else "not measured" for values in columns]
        print(f"| {clients} | {' | '.join(cells)} |")


def measure_rounds(problems):
    """Returns the figures of each round, by the program and the number of clients."""
    rounds = collections.defaultdict(list)
    for number, clients, who in itertools.product(range(said.rounds), CLIENTS, ON_A_SOCKET + IN_THE_PROCESS):
        if sys.stderr.isatty():
            print(f"\r\033[Kround {number + 1}: {who}, {clients} clients\r", end="", file=sys.stderr, flush=True)
        with tempfile.TemporaryDirectory(prefix="data-", dir=BUILT, ignore_cleanup_errors=True) as data:
            try:
                figures = measure(who, clients, data)
            except (Missing, OSError) as error:
                problems.append(str(error))
                continue
        rounds[who, clients].append(figures)
        if figures.get("failures"):
            problems.append(f"{figures['failures']} writes failed, and aren't counted: {who}, {clients} clients")
    return rounds


def main():
    print(f"{machine()}; {said.rounds} rounds of {said.seconds} s")
    problems = []
    if os.getloadavg()[0] > len(os.sched_getaffinity(0)) / 2:
        problems.append("the machine was busy before this began: measure again when it is quiet")
    # Not in the system's temporary directory, which may be no disk at all.
    os.makedirs(BUILT, exist_ok=True)
    rounds = measure_rounds(problems)
    table("Clients on a socket: writes per second", ON_A_SOCKET, rounds, rate, 0)
    table("Clients on a socket: 99th percentile in ms", ON_A_SOCKET, rounds, p99, 1)
    table("Clients in the process: writes per second", IN_THE_PROCESS, rounds, rate, 0)
    for problem in dict.fromkeys(problems):
        print(f"! {problem}")


said, programs = arguments(), {}
# Servers and their disks go, too, when this is ended.
signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
main()
