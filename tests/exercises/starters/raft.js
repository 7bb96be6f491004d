// The starter of `RaftNode` as a learner might complete it, with wrong variants and correct ones of other shapes.

import { replaced, withBodies, withLine, withMethods } from "../edits.js";
import { standInFor } from "./read.js";

const BODIES = {
  request_vote: `
    request = {"term": self.current_term, "from": self.node_id, "last": self.last()}
    reply = await call_peer(peer, "handle_request_vote", request)
    if reply:
        self.adopt(reply["term"])
    return reply`,
  send_append_entries: `
    if self.state != NodeState.LEADER:
        return False
    term, before = self.current_term, self.next_index[peer] - 1
    entries = self.log[before:]
    request = {"term": term, "from": self.node_id, "prev_index": before, "prev_term": self.term_of(before)}
    reply = await call_peer(peer, "handle_append_entries", {**request, "entries": entries, "commit": self.commit_index})
    if reply is None:
        return False
    self.adopt(reply["term"])
    if self.state != NodeState.LEADER or self.current_term != term:
        return False
    if not reply["success"]:
        self.next_index[peer] = max(1, before)
        return False
    self.match_index[peer] = max(self.match_index[peer], before + len(entries))
    self.next_index[peer] = self.match_index[peer] + 1
    for index in range(self.commit_index + 1, len(self.log) + 1):
        copies = 1 + sum(match >= index for match in self.match_index.values())
        if 2 * copies > len(self.peers) + 1 and self.term_of(index) == term:
            self.commit_index = index
    return True`,
  handle_append_entries: `
    self.adopt(request["term"])
    if request["term"] < self.current_term:
        return {"term": self.current_term, "success": False}
    self.state, self.leader_id = NodeState.FOLLOWER, request["from"]
    self.reset_election_timer()  # the leader is alive
    index = request["prev_index"]
    if index > len(self.log) or self.term_of(index) != request["prev_term"]:
        return {"term": self.current_term, "success": False}
    for entry in request["entries"]:
        index += 1
        if self.term_of(index) != entry.term:
            self.log[index - 1:] = [entry]
    self.commit_index = max(self.commit_index, min(request["commit"], index))
    return {"term": self.current_term, "success": True}`,
};

const METHODS = `
  def term_of(self, index):
      return self.log[index - 1].term if 0 < index <= len(self.log) else 0

  def last(self):
      return self.term_of(len(self.log)), len(self.log)

  def adopt(self, term):
      if term > self.current_term:
          self.current_term, self.voted_for, self.state = term, None, NodeState.FOLLOWER

  async def handle_request_vote(self, request):
      self.adopt(request["term"])
      is_free = self.voted_for in (None, request["from"])
      granted = request["term"] == self.current_term and is_free and request["last"] >= self.last()
      if granted:
          self.voted_for = request["from"]
          self.reset_election_timer()
      return {"term": self.current_term, "vote_granted": granted}`;

export function completed(starter = standInFor("raft")) {
  const code = withMethods(withBodies(starter, BODIES), "request_vote", METHODS);
  return withLine(code, "replicate_command", /#/, "await self.send_heartbeats()");
}

export const withTermCheck = (code) =>
  withLine(
    code,
    "start_election",
    /= await /,
    "asked = self.current_term\n$&\nif self.current_term != asked or self.state != NodeState.CANDIDATE:\n    return",
  );

export const withWaitForCommit = (code) =>
  withLine(
    code,
    "replicate_command",
    /return/,
    `
    while self.state == NodeState.LEADER and self.current_term == entry.term:
        if self.commit_index >= entry.index:
            return True
        await asyncio.sleep(0.01)
    return False`,
  );

export const mended = (starter) => withWaitForCommit(withTermCheck(completed(starter)));

const changed =
  (...texts) =>
  () =>
    replaced(mended(), ...texts);

/** Each has the code, the rule that it breaks, and the method that gets the blame. */
export const WRONG = {
  "a voter compares only the lengths": [
    changed('request["last"] >= self.last()', 'request["last"][1] >= len(self.log)'),
    /up.to.date/,
    "handle_request_vote",
  ],
  "a voter compares only the terms": [
    changed('request["last"] >= self.last()', 'request["last"][0] >= self.last()[0]'),
    /up.to.date/,
    "handle_request_vote",
  ],
  "a voter votes twice": [changed("and is_free ", ""), /only one candidate/, "handle_request_vote"],
  "a voter votes in an old term": [
    changed('request["term"] == self.current_term and ', ""),
    /old term/,
    "handle_request_vote",
  ],
  "a vote stays in the next term": [
    changed("term, None, Node", "term, self.voted_for, Node"),
    /has not voted/,
    "handle_request_vote",
  ],
  "a leader stays leader in the next term": [
    changed("None, NodeState.FOLLOWER", "None, self.state"),
    /leads only/,
    "adopt",
  ],
  "a leader ignores the term of a reply": [
    changed('False\n        self.adopt(reply["term"])', "False"),
    /higher term/,
    "send_append_entries",
  ],
  "a follower ignores the previous term": [
    changed(' or self.term_of(index) != request["prev_term"]', ""),
    /follower/,
    "handle_append_entries",
  ],
  "a follower cuts its log at every append": [
    changed(
      'for entry in request["entries"]:',
      'del self.log[index:]\n        for entry in request["entries"]:',
    ),
    /deletes an entry/,
    "handle_append_entries",
  ],
  "a follower keeps entries after a conflict": [
    changed("self.log[index - 1:] =", "self.log[index - 1:index] ="),
    /same log/,
    "handle_append_entries",
  ],
  "a follower takes entries of an old term": [
    changed('if request["term"] < self.current_term:', "if False:"),
    /old term|leader/,
    "handle_append_entries",
  ],
  "a follower never commits": [
    changed('min(request["commit"], index)', "0"),
    /learns/,
    "handle_append_entries",
  ],
  "a follower does not reset its timer": [
    changed("self.reset_election_timer()  # the leader is alive", "pass"),
    /no election/,
    "handle_append_entries",
  ],
  "a leader commits entries of older terms": [
    changed(" and self.term_of(index) == term", ""),
    /own term/,
    "send_append_entries",
  ],
  "half of the nodes commit an entry": [
    changed("2 * copies >", "2 * copies >="),
    /majority has it/,
    "send_append_entries",
  ],
  "a reply confirms the log as it is by now": [
    changed("before + len(entries))", "len(self.log))"),
    /majority has it|only the copies/,
    "send_append_entries",
  ],
  "a reply of an earlier term counts": [
    changed(" or self.current_term != term:", ":"),
    /only replies/,
    "send_append_entries",
  ],
  "every append frees the vote": [
    changed(
      "self.reset_election_timer()  # the leader is alive",
      "self.voted_for = None\n        self.reset_election_timer()",
    ),
    /only one candidate/,
    "handle_append_entries",
  ],
  "a later leader's commit counts as success": [
    changed(
      "while self.state == NodeState.LEADER and self.current_term == entry.term:",
      "for _ in range(100):",
    ),
    /reports success/,
    "replicate_command",
  ],
};

export const OTHER_SHAPES = {
  "other keys and another name for the voter": () =>
    Object.entries({
      '"term"': '"epoch"',
      '"success"': '"fine"',
      '"entries"': '"e"',
      '"prev_index"': '"p"',
      handle_request_vote: "on_ballot",
    }).reduce((code, [from, to]) => code.replaceAll(from, to), mended()),
  "one entry at a time, with a hint and an immediate retry": changed(
    ...["self.log[before:]", "self.log[before:before + 1]"],
    ...['"success": False}\n        for', '"success": False, "length": len(self.log)}\n        for'],
    ...[
      "max(1, before)\n            return False",
      'max(1, min(before, reply["length"] + 1))\n            return await self.send_append_entries(peer)',
    ],
    ...[
      "= index\n        return True",
      "= index\n        return self.next_index[peer] > len(self.log) or await self.send_append_entries(peer)",
    ],
  ),
  "an empty entry for each leader, and a follower that cuts its log when it refuses": () =>
    withLine(
      changed(
        '!= request["prev_term"]:\n',
        '!= request["prev_term"]:\n            del self.log[index - 1:]\n',
      )(),
      "become_leader",
      /await/,
      "self.log.append(LogEntry(self.current_term, len(self.log) + 1, None))\n$&",
    ),
  "dataclasses as messages, plain handlers and a shorter timeout": () =>
    `${changed(
      ...["async def handle_request_vote", "def handle_request_vote"],
      ...[
        '{"term": self.current_term, "from": self.node_id, "last": self.last()}',
        "Ballot(self.current_term, self.node_id, self.last())",
      ],
      ...[
        'call_peer(peer, "handle_request_vote", request)',
        'asyncio.wait_for(call_peer(peer, "handle_request_vote", request), 0.055)',
      ],
    )()}
@dataclass(frozen=True, slots=True)
class Ballot:
    term: int
    sender: str
    last: tuple

    def __getitem__(self, key):
        return getattr(self, key.replace("from", "sender"))
`,
};
