#!/usr/bin/env -S python3 -BS
"""The workload lin-kv: a proxy for the service of that name."""

import node

SERVICE = node.BUG if node.BUG.endswith("-kv") else "lin-kv"


@node.on
def read(body: dict) -> node.Calls:
    if node.BUG == "denies-keys" and node.name != node.names[0]:
        return node.error(20)
    return (yield SERVICE, body)


@node.on
def write(body: dict) -> node.Calls:
    return (yield SERVICE, body)


@node.on
def cas(body: dict) -> node.Calls:
    return (yield SERVICE, body)


node.run("seq-kv", "lww-kv", "denies-keys")
