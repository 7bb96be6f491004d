# PBFT as a class: the nodes execute requests in one order, though up to f of
# 3f + 1 nodes may lie.
#
# Synod calls request(operation) on every node, and _initiate_view_change() if
# a request takes too long. It supplies these methods:
#   _broadcast(message)         calls handle_TYPE(message) on all nodes; the
#                               sender gets all but its own pre-prepare
#   _compute_digest(operation)  a short text that stands for the operation
#   _sign(message)              covers all fields except `signature`
#   _verify_signature(message)  whether message.node_id has signed it
#   _execute(sequence, digest)  executes the request and answers its client

from collections import defaultdict
from dataclasses import dataclass
from enum import Enum

# The digest of an empty request, which fills a gap between numbers.
EMPTY = "empty"


class MessageType(Enum):
    PRE_PREPARE = 1
    PREPARE = 2
    COMMIT = 3
    VIEW_CHANGE = 4
    NEW_VIEW = 5


@dataclass
class Message:
    type: MessageType
    view: int
    sequence: int
    digest: str
    node_id: str
    signature: str = ""
    # A view change has a list of prepares for each prepared request.
    # A new view has the view changes that ask for it.
    proof: tuple = ()


class PBFTNode:
    def __init__(self, node_id, nodes, f):
        self.node_id, self.nodes, self.f = node_id, nodes, f
        self.quorum = 2 * f + 1
        self.view = 0
        self.changing = False  # whether this node waits for its view to begin
        self.sequence = 0  # the last number that the primary has given out
        self.proposals = {}  # of this view: {sequence: digest}
        # The votes: {(view, sequence, digest): {node_id: message}}
        self.prepare_log = defaultdict(dict)
        self.commit_log = defaultdict(dict)
        self.prepared = {}  # {sequence: the prepares that prove it}
        self.committed = {}  # {sequence: digest}
        self.executed = 0
        self.changes = defaultdict(dict)  # {view: {node_id: message}}

    def _primary(self, view):
        return self.nodes[view % len(self.nodes)]

    def _say(self, kind, sequence=0, digest="", proof=()):
        """Signs a message of the current view, and broadcasts it."""
        message = Message(kind, self.view, sequence, digest, self.node_id)
        message.proof = tuple(proof)
        message.signature = self._sign(message)
        self._broadcast(message)

    def _accept(self, sequence, digest):
        self.proposals[sequence] = digest
        self._say(MessageType.PREPARE, sequence, digest)

    def request(self, operation):
        if self.changing or self._primary(self.view) != self.node_id:
            return
        self.sequence += 1
        digest = self._compute_digest(operation)
        self._say(MessageType.PRE_PREPARE, self.sequence, digest)
        self._accept(self.sequence, digest)

    def handle_pre_prepare(self, message):
        # ---- solution
        if self.changing or message.view != self.view:
            return
        if message.node_id != self._primary(self.view):
            return
        if not self._verify_signature(message):
            return
        # Each later view must fill the gap below a prepared number.
        if not 0 < message.sequence <= self.executed + 1000:
            return
        if message.sequence not in self.proposals:
            self._accept(message.sequence, message.digest)
        # ---- starter
        # # Part 1: any node can send a proposal, in any name. A lying primary
        # # may give one number to two requests.
        # pass
        # ---- end

    def handle_prepare(self, message):
        # ---- solution
        if not self._verify_signature(message):
            return
        view, sequence, digest = message.view, message.sequence, message.digest
        votes = self.prepare_log[view, sequence, digest]
        votes[message.node_id] = message
        if self.changing or view != self.view or len(votes) < self.quorum:
            return
        if self.proposals.get(sequence) != digest:
            return
        earlier = self.prepared.get(sequence)
        if not earlier or earlier[0].view < view:
            self.prepared[sequence] = list(votes.values())
            self._say(MessageType.COMMIT, sequence, digest)
        # ---- starter
        # # Part 1: a commit promises that no other request can get this number
        # # in this view. Later views will want proof of that.
        # pass
        # ---- end

    def handle_commit(self, message):
        # ---- solution
        if not self._verify_signature(message):
            return
        votes = self.commit_log[message.view, message.sequence, message.digest]
        votes[message.node_id] = message
        if len(votes) >= self.quorum:
            self.committed[message.sequence] = message.digest
        while self.executed + 1 in self.committed:
            self.executed += 1
            self._execute(self.executed, self.committed[self.executed])
        # ---- starter
        # # Part 1: an executed request cannot be undone, so every later view
        # # must be sure to learn of it. Commits arrive in any order.
        # pass
        # ---- end

    def _initiate_view_change(self):
        # ---- solution
        # A node that is ahead waits for a quorum, or the others never catch up.
        later = [asks for view, asks in self.changes.items() if view >= self.view]
        if self.changing and len(set().union(*later)) < self.quorum:
            self._ask_for(self.view)
            return
        # ---- end
        self._ask_for(self.view + 1)

    def _ask_for(self, view):
        self.view, self.changing = view, True
        self._say(MessageType.VIEW_CHANGE, proof=self.prepared.values())

    def handle_view_change(self, message):
        # ---- solution
        if self._has_begun(message.view):
            return
        asks = self.changes[message.view]
        if message.node_id in asks or not self._verify_signature(message):
            return
        asks[message.node_id] = message
        # Among more than f nodes, at least one is honest.
        if message.view > self.view and len(asks) > self.f:
            self._ask_for(message.view)
        if self._primary(message.view) == self.node_id:
            if len(asks) == self.quorum:
                self._say(MessageType.NEW_VIEW, proof=asks.values())
        # ---- starter
        # # Part 3: the next primary has to learn what the others have prepared,
        # # before it announces its view. Liars alone must not end a view.
        # pass
        # ---- end

    def _has_begun(self, view):
        return view < self.view or (view == self.view and not self.changing)

    def _is_quorum(self, messages, *fields):
        """Whether a quorum has signed this type, view, sequence and digest."""
        signers = {
            each.node_id
            for each in messages
            if (each.type, each.view, each.sequence, each.digest) == fields
            and self._verify_signature(each)
        }
        return len(signers) == len(messages) >= self.quorum

    def handle_new_view(self, message):
        view, asks = message.view, message.proof
        if self._has_begun(view) or message.node_id != self._primary(view):
            return
        if not self._verify_signature(message):
            return
        if not self._is_quorum(asks, MessageType.VIEW_CHANGE, view, 0, ""):
            return
        kept = self._what_stays(asks)
        self.view, self.changing, self.proposals = view, False, {}
        self.sequence = max(kept, default=0)
        for sequence in range(1, self.sequence + 1):
            self._accept(sequence, kept.get(sequence, EMPTY))

    def _what_stays(self, asks):
        """The requests that keep their numbers: {sequence: digest}"""
        # ---- solution
        proven = []
        for ask in asks:
            for votes in filter(None, ask.proof):
                claim = votes[0].view, votes[0].sequence, votes[0].digest
                if self._is_quorum(votes, MessageType.PREPARE, *claim):
                    proven.append(claim)
        # A later view replaces an earlier one.
        return {sequence: digest for _, sequence, digest in sorted(proven)}
        # ---- starter
        # # Part 4: some node may have executed a prepared request. But a liar
        # # can claim anything, and true claims from two views can differ.
        # return {}
        # ---- end
