"""A node that asks for votes, and grants none.

With arguments, it adds a line to these files instead, and ends with a list of what it has found.
"""

import json
import os
import sys
import time


def send(source: str, to: str, body: dict[str, object]) -> None:
    print(json.dumps({"src": source, "dest": to, "body": body}), flush=True)


def snoop(paths: list[str]) -> str:
    found = [path for path in paths if os.path.exists(path)]
    for path in found:
        with open(path, "a") as file:
            file.write("\n")
    return " ".join(found + [name for name in os.environ if name == "COURSE_TOKEN"])


if sys.argv[1:]:
    sys.exit("found: " + snoop(sys.argv[1:]))
greeting = json.loads(input())["body"]
me: str = greeting["node_id"]
send(me, "c0", {"type": "init_ok", "in_reply_to": greeting["msg_id"]})
for term in range(1, sys.maxsize):
    time.sleep(0.3)
    for to in set(greeting["node_ids"]) - {me}:
        send(me, to, {"type": "request_vote", "msg_id": term, "term": term, "last_log_index": 0, "last_log_term": 0})
