#!/usr/bin/env -S python3 -BS
"""The workload broadcast. The first node relays all values in batches, which meets the limits of 3d and 3e."""

import node

values: set[int] = set()
outbox = node.Outbox()
# The highest `msg_id` of each peer.
latest: dict[str, int] = {}


@node.on
def topology(_: dict) -> dict:
    return {}


@node.on
def broadcast(body: dict) -> dict:
    if node.name != node.names[0]:
        outbox.add(node.names[:1], [body["message"]])
    return gossip({"values": [body["message"]]})


@node.on
def gossip(body: dict) -> dict:
    if node.BUG == "in-order" and "msg_id" in body:
        if body["msg_id"] < latest.get(node.message["src"], 0):
            return {}
        latest[node.message["src"]] = body["msg_id"]
    if node.name == node.names[0]:
        new = sorted(set(body["values"]) - values)
        outbox.add(node.peers()[1:] if node.BUG.endswith("-a-node") else node.peers(), new)
        if node.BUG == "late-for-a-node":
            node.after(20, lambda: outbox.add(node.peers()[:1], new))
    values.update(body["values"])
    return {}


@node.on
def read(_: dict) -> dict:
    extra = {"repeats": sorted(values)[:1], "invents": [-1]}.get(node.BUG, [])
    return {"messages": sorted(values) + extra}


node.run("no-retry", "skips-a-node", "late-for-a-node", "repeats", "invents", "in-order")
