# Echo: a client says something, and hears it back.
# This node is number `me`. `nodes` lists the numbers of all nodes.


def on_request(client, op):
    if "via" in op:
        relay(client, op["echo"], op["via"])
    else:
        echo(client, op["echo"])


def echo(client, value):
    # ---- solution
    reply(client, {"echo": value, "from": me})
    # ---- starter
    # # Part 1: the client waits for
    # #   {"echo": the value, "from": this node's number}
    # pass
    # ---- end


def relay(client, value, node):
    # ---- solution
    send(node, {"type": "ping", "client": client, "value": value})
    # ---- starter
    # # Part 2: the client wants the echo from `node`. You choose the messages.
    # pass
    # ---- end


def on_message(sender, message):
    # ---- solution
    client, value = message["client"], message["value"]
    if message["type"] == "ping":
        send(sender, {"type": "pong", "client": client, "value": value})
    if message["type"] == "pong":
        reply(client, {"echo": value, "from": sender})
    # ---- starter
    # # Part 2: one of your messages arrives.
    # pass
    # ---- end
