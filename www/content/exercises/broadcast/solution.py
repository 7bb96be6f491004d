# Broadcast: a client gives a number to one node, and all nodes get it.
# This node is number `me`. `nodes` lists the numbers of all nodes.

others = [node for node in nodes if node != me]
values = []  # the numbers that this node knows, each of them once
unconfirmed = []  # yours to use in Part 2


def on_start(saved):
    set_timer("tick", 100)


def on_request(client, op):
    if op == "read":
        return reply(client, sorted(values))
    spread(op["broadcast"])
    reply(client, "ok")


def spread(value):
    # ---- solution
    if value not in values:
        values.append(value)
    for node in others:
        send(node, {"type": "value", "value": value})
        unconfirmed.append((node, value))
    # ---- starter
    # # Part 1: a client has given this node a number. You choose the messages.
    # pass
    # ---- end


def on_message(sender, message):
    global unconfirmed
    # ---- solution
    value = message["value"]
    if message["type"] == "value":
        if value not in values:
            values.append(value)
        send(sender, {"type": "confirm", "value": value})
    else:
        unconfirmed = [it for it in unconfirmed if it != (sender, value)]
    # ---- starter
    # # Part 1: one of your messages arrives.
    # pass
    # ---- end


def on_timer(name):
    set_timer("tick", 100)
    # ---- solution
    for node, value in unconfirmed:
        send(node, {"type": "value", "value": value})
    # ---- starter
    # # Part 2: this runs every 100 ms.
    # ---- end
