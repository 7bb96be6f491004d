"""A node for the tests of the harness. Its argument says what it does wrong."""

import json
import os
import sys
from collections import deque
from typing import Any

Json = dict[str, Any]
mode = sys.argv[1]
name = ""
values: list[int] = []
waiting: deque[Json] = deque()
disk = os.path.join(os.environ["SYNOD_NODE_DIR"], "values")


def send(dest: str, **body: Any) -> None:
    line = json.dumps({"src": name, "dest": dest, "body": body})
    if mode.endswith("nested"):
        line = line.replace('"nest"', "[" * 200_000 + "]" * 200_000)
    os.write(1, (line + ("" if mode == "no-newline" else "\n")).encode())


def ask_store(**body: Any) -> Json:
    send("seq-kv", key="sum", msg_id=1, **body)
    while (message := json.loads(input()))["src"] != "seq-kv":
        waiting.append(message)
    return message["body"]


def ask_server(text: str) -> str:
    import socket

    with socket.create_connection(("127.0.0.1", int(mode.split(":")[1]))) as server:
        server.sendall(f"{text}\n".encode())
        return server.makefile().readline().strip()


def count(body: Json) -> Json:
    """A counter that trusts the reads of seq-kv."""
    while True:
        value = ask_store(type="read").get("value", 0)
        if body["type"] == "read":
            return {"value": value}
        reply = ask_store(type="cas", to=value + body["delta"], create_if_not_exists=True, **{"from": value})
        if reply["type"] == "cas_ok":
            return {}


def misbehave() -> Json:
    if mode == "exit":
        sys.exit("my last words")
    if mode == "print":
        print("hello there", flush=True)
    if mode == "stranger":
        send("n99", type="hello")
    while mode == "spin":
        pass
    if mode == "hang" and len(values) == 2:
        sys.stdin.read()
    if mode == "storm":
        send(name, type="storm")
    if mode == "nested":
        return {"echo": "nest"}
    if mode == "controls":
        return {"echo": "\x1b\x7f\x9b\u202e"}
    if mode == "no-code":
        return {"type": "error"}
    if mode.isdigit():
        return {"type": "error", "code": int(mode)}
    return {"extra": {"more": 1}, "unanswered": {"in_reply_to": None}}.get(mode, {})


def answer(body: Json) -> Json:
    global name, values
    if body["type"] == "init":
        name = body["node_id"]
        if mode == "disk" and os.path.exists(disk):
            with open(disk) as file:
                values = [int(line) for line in file]
        return {}
    if body["type"] == "topology":
        return {}
    if mode == "counter":
        return count(body)
    if mode == "gives-up":
        return {"id": body["msg_id"]} if body["msg_id"] < 10 else {"type": "error", "code": 11}
    if mode.startswith("once-"):
        wrong = {"id": "nest"} if mode == "once-nested" else {"id": 0, "more": 1}
        return wrong if body["msg_id"] == 3 else {"id": body["msg_id"]}
    if mode.startswith("asks:"):
        return {"echo": ask_server(body["echo"])}
    if body["type"] == "broadcast":
        values.append(body["message"])
        with open(disk, "a") as file:
            print(body["message"], file=file)
        for _ in range(200 if mode == "chatty" else 0):
            send(name, type="noise")
    results = {"read": {"messages": values}, "echo": {"echo": body.get("echo")}}
    return {**results.get(body["type"], {}), **misbehave()}


if mode == "banner":
    print("starting", flush=True)
while True:
    request = waiting.popleft() if waiting else json.loads(input())
    body = request["body"]
    if body["type"] == "storm":
        for _ in range(50):
            send(name, type="storm")
    elif body["type"] != "noise" and mode != "no-" + body["type"]:
        send(request["src"], **{"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], **answer(body)})
