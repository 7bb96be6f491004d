"""The classes that Synod supplies to a `VectorClockStore`."""

from dataclasses import dataclass
from typing import Any


class VectorClock:
    """`clock` has a counter for each node. A missing counter is 0."""

    def __init__(self, node_id, clock=()):
        self.node_id = node_id
        self.clock = dict(clock)

    def increment(self, node_id=None):
        """Adds 1 to a node's counter; by default, to that of the clock's own node."""
        node = self.node_id if node_id is None else node_id
        self.clock[node] = self.clock.get(node, 0) + 1
        return self

    def merge(self, other):
        """Takes the greater counter for each node."""
        for node, count in _counters(other).items():
            self.clock[node] = max(count, self.clock.get(node, 0))
        return self

    update_from = merge

    def copy(self):
        return type(self)(self.node_id, self.clock)

    def compare(self, other):
        own, others = self.clock, _counters(other)
        is_ahead = _is_ahead(own, others)
        if _is_ahead(others, own):
            return "concurrent" if is_ahead else "happens-before"
        return "happens-after" if is_ahead else "equal"

    def __eq__(self, other):
        return isinstance(other, VectorClock) and self.compare(other) == "equal"

    def __hash__(self):
        return hash(frozenset(item for item in self.clock.items() if item[1]))

    def __repr__(self):
        return f"VectorClock({self.node_id!r}, {dict(sorted(self.clock.items()))})"


def _is_ahead(own, others):
    for node, count in own.items():
        if count > others.get(node, 0):
            return True
    return False


def _counters(clock):
    if not isinstance(clock, VectorClock):
        raise TypeError(f"this call needs a VectorClock, not {clock!r}")
    return clock.clock


@dataclass
class VersionedValue:
    value: Any
    clock: VectorClock
    node_id: str
