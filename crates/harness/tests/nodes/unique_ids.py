#!/usr/bin/env -S python3 -BS
"""The workload unique-ids: an id is the node's name and a counter."""

import itertools

import node

counter = itertools.count()


@node.on
def generate(_: dict) -> dict:
    if node.BUG == "refuses" or (node.BUG == "only-first-node" and node.name != node.names[0]):
        return node.error(11)
    return {"id": next(counter) if node.BUG == "no-name" else [node.name, next(counter)]}


node.run("no-name", "only-first-node", "refuses")
