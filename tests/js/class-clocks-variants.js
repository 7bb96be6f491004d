// Changes to our VectorClockStore. Each replaces the bodies of some methods, and may put `code` before the class.

export const KEEP_NEWEST = `
  kept = []
  for one in versions:
      is_old = any(one.clock.compare(it.clock) == "happens-before" for it in versions)
      if not is_old and not any(one.clock.compare(it.clock) == "equal" for it in kept):
          kept.append(one)
  return kept`;

const newest = (from, to) => ({ _find_concurrent_versions: KEEP_NEWEST.replace(from, to) });

const SEEN = `
  seen = versions[0].clock.copy()
  for version in versions:
      seen.merge(version.clock)`;

/** Each has one mistake. `rule` is the rule that it breaks first, and `method` has the line that Synod names. */
export const WRONG = {
  "keeps copies": {
    rule: /each version once/,
    method: "_find_concurrent_versions",
    bodies: newest("in kept)", "in [])"),
  },
  "drops only a copy that follows its original": {
    rule: /each version once/,
    method: "_find_concurrent_versions",
    bodies: newest("in kept)", "in kept[-1:])"),
  },
  "compares only with later versions": {
    rule: /replaces all versions/,
    method: "_find_concurrent_versions",
    bodies: newest("it in versions)", "it in versions[versions.index(one):])"),
  },
  "takes equal values for copies": {
    rule: /keeps each version until/,
    method: "_find_concurrent_versions",
    bodies: newest('one.clock.compare(it.clock) == "equal"', "one.value == it.value"),
  },
  "keeps at most two versions": {
    rule: /keeps each version until/,
    method: "_find_concurrent_versions",
    bodies: newest("return kept", "return kept[-2:]"),
  },
  "has one clock for all keys": {
    rule: /replaces only/,
    method: "_new_version",
    bodies: {
      _new_version: `
        clock = self.clocks.setdefault("all", VectorClock(self.node_id))
        clock.merge(context or clock).increment()
        return VersionedValue(value, clock.copy(), self.node_id)`,
    },
  },
  "lets a write include all stored clocks": {
    rule: /replaces only/,
    method: "_new_version",
    bodies: {
      _new_version: `
        clock = VectorClock(self.node_id)
        for seen in [it.clock for it in self.store.get(key, [])] + [context or clock]:
            clock.merge(seen)
        return VersionedValue(value, clock.increment(), self.node_id)`,
    },
  },
  "takes the counter from the context alone": {
    rule: /keeps each version until|replaces only|different clocks/,
    bodies: {
      _new_version: `
        clock = VectorClock(self.node_id).merge(context or VectorClock(self.node_id))
        return VersionedValue(value, clock.increment(), self.node_id)`,
    },
  },
  "resolves without a new clock, in a fixed order": {
    rule: /different clocks/,
    method: "_default_resolver",
    bodies: {
      _default_resolver: `${SEEN}
  values = [x for it in versions for x in (it.value if type(it.value) is list else [it.value])]
  return VersionedValue(sorted(values, key=str), seen, self.node_id)`,
    },
  },
  "resolves with another node's counter": {
    rule: /different clocks|replaces only/,
    bodies: {
      _default_resolver: `${SEEN}
  return VersionedValue([it.value for it in versions], seen.increment(), self.node_id)`,
    },
  },
  "resolves by picking a winner": {
    rule: /returns all their values/,
    method: "_default_resolver",
    bodies: {
      _default_resolver: `${SEEN}
  return self._new_version(key, max(versions, key=lambda it: it.node_id).value, seen)`,
    },
  },
  "syncs in one direction": {
    rule: /both stores/,
    method: "sync_with",
    bodies: {
      sync_with: `
        for key, versions in other.store.items():
            self._keep(key, versions)`,
    },
  },
};

export const CORRECT = {
  "builds each clock from the context, with one counter for all keys": {
    bodies: {
      __init__: `
        self.node_id, self.store = node_id, defaultdict(list)
        self.conflict_resolver = self._default_resolver
        self.counts, self.ids = itertools.count(1), deque([uuid.uuid4()])
        self.lock, self.logger = threading.Lock(), logging.getLogger("store")`,
      _new_version: `
        counters = dict(context.clock) if context else {}
        counters[self.node_id] = next(self.counts)
        return VersionedValue(value, VectorClock(self.node_id, counters), self.node_id)`,
    },
    code: "import logging, threading",
  },
  "stores no resolved version, and makes clocks with a lambda": {
    bodies: {
      __init__: `
        self.node_id, self.store = node_id, {}
        self.clocks = defaultdict(lambda: VectorClock(self.node_id))`,
      get: `
        seen, versions = VectorClock(self.node_id), self.store.get(key, [])
        for version in versions:
            seen.merge(version.clock)
        values = [it.value for it in versions] or [None]
        return (values[0] if len(values) == 1 else {"siblings": values}), seen`,
      _new_version: `
        self.clocks[key].update_from(context or self.clocks[key])
        self.clocks[key].increment()
        return VersionedValue(value, self.clocks[key].copy(), self.node_id)`,
    },
  },
  "has dotted versions, so that blind writes at one node stay apart": {
    code: `
@dataclass
class VersionedValue:
    value: object
    clock: Counter
    node_id: str
    count: int

    def history(self):
        return self.clock | Counter({self.node_id: self.count})`,
    bodies: {
      get: `
        versions = self.store.get(key, [])
        if len(versions) > 1:
            self._keep(key, [self.conflict_resolver(key, versions)])
        return (self.store[key][0].value, self.store[key][0].history()) if versions else (None, Counter())`,
      _new_version: `
        self.clocks[key] = self.clocks.get(key, 0) + 1
        return VersionedValue(value, context or Counter(), self.node_id, self.clocks[key])`,
      _find_concurrent_versions: `
        by_dot = {(it.node_id, it.count): it for it in versions}
        return [one for (node, count), one in by_dot.items() if all(it.clock[node] < count for it in versions)]`,
      _default_resolver: `
        seen = Counter()
        for version in versions:
            seen |= version.history()
        return self._new_version(key, tuple(it.value for it in versions), seen)`,
    },
  },
  "has sets of random ids in place of clocks, and no store": {
    bodies: {
      __init__: "self.values, self.replaced = defaultdict(dict), defaultdict(set)",
      put: `
        self.values[key][uuid.uuid4()] = value
        self.replaced[key] |= context or set()`,
      get: `
        values = [value for id, value in self.values[key].items() if id not in self.replaced[key]] or [None]
        return (values if values[1:] else values[0]), set(self.values[key]) | self.replaced[key]`,
      sync_with: `
        for source, target in (other, self), (self, other):
            for key in source.values:
                target.values[key].update(source.values[key])
                target.replaced[key] |= source.replaced[key]`,
    },
  },
};
