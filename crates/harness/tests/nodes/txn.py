#!/usr/bin/env -S python3 -BS
"""The workload txn-rw-register at read committed, available during partitions.

A transaction runs on one node at once. Of two writes, the one with the higher Lamport time wins.
"""

import node

registers: dict[int, tuple[list, int]] = {}
clock = 0
outbox = node.Outbox()


@node.on
def txn(body: dict) -> dict:
    stamp, writes = [clock + 1, node.name], {}
    for step in body["txn"]:
        verb, key, value = step
        if verb == "r":
            step[2] = writes.get(key, registers[key][1] if key in registers else None)
        elif node.BUG != "keeps-first-write" or key not in writes:
            writes[key] = value
    values = [[key, stamp, value] for key, value in writes.items()]
    gossip({"values": values})
    if node.BUG != "no-replication":
        outbox.add(node.peers(), values)
    if node.BUG == "no-rollback" and clock % 3 == 0:
        return node.error(30)
    return {"txn": body["txn"][:1] if node.BUG == "drops-steps" else body["txn"]}


@node.on
def gossip(body: dict) -> dict:
    global clock
    for key, stamp, value in body["values"]:
        clock = max(clock, stamp[0])
        if key not in registers or registers[key][0] < stamp:
            registers[key] = stamp, value
    return {}


node.run("keeps-first-write", "no-rollback", "no-replication", "drops-steps")
