#!/usr/bin/env -S python3 -BS
"""The workload echo."""

import node


@node.on
def echo(body: dict) -> dict | None:
    if node.BUG == "skips-one" and body["msg_id"] == 2:
        return None
    return {"echo": body["echo"].upper() if node.BUG == "upper-case" else body["echo"]}


node.run("skips-one", "upper-case")
