// Ways to finish the starter of `PBFTNode`.

import { withBodies, withLine, withMethods } from "../edits.js";
import { standInFor } from "./read.js";

/** The open parts as a careful learner writes them, who trusts the given code. */
export function completed(starter = standInFor("pbft")) {
  const code = withBodies(starter, {
    handle_prepare: `
      slot = message.view, message.sequence
      if message.view != self.view or not self._verify_signature(message):
          return
      self.prepare_log[slot].add(message.node_id)
      if slot in self.pre_prepare_log and len(self.prepare_log[slot]) > 2 * self.f and slot not in self.prepared:
          self.prepared.add(slot)
          digest = self.pre_prepare_log[slot].digest
          self._broadcast(Message(MessageType.COMMIT, *slot, digest, self.node_id, self._sign(digest)))`,
    handle_commit: `
      slot = message.view, message.sequence
      if self._verify_signature(message):
          self.commit_log[slot].add(message.node_id)
          if len(self.commit_log[slot]) > 2 * self.f:
              self.committed.add(slot)`,
    _initiate_view_change: `
      self.view += 1
      self.is_primary = False
      self._broadcast(Message(MessageType.VIEW_CHANGE, self.view, 0, "", self.node_id, self._sign("")))`,
  });
  return withMethods(
    code,
    "_initiate_view_change",
    `
    def handle_view_change(self, message):
        if self._verify_signature(message):
            askers = vars(self).setdefault("askers", defaultdict(set))[message.view]
            askers.add(message.node_id)
            if message.view == self.view and len(askers) > 2 * self.f:
                self.is_primary = self.nodes[self.view % len(self.nodes)] == self.node_id`,
  );
}

/** Both given bugs are mended. The view change has messages of its own class, and proofs of bare signatures. */
export function mended(starter = standInFor("pbft")) {
  // The first signature is that of `request`, and the second that of `_send_prepare`.
  let code = starter
    .replace("_sign(digest)", "_sign((MessageType.PRE_PREPARE, self.view, self.sequence, digest))")
    .replace("_sign(digest)", "_sign((MessageType.PREPARE, view, sequence, digest))");
  code = withLine(code, "_send_prepare", /\.add\(/, "pass");
  code = withLine(
    code,
    "handle_pre_prepare",
    /self\.nodes\[/,
    "if self.waits or message.view != self.view:\n    return\n$&",
  );
  code = withLine(
    code,
    "__init__",
    /self\.committed/,
    "$&\nself.waits, self.proofs, self.asks, self.votes = False, {}, {}, {}",
  );
  code = withBodies(code, {
    handle_prepare: `
      vote = view, number, digest = message.view, message.sequence, message.digest
      if not self._verify_signature(message):
          return
      self.votes.setdefault(vote, {})[message.node_id] = message.signature
      proposal = self.pre_prepare_log.get((view, number))
      if view == self.view and proposal and proposal.digest == digest and vote not in self.prepared:
          if len(self.votes[vote]) > 2 * self.f:
              self.prepared.add(vote)
              self.proofs[number] = (view, digest, dict(self.votes[vote]))
              self._broadcast(Message(MessageType.COMMIT, *vote, self.node_id, self._sign(MessageType.COMMIT, *vote)))`,
    handle_commit: `
      vote = message.view, message.sequence, message.digest
      if self._verify_signature(message):
          self.commit_log[vote].add(message.node_id)
          if len(self.commit_log[vote]) > 2 * self.f:
              self.committed.add(vote)`,
    _initiate_view_change: `
      self.view, self.waits, self.is_primary = self.view + 1, True, False
      self._announce("view-change", dict(self.proofs))`,
  });
  code = withMethods(
    code,
    "_initiate_view_change",
    `
    def _announce(self, kind, content):
        message = Notice(kind, self.view, self.node_id, content)
        message.signature = self._sign(message)
        self._broadcast(message)

    def handle_view_change(self, message):
        if self._verify_signature(message) and message.view >= self.view:
            asks = self.asks.setdefault(message.view, {})
            asks.setdefault(message.node_id, message)
            leads = self.nodes[self.view % len(self.nodes)] == self.node_id
            if leads and self.waits and message.view == self.view and len(asks) > 2 * self.f:
                self._announce("new-view", list(asks.values()))

    def handle_new_view(self, message):
        view, primary = message.view, self.nodes[message.view % len(self.nodes)]
        asks = {it.node_id: it for it in message.content if it.type == "view-change" and it.view == view and self._verify_signature(it)}
        if (view, True) <= (self.view, not self.waits) or message.node_id != primary:
            return
        if len(asks) <= 2 * self.f or not self._verify_signature(message):
            return
        best = {}
        for ask in asks.values():
            for number, (old, digest, signatures) in ask.content.items():
                valid = [it for it in signatures if self._verify(it, (MessageType.PREPARE, old, number, digest), signatures[it])]
                if len(valid) > 2 * self.f:
                    best[number] = max(best.get(number, (-1, "")), (old, digest))
        self.view, self.waits, self.is_primary = view, False, primary == self.node_id
        self.sequence = max(best, default=0)
        for number in range(1, self.sequence + 1):
            digest = best.get(number, (0, "nothing"))[1]
            self.pre_prepare_log[view, number] = Message(MessageType.PRE_PREPARE, view, number, digest, primary, "")
            self._send_prepare(view, number, digest)`,
  );
  return `${code}
@dataclass
class Notice:
    type: str
    view: int
    node_id: str
    content: object
    signature: str = ""
`;
}
