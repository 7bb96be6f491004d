#!/usr/bin/env python3
"""A broadcast node with one classic bug. docs/guides/test-a-program.md walks from the failure to the fix.

    synod test --challenge 3c --bin examples/broadcast.py --seed 1
"""

import json
import sys
import threading
import time
from typing import Any

Body = dict[str, Any]


class Node:
    def __init__(self) -> None:
        self.name = ""
        self.values: set[int] = set()
        # For each neighbour, the values that it still has to get.
        self.pending: dict[str, set[int]] = {}

    def on_message(self, sender: str, body: Body) -> None:
        def reply(**fields: Any) -> None:
            self.send(sender, {"type": body["type"] + "_ok", "in_reply_to": body.get("msg_id"), **fields})

        if body["type"] == "init":
            self.name = body["node_id"]
            reply()
        elif body["type"] == "topology":
            self.pending = {neighbour: set() for neighbour in body["topology"].get(self.name, [])}
            reply()
        elif body["type"] == "broadcast":
            self.learn(body["message"], sender)
            reply()
        elif body["type"] == "read":
            reply(messages=sorted(self.values))
        elif body["type"] == "gossip":
            for value in body["values"]:
                self.learn(value, sender)
            self.send(sender, {"type": "gossip_ok", "values": body["values"]})
        elif body["type"] == "gossip_ok":
            self.pending.get(sender, set()).difference_update(body["values"])

    def learn(self, value: int, sender: str) -> None:
        if value in self.values:
            return
        print(f"learned {value} from {sender}", file=sys.stderr)
        self.values.add(value)
        for neighbour, values in self.pending.items():
            if neighbour != sender:
                values.add(value)

    def gossip(self) -> None:
        for neighbour, values in self.pending.items():
            if values:
                self.send(neighbour, {"type": "gossip", "values": sorted(values)})
                values.clear()

    def send(self, receiver: str, body: Body) -> None:
        print(json.dumps({"src": self.name, "dest": receiver, "body": body}), flush=True)


def main() -> None:
    node = Node()
    lock = threading.Lock()

    def keep_gossiping() -> None:
        while True:
            time.sleep(0.1)
            with lock:
                node.gossip()

    threading.Thread(target=keep_gossiping, daemon=True).start()
    for line in sys.stdin:
        message = json.loads(line)
        with lock:
            node.on_message(message["src"], message["body"])


if __name__ == "__main__":
    main()
