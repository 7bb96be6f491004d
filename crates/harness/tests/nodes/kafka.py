#!/usr/bin/env -S python3 -BS
"""The workload kafka: each log and each committed offset is a key of lin-kv."""

import time

import node

started = time.monotonic()


def read(key: str) -> tuple[str, dict]:
    return "lin-kv", {"type": "read", "key": key}


def write(key: str, value: object) -> tuple[str, dict]:
    return "lin-kv", {"type": "write", "key": key, "value": value}


@node.on
def send(body: dict) -> node.Calls:
    key = body["key"]
    while True:
        old = (yield read(key)).get("value", [])
        new = [*old, body["msg"]]
        reply = yield write(key, new) if node.BUG == "no-cas" else ("lin-kv", node.cas(key, old, new))
        if reply["type"] != "error":
            return {"offset": len(old)}


@node.on
def poll(body: dict) -> node.Calls:
    if node.BUG == "long-final-poll" and time.monotonic() > started + 5:
        for _ in range(9000):
            yield read("any")
    messages = {}
    for key, offset in body["offsets"].items():
        log = (yield read(key)).get("value", [])
        first = {"off-by-one": offset + 1, "from-start": 0}.get(node.BUG, offset)
        messages[key] = list(enumerate(log))[first:]
        if node.BUG == "only-newest":
            messages[key] = messages[key][-1:]
    return {"msgs": messages}


@node.on
def commit_offsets(body: dict) -> node.Calls:
    if node.BUG != "forgets-commits":
        for key, offset in body["offsets"].items():
            yield write(f"committed {key}", offset)
    return {}


@node.on
def list_committed_offsets(body: dict) -> node.Calls:
    offsets = {}
    for key in body["keys"]:
        reply = yield read(f"committed {key}")
        if "value" in reply:
            offsets[key] = reply["value"]
    return {"offsets": offsets}


node.run("no-cas", "off-by-one", "from-start", "only-newest", "forgets-commits", "long-final-poll")
