#!/usr/bin/env python3
"""A Raft node with a key-value store. It speaks Maelstrom's protocol on standard input and output.

The variable MISTAKE switches on one of the mistakes that students make most. Each is marked by a call of wrong().
FORM chooses how the messages between nodes look: as one structure for all of them (struct), with a yes or no in the type of
an answer (typed), with the fields packed in another one (packed), or without in_reply_to (unpaired).
"""

import json
import os
import random
import select
import sys
import time

MISTAKE = os.environ.get("MISTAKE", "")
FORM = os.environ.get("FORM", "")
HEARTBEAT = 0.1
TIMEOUT = (0.4, 0.8)


def wrong(name):
    return MISTAKE == name


EMPTY = {
    "term": 0, "candidate_id": "", "last_log_index": 0, "last_log_term": 0, "vote_granted": False, "leader_id": "",
    "prev_log_index": 0, "prev_log_term": 0, "entries": [], "leader_commit": 0, "success": False}
OUTSIDE = ("type", "msg_id", "in_reply_to")


def written(body):
    """A message between nodes as it is sent."""
    if "term" not in body:
        return body
    if FORM == "struct":
        return {**{name.title().replace("_", ""): value for name, value in {**EMPTY, **body}.items() if name not in OUTSIDE},
                **{name: body[name] for name in OUTSIDE if name in body}}
    if FORM == "typed" and body["type"].endswith("_res"):
        answer = body.get("vote_granted", body.get("success"))
        kept = {name: value for name, value in body.items() if name not in ("vote_granted", "success")}
        return {**kept, "type": body["type"].replace("_res", "_ok" if answer else "_no")}
    if FORM == "unpaired" and "in_reply_to" in body:
        return {**{name: value for name, value in body.items() if name != "in_reply_to"}, "echo": f"#{body['in_reply_to']}"}
    if FORM == "packed":
        fields = {name: value for name, value in body.items() if name not in OUTSIDE}
        if "entries" in fields:
            fields["entries"] = [[entry["term"], entry["op"]] for entry in fields["entries"]]
        return {**{name: body[name] for name in OUTSIDE if name in body}, "args": fields}
    return body


def read(body):
    """The same as the program uses it."""
    if FORM == "struct" and "Term" in body:
        return {**{name: body[name] for name in OUTSIDE if name in body},
                **{name: body[name.title().replace("_", "")] for name in EMPTY}}
    if FORM == "typed" and "term" in body and body["type"].endswith(("_ok", "_no")):
        answer = body["type"].endswith("_ok")
        return {**body, "type": body["type"][:-3] + "_res", "vote_granted": answer, "success": answer}
    if FORM == "unpaired" and "echo" in body:
        return {**body, "in_reply_to": int(body["echo"][1:])}
    if FORM == "packed" and "args" in body:
        fields = body["args"]
        if "entries" in fields:
            fields["entries"] = [{"term": term, "op": op} for term, op in fields["entries"]]
        return {**body, **fields}
    return body


class Node:
    def __init__(self):
        self.name, self.peers = None, []
        self.role, self.leader = "follower", None
        self.term, self.vote, self.log = 0, None, []
        self.commit = self.applied = 0
        self.store, self.clients = {}, {}
        self.next, self.match, self.votes = {}, {}, set()
        self.requests, self.last_id = {}, 0
        self.relayed, self.numbered, self.last_relay = {}, {}, 1_000_000
        self.beat = 0
        # The time of the last tick; None in real time.
        self.simulated = None
        self.restart_timer()

    def now(self):
        return time.monotonic() if self.simulated is None else self.simulated

    # Messages

    def send(self, dest, body):
        print(json.dumps({"src": self.name, "dest": dest, "body": written(body)}), flush=True)

    def ask(self, peer, body):
        self.last_id += 1
        self.requests[self.last_id] = body
        self.send(peer, {**body, "msg_id": self.last_id})

    def answer(self, message, body):
        self.send(message["src"], {**body, "in_reply_to": message["body"]["msg_id"]})

    def refuse(self, message, code, text):
        self.answer(message, {"type": "error", "code": code, "text": text})

    # What must survive a crash (Figure 2)

    def save(self):
        path = os.path.join(os.environ.get("RAFT_DATA", ""), "state")
        if "RAFT_DATA" in os.environ:
            with open(path + ".new", "w") as file:
                json.dump([self.term, None if wrong("second-vote") else self.vote, [] if wrong("forgetful") else self.log], file)
            os.rename(path + ".new", path)

    def load(self):
        try:
            with open(os.path.join(os.environ["RAFT_DATA"], "state")) as file:
                self.term, self.vote, self.log = json.load(file)
        except (KeyError, OSError):
            pass

    # Elections

    def restart_timer(self):
        self.deadline = self.now() + random.uniform(*TIMEOUT)

    def last_term(self):
        return self.log[-1]["term"] if self.log else 0

    def adopt(self, term):
        if term > self.term:
            if self.role == "leader":
                self.restart_timer()
            self.term, self.vote, self.role = term, None, "follower"
            self.save()

    def campaign(self):
        if wrong("no-retry") and self.role == "candidate":
            return self.restart_timer()
        self.role, self.leader = "candidate", None
        self.term, self.vote, self.votes = self.term + 1, self.name, {self.name}
        self.save()
        self.restart_timer()
        for peer in self.peers:
            self.ask(peer, {
                "type": "request_vote", "term": self.term, "candidate_id": self.name,
                "last_log_index": len(self.log), "last_log_term": self.last_term()})
        self.count_votes()

    def request_vote(self, message, body):
        if not wrong("late-term"):
            self.adopt(body["term"])
        if wrong("longest-log"):
            is_older = body["last_log_index"] < len(self.log)
        else:
            is_older = (body["last_log_term"], body["last_log_index"]) < (self.last_term(), len(self.log))
        is_free = self.vote in (None, body["candidate_id"])
        granted = body["term"] >= self.term and is_free and not is_older
        self.adopt(body["term"])
        if granted:
            self.vote = body["candidate_id"]
            self.save()
            self.restart_timer()
        self.answer(message, {"type": "request_vote_res", "term": self.term, "vote_granted": granted})

    def request_vote_res(self, message, body, request):
        self.adopt(body["term"])
        is_current = request["term"] == self.term or wrong("stale-replies")
        if body["vote_granted"] and self.role == "candidate" and is_current:
            self.votes.add(message["src"])
            self.count_votes()

    def count_votes(self):
        if self.role == "candidate" and len(self.votes) > (len(self.peers) + 1) // 2:
            self.role, self.leader, self.beat = "leader", self.name, 0
            self.next = {peer: len(self.log) + 1 for peer in self.peers}
            self.match = {peer: 0 for peer in self.peers}
            if os.environ.get("FIRST_ENTRY"):
                self.log.append({"term": self.term, "op": {"type": "read", "key": 0}})
                self.save()

    # Entries

    def replicate(self, peer, is_heartbeat=False):
        previous = self.next[peer] - 1
        # With this mistake, only heartbeats without entries do harm.
        entries = [] if is_heartbeat and wrong("commit-unbounded") else self.log[previous:]
        self.ask(peer, {
            "type": "append_entries", "term": self.term, "leader_id": self.name, "prev_log_index": previous,
            "prev_log_term": self.log[previous - 1]["term"] if previous else 0,
            "entries": entries, "leader_commit": self.commit})

    def append_entries(self, message, body):
        self.adopt(body["term"])
        if wrong("old-leader"):
            self.restart_timer()
        success = body["term"] == self.term
        if success:
            self.role, self.leader = "follower", body["leader_id"]
            if wrong("lost-vote"):
                self.vote = None
            self.restart_timer()
            previous, entries = body["prev_log_index"], body["entries"]
            has_previous = previous == 0 or (
                previous <= len(self.log) and self.log[previous - 1]["term"] == body["prev_log_term"])
            success = has_previous or wrong("blind-heartbeat") and not entries
            if has_previous:
                for offset, entry in enumerate(entries):
                    index = previous + offset
                    if index >= len(self.log) or self.log[index]["term"] != entry["term"]:
                        self.log[index:] = entries[offset:]
                        break
                if wrong("cut-always"):
                    self.log[previous + len(entries):] = []
                self.save()
            if success:
                last = len(self.log) if wrong("commit-unbounded") else previous + len(entries)
                self.commit = max(self.commit, min(body["leader_commit"], last, len(self.log)))
                self.apply()
        self.answer(message, {"type": "append_entries_res", "term": self.term, "success": success})

    def append_entries_res(self, message, body, request):
        if not wrong("no-step-down"):
            self.adopt(body["term"])
        is_current = request["term"] == self.term or wrong("stale-replies") or wrong("old-copies")
        if self.role != "leader" or not is_current:
            return
        peer = message["src"]
        last = min(len(self.log), request["prev_log_index"] + len(request["entries"]))
        if body["success"]:
            self.match[peer] = len(self.log) if wrong("match-by-length") else max(self.match[peer], last)
            self.next[peer] = max(self.next[peer], self.match[peer] + 1)
            self.count_copies()
            if wrong("commit-unbounded") and self.next[peer] <= len(self.log):
                self.replicate(peer)
        else:
            self.next[peer] = max(1, min(self.next[peer], request["prev_log_index"]))
            self.replicate(peer)

    def count_copies(self):
        copies = sorted([len(self.log), *self.match.values()], reverse=True)
        index = copies[len(copies) // 2 + (1 if wrong("two-crashes") else 0)]
        is_own = index > 0 and self.log[index - 1]["term"] == self.term
        if index > self.commit and (is_own or wrong("old-term-commit")):
            self.commit = index
            self.apply()

    # Clients

    def request(self, message, body):
        if self.role != "leader":
            if wrong("followers") and self.leader and self.leader != self.name:
                self.last_relay += 1
                self.send(self.leader, {**body, "type": "relay", "op": body["type"], "msg_id": self.last_relay})
                self.relayed[self.last_relay] = message
                return
            return self.refuse(message, 11, "not the leader")
        self.log.append({"term": self.term, "op": body})
        self.save()
        if wrong("early-answer"):
            self.clients[len(self.log)] = None
            self.reply(message, self.perform(dict(self.store), body))
        else:
            self.clients[len(self.log)] = (self.term, message)
        for peer in self.peers:
            self.replicate(peer)
        self.count_copies()

    def apply(self):
        while self.applied < self.commit:
            entry = self.log[self.applied]
            self.applied += 1
            result = self.perform(self.store, entry["op"])
            term, message = self.clients.pop(self.applied, None) or (None, None)
            if term == entry["term"] or wrong("old-clients") and message:
                self.reply(message, result)
            elif message:
                self.refuse(message, 13, "another leader has replaced the entry")

    def perform(self, store, body):
        key = body["key"]
        if body["type"] == "write":
            store[key] = body["value"]
            return {"type": "write_ok"}
        if key not in store:
            return {"type": "error", "code": 20, "text": "no such key"}
        if body["type"] == "read":
            return {"type": "read_ok", "value": store[key]}
        if store[key] != body["from"]:
            return {"type": "error", "code": 22, "text": "another value"}
        store[key] = body["to"]
        return {"type": "cas_ok"}

    def reply(self, message, result):
        # With this mistake, requests that two followers have given the same number are confused.
        self.answer(self.numbered.get(message["body"]["msg_id"], message), result)

    def relay(self, message, body):
        self.numbered[body["msg_id"]] = message
        self.request(message, {**body, "type": body["op"]})

    # The event loop

    def init(self, message, body):
        self.name = body["node_id"]
        self.peers = [node for node in body["node_ids"] if node != self.name]
        random.seed(body.get("seed"))
        self.load()
        self.restart_timer()
        self.answer(message, {"type": "init_ok"})

    def handle(self, message):
        body = read(message["body"])
        kind = body["type"]
        if wrong("restless") and kind != "tick":
            self.restart_timer()
        if kind in ("read", "write", "cas"):
            self.request(message, body)
        elif body.get("in_reply_to") in self.relayed:
            self.answer(self.relayed.pop(body["in_reply_to"]), body)
        elif kind.endswith("_ok") or kind == "error":
            # An answer to another node's request.
            pass
        elif kind.endswith("_res"):
            asked = self.requests.pop(body["in_reply_to"], None)
            # The answer may be for a request from before a restart.
            if asked:
                getattr(self, kind)(message, body, asked)
        else:
            getattr(self, kind)(message, body)

    def check_timer(self):
        now = self.now()
        if self.role == "leader" and now >= self.beat:
            self.beat = now + HEARTBEAT
            for peer in self.peers:
                self.replicate(peer, is_heartbeat=True)
        elif self.role != "leader" and self.name and now >= self.deadline:
            self.campaign()

    def time_left(self):
        return max(0, (self.beat if self.role == "leader" else self.deadline) - self.now())

    def tick(self, message, body):
        self.simulated = body["now"] / 1000
        for inner in body["messages"]:
            self.handle(inner)
        self.check_timer()
        self.answer(message, {"type": "tick_ok", "wait": int(1000 * self.time_left()) + 1})

    def run(self):
        rest = b""
        while True:
            if select.select([0], [], [], min(self.time_left(), 1) if self.simulated is None else None)[0]:
                data = os.read(0, 1 << 16)
                if not data:
                    return
                *lines, rest = (rest + data).split(b"\n")
                for line in lines:
                    self.handle(json.loads(line))
            if self.simulated is None:
                self.check_timer()


if __name__ == "__main__":
    try:
        Node().run()
    except KeyboardInterrupt:
        sys.exit(0)
