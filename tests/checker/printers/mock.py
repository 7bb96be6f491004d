"""Uses examples/state_printer.py as a Raft does. tests/checker/slow/state-printers.test.js names a scene."""

import contextlib
import enum
import json
import sys
import threading
from dataclasses import dataclass
from types import SimpleNamespace

from state_printer import StatePrinter

Role = enum.Enum("Role", ["LEADER", "FOLLOWER", "CANDIDATE"])


class Raft:
    def __init__(self, name, cluster, role, log):
        self.id, self.cluster, self.role, self.log = name, cluster, role, log
        self.term, self.voted_for, self.commit_index = 1, 0, 0
        self.printer = StatePrinter()

    def print_state(self):
        self.printer.print(
            node=self.id, nodes=len(self.cluster), term=self.term, role=self.role, vote=self.voted_for,
            commit=self.commit_index, log=[(entry.term, entry.command) for entry in self.log],
        )


def states():
    """Reads whole states, and changes a node's log in place."""
    printers, logs = {}, {}
    for state in map(json.loads, sys.stdin):
        node = state["node"]
        if state.pop("starts", False):
            printers[node], logs[node] = StatePrinter(), []
        for old, new in zip(logs[node], state["log"]):
            old[:] = new
        logs[node][len(state["log"]) :] = []
        logs[node] += state["log"][len(logs[node]) :]
        printers[node].print(**state | {"nodes": 3, "role": Role[state["role"].upper()], "log": logs[node]})


@dataclass
class Op:
    kind: enum.Enum
    key: bytes


def commands():
    """Prints a leader's log, and the copy that a message in JSON gives to its follower."""
    put, circle, long = enum.Enum("Kind", {"PUT": "put"}).PUT, [], "é" * (1 << 20)
    circle.append(circle)
    pairs = [
        (2**63 - 1, 2**63 - 1),
        ('a\n"b"', 'a\n"b"'),
        (None, None),
        (float("nan"), float("nan")),
        (Op(put, b"k"), {"key": "k", "kind": "put"}),
        ({2: (1.0, long), "a": 0}, {"a": 0, "2": [1, long]}),
        (long + "a", long + "a"),
        (long + "b", long + "b"),
        (object(), object()),
        (circle, circle),
        ("\ud800", "\ud800"),
    ]
    for node, role in enumerate([Role.LEADER, Role.FOLLOWER]):
        raft = Raft(node, [0, 1], role, [SimpleNamespace(term=1, command=pair[node]) for pair in pairs])
        raft.print_state()
        raft.print_state()


def stop():
    raft = Raft(0, [0], Role.FOLLOWER, [])
    raft.voted_for = None
    for raft.term in 1, 2:
        raft.print_state()
    raft.printer.stop()
    raft.term = 3
    raft.print_state()


def names():
    letters, numbers = enum.Enum("Letters", {"C": "Candidate"}), enum.IntEnum("Numbers", ["PRE_CANDIDATE", "N2"])
    raft = Raft(("host", 1), [], letters.C, [SimpleNamespace(term=1, command="x")])
    raft.voted_for = ["host", 1]
    raft.print_state()
    raft.role = "down"
    raft.print_state()
    raft.role, raft.voted_for = numbers.PRE_CANDIDATE, numbers.N2
    raft.print_state()


class Handlers(Raft):
    def show(self):
        self.printer.print(node=0, term=self.term, role=self.role, commit=0, log=[])

    def send(self, message):
        self.print_state()

    @contextlib.contextmanager
    def changing(self):
        yield
        self.print_state()

    def on_append(self):
        try:
            self.term += 1
        finally:
            self.show()  # at on_append

    def on_request_vote(self):
        self.term += 1
        self.send("vote")  # at on_request_vote

    def on_vote(self):
        self.term += 1
        self.printer.print(node=0, term=self.term, role=self.role, commit=0, log=[])  # at on_vote

    def on_timer(self):
        with self.changing(): self.term += 1  # at on_timer  # fmt: skip


def places():
    """The last line comes from a timer, so it has no place."""
    raft = Handlers(0, [0], Role.FOLLOWER, [])
    raft.on_append()
    raft.on_request_vote()
    raft.on_vote()
    raft.on_timer()
    raft.term += 1
    threading.Timer(0, raft.print_state).start()


globals()[sys.argv[1]]()
