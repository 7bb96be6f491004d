#!/usr/bin/env -S python3 -BS
"""The workload g-set: a node sends each of its elements to all others."""

import node

elements: set[int] = set()
outbox = node.Outbox()


@node.on
def add(body: dict) -> dict:
    elements.add(body["element"])
    outbox.add(node.peers(), [body["element"]])
    return {}


@node.on
def gossip(body: dict) -> dict:
    if node.BUG == "replaces":
        elements.clear()
    elements.update(body["values"])
    return {}


@node.on
def read(_: dict) -> dict:
    return {"value": sorted(elements)}


node.run("no-retry", "replaces")
