// A `PBFTNode` that follows the paper, with changes that do harm and changes that do none.

import { readFileSync } from "node:fs";
import { changed } from "./class-variants.js";

export const PAPER = readFileSync("tests/data/class-solutions/pbft-as-in-the-paper.py", "utf8");

const BEGIN = "self.view, self.running, self.sequence = view, True, len(proposals)";
const PROOFS = "list(self.certificates.values())";
const SAME_VIEW = "it.view == view and self.is_view_change(it)";
const LATER = "proposal.view > latest[proposal.sequence].view";

/** The node keeps the view that it asks for in a field of its own, and ignores timeouts that follow each other closely. */
const OWN_COUNTER = [
  ["import hmac", "import hmac\nimport time"],
  ["self.decided = {}", "self.decided, self.target, self.asked_at = {}, 0, -1.0"],
  [
    "        if self.running or len(self.view_changes[self.view]) > 2 * self.f:\n            self.view += 1",
    "        if time.time() < self.asked_at + 0.2:\n            return\n        self.view, self.asked_at = self.target + 1, time.time()",
  ],
  ["        self.running = False", "        self.running, self.target = False, self.view"],
  [BEGIN, `${BEGIN}\n        self.target = view`],
];

/** A node tells the others what it has executed. They believe more than so many nodes. */
const reports = (count) => [
  ['    NEW_VIEW = "new-view"', '    NEW_VIEW = "new-view"\n    REPORT = "report"'],
  ["self.decided = {}", "self.decided, self.reporters = {}, defaultdict(set)"],
  [
    "        while self.last_executed + 1 in self.decided:\n            self.last_executed += 1",
    `        self.catch_up()

    def handle_report(self, message):
        if self._verify_signature(message):
            self.reporters[message.sequence, message.digest].add(message.node_id)
            if len(self.reporters[message.sequence, message.digest]) > ${count}:
                self.decided.setdefault(message.sequence, message.digest)
                self.catch_up()

    def catch_up(self):
        while self.last_executed + 1 in self.decided:
            self.last_executed += 1
            self._broadcast(self.make(MessageType.REPORT, self.last_executed, self.decided[self.last_executed]))`,
  ],
];

/** Mistakes that the adversary finds. */
export const MISTAKES = {
  "forgets its proofs when a view begins": [[BEGIN, `${BEGIN}\n        self.certificates = {}`]],
  "leaves out the proofs of executed requests": [
    [PROOFS, "[it for n, it in self.certificates.items() if n > self.last_executed]"],
  ],
  "sends only its last eight proofs": [[PROOFS, `${PROOFS}[-8:]`]],
  "keeps its first proof for a number": [
    [PROOFS, "list(self.first.values())"],
    ["self.decided = {}", "self.decided, self.first = {}, {}"],
    [
      "            self._broadcast(self.make(MessageType.COMMIT",
      "            self.first.setdefault(sequence, self.certificates[sequence])\n            self._broadcast(self.make(MessageType.COMMIT",
    ],
  ],
  "counts view changes, not their senders": [["len({it.node_id for it in changes})", "len(changes)"]],
  "begins a view on 2f view changes": [["in changes}) <= 2 * self.f", "in changes}) < 2 * self.f"]],
  "accepts view changes for another view": [[SAME_VIEW, "self.is_view_change(it)"]],
  "checks no proofs inside a new view": [
    [SAME_VIEW, "it.view == view and self.is_sealed(it, MessageType.VIEW_CHANGE)"],
  ],
  "does not bind a payload to its signature": [
    ["message.digest == self._compute_digest(message.payload)", "True"],
  ],
  "trusts the proposals of a new view": [["!= self.carried_over(changes)", "is None"]],
  "checks only the proposals that a new view has": [
    ["!= self.carried_over(changes)", "!= self.carried_over(changes)[: len(proposals)]"],
  ],
  "checks no signatures of a new view's proposals": [[" and self.is_proposal(it) for", " for"]],
  "accepts a new view with proposals for another view": [
    ["it.view == view and self.is_proposal(it)", "self.is_proposal(it)"],
  ],
  "accepts a new view with proposals for an earlier view": [
    ["it.view == view and self.is_proposal(it)", "it.view <= view and self.is_proposal(it)"],
  ],
  "mixes views in a proof": [["vote.view != proposal.view or ", ""]],
  "mixes numbers in a proof": [["vote.sequence != proposal.sequence or ", ""]],
  "mixes digests in a proof": [[" or vote.digest != proposal.digest", ""]],
  "counts prepares in a proof, not their senders": [
    ["len({vote.node_id for vote in prepares})", "len(prepares)"],
  ],
  "checks only the first prepare of a proof": [
    ["if not self.is_prepare(vote):", "if not self.is_prepare(prepares[0]):"],
  ],
  "counts a prepare of the primary": [[" or message.node_id == self.leader(message.view)", ""]],
  "takes the oldest proof": [[LATER, LATER.replace(">", "<")]],
  "compares views as texts": [[LATER, "str(proposal.view) > str(latest[proposal.sequence].view)"]],
  "goes back to an earlier view": [
    ["if not self.is_ahead(view) or", "if (view == self.view and self.running) or"],
  ],
  "mixes the views of commits": [
    ["self.commit_log[message.view, message.sequence", "self.commit_log[message.sequence"],
    ["self.commit_log[slot]", "self.commit_log[slot[1:]]"],
  ],
  "has a quorum of three for commits": [
    ["len(self.commit_log[slot]) > 2 * self.f", "len(self.commit_log[slot]) > 2"],
  ],
  "takes a false proof that backups then refuse": [
    ["if not self.is_view_change(message):", "if not self.is_sealed(message, MessageType.VIEW_CHANGE):"],
  ],
  "counts its views apart, and accepts view changes for an earlier one": [
    ...OWN_COUNTER,
    [SAME_VIEW, "self.is_view_change(it)"],
  ],
  "believes one report of a decision": reports("0"),
  "drops its proofs at every eighth number": [
    [PROOFS, "[it for n, it in self.certificates.items() if n > self.last_executed // 8 * 8]"],
  ],
  "checks each signature only once": [
    ["self.decided = {}", "self.decided, self.checked = {}, set()"],
    [
      "        return hmac.compare_digest(mac(message.node_id, text_of(message)), message.signature)",
      `        if hmac.compare_digest(mac(message.node_id, text_of(message)), message.signature):
            self.checked.add((message.node_id, message.type, message.signature))
        return (message.node_id, message.type, message.signature) in self.checked`,
    ],
  ],
  "raises an error at a false new view after it has begun that view": [
    [
      "        if len({it.node_id for it in changes}) <= 2 * self.f:\n            return",
      "        self.view, self.running = view, True\n        assert len({it.node_id for it in changes}) > 2 * self.f",
    ],
  ],
  "leaves gaps": [
    ["for it in numbers]", "for it in numbers if it in latest]"],
    ["True, len(proposals)", "True, max([0] + [it.sequence for it in proposals])"],
  ],
  "does not prepare again what it has executed": [
    [
      "if self.leader(self.view) != self.node_id:",
      "if self.leader(self.view) != self.node_id and proposal.sequence > self.last_executed:",
    ],
  ],
};

/** Every second number is a checkpoint. A quorum's signatures on it replace the proofs up to there. */
const withCheckpoints = (code) =>
  changed(
    code,
    ['    NEW_VIEW = "new-view"', '    NEW_VIEW = "new-view"\n    CHECKPOINT = "checkpoint"'],
    ["self.decided = {}", "self.decided, self.stable, self.low, self.marks = {}, [], 0, defaultdict(dict)"],
    [
      "\n    def _initiate_view_change(self):",
      `            if self.last_executed % 2 == 0:
                self._broadcast(self.make(MessageType.CHECKPOINT, self.last_executed, ""))

    def handle_checkpoint(self, message):
        if self._verify_signature(message):
            self.marks[message.sequence][message.node_id] = message
            self.adopt(list(self.marks[message.sequence].values()))

    def level(self, marks):
        valid = [it for it in marks if it.type == MessageType.CHECKPOINT and self._verify_signature(it)]
        if len({it.node_id for it in valid}) > 2 * self.f and len({it.sequence for it in valid}) == 1:
            return valid[0].sequence
        return 0

    def adopt(self, marks):
        if self.level(marks) > self.low:
            self.stable, self.low = marks, self.level(marks)

    def _initiate_view_change(self):`,
    ],
    [PROOFS, '[it for n, it in self.certificates.items() if n > self.low], "stable": self.stable'],
    [
      "if self.running and message.view == self.view",
      "if self.running and message.sequence > self.low and message.view == self.view",
    ],
    ["numbers = range(1,", 'numbers = range(max(self.level(it.payload["stable"]) for it in changes) + 1,'],
    [
      BEGIN,
      `for change in changes:
            self.adopt(change.payload["stable"])
        low = max(self.level(it.payload["stable"]) for it in changes)
        self.view, self.running, self.sequence = view, True, low + len(proposals)`,
    ],
  );

/** Correct designs. */
export const DESIGNS = {
  "checkpoints without a transfer of state": withCheckpoints(PAPER),
  "a second counter of views, and a clock": changed(PAPER, ...OWN_COUNTER),
  "reports of decisions": changed(PAPER, ...reports("self.f")),
  "proofs that do not depend on the proposal's signature": changed(
    PAPER,
    ...MISTAKES["checks no signatures of a new view's proposals"],
    [" or not self.is_proposal(proposal):", ":"],
  ),
  "timeouts that grow": changed(PAPER, [
    "        if self.running or len(",
    `        self.ticks = getattr(self, "ticks", 0) + 1
        if self.ticks < min(self.view, 3):
            return
        self.ticks = 0
        if self.running or len(`,
  ]),
};

/** A mistake of the design with checkpoints. */
export const TRUSTS_ONE_CHECKPOINT = changed(withCheckpoints(PAPER), [
  "len({it.node_id for it in valid}) > 2 * self.f",
  "len(valid) > 0",
]);
