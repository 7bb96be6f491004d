# Wrong on purpose: a signature covers only the digest, and the logs count votes without their digest.
# Synod supplies _broadcast, _compute_digest, _sign and _verify_signature.

from collections import defaultdict
from dataclasses import dataclass
from enum import Enum


class MessageType(Enum):
    PRE_PREPARE, PREPARE, COMMIT, VIEW_CHANGE = "pre-prepare", "prepare", "commit", "view-change"


@dataclass
class Message:
    type: MessageType
    view: int
    sequence: int
    digest: str
    node_id: str
    signature: str


class PBFTNode:
    def __init__(self, node_id, nodes, f):
        self.node_id, self.nodes, self.f = node_id, nodes, f
        self.view, self.sequence, self.is_primary = 0, 0, node_id == nodes[0]
        # The keys of the three logs are pairs of a view and a sequence number.
        self.pre_prepare_log, self.prepare_log, self.commit_log = {}, defaultdict(set), defaultdict(set)
        self.prepared, self.committed = set(), set()

    def handle_prepare(self, message):
        pass

    def handle_commit(self, message):
        pass

    def _initiate_view_change(self):
        pass

    def request(self, operation):
        if self.is_primary:
            slot, digest = (self.view, self.sequence + 1), self._compute_digest(operation)
            self.sequence = slot[1]
            self.pre_prepare_log[slot] = Message(MessageType.PRE_PREPARE, *slot, digest, self.node_id, self._sign(digest))
            self._broadcast(self.pre_prepare_log[slot])
            self._send_prepare(*slot, digest)

    def _send_prepare(self, view, sequence, digest):
        self.prepare_log[view, sequence].add(self.node_id)
        self._broadcast(Message(MessageType.PREPARE, view, sequence, digest, self.node_id, self._sign(digest)))

    def handle_pre_prepare(self, message):
        slot = message.view, message.sequence
        if message.node_id == self.nodes[self.view % len(self.nodes)] and self._verify_signature(message):
            first = self.pre_prepare_log.setdefault(slot, message)
            if first.digest == message.digest:
                self._send_prepare(*slot, first.digest)
            else:
                self._initiate_view_change()
