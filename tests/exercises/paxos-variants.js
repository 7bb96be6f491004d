// Changes to correct solutions of Paxos: mistakes that need a rare run, and correct designs of other shapes.

import { readFileSync } from "node:fs";
import { textOf } from "../../www/exercises/judge/format.js";
import { withMistake } from "./wrong.js";

const referenceOf = (file) => textOf(readFileSync(`www/content/exercises/paxos/${file}`, "utf8"), "solution");
export const LEARNERS = readFileSync("tests/data/class-solutions/paxos-learners.py", "utf8");

/** Takes an old text and a new one in turn. */
const variantOf =
  (language, solution) =>
  (...texts) => {
    let code = solution;
    for (let at = 0; at < texts.length; at += 2)
      code = withMistake(code, { change: texts.slice(at, at + 2) });
    return { language, code };
  };
const ours = variantOf("python", referenceOf("classes.py"));
const learners = variantOf("python", LEARNERS);
const handlers = variantOf("javascript", referenceOf("solution.js"));

const withField = (text) => [
  "self.accepted_proposal = None",
  `self.accepted_proposal = None\n        ${text}`,
];
const beforePick = (text) => ["last = max(", `${text}\n        last = max(`];
const inAccept = (text) => ["if proposal.number <", `${text}\n        if proposal.number <`];
const inPrepare = (text) => ["if proposal_number <", `${text}\n        if proposal_number <`];

const SEARCH = "Ballot after ballot";
const PROGRESS = "A majority goes on";
const [LARGE, WIDE, AT_ONCE] = ["Hundreds of ballots", "Twelve nodes", "Two calls at once"];

/** Each has the code, the rule that it breaks, and the check that sees it if that is not the search. */
export const WRONG = Object.entries({
  "equal values count as a choice": [
    ours(...beforePick("if [it.value for it in earlier].count(value) >= self.majority: return True")),
    /majority has accepted the same/,
  ],
  "the most common value wins": [
    ours("each: each.number", "each: (earlier.count(each), each.number)"),
    /highest number/,
  ],
  "only the rounds are compared": [
    ours("each: each.number", "each: each.number // len(self.all_nodes)"),
    /highest number/,
  ],
  "numbers are compared as text": [
    learners("earlier.number > best.number", "str(earlier.number) > str(best.number)"),
    /highest number/,
  ],
  "a number never rises": [
    ours("(highest // count + 1) * count + own", "count + own"),
    /finishes if|only one value/,
    PROGRESS,
  ],
  "a number is stored only after its attempt": [
    learners(
      "[self.node_id] + sorted(self.all_nodes - {self.node_id})",
      "sorted(self.all_nodes)",
      "self.proposal_number += 1 number = (self.proposal_number,",
      "number = (self.proposal_number + 1,",
      "if not self.is_quorum(promises):",
      "if not self.is_quorum(promises):\n            self.proposal_number += 1",
      "if not self.is_quorum(self._send_accept(proposal)):",
      "voters = self._send_accept(proposal)\n            self.proposal_number += 1\n            if not self.is_quorum(voters):",
    ),
    /only one value/,
  ],
  "a rival's prepare changes the number of an attempt": [
    ours(
      "self.promised_proposal = proposal_number",
      "self.promised_proposal = self.proposal_number = proposal_number",
      "Proposal(number,",
      "Proposal(self.proposal_number,",
    ),
    /same proposal number|only one value/,
  ],
  "a proposer counts itself although it has promised a rival": [
    learners(
      'and call_peer(peer, "handle_accept", proposal):',
      'and (call_peer(peer, "handle_accept", proposal) or peer == self.node_id):',
    ),
    /majority has accepted|only if its own/,
  ],
  "the accepts of one value add up over attempts": [
    learners(
      ...withField("self.voters = {}"),
      "voters = set()",
      "voters = self.voters.setdefault(proposal.value, set())",
    ),
    /majority has accepted|only if its own/,
  ],
  "a retry skips the first phase": [
    ours(
      ...withField("self.pending = None"),
      "number = self.proposal_number =",
      `if self.pending and self.pending.number == self.promised_proposal:
            return len(self._send_accept(Proposal(self.pending.number, value))) >= self.majority
        number = self.proposal_number =`,
      "is_chosen =",
      "self.pending = proposal\n        is_chosen =",
    ),
    /only one value/,
  ],
  "a proposer keeps its promises when it tries again by itself": [
    ours(
      "number = self.proposal_number = self.next_number() promises = self._send_prepare(number) if len(promises) < self.majority:",
      `replies = {}
        for _ in range(3):
            number = self.proposal_number = self.next_number()
            for peer in self.all_nodes:
                replies[peer] = call_peer(peer, "handle_prepare", number) or replies.get(peer)
            promises = [it for it in replies.values() if it and it["promised"]]
            if len(promises) >= self.majority:
                break
        else:`,
    ),
    /majority has promised/,
  ],
  "an equal value keeps its old number": [
    ours(
      "self.accepted_proposal = proposal",
      "if not self.accepted_proposal or self.accepted_proposal.value != proposal.value: self.accepted_proposal = proposal",
    ),
    /reports the last/,
  ],
  "a late accept of the same value succeeds": [
    ours(
      ...inAccept(
        "if self.accepted_proposal and self.accepted_proposal.value == proposal.value and proposal.number < self.promised_proposal: return True",
      ),
    ),
    /goes back/,
  ],
  "a promise expires after a minute": [
    ours(
      ...withField("self.since = 0"),
      ...inPrepare("self.since = time.time()"),
      ...inAccept("if time.time() > self.since + 60: self.promised_proposal = 0"),
    ),
    /goes back/,
  ],
  "None counts as no value": [
    ours("if last else value", "if last and last.value is not None else value"),
    /highest number/,
  ],
  "values are compared as text": [
    ours("proposal.value == value", "str(proposal.value) == str(value)"),
    /only if its own/,
  ],
  "three nodes are always enough": [
    ours("len(all_nodes) // 2 + 1", "min(3, len(all_nodes) // 2 + 1)"),
    /majority/,
  ],
  "a proposer gives way to any earlier value": [
    ours(...beforePick("if any(it.value != value for it in earlier): return False")),
    /finishes if/,
    PROGRESS,
  ],
  "an old proposal is forgotten": [
    ours(
      ...withField("self.age = 0"),
      ...inPrepare("self.age += 1\n        if self.age > 100: self.accepted_proposal = None"),
    ),
    /reports the last/,
    LARGE,
  ],
  "the round has only eight bits": [
    ours("(highest // count + 1) * count", "((highest // count + 1) % 256) * count"),
    /finishes if|only one value/,
    LARGE,
  ],
  "a number has one digit for the node": [
    ours("(highest // count + 1) * count + own", "(highest // 10 + 1) * 10 + int(self.node_id[-1])"),
    /same proposal number/,
    WIDE,
  ],
  "two calls share their number": [
    ours("Proposal(number,", "Proposal(self.proposal_number,"),
    /majority has promised|only one value/,
    AT_ONCE,
  ],
  "handlers count a promise of an earlier ballot": [
    handlers(
      "ballot !== proposal.ballot) return; proposal.promises",
      "ballot > proposal.ballot) return;\n  ballot = proposal.ballot;\n  proposal.promises",
    ),
    /majority has promised|highest ballot/,
  ],
  "handlers count an accept of an earlier ballot": [
    handlers(
      "!proposal || ballot !== proposal.ballot) return; proposal.votes",
      "!proposal) return;\n  proposal.votes",
    ),
    /majority has accepted/,
  ],
  "handlers count a repeated accept twice": [
    handlers("proposal.votes[sender] = true", "proposal.votes[Object.keys(proposal.votes).length] = true"),
    /majority has accepted/,
  ],
  "handlers keep their promises for the next attempt": [
    handlers("promises: {},", "promises: proposal?.promises ?? {},"),
    /majority has promised|highest ballot/,
  ],
  "handlers save only a new value": [
    handlers(
      "accepted = { ballot, value }; remember();",
      "const isNew = accepted?.value !== value;\n  accepted = { ballot, value };\n  if (isNew) remember();",
    ),
    /reports the last|goes back/,
  ],
  "handlers take equal values for a choice": [
    handlers(
      "let last = null;",
      `if (promises.every((it) => it && it.value === promises[0].value))
        return broadcast({ type: "chosen", value: promises[0].value });
      let last = null;`,
    ),
    /majority has accepted/,
  ],
  "handlers answer with their accepted value after a restart": [
    handlers(
      "highest = promised;",
      "highest = promised;\n  if (accepted?.ballot === promised) chosen = accepted;",
    ),
    /majority has accepted/,
  ],
  "handlers have one digit for the node": [
    handlers("/ nodes.length) + 1) * nodes.length", "/ 10) + 1) * 10"),
    /used only once/,
    WIDE,
  ],
}).map(([name, [work, rule, check = SEARCH]]) => ({ name, ...work, rule, check }));

export const CORRECT = Object.entries({
  "a class with learners": learners(),
  "acceptors that stand up for the chosen value": learners(
    "if self.is_too_low(proposal_number):",
    `if self.decided:
            return {"promised": True, "accepted": self.decided}
        if self.is_too_low(proposal_number):`,
    "if self.is_too_low(proposal.number):",
    `if self.decided:
            return proposal.value == self.decided.value
        if self.is_too_low(proposal.number):`,
  ),
  "acceptors that keep only the highest proposal, and repeat their answers": ours(
    ...inAccept("if proposal == self.accepted_proposal: return True"),
    "self.promised_proposal = proposal.number self.accepted_proposal = proposal",
    "self.accepted_proposal = max(self.accepted_proposal or proposal, proposal, key=lambda it: it.number)",
  ),
  "a proposer that also reads the refusals, and promises what they name": ours(
    '{"promised": False, "accepted": None}',
    '{"promised": False, "accepted": self.accepted_proposal, "floor": self.promised_proposal}',
    "return [reply for reply",
    `self.promised_proposal = max(self.promised_proposal, *(it.get("floor", 0) for it in replies if it))
        self.heard = [reply for reply in replies if reply]
        return [reply for reply`,
    "for each in promises",
    "for each in self.heard",
  ),
  "acceptors that protect a promise for 200 ms": learners(
    ...withField("self.until = 0"),
    "if self.is_too_low(proposal_number):",
    "if self.is_too_low(proposal_number) or (time.time() < self.until and proposal_number[1] != self.promised_proposal[1]):",
    "self.promised_proposal = proposal_number",
    "self.promised_proposal, self.until = proposal_number, time.time() + 0.2",
  ),
  "a proposer that retries by itself, with growing pauses": ours(
    ...withField("self.failures = 0"),
    "def propose(self, value):",
    `def propose(self, value):
        while (result := self.attempt(value)) is None:
            self.failures += 1
            time.sleep(random.random() * 0.01 * 2 ** min(self.failures, 7))
        return result

    def attempt(self, value):`,
    "self.majority: return False",
    "self.majority:\n            return None",
    "return is_chosen and proposal.value == value",
    "return proposal.value == value if is_chosen else None",
  ),
  "handlers that answer all with the chosen value": handlers(
    'if (message.type === "prepare")',
    `if (chosen && /^(prepare|accept)$/.test(message.type)) return send(sender, { type: "chosen", ...chosen });
    if (message.type === "prepare")`,
  ),
  "handlers that retry at a refusal, and double their pause": handlers(
    "let waiting",
    "let pause = 30;\nlet waiting",
    "60 + 60 * random()",
    "(pause = Math.min(2 * pause, 1e6)) * (1 + random())",
    'if (message.type === "prepare")',
    `if (message.type === "refuse" && message.ballot === proposal?.ballot) set_timer("retry", 30 * random());
    if (message.type === "prepare")`,
  ),
  "handlers that all count the accepts": handlers(
    "let waiting",
    "const votes = {};\nlet waiting",
    'send(sender, { type: "accepted"',
    'broadcast({ type: "accepted"',
    "if (!proposal || ballot !== proposal.ballot) return; proposal.votes[sender] = true;",
    "if ((votes[ballot] ??= new Set()).add(sender).size >= majority) learn(value);\n  return;",
  ),
}).map(([name, work]) => ({ name, ...work }));
