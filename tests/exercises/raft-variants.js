// Designs of Raft with one mistake each, and correct ones of other shapes. The labels are model-labelled.

import { readFileSync } from "node:fs";
import { textOf } from "../../www/exercises/judge/format.js";
import { withMistake } from "./wrong.js";
import { replaced } from "./edits.js";

const solutionOf = (file) => textOf(readFileSync(`www/content/exercises/raft/${file}`, "utf8"), "solution");
const variantOf =
  (code) =>
  (...texts) => ({ language: "python", code: texts.length > 0 ? replaced(code, ...texts) : code });

const ours = variantOf(solutionOf("classes.py"));
export const batches = variantOf(readFileSync("tests/data/class-solutions/raft-batches.py", "utf8"));
const handlers = (...changes) => ({
  language: "javascript",
  code: changes.reduce((code, change) => withMistake(code, { change }), solutionOf("solution.js")),
});

const COMMIT_TO_END = ['min(request["commit"], end)', 'min(request["commit"], len(self.log))'];
const STILL_LEADS = 'self.see_term(reply["term"])\n        if not self.is_still(NodeState.LEADER, term):';
const VOTED = 'self.voted_for = request["candidate"]\n';
const WAITS = "while self.is_still(NodeState.LEADER, term):";
const APPENDS = "self.log.append(LogEntry(term, index, command))";
const FOLLOWS = 'self.leader_id = request["leader"]\n';
const RANDOM = "random.randint(150, 300)";

/** Our class, with a round that asks whether it could win. Its voters ignore candidates while they believe in a leader. */
const preVote = variantOf(
  ours(
    ...["                self.start_election()", "                await self.poll()"],
    ...["self.commit_index = 0 ", "self.heard = -1\n        self.commit_index = 0 "],
    ...[FOLLOWS, `${FOLLOWS}        self.heard = time.monotonic()\n`],
    "    def start_election(self):",
    `    async def poll(self):
        self.reset_election_timer()
        term = self.current_term
        request = {"term": term + 1, "candidate": self.node_id, "is_trial": True}
        request.update(last_term=self.term_at(len(self.log)), last_index=len(self.log))
        replies = await asyncio.gather(*[call_peer(peer, "handle_request_vote", request) for peer in self.peers])
        for reply in filter(None, replies):
            self.see_term(reply["term"])
        count = 1 + sum(reply["granted"] for reply in filter(None, replies))
        if count >= self.majority and self.current_term == term and self.state != NodeState.LEADER:
            self.start_election()

    def start_election(self):`,
    '        self.see_term(request["term"])\n        own =',
    `        if self.state == NodeState.LEADER or time.monotonic() - self.heard < 0.15:
            return {"term": self.current_term, "granted": False}
        if "is_trial" in request:
            is_fit = (request["last_term"], request["last_index"]) >= (self.term_at(len(self.log)), len(self.log))
            return {"term": self.current_term, "granted": is_fit and request["term"] > self.current_term}
        self.see_term(request["term"])
        own =`,
  ).code,
);

/** The adversary must find each of these by itself. */
export const UNSAFE = {
  "batches of 8 commit to the log's end": batches(...COMMIT_TO_END),
  "batches of 64 commit to the log's end": batches(...COMMIT_TO_END, "BATCH = 8", "BATCH = 64"),
  "a batch of 50 confirms the whole log": batches(
    ...[
      "BATCH = 8",
      "BATCH = 50",
      "before = self.next",
      "length = len(self.log)\n        before = self.next",
    ],
    ...["= before + len(batch)", "= length"],
  ),
  "a batch cuts off the entries after it": batches(
    "        end = before",
    '        del self.log[before + len(request["entries"]) :]\n        end = before',
  ),
  "a batch of older entries is committed": batches(" and self.term_of(index) == self.current_term", ""),
  "a refusal deletes the whole term": batches(
    '            return {**refusal, "resume": first.index}',
    '            del self.log[first.index - 1 :]\n            return {**refusal, "resume": first.index}',
  ),
  "a heartbeat's success reports the follower's length": ours(
    '"ok": True}',
    '"ok": True, "has": len(self.log)}',
    "previous + len(entries))",
    'min(reply["has"], len(self.log)))',
  ),
  "futures outlive their term": batches(
    ...[
      "        for index in list(self.waiters):\n            self.waiters.pop(index).set_result(False)\n",
      "",
    ],
  ),
  "votes are counted after a new term": batches(
    "self.current_term == term and self.state == NodeState.CANDIDATE and ",
    "",
  ),
  "a reply of an earlier leadership counts": ours(
    STILL_LEADS,
    STILL_LEADS.replace("not self.is_still(NodeState.LEADER, term)", "self.state != NodeState.LEADER"),
  ),
  "a vote of an earlier candidacy counts": ours(
    ...["self.is_still(NodeState.CANDIDATE, term)", "self.state == NodeState.CANDIDATE"],
  ),
  "the voters of all candidacies add up": ours(
    ...["voters = {self.node_id}", 'voters = self.voters = getattr(self, "voters", None) or {self.node_id}'],
    ...["self.leader_id = self.node_id", "self.leader_id, self.voters = self.node_id, None"],
  ),
  "match_index outlives its term": ours(
    "dict.fromkeys(self.peers, 0)",
    "self.match_index or dict.fromkeys(self.peers, 0)",
  ),
  "a reply confirms the log as it is by now": ours("previous + len(entries))", "len(self.log))"),
  "half of the nodes are a majority": ours("(len(peers) + 1) // 2 + 1", "len(peers) // 2 + 1"),
  "an append frees the vote": ours(FOLLOWS, `${FOLLOWS}        self.voted_for = None\n`),
  "a restart frees the vote": ours(
    "    async def run(self):\n",
    "    async def run(self):\n        self.voted_for = None\n",
  ),
  "only memory holds the vote": ours(
    ...[
      'self.voted_for in (None, request["candidate"])',
      'self.ballots.get(self.current_term, request["candidate"]) == request["candidate"]',
    ],
    ...[VOTED, 'self.voted_for = self.ballots[self.current_term] = request["candidate"]\n'],
    ...["self.voted_for = self.node_id", "self.voted_for = self.ballots[self.current_term] = self.node_id"],
    ...["self.log = []", "self.log, self.ballots = [], {}"],
  ),
  "a voter sleeps between its test and its vote": ours(
    VOTED,
    `await asyncio.sleep(0.002)\n            ${VOTED}`,
  ),
  "a follower sleeps between its test and its change": ours(
    '        for entry in request["entries"]:',
    '        await asyncio.sleep(0.004)\n        for entry in request["entries"]:',
  ),
  "a voter compares only committed entries": ours(
    "own = (self.term_at(len(self.log)), len(self.log))",
    "own = (self.term_at(self.commit_index), self.commit_index)",
  ),
  "a voter compares terms as text": ours(
    ...["own = (self.term_at(len(self.log)),", "own = (str(self.term_at(len(self.log))),"],
    ...['(request["last_term"], request', '(str(request["last_term"]), request'],
  ),
  "a voter forgives a lag of one in a long log": ours(
    'request["last_index"]) >= own',
    'request["last_index"] + (len(self.log) > 20)) >= own',
  ),
  "a heartbeat skips the test of the previous entry": ours(
    'if self.term_at(index) != request["prev_term"]:',
    'if (request["entries"] or index > len(self.log)) and self.term_at(index) != request["prev_term"]:',
  ),
  "a follower trusts a node that has led it before": ours(
    'if self.term_at(index) != request["prev_term"]:',
    `is_known = index <= len(self.log) and getattr(self, "trusted", None) == request["leader"]
        if not is_known and self.term_at(index) != request["prev_term"]:`,
    ...["        known =", '        self.trusted = request["leader"]\n        known ='],
  ),
  "a follower commits before its test": ours(
    '        index = request["prev_index"]\n',
    '        index = request["prev_index"]\n        self.commit_index = max(self.commit_index, min(request["commit"], index, len(self.log)))\n',
  ),
  "a follower compares commands": ours(
    "if self.term_at(index) != entry.term:",
    "if index > len(self.log) or self.log[index - 1].command != entry.command:",
  ),
  "a late append cuts the log": ours(
    '        for entry in request["entries"]:',
    '        if request["entries"]:\n            del self.log[index:]\n        for entry in request["entries"]:',
  ),
  "the log's last term decides about a commit": ours(
    "self.term_at(stored) == self",
    "self.term_at(len(self.log)) == self",
  ),
  "a former leader trusts the commit index": ours(
    "await asyncio.sleep(0.01)\n        return False",
    "await asyncio.sleep(0.01)\n        return self.commit_index >= index",
  ),
  "a leader takes back an entry after a second": ours(
    ...[
      WAITS,
      `began = time.monotonic()\n        ${WAITS}\n            if time.monotonic() - began > 1 and self.commit_index < index == len(self.log):\n                self.log.pop()\n                return False`,
    ],
  ),
  "a repeated request succeeds at once": ours(
    APPENDS,
    `if any(entry.command == command for entry in self.log):\n            return True\n        ${APPENDS}`,
  ),
  "a former leader drops its uncommitted entries": ours(
    "            if self.state == NodeState.LEADER:\n                self.reset",
    "            if self.state == NodeState.LEADER:\n                del self.log[self.commit_index:]\n                self.reset",
  ),
  "with a trial round, an old reply counts": preVote(
    STILL_LEADS,
    STILL_LEADS.replace("not self.is_still(NodeState.LEADER, term)", "self.state != NodeState.LEADER"),
  ),
  "with a trial round, match_index outlives its term": preVote(
    "dict.fromkeys(self.peers, 0)",
    "self.match_index or dict.fromkeys(self.peers, 0)",
  ),
  "after a trial round, nobody compares the logs": preVote(
    '            and (request["last_term"], request["last_index"]) >= own\n',
    "",
  ),
  "a trial round frees the vote": preVote(
    "        term = self.current_term\n        request",
    "        term, self.voted_for = self.current_term, None\n        request",
  ),
  "handlers keep match_index": handlers(["match_index[node] = 0", "match_index[node] ??= 0"]),
  "handlers keep their votes": handlers(["votes = {}; remember();", "remember();"]),
  "handlers count old votes": handlers([
    'role !== "candidate" || message.term !== term',
    'role !== "candidate"',
  ]),
  "handlers count old replies": handlers(['role !== "leader" || message.term !== term', 'role !== "leader"']),
  "handlers read from the leader's store": handlers([
    "if (client in results) return answer",
    "if (op.get) return reply(client, execute(op));\nif (client in results) return answer",
  ]),
  "handlers read from the store after a commit": handlers([
    "if (client in results) return answer",
    "if (op.get && term_at(commit) === term) return reply(client, execute(op));\nif (client in results) return answer",
  ]),
  "handlers do not save a request": handlers([
    "entries.push({ term, client, op }); remember();",
    "entries.push({ term, client, op });",
  ]),
};

/** Mistakes of timers, progress and size, each with its check and its rule. */
export const WRONG = {
  "batches of 256 commit to the log's end": [
    batches(...COMMIT_TO_END, "BATCH = 8", "BATCH = 256"),
    "Hundreds of entries",
    /is not committed/,
  ],
  "a success reports the follower's length": [
    batches(
      ...['"success": True}', '"success": True, "has": len(self.log)}'],
      ...["= before + len(batch)", '= min(reply["has"], len(self.log))'],
    ),
    "Logs that differ",
    /The reply was to an append that ended at index/,
  ],
  "a candidate ignores the winner of its term": [
    ours(
      'request["term"] < self.current_term:',
      'request["term"] < self.current_term or self.state == NodeState.CANDIDATE:',
    ),
    "Timer resets",
    /winner of its own term/,
  ],
  "a follower changes an early entry of a long log": [
    ours(
      "        known =",
      "        if len(self.log) > 200:\n            self.log[3].command = None\n        known =",
    ),
    "Hundreds of entries",
    /lost entry 4/,
  ],
  "a timeout is fixed": [ours(RANDOM, "200"), "Random timeouts", /nearly equal/],
  "a slow loop reads a fixed timeout": [
    ours(RANDOM, "200", "else 0.02", "else 0.05"),
    "Random timeouts",
    /nearly equal/,
  ],
  "a timeout is drawn once": [
    ours(RANDOM, `getattr(self, "election_timeout", 0) or ${RANDOM}`),
    "Random timeouts",
    /nearly equal/,
  ],
  "all nodes have one seed": [
    ours("self.log = []", "self.log = []\n        random.seed(7)"),
    "Random timeouts",
    /same seed/,
  ],
  "a trial round has a fixed timeout": [preVote(RANDOM, "200"), "Random timeouts", /nearly equal/],
  "handlers have a fixed timeout": [
    handlers(["150 + 150 * random()", "150 + 40 * me"]),
    "Random timeouts",
    /nearly equal/,
  ],
  "a candidate never tries again": [
    ours("elif waited >=", "elif self.state == NodeState.FOLLOWER and waited >="),
    "Random timeouts",
    /no further election/,
  ],
  "only entries reset the timer": [
    ours(`${FOLLOWS}        self.reset`, `${FOLLOWS}        request["entries"] and self.reset`),
    "A quiet follower",
    /hears from its leader/,
  ],
  "only heartbeats reset the timer": [
    ours(`${FOLLOWS}        self.reset`, `${FOLLOWS}        request["entries"] or self.reset`),
    "Timer resets",
    /append with entries/,
  ],
  "only a fitting append resets the timer": [
    ours(
      `${FOLLOWS}        self.reset_election_timer()\n`,
      FOLLOWS,
      "        known =",
      "        self.reset_election_timer()\n        known =",
    ),
    "Timer resets",
    /did not fit/,
  ],
  "a vote does not reset the timer": [
    ours(`${VOTED}            self.reset_election_timer()\n`, VOTED),
    "Timer resets",
    /granted a vote/,
  ],
  "every candidate resets the timer": [
    ours("        own =", "        self.reset_election_timer()\n        own ="),
    "Timer resets",
    /log is behind/,
  ],
  "every higher term resets the timer": [
    ours(
      "if self.state == NodeState.LEADER:\n                self.reset",
      "if True:\n                self.reset",
    ),
    "Timer resets",
    /log is behind/,
  ],
  "an old leader resets the timer": [
    ours("        refusal =", "        self.reset_election_timer()\n        refusal ="),
    "Timer resets",
    /older term/,
  ],
  "every candidate resets the handlers' timer": [
    handlers(["const own =", "wait(); const own ="]),
    "Timer resets",
    /log is behind/,
  ],
  "a client waits for ever": [
    ours(
      WAITS,
      "while True:",
      "self.commit_index >= index:",
      "self.commit_index >= index and self.term_at(index) == term:",
    ),
    "Leaders that fail",
    /still waits/,
  ],
  "a lonely leader gives in to its client": [
    ours(
      WAITS,
      "for _ in range(500):\n            if not self.is_still(NodeState.LEADER, term):\n                return False",
      "0.01)\n        return False",
      "0.01)\n        return True",
    ),
    "Leaders that fail",
    /reported success/,
  ],
  "a lost reply ends a follower's task": [
    batches(
      "if reply is None:\n            return True",
      "if reply is None:\n            await asyncio.Event().wait()",
    ),
    "Leaders that fail",
    /No leader lasts/,
  ],
  "a leader looks back only 50 entries": [
    ours("and previous > 0:", "and previous > max(0, len(self.log) - 50):"),
    "Hundreds of entries",
    /waits for node \d to store entry/,
  ],
  // The check must stop while the log is short: this leader sends without a pause.
  "a leader repeats its first batch": [
    batches("self.next_index[peer] = self.match_index[peer] + 1", "pass"),
    "Hundreds of entries",
    /waits for node \d to store entry 9 of \d\d\./,
  ],
  "a former leader of handlers never stands": [
    handlers(['if (role === "leader") wait();', ""]),
    "Term after term",
    /sent nothing/,
  ],
};

export const CORRECT = {
  "batches, futures and a deadline": batches(),
  "a trial round and loyal voters": preVote(),
  "loyal voters that take over the term": ours(
    ...["self.commit_index = 0 ", "self.heard = -1\n        self.commit_index = 0 "],
    ...[FOLLOWS, `${FOLLOWS}        self.heard = time.monotonic()\n`],
    ...[
      'request["term"] == self.current_term\n',
      'request["term"] == self.current_term\n            and time.monotonic() - self.heard > 0.15\n',
    ],
  ),
  "a slow disk": ours(
    ...[
      '        return {"term": self.current_term, "granted": granted}',
      '        reply = {"term": self.current_term, "granted": granted}\n        return await asyncio.sleep(0.003, reply)',
    ],
    ...[
      'return {"term": self.current_term, "ok": True}',
      'return await asyncio.sleep(0.003, {"term": self.current_term, "ok": True})',
    ],
  ),
  "counted ticks, and a leader that resigns without a majority": ours(
    ...["self.waits_since = time.monotonic()", "self.ticks = 0"],
    ...[
      "waited = (time.monotonic() - self.waits_since) * 1000",
      `self.ticks += 1
            waited = self.ticks * 20
            if self.state == NodeState.LEADER and self.ticks % 8 == 0:
                if len(self.alive) + 1 < self.majority:
                    self.state = NodeState.FOLLOWER
                    self.reset_election_timer()
                    continue
                self.alive = set()`,
    ],
    ...["self.leader_id = self.node_id", "self.leader_id, self.alive, self.ticks = self.node_id, set(), 0"],
    ...['        if reply["ok"]:', '        self.alive.add(peer)\n        if reply["ok"]:'],
  ),
  "long timeouts from a constant field": ours(
    ...[`self.election_timeout = ${RANDOM}`, "self.limit = self.election_timeout * (1 + random.random())"],
    ...["self.log = []", "self.log, self.election_timeout = [], 1000"],
    ...["waited >= self.election_timeout", "waited >= self.limit", "0.05 if is_leader else 0.02", "0.2"],
  ),
  "a success names how far the logs match": batches(
    ...['"success": True}', '"success": True, "has": has}'],
    "        end = before",
    `        has = before + len(request["entries"])
        if self.term_of(len(self.log)) == self.current_term:
            has = len(self.log)
        end = before`,
    ...["= before + len(batch)", '= reply["has"]'],
  ),
  "short timeouts": ours(RANDOM, "random.randint(50, 100)", "0.05 if is_leader else 0.02", "0.015"),
  "one call after the other, and one entry in each": ours(
    ...[
      "                self.send_heartbeats()\n            elif",
      "                for peer in self.peers:\n                    await self.send_append_entries(peer)\n            elif",
    ],
    ...["0.05 if is_leader else 0.02", "0.02", "self.log[previous:]", "self.log[previous:previous + 1]"],
    ...["            await self.send_append_entries(peer)\n\n", "\n"],
  ),
  "a pipeline, and wrapped commands": ours(
    ...[
      "entries = self.log[previous:]",
      "entries = self.log[previous:previous + 20]\n        self.next_index[peer] += len(entries)",
    ],
    ...["self.next_index[peer] = match + 1", "self.next_index[peer] = max(self.next_index[peer], match + 1)"],
    ...[
      "elif self.next_index[peer] == previous + 1 and previous > 0:",
      "elif self.match_index[peer] < previous < self.next_index[peer]:",
    ],
    ...[
      "self.next_index[peer] = previous\n",
      "self.next_index[peer] = max(self.match_index[peer], previous - 30) + 1\n",
    ],
    ...["LogEntry(term, index, command)", 'LogEntry(term, index, {"at": self.node_id, "all": [command]})'],
  ),
  "snapshots in the log's first entry": batches(
    ...["self.log = 0, None, []", "self.log = 0, None, [LogEntry(0, 0, None)]"],
    ...[
      "    def term_of(self, index):\n        return self.log[index - 1].term if index else 0",
      "    def term_of(self, index):\n        return self.log[index - self.log[0].index].term",
    ],
    ...[
      "    async def run(self):\n        while True:\n",
      `    async def run(self):
        self.commit_index = self.log[0].index
        while True:
            if self.commit_index > self.log[0].index + 12:
                self.log = self.log[self.commit_index - self.log[0].index :]
`,
    ],
    ...[
      "batch = self.log[before : before + BATCH]",
      `base = self.log[0].index
        snapshot = self.log[0] if before < base else None
        before = max(before, base)
        batch = self.log[before - base + 1 :][:BATCH]`,
    ],
    ...['{**request, "commit"', '{**request, "snapshot": snapshot, "commit"'],
    ...[
      "        if before > len(self.log):",
      `        if before < self.log[0].index:
            return {**refusal, "resume": self.log[0].index + 1}
        if request["snapshot"] and (before > len(self.log) or self.term_of(before) != request["prev_term"]):
            self.log = [request["snapshot"]]
        if before > len(self.log):`,
    ],
    ...['"resume": first.index}', '"resume": max(first.index, self.log[0].index + 1)}'],
    ...["del self.log[entry.index - 1 :]", "del self.log[entry.index - self.log[0].index :]"],
  ),
  "handlers that batch, and keep entries to themselves": handlers(
    ["lead(); advance();", "if (commit === entries.length - 1) lead();\nadvance();"],
    ["entries.slice(prev_index)", "entries.slice(prev_index, prev_index + 5)"],
  ),
  "handlers with a pipeline, that cut their log when they refuse": handlers(
    ["next_index[node] - 1;", "next_index[node] - 1; next_index[node] = entries.length + 1;"],
    ["Math.max(1, next_index[sender] - 1)", "match_index[sender] + 1"],
    [
      "const { prev_index, prev_term } = message;",
      "const { prev_index, prev_term } = message;\nif (prev_index <= entries.length && term_at(prev_index) !== prev_term) entries.length = prev_index - 1;",
    ],
  ),
};
const snapshots = CORRECT["snapshots in the log's first entry"];
snapshots.code = snapshots.code.replaceAll("len(self.log)", "self.log[-1].index");
