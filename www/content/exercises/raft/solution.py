# Raft: a leader puts client requests into a log, and all nodes apply the log
# in the same order.
# This node is number `me`. `nodes` lists the numbers of all nodes.

majority = len(nodes) // 2 + 1

# The state that must survive a crash.
term = 0  # each term has at most one leader
voted_for = None  # the candidate that this node voted for in this term
entries = []  # {"term": …, "client": …, "op": …}. Entry 1 is entries[0].

role = "follower"  # or "candidate" or "leader"
leader = None
votes = set()  # the nodes that vote for this candidate
next_index = {}  # the index of the next entry to send to each node
match_index = {}  # how far each node's log is known to match

commit = 0  # how many entries are committed
applied = 0  # how many of them are applied


def on_start(saved):
    global term, voted_for, entries
    # ---- solution
    if saved:
        term = saved["term"]
        voted_for = saved["voted_for"]
        entries = saved["entries"]
    # ---- starter
    # # Part 5: the node starts. `saved` is None at the first start.
    # ---- end
    wait()


def remember():
    # ---- solution
    save({"term": term, "voted_for": voted_for, "entries": entries})
    # ---- starter
    # # Part 5: what must survive a crash?
    # pass
    # ---- end


def wait():
    set_timer("election", 150 + 150 * random())


def on_timer(name):
    if name == "heartbeat" and role == "leader":
        lead()
    if name == "election" and role != "leader":
        campaign()


def campaign():
    global role, leader, term, voted_for, votes
    role = "candidate"
    leader = None
    term += 1
    voted_for = me
    votes = set()
    remember()
    wait()
    log("asks for votes in term", term)
    broadcast({
        "type": "vote",
        "term": term,
        "last_index": len(entries),
        "last_term": term_at(len(entries)),
    })


def on_message(sender, message):
    global term, voted_for, role
    if message["term"] > term:
        term = message["term"]
        voted_for = None
        if role == "leader":
            wait()
        role = "follower"
        remember()
    kind = message["type"]
    if kind == "vote":
        handle_vote(sender, message)
    elif kind == "vote_reply":
        handle_vote_reply(sender, message)
    elif kind == "append":
        handle_append(sender, message)
    elif kind == "append_reply":
        handle_append_reply(sender, message)


def term_at(index):
    """The term of an entry, or 0 if the log has no such entry."""
    return entries[index - 1]["term"] if 0 < index <= len(entries) else 0


def handle_vote(sender, message):
    global voted_for
    # ---- solution
    own = (term_at(len(entries)), len(entries))
    has_all = (message["last_term"], message["last_index"]) >= own
    # ---- starter
    # # Part 3: is the candidate's log good enough? Its end is in `message`:
    # # `last_term` and `last_index`.
    # has_all = True
    # ---- end
    # ---- solution
    granted = message["term"] == term and has_all and voted_for in (None, sender)
    if granted:
        voted_for = sender
        remember()
        wait()
    send(sender, {"type": "vote_reply", "term": term, "granted": granted})
    # ---- starter
    # # Part 1: a candidate asks for a vote in the `term` of `message`. Send it
    # #   {"type": "vote_reply", "term": term, "granted": …}
    # ---- end


def handle_vote_reply(sender, message):
    global role, leader
    if role != "candidate" or message["term"] != term or not message["granted"]:
        return
    votes.add(sender)
    if len(votes) < majority:
        return
    role = "leader"
    leader = me
    log("leads term", term)
    for node in nodes:
        next_index[node] = len(entries) + 1
        match_index[node] = 0
    # Committing this empty entry also commits the entries of older terms.
    client = f"start of term {term}"
    entries.append({"term": term, "client": client, "op": None})
    remember()
    set_timer("election", None)
    lead()


def lead():
    # ---- library
    # global next_tick
    # if time() >= next_tick:
    #     next_tick = time() + 100
    #     entries.append({"term": term, "client": "tick %d" % len(entries), "op": {"tick": time()}})
    #     remember()
    # ---- end
    for node in nodes:
        if node != me:
            send_entries(node)
    set_timer("heartbeat", 50)


def send_entries(node):
    previous = next_index[node] - 1
    # One append has the entries of one term.
    unsent = entries[previous:]
    batch = [it for it in unsent if it["term"] == unsent[0]["term"]]
    send(node, {
        "type": "append",
        "term": term,
        "prev_index": previous,
        "prev_term": term_at(previous),
        "entries": batch,
        "commit": commit,
    })


def handle_append(sender, message):
    global role, leader, commit
    refusal = {"type": "append_reply", "term": term, "ok": False, "match": 0}
    if message["term"] < term:
        return send(sender, refusal)
    role = "follower"
    leader = sender
    wait()
    # ---- solution
    index = message["prev_index"]
    if index > len(entries) or term_at(index) != message["prev_term"]:
        return send(sender, refusal)
    for entry in message["entries"]:
        index += 1
        if index <= len(entries) and term_at(index) != entry["term"]:
            del entries[index - 1:]
        if index > len(entries):
            entries.append(entry)
    remember()
    commit = max(commit, min(message["commit"], index))
    apply_committed()
    send(sender, {"type": "append_reply", "term": term, "ok": True, "match": index})
    # ---- starter
    # # Part 2: `message` has the `entries` that follow the leader's entry at
    # # `prev_index`, that entry's `prev_term`, and the leader's `commit`. Send
    # #   {"type": "append_reply", "term": term, "ok": …, "match": …}
    # # `match` is the index at which the message ends, or 0 in a refusal.
    # ---- end


def handle_append_reply(sender, message):
    if role != "leader" or message["term"] != term:
        return
    # ---- solution
    if not message["ok"]:
        next_index[sender] = max(1, next_index[sender] - 1)
        return send_entries(sender)
    match_index[sender] = max(match_index[sender], message["match"])
    next_index[sender] = match_index[sender] + 1
    # ---- starter
    # # Part 4: a follower has answered, with `ok` and `match`.
    # ---- end
    advance()


def advance():
    global commit
    # ---- solution
    for index in range(commit + 1, len(entries) + 1):
        holders = [node for node in nodes if node == me or match_index[node] >= index]
        if term_at(index) == term and len(holders) >= majority:
            commit = index
    # ---- starter
    # # Part 4: how far can the leader raise `commit`?
    # ---- end
    apply_committed()


def on_request(client, op):
    if role != "leader":
        return reply(client, {"ask": leader})
    if client in results:
        return answer(client, results[client])
    if any(entry["client"] == client for entry in entries):
        return
    # ---- library
    # if "answer_at_once" in __builtins__ and (result := answer_at_once(op)):
    #     return reply(client, result)
    # ---- end
    entries.append({"term": term, "client": client, "op": op})
    remember()
    lead()
    advance()


LATER = "later"  # what execute returns if the answer is not known yet
results = {}  # by request, so that a retry is not applied twice


def apply_committed():
    global applied
    while applied < commit:
        applied += 1
        entry = entries[applied - 1]
        client = entry["client"]
        if entry["op"] is None or client in results:
            continue
        results[client] = LATER
        answer(client, execute(entry["op"], client))


def answer(client, result):
    results[client] = result
    if role == "leader" and result != LATER:
        reply(client, result)
# ---- library
#
#
# next_tick = 0
# # exports: answer, LATER
# ---- machine


# The state machine: a key-value store.
store = {}


def execute(op, client):
    if "put" in op:
        key, value = op["put"]
        store[key] = value
        return "ok"
    return store.get(op["get"])
