# Paxos: the nodes agree on one of the values that clients propose.
# This node is number `me`. `nodes` lists the numbers of all nodes.

majority = len(nodes) // 2 + 1

# As an acceptor: what this node has promised and accepted.
promised = 0  # it refuses ballots below this one
accepted = None  # the last value that it accepted: {"ballot": …, "value": …}

# As a proposer: this node's current proposal.
highest = 0  # the highest ballot that it has seen
proposal = None  # see propose()

chosen = None  # {"value": …}, once this node knows it
waiting = []  # clients that wait for the value


def on_start(saved):
    global promised, accepted, highest
    # ---- solution
    if saved:
        promised = saved["promised"]
        accepted = saved["accepted"]
        highest = promised
    # ---- starter
    # # Part 5: the node starts. `saved` is None at the first start.
    # pass
    # ---- end


def remember():
    # ---- solution
    save({"promised": promised, "accepted": accepted})
    # ---- starter
    # # Part 5: what must survive a crash?
    # pass
    # ---- end


def on_request(client, op):
    if chosen:
        return reply(client, chosen["value"])
    if client not in waiting:
        waiting.append(client)
    if not proposal:
        propose(op["propose"])


def next_ballot():
    # ---- solution
    return (highest // len(nodes) + 1) * len(nodes) + me
    # ---- starter
    # # Part 4: return the ballot for this node's next attempt.
    # return highest + 1
    # ---- end


def propose(value):
    global proposal
    ballot = next_ballot()
    proposal = {
        "ballot": ballot,
        "value": value,
        "promises": {},  # {node: what it has accepted}
        "asks": False,
        "votes": set(),
    }
    log("proposes", value, "in ballot", ballot)
    broadcast({"type": "prepare", "ballot": ballot})
    set_timer("retry", 60 + 60 * random())


def on_timer(name):
    if not chosen and proposal:
        propose(proposal["value"])


def on_message(sender, message):
    global highest
    for field in ("ballot", "promised"):
        highest = max(highest, message.get(field, 0))
    kind = message["type"]
    if kind == "prepare":
        handle_prepare(sender, message["ballot"])
    elif kind == "promise":
        handle_promise(sender, message["ballot"], message["accepted"])
    elif kind == "accept":
        handle_accept(sender, message["ballot"], message["value"])
    elif kind == "accepted":
        handle_accepted(sender, message["ballot"], message["value"])
    elif kind == "chosen":
        learn(message["value"])


def handle_prepare(sender, ballot):
    global promised
    # ---- solution
    if ballot < promised:
        return send(sender, {"type": "refuse", "ballot": ballot, "promised": promised})
    promised = ballot
    remember()
    send(sender, {"type": "promise", "ballot": ballot, "accepted": accepted})
    # ---- starter
    # # Part 1: a proposer asks for a promise. Send it one of
    # #   {"type": "promise", "ballot": ballot, "accepted": accepted}
    # #   {"type": "refuse", "ballot": ballot, "promised": promised}
    # ---- end


def handle_promise(sender, ballot, accepted):
    if not proposal or ballot != proposal["ballot"]:
        return
    proposal["promises"][sender] = accepted
    promises = list(proposal["promises"].values())
    if len(promises) < majority or proposal["asks"]:
        return
    proposal["asks"] = True  # send only one value per ballot
    # ---- solution
    last = None
    for each in promises:
        if each and (not last or each["ballot"] > last["ballot"]):
            last = each
    value = last["value"] if last else proposal["value"]
    broadcast({"type": "accept", "ballot": ballot, "value": value})
    # ---- starter
    # # Part 3: a majority has promised. `promises` lists what each of them has
    # # accepted: {"ballot": …, "value": …} or None. Broadcast
    # #   {"type": "accept", "ballot": ballot, "value": …}
    # ---- end


def handle_accept(sender, ballot, value):
    global promised, accepted
    # ---- solution
    if ballot < promised:
        return send(sender, {"type": "refuse", "ballot": ballot, "promised": promised})
    promised = ballot
    accepted = {"ballot": ballot, "value": value}
    remember()
    send(sender, {"type": "accepted", "ballot": ballot, "value": value})
    # ---- starter
    # # Part 2: a proposer asks to accept a value. Send it one of
    # #   {"type": "accepted", "ballot": ballot, "value": value}
    # #   {"type": "refuse", "ballot": ballot, "promised": promised}
    # ---- end


def handle_accepted(sender, ballot, value):
    if not proposal or ballot != proposal["ballot"]:
        return
    proposal["votes"].add(sender)
    if len(proposal["votes"]) >= majority and not chosen:
        broadcast({"type": "chosen", "value": value})


def learn(value):
    global chosen, waiting
    if not chosen:
        log("learns that", value, "is chosen")
    chosen = {"value": value}
    for client in waiting:
        reply(client, value)
    waiting = []
    set_timer("retry", None)
