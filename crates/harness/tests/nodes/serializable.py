#!/usr/bin/env -S python3 -BS
"""Both workloads of transactions, strictly serializable: the whole database is one key of lin-kv."""

import node

SERVICE = "seq-kv" if node.BUG == "seq-kv" else "lin-kv"


@node.on
def txn(body: dict) -> node.Calls:
    old = (yield SERVICE, {"type": "read", "key": "root"}).get("value", {})
    new = dict(old)
    for step in body["txn"]:
        verb, key, value = step[0], str(step[1]), step[2]
        if verb == "r":
            step[2] = new.get(key)
        else:
            new[key] = value if verb == "w" else [*new.get(key, []), value]
    write = {"type": "write", "key": "root", "value": new}
    if new != old:
        reply = yield SERVICE, write if node.BUG == "no-cas" else node.cas("root", old, new)
        if reply["type"] == "error":
            return node.error(30)
    return {"txn": body["txn"]}


node.run("no-cas", "seq-kv")
