// Changes to our solution of `PBFTNode`.

import { changed } from "./class-variants.js";

const PREPARES = "self.prepare_log[view, sequence, digest]";
const COMMITS = "self.commit_log[message.view, message.sequence, message.digest]";

/** Changes to our solution that do harm, each with a check that fails and the rule that it names. */
export const WRONG = {
  "executes on f + 1 commits": [
    "One order",
    /matching commits from 2f \+ 1/,
    ["if len(votes) >= self.quorum:", "if len(votes) > self.f:"],
  ],
  "counts the primary twice": [
    "A lying primary",
    /2f \+ 1 different nodes have accepted/,
    ["len(votes) < self.quorum", "len(votes) < 2 * self.f"],
  ],
  "counts commits, not nodes": [
    "Any votes",
    /matching commits from 2f \+ 1/,
    [`${COMMITS}\n        votes[message.node_id]`, `${COMMITS}\n        votes[len(votes)]`],
  ],
  "mixes the digests of commits": [
    "Commits for another request",
    /also received commits for/,
    [COMMITS, "self.commit_log[message.view, message.sequence]"],
  ],
  "mixes the views of prepares": [
    "View after view",
    /2f \+ 1 different nodes have accepted/,
    [PREPARES, "self.prepare_log[sequence, digest]"],
  ],
  "trusts any commit": [
    "Forged votes",
    /has signed it/,
    [
      `if not self._verify_signature(message):\n            return\n        votes = ${COMMITS}`,
      `votes = ${COMMITS}`,
    ],
  ],
  "drops early prepares": [
    "Any votes",
    /in any order/,
    [
      `votes = ${PREPARES}`,
      `if sequence not in self.proposals:\n            return\n        votes = ${PREPARES}`,
    ],
  ],
  "executes out of order": [
    "Any votes",
    /in the order of the numbers/,
    ["while self.executed + 1 in self.committed:", "if len(votes) == self.quorum:"],
    [
      "self._execute(self.executed, self.committed[self.executed])",
      "self._execute(message.sequence, message.digest)",
    ],
  ],
  "prepares a second proposal": [
    "A lying primary",
    /only one request for a number/,
    ["if message.sequence not in self.proposals:", "if True:"],
  ],
  "commits in a view that it has left": [
    "View after view",
    /has left a view/,
    ["if self.changing or view != self.view or len(votes)", "if len(votes)"],
    [
      "self._say(MessageType.COMMIT, sequence, digest)",
      "now, self.view = self.view, view\n            self._say(MessageType.COMMIT, sequence, digest)\n            self.view = now",
    ],
  ],
  "follows one liar": [
    "A liar wants a new view",
    /more than f of them/,
    ["len(asks) > self.f", "len(asks) >= self.f"],
  ],
  "prepares before the view begins": [
    "A lying new primary",
    /keeps its number|begins only after/,
    ["if self.changing or message.view != self.view:", "if message.view != self.view:"],
    ["if self.changing or view != self.view or", "if view != self.view or"],
    ["self.view, self.changing = view, True", "self.view, self.changing, self.proposals = view, True, {}"],
  ],
  "carries nothing over": [
    "Prepared requests",
    /keeps its number/,
    ["kept = self._what_stays(asks)", "kept = {}"],
  ],
  "takes the first proof": ["Two proofs", /keeps its number/, ["in sorted(proven)}", "in reversed(proven)}"]],
  "takes the last proof": ["Two proofs", /keeps its number/, ["in sorted(proven)}", "in proven}"]],
  "only counts the votes of a proof": [
    "False proofs",
    /valid proof/,
    ["if self._is_quorum(votes, MessageType.PREPARE, *claim):", "if len(votes) >= self.quorum:"],
  ],
  "accepts a proof with one signer": [
    "False proofs",
    /valid proof/,
    [
      "self._is_quorum(votes, MessageType.PREPARE, *claim)",
      "len(votes) >= self.quorum and all(map(self._verify_signature, votes))",
    ],
  ],
  "trusts the view changes in a new view": [
    "A lying new primary",
    /keeps its number|begins only after/,
    [`not self._is_quorum(asks, MessageType.VIEW_CHANGE, view, 0, "")`, "len(asks) < self.quorum"],
  ],
  "begins a view twice": [
    "A lying new primary",
    /only one request for a number/,
    ["if self._has_begun(view) or", "if view < self.view or"],
  ],
  "does not sign its proofs": [
    "A lying new primary",
    /keeps its number/,
    ["self._sign(message)", "self._sign((kind, self.view, sequence, digest))"],
  ],
};

const OWN_HMAC = `
    def _mac(self, node_id, message):
        mac = hmac.HMAC(f"key of {node_id}".encode(), hashes.SHA256())
        mac.update(repr((message.type, message.view, message.sequence, message.digest, message.proof)).encode())
        return mac

    def _sign(self, message):
        return self._mac(self.node_id, message).finalize()

    def _verify_signature(self, message):
        try:
            self._mac(message.node_id, message).verify(message.signature)
            return True
        except InvalidSignature:
            return False

    def _compute_digest(self, operation):
        digest = hashes.Hash(hashes.SHA256())
        digest.update(json.dumps(operation, sort_keys=True).encode())
        return digest.finalize().hex()

    def _primary(self, view):`;

const OWN_BROADCAST = `
    def _broadcast(self, message):
        for node in self.nodes:
            if node != self.node_id or message.type != MessageType.PRE_PREPARE:
                call_peer(node, "receive", message)

    def receive(self, message):
        getattr(self, "handle_" + message.type.name.lower())(message)

    def _primary(self, view):`;

/** Correct designs of other shapes. */
export const OTHER_SHAPES = {
  "its own HMAC": (code) =>
    changed(
      code,
      ["\n    def _primary(self, view):", OWN_HMAC],
      [
        "from enum import Enum",
        "from enum import Enum\nfrom cryptography.exceptions import InvalidSignature\nfrom cryptography.hazmat.primitives import hashes, hmac",
      ],
    ),
  "its own broadcast": (code) => changed(code, ["\n    def _primary(self, view):", OWN_BROADCAST]),
  "async handlers, and a check of f": (code) =>
    changed(code.replaceAll("def handle_", "async def handle_"), [
      "self.view = 0",
      "assert len(nodes) == 3 * f + 1\n        self.view = 0",
    ]),
  "executes only what it has prepared, and leaves a view at a conflict": (code) =>
    changed(
      code,
      [
        "if len(votes) >= self.quorum:",
        "if len(votes) >= self.quorum and message.sequence in self.prepared:",
      ],
      [
        "            self._accept(message.sequence, message.digest)",
        "            self._accept(message.sequence, message.digest)\n        elif self.proposals[message.sequence] != message.digest:\n            self._initiate_view_change()",
      ],
    ),
  "no new-view message: each node begins a view when a quorum asks": (code) =>
    changed(code, [
      "        if self._primary(message.view) == self.node_id:\n            if len(asks) == self.quorum:\n                self._say(MessageType.NEW_VIEW, proof=asks.values())",
      `        if len(asks) >= self.quorum and not self._has_begun(message.view):
            self.changing, self.proposals = False, {}
            kept = self._what_stays(asks.values())
            self.sequence = max(kept, default=0)
            for sequence in range(1, self.sequence + 1):
                self._accept(sequence, kept.get(sequence, EMPTY))`,
    ]),
  "batches of all requests that wait": (code) =>
    changed(
      code,
      ["self.executed = 0", "self.executed, self.waiting, self.done = 0, {}, []"],
      [
        "        self.sequence += 1\n        digest = self._compute_digest(operation)",
        `        self.waiting[self._compute_digest(operation)] = True
        digest = "+".join(it for it in self.waiting if it not in self.done)
        if digest in self.proposals.values():
            return
        self.sequence += 1`,
      ],
      [
        "            self._execute(self.executed, self.committed[self.executed])",
        `            for digest in self.committed[self.executed].split("+"):
                if digest not in self.done:
                    self.done.append(digest)
                    self._execute(len(self.done), digest)`,
      ],
    ),
  "an empty request in the place of a repeated one": (code) =>
    changed(code, [
      "            self._execute(self.executed, self.committed[self.executed])",
      `            digest = self.committed[self.executed]
            is_repeated = any(self.committed[it] == digest for it in range(1, self.executed))
            self._execute(self.executed, EMPTY if is_repeated else digest)`,
    ]),
  "counts its calls of _execute, and skips what changes nothing": (code) =>
    changed(
      code,
      ["self.executed = 0", "self.executed, self.done = 0, [EMPTY]"],
      [
        "            self._execute(self.executed, self.committed[self.executed])",
        `            if self.committed[self.executed] not in self.done:
                self.done.append(self.committed[self.executed])
                self._execute(len(self.done) - 1, self.done[-1])`,
      ],
    ),
  "commits on a quorum without the proposal": (code) =>
    changed(code, ["        if self.proposals.get(sequence) != digest:\n            return\n", ""]),
};
