"""The `RaftNode` that a lock manager gets unless its code defines one. Its messages are those of the Raft exercise."""

import enum
from dataclasses import dataclass

from .. import api
from ..running import current
from ..watch import fail
from . import wire

ELECTION, HEARTBEAT = "election", "heartbeat"
_ELECTION_MS, _HEARTBEAT_MS = 150, 50


class NodeState(enum.Enum):
    FOLLOWER = 1
    CANDIDATE = 2
    LEADER = 3


@dataclass
class LogEntry:
    term: int
    index: int
    command: object


class RaftNode:
    """What the learner's code can use. `Replica` does the work."""

    def __init__(self, node_id, peers, on_commit=None):
        self.node_id, self.peers, self.on_commit = node_id, peers, on_commit

    @property
    def state(self):
        return current().driver.find("NodeState")[_replica().role.upper()]

    @property
    def leader_id(self):
        leader = _replica().leader
        return None if leader is None else current().driver.name_of(leader)

    @property
    def current_term(self):
        return _replica().term

    @property
    def commit_index(self):
        return _replica().commit

    @property
    def log(self):
        """A new leader adds an entry whose command is None."""
        decode = current().driver.decode
        return [LogEntry(entry["term"], at, decode(entry["op"])) for at, entry in enumerate(_replica().entries, 1)]

    def is_leader(self):
        return _replica().role == "leader"

    async def replicate_command(self, command):
        """Returns True once `on_commit` has had the command on this node, and False if the log has lost it."""
        return await _replica().replicate(wire.encode(command))

    async def run(self):
        """The node runs without this call."""
        await current().driver.loop.create_future()


def _replica():
    return current().driver.replica


class Replica:
    # It gives up on no command while it leads.
    failures = 0

    def __init__(self, driver):
        self.driver, self.me = driver, driver.node.number
        self.others = [node for node in range(driver.node.count) if node != self.me]
        self.majority = driver.node.count // 2 + 1
        self.term, self.voted_for, self.entries = 0, None, []
        self.role, self.leader, self.votes, self.next_index, self.match_index = "follower", None, set(), {}, {}
        self.commit = 0
        # The calls of `replicate` that wait, each with the index and the term of its entry.
        self.calls = []

    def durable(self):
        return {"term": self.term, "voted_for": self.voted_for, "entries": list(self.entries)}

    def restore(self, saved):
        self.term, self.voted_for, self.entries = saved["term"], saved["voted_for"], list(saved["entries"])

    def term_at(self, index):
        return self.entries[index - 1]["term"] if 0 < index <= len(self.entries) else 0

    @property
    def leads(self):
        return self.role == "leader"

    @property
    def length(self):
        return len(self.entries)

    def command_at(self, index):
        return self.entries[index - 1]["op"]

    def campaign(self):
        self.on_timer(ELECTION)

    def start(self):
        self.wait()

    def wait(self):
        api.set_timer(ELECTION, _ELECTION_MS * (1 + api.random()))

    def on_timer(self, name):
        if name == HEARTBEAT and self.role == "leader":
            self._lead()
        elif name == ELECTION and self.role != "leader":
            self._campaign()

    def on_message(self, sender, message):
        if message["term"] > self.term:
            if self.role == "leader":
                self.wait()
            self.term, self.voted_for, self.role, self.leader = message["term"], None, "follower", None
        getattr(self, f"_on_{message['type']}")(sender, message)

    def _send(self, to, kind, **fields):
        self.driver.send(to, {"type": kind, "term": self.term, **fields})

    def _campaign(self):
        self.term += 1
        self.role, self.leader, self.voted_for, self.votes = "candidate", None, self.me, set()
        self.wait()
        for node in self.others:
            self._send(node, "vote", last_index=len(self.entries), last_term=self.term_at(len(self.entries)))
        self._on_vote_reply(self.me, {"term": self.term, "granted": True})

    def _on_vote(self, sender, message):
        has_all = (message["last_term"], message["last_index"]) >= (self.term_at(len(self.entries)), len(self.entries))
        granted = message["term"] == self.term and has_all and self.voted_for in (None, sender)
        if granted:
            self.voted_for = sender
            self.wait()
        self._send(sender, "vote_reply", granted=granted)

    def _on_vote_reply(self, sender, message):
        if self.role != "candidate" or message["term"] != self.term or not message["granted"]:
            return
        self.votes.add(sender)
        if len(self.votes) >= self.majority:
            self.role, self.leader = "leader", self.me
            self.next_index = dict.fromkeys(self.others, len(self.entries) + 1)
            self.match_index = dict.fromkeys(self.others, 0)
            api.set_timer(ELECTION)
            # Committing this empty entry also commits the entries of older terms.
            self._append(None)

    def replicate(self, op):
        done = self.driver.loop.create_future()
        if self.role == "leader":
            self.calls.append((len(self.entries) + 1, self.term, done))
            self._append(op)
        else:
            done.set_result(False)
        return done

    def _append(self, op):
        self.entries.append({"term": self.term, "op": op})
        self._lead()
        self._advance()

    def _lead(self):
        for node in self.others:
            self._send_entries(node)
        api.set_timer(HEARTBEAT, _HEARTBEAT_MS)

    def _send_entries(self, node):
        index = self.next_index[node] - 1
        entries = self.entries[index:]
        self._send(node, "append", prev_index=index, prev_term=self.term_at(index), entries=entries, commit=self.commit)

    def _on_append(self, sender, message):
        index = message["prev_index"]
        if message["term"] == self.term:
            self.role, self.leader = "follower", sender
            self.wait()
        if message["term"] < self.term or index > len(self.entries) or self.term_at(index) != message["prev_term"]:
            return self._send(sender, "append_reply", ok=False, match=self.commit)
        for index, entry in enumerate(message["entries"], index + 1):
            if self.term_at(index) != entry["term"]:
                self.entries[index - 1 :] = [entry]
        self._send(sender, "append_reply", ok=True, match=index)
        self._commit_to(min(message["commit"], index))

    def _on_append_reply(self, sender, message):
        if self.role != "leader" or message["term"] != self.term:
            return
        # A refusal names the follower's commit index, up to which all logs match.
        self.match_index[sender] = max(self.match_index[sender], message["match"])
        self.next_index[sender] = self.match_index[sender] + 1
        if message["ok"]:
            self._advance()
        else:
            self._send_entries(sender)

    def _advance(self):
        index = sorted([len(self.entries), *self.match_index.values()])[-self.majority]
        if self.term_at(index) == self.term:
            self._commit_to(index)

    def _commit_to(self, index):
        driver = self.driver
        for self.commit in range(self.commit + 1, index + 1):
            op, on_commit = self.entries[self.commit - 1]["op"], driver.raft.on_commit
            if op is not None and on_commit:
                if not callable(on_commit):
                    fail("self.raft.on_commit must be a method, without a call", driver.line_of("__init__"))
                driver.drive(lambda: on_commit(driver.decode(op)), lambda result: None)
        # An entry is lost once a later term has committed an earlier index.
        for call in [call for call in self.calls if call[0] <= self.commit or call[1] < self.term_at(self.commit)]:
            at, term, done = call
            self.calls.remove(call)
            if not done.done():
                done.set_result(at <= self.commit and self.term_at(at) == term)
