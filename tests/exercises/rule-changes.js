// Changes of one rule in the working code, with what each one breaks. The answers are model-labelled.
// An entry is the exercise, the answer, and pairs of old and new code.

export const CHANGES = {
  "a restart forgets the vote": ["raft", "unsafe", 'voted_for = saved["voted_for"]', "pass"],
  "the longest log wins": [
    "raft",
    "unsafe",
    '(message["last_term"], message["last_index"]) >= own',
    'message["last_index"] >= len(entries)',
  ],
  "a leader counts the copies of older entries": ["raft", "unsafe", "term_at(index) == term and ", ""],
  "a voter wants a better log than its own": ["raft", "stalls", ">= own", "> own or sender == me"],
  "a repair begins at entry 1": ["raft", "No harm", "max(1, next_index[sender] - 1)", "1"],
  "a candidate asks again in its term": [
    "raft",
    "No harm",
    '    log("asks for votes in term", term)\n',
    '    ask()\n\n\ndef ask():\n    set_timer("ask", 50)\n',
    "def on_timer(name):\n",
    'def on_timer(name):\n    if name == "ask" and role == "candidate":\n        ask()\n',
  ],
  "a proposer takes the commonest value": [
    "paxos",
    "unsafe",
    'value = last["value"] if last',
    'seen = [it["value"] for it in promises if it]\n    value = max(seen, key=seen.count) if last',
  ],
  "a restart forgets the promise": [
    "paxos",
    "unsafe",
    "highest = promised\n",
    'highest = promised\n        promised = accepted["ballot"] if accepted else 0\n',
  ],
  "an acceptor wants a ballot above its promise": [
    "paxos",
    "stalls",
    "accepted\n    if ballot < promised",
    "accepted\n    if ballot <= promised",
  ],
  "the quorums differ, and still overlap": [
    "paxos",
    "No harm",
    "len(promises) < majority",
    "len(promises) < len(nodes) - 1",
    '"votes"]) >= majority',
    '"votes"]) >= 2',
  ],
  "an acceptor wants the ballot of its promise": [
    "paxos",
    "No harm",
    "accepted\n    if ballot < promised",
    "accepted\n    if ballot != promised",
  ],
};
