# Wrong on purpose: one clock serves all keys, and the end of a conflict gets no clock of its own.
# Synod supplies VectorClock and VersionedValue.

from functools import reduce


class VectorClockStore:
    def __init__(self, node_id, conflict_resolver=None):
        self.node_id, self.clock, self.store = node_id, VectorClock(node_id), {}
        self.conflict_resolver = self._default_resolver if conflict_resolver is None else conflict_resolver

    def _find_concurrent_versions(self, versions):
        """Returns those that no other one replaces."""
        pass

    def _prune_dominated(self, key, new_version):
        old = self.store.get(key, [])
        self.store[key] = [it for it in old if new_version.clock.compare(it.clock) != "happens-after"]

    def _default_resolver(self, key, versions):
        merged_clock = reduce(VectorClock.merge, [it.clock.copy() for it in versions])
        both = dict(conflict=True, values=[it.value for it in versions])
        return VersionedValue(both, clock=merged_clock, node_id=self.node_id)

    def put(self, key, value, context=None):
        self.clock.increment().update_from(context or self.clock)
        written = VersionedValue(value, clock=self.clock.copy(), node_id=self.node_id)
        self._prune_dominated(key, written)
        self.store[key] += [written]

    def get(self, key):
        found = self.store.get(key) or [VersionedValue(None, VectorClock(self.node_id), self.node_id)]
        if found[1:]:
            found = self.store[key] = [self.conflict_resolver(key, found)]
        return found[0].value, found[0].clock

    def sync_with(self, other):
        for key in {**self.store, **other.store}:
            ours, theirs = self.store.get(key), other.store.get(key)
            kept = self._find_concurrent_versions(ours + theirs) if ours and theirs else ours or theirs
            self.store[key], other.store[key] = list(kept), list(kept)
