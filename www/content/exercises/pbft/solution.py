# PBFT: the nodes execute requests in one order, though one in four may lie.
# This node is number `me`. `nodes` lists the numbers of all nodes.
#
# sign(value) makes a signature of this node.
# verify(node, value, signature) returns whether that node signed the value.
# digest(value) is a short text that is the same for equal values.

faulty = (len(nodes) - 1) // 3  # how many nodes may lie
quorum = 2 * faulty + 1

view = 0  # the view's number determines the primary
changing = False  # whether this node waits for a new view to begin
last = 0  # the last number that the primary has given to a request
proposals = {}  # what the primary of this view proposes: {number: request}
prepares = {}  # the signatures of each vote: {digest: {node: signature}}
commits = {}
prepared = {}  # {number: {"view": …, "request": …, "proof": {node: signature}}}
committed = {}  # {number: request}
changes = {}  # messages that ask for a later view: {view: {node: message}}

text = ""  # what the requests have written
executed = 0
answers = {}  # {client: text}
pending = {}  # requests that are not executed yet: {client: op}
order = []  # the clients of `pending`, in the order in which they came


def primary(of):
    return nodes[of % len(nodes)]


def say(body):
    """Signs a message and broadcasts it."""
    message = dict(body)
    message["from"] = me
    message["signature"] = sign(body)
    broadcast(message)


def vote(kind, number, request):
    say({"type": kind, "view": view, "number": number, "request": request})


def is_genuine(message):
    """Whether a message is from the node that it names."""
    # ---- solution
    body = {name: message[name] for name in message if name not in ("from", "signature")}
    return verify(message["from"], body, message["signature"])
    # ---- starter
    # # Part 2: say() shows how an honest node signs a message.
    # return True
    # ---- end


def on_request(client, op):
    if op == "read":
        return reply(client, text)
    if client in answers:
        return reply(client, answers[client])
    broadcast({"type": "request", "client": client, "op": op})


def on_message(sender, message):
    kind = message["type"]
    if kind == "request":
        return handle_request(message["client"], message["op"])
    if not is_genuine(message):
        return
    if kind == "pre_prepare":
        handle_pre_prepare(message)
    elif kind == "prepare":
        handle_prepare(message)
    elif kind == "commit":
        handle_commit(message)
    elif kind == "view_change":
        handle_view_change(message)
    elif kind == "new_view":
        handle_new_view(message)


def handle_request(client, op):
    if client in answers or client in pending:
        return
    pending[client] = op
    order.append(client)
    set_timer("progress", 300)
    if primary(view) == me and not changing:
        propose(client)


def propose(client):
    global last
    last += 1
    vote("pre_prepare", last, {"client": client, "op": pending[client]})


def handle_pre_prepare(message):
    number = message["number"]
    # ---- solution
    if changing or message["view"] != view or message["from"] != primary(view) or number in proposals:
        return
    # ---- starter
    # # Part 1: return here if this node must not prepare the proposal.
    # ---- end
    proposals[number] = message["request"]
    vote("prepare", number, message["request"])


def handle_prepare(message):
    number = message["number"]
    request = message["request"]
    # ---- solution
    key = digest([message["view"], number, request])
    votes = prepares.setdefault(key, {})
    votes[str(message["from"])] = message["signature"]
    if message["view"] != view or number not in proposals or digest(proposals[number]) != digest(request):
        return
    if len(votes) < quorum or (number in prepared and prepared[number]["view"] == view):
        return
    prepared[number] = {"view": view, "request": request, "proof": dict(votes)}
    say({"type": "commit", "view": view, "number": number, "request": request})
    # ---- starter
    # # Part 3: a node has voted to prepare. When it is time, fill `prepared` and
    # #   say({"type": "commit", "view": …, "number": …, "request": …})
    # ---- end


def handle_commit(message):
    # ---- solution
    key = digest([message["view"], message["number"], message["request"]])
    votes = commits.setdefault(key, set())
    votes.add(message["from"])
    if len(votes) < quorum:
        return
    committed[message["number"]] = message["request"]
    # ---- starter
    # # Part 3: a node has voted to commit. When it is time, fill `committed`.
    # ---- end
    execute_committed()


def execute_committed():
    global text, executed
    while executed + 1 in committed:
        executed += 1
        request = committed[executed]
        if request is None or request["client"] in answers:
            continue
        client = request["client"]
        text += request["op"]["write"]
        answers[client] = text
        reply(client, text)
        if client in pending:
            del pending[client]
            order.remove(client)
    set_timer("progress", 300 if pending else None)


def on_timer(name):
    # ---- solution
    ask_for_view(view + 1)
    # ---- starter
    # # Part 4: a request has waited too long.
    # pass
    # ---- end


def ask_for_view(number):
    global view, changing
    view = number
    changing = True
    log("asks for view", view)
    proofs = []
    for number in sorted(prepared):
        proofs.append(dict(prepared[number], number=number))
    say({"type": "view_change", "view": view, "prepared": proofs})
    set_timer("progress", 300 + 100 * (view % 8))


def handle_view_change(message):
    wanted_view = message["view"]
    if wanted_view < view or (wanted_view == view and not changing):
        return
    wanted = changes.setdefault(wanted_view, {})
    wanted[message["from"]] = message
    # If more than `faulty` nodes ask for this view, one of them is honest.
    if wanted_view > view and len(wanted) > faulty:
        ask_for_view(wanted_view)
    if primary(wanted_view) == me and len(wanted) == quorum:
        messages = [wanted[node] for node in sorted(wanted)]
        say({"type": "new_view", "view": wanted_view, "changes": messages})


def handle_new_view(message):
    global view, changing, proposals, last
    askers = {
        one["from"] for one in message["changes"]
        if one["view"] == message["view"] and is_genuine(one)
    }
    is_from_primary = message["from"] == primary(message["view"])
    if message["view"] < view or not is_from_primary or len(askers) < quorum:
        return
    # A second copy of the message must not begin the view again.
    if message["view"] == view and not changing:
        return
    view = message["view"]
    changing = False
    proposals = {}
    log("begins view", view)
    kept = what_stays(message["changes"])
    last = max([0] + list(kept))
    for number in range(1, last + 1):
        proposals[number] = kept[number]["request"] if number in kept else None
        vote("prepare", number, proposals[number])
    known = [request["client"] for request in proposals.values() if request]
    if primary(view) == me:
        for client in list(order):
            if client not in known:
                propose(client)


def what_stays(changes):
    """What keeps its number in a new view: {number: {"request": …}}"""
    kept = {}
    # ---- solution
    for change in changes:
        for one in change["prepared"]:
            number = one["number"]
            body = {"type": "prepare", "view": one["view"], "number": number, "request": one["request"]}
            signers = [node for node in one["proof"] if verify(node, body, one["proof"][node])]
            if len(signers) < quorum:
                continue
            if number not in kept or kept[number]["view"] < one["view"]:
                kept[number] = one
    # ---- starter
    # # Part 5: fill `kept`. Each item of `changes` has a list `prepared` of
    # #   {"number": …, "view": …, "request": …, "proof": {node: signature}}
    # ---- end
    return kept
