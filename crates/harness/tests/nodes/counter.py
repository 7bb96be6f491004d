#!/usr/bin/env -S python3 -BS
"""The workloads g-counter and pn-counter: the sum is one key of seq-kv."""

import itertools
import time

import node

READ = {"type": "read", "key": "sum"}
barriers = itertools.count()
started = time.monotonic()


@node.on
def add(body: dict) -> node.Calls:
    while True:
        old = (yield "seq-kv", READ).get("value", 0)
        if node.BUG == "no-cas":
            yield "seq-kv", {"type": "write", "key": "sum", "value": old + body["delta"]}
            return {}
        reply = yield "seq-kv", node.cas("sum", old, old + body["delta"])
        if reply["type"] == "cas_ok" or node.BUG == "ignores-conflict":
            return {}


@node.on
def read(_: dict) -> node.Calls:
    if node.BUG == "wrong-at-first" and time.monotonic() < started + 5:
        return {"value": 1_000_000}
    if node.BUG == "fails-later" and time.monotonic() > started + 5:
        return node.error(13)
    if node.BUG != "stale-read":
        # A write of a new value moves this node to the newest state of seq-kv.
        yield "seq-kv", {"type": "write", "key": node.name, "value": next(barriers)}
    return {"value": (yield "seq-kv", READ).get("value", 0)}


node.run("ignores-conflict", "no-cas", "stale-read", "wrong-at-first", "fails-later")
