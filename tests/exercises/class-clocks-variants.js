// Changes to a plain VectorClockStore. Each replaces the bodies of some methods, and may put `code` before the class.

import { readFileSync } from "node:fs";
import { withBodies } from "./edits.js";

export const PLAIN = readFileSync("tests/data/class-solutions/clocks-resolver-stamps.py", "utf8");

export const codeOf = ({ code = "", bodies }) => `${code}\n${withBodies(PLAIN, bodies)}`;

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

const stamping = (before, after = "") => ({
  _new_version: `
    clock = self.clocks.setdefault(key, VectorClock(self.node_id))
    ${before}
    clock.merge(context or clock).increment()
    ${after}
    return VersionedValue(value, clock.copy(), self.node_id)`,
});

const reading = (resolve, context = "newest.clock.copy()") => ({
  get: `
    versions = self.store.get(key)
    if not versions:
        return None, VectorClock(self.node_id)
    if len(versions) > 1:
        ${resolve}
    newest = self.store[key][-1]
    return newest.value, ${context}`,
});
const RESOLVE = "self._keep(key, [self.conflict_resolver(key, versions)])";

const syncing = (then) => ({
  sync_with: `
    for source, target in (other, self), (self, other):
        for key, versions in source.store.items():
            target._keep(key, versions)
    for key in self.store:
        ${then}`,
});

/** Compares clocks by the counters that `entries` gives for a clock `c`. */
const comparing = (entries) => ({
  _find_concurrent_versions: `
    def seen(c):
        return VectorClock("", ${entries})
    kept = []
    for one in versions:
        if not any(seen(one.clock).compare(seen(it.clock)) in ("happens-before", "equal") for it in kept):
            kept = [it for it in kept if seen(it.clock).compare(seen(one.clock)) != "happens-before"] + [one]
    return kept`,
});

/** Mistakes that only the deep checks need to see. `check` sees it, by this `rule`. */
export const SUBTLE = {
  "ignores the given resolver": {
    rule: /result of the resolver/,
    bodies: reading("self._keep(key, [self._default_resolver(key, versions)])"),
  },
  "resolves two versions at a time": {
    rule: /exactly the concurrent versions/,
    code: "import functools",
    bodies: reading(
      "self._keep(key, [functools.reduce(lambda a, b: self.conflict_resolver(key, [a, b]), versions)])",
    ),
  },
  "takes a false result of the resolver for none": {
    rule: /result of the resolver/,
    bodies: reading(
      "it = self.conflict_resolver(key, versions); self._keep(key, [it if it.value else self._default_resolver(key, versions)])",
    ),
  },
  "loses the versions if the resolver fails": {
    rule: /result of the resolver|keeps each version until|without a conflict/,
    bodies: reading("self._keep(key, [self.conflict_resolver(key, self.store.pop(key))])"),
  },
  "leaves false values out of a conflict": {
    rule: /returns all their values/,
    bodies: {
      _default_resolver: `${SEEN}
  return self._new_version(key, [it.value for it in versions if it.value], seen)`,
    },
  },
  "takes None for a deletion": {
    rule: /keeps each version until|replaces all versions|exactly the concurrent|returns all their values/,
    bodies: {
      put: `
        self._keep(key, [self._new_version(key, value, context)])
        if value is None:
            del self.store[key]`,
    },
  },
  "skips a write that changes no value": {
    rule: /keeps each version until|replaces only|replaces all versions/,
    bodies: {
      put: `
        if [it.value for it in self.store.get(key, [])] != [value]:
            self._keep(key, [self._new_version(key, value, context)])`,
    },
  },
  "ignores the case of keys": {
    rule: /without a conflict|keeps each version|returns all their values|resolver/,
    bodies: {
      put: "self._keep(key.lower(), [self._new_version(key.lower(), value, context)])",
      get: `
        key = key.lower()
        if len(self.store.get(key, [])) > 1:
            self._keep(key, [self.conflict_resolver(key, self.store[key])])
        return next(((it.value, it.clock) for it in self.store.get(key, [])), (None, None))`,
    },
  },
  "gives clients its own clock": {
    rule: /replaces only/,
    bodies: reading(RESOLVE, "self.clocks.setdefault(key, VectorClock(self.node_id)).merge(newest.clock)"),
  },
  "raises the counter in the client's context": {
    rule: /replaces only/,
    bodies: stamping("", "context and context.merge(clock)"),
  },
  "shares its lists with the other store": {
    rule: /leaves the other as it is/,
    bodies: {
      ...syncing("other.store[key] = self.store[key]"),
      _keep:
        "self.store.setdefault(key, [])[:] = self._find_concurrent_versions(self.store[key] + versions) if key in self.store else versions",
    },
  },
  "merges into the clock of a stored version": {
    rule: /leaves the other as it is|replaces only/,
    bodies: {
      _default_resolver: `${SEEN.replace(".copy()", "")}
  return self._new_version(key, [it.value for it in versions], seen)`,
    },
  },
  "moves the other store's clock in an exchange": {
    rule: /replaces only/,
    bodies: syncing(
      "other.clocks.setdefault(key, VectorClock(other.node_id)).merge(self.store[key][0].clock)",
    ),
  },
  "takes a context as proof that it has the earlier writes of other keys": {
    rule: /both stores|keeps each version until/,
    bodies: {
      _new_version: `
        clock = VectorClock(self.node_id, context.clock if context else ())
        received = self.clocks.setdefault("all", VectorClock(self.node_id)).merge(clock).increment()
        clock.clock[self.node_id] = received.clock[self.node_id]
        return VersionedValue(value, clock, self.node_id)`,
      sync_with: `
        for source, target in (other, self), (self, other):
            received = target.clocks.setdefault("all", VectorClock(target.node_id))
            for key, versions in source.store.items():
                target._keep(key, [it for it in versions if it.clock.clock[it.node_id] > received.clock.get(it.node_id, 0)])
            received.merge(source.clocks.get("all", received))`,
    },
  },
  "drops a concurrent version that is a day older": {
    rule: /keeps each version until/,
    bodies: {
      put: `
        version = self._new_version(key, value, context)
        version.time = time.time()
        self._keep(key, [version])`,
      _keep: `
        kept = self._find_concurrent_versions(self.store.get(key, []) + versions)
        latest = max(getattr(it, "time", 0) for it in kept)
        self.store[key] = [it for it in kept if getattr(it, "time", latest) > latest - 86400]`,
    },
  },
  "tells nodes apart by the ends of their names": {
    check: "Many nodes",
    rule: /keeps each version until|replaces only|replaces all versions/,
    bodies: comparing("{name[-2:]: count for name, count in sorted(c.clock.items())}"),
  },
  "compares only a counter's lowest byte": {
    check: "Long history",
    rule: /replaces all versions/,
    bodies: comparing("{name: count % 256 for name, count in c.clock.items()}"),
  },
  "has counters of 16 bits": {
    check: "Long history",
    rule: /replaces all versions/,
    bodies: stamping("", "clock.clock[self.node_id] %= 65536"),
  },
  "prunes clocks to 50 counters": {
    check: "Many nodes",
    rule: /replaces all versions|returns all their values|keeps each version/,
    bodies: stamping("", "clock.clock = dict(list(clock.clock.items())[-50:])"),
  },
  "keeps at most 100 versions": {
    check: "Many nodes",
    rule: /keeps each version until/,
    bodies: {
      _keep: "self.store[key] = self._find_concurrent_versions(self.store.get(key, []) + versions)[-100:]",
    },
  },
  "shares 64 clocks among all keys": {
    check: "Many keys",
    rule: /replaces only/,
    code: "import zlib",
    bodies: stamping("clock = self.clocks.setdefault(zlib.crc32(key.encode()) % 64, clock)"),
  },
  "forgets a node after 100 exchanges with others": {
    check: "Long history",
    rule: /replaces all versions|leaves the other as it is/,
    bodies: {
      sync_with: `
        self.heard = vars(self).get("heard", [])[-100:] + [other.node_id]
        for source, target in (other, self), (self, other):
            for key, versions in source.store.items():
                target._keep(key, versions)
        for clock in [it.clock for versions in self.store.values() for it in versions if len(self.heard) > 100]:
            clock.clock = {name: count for name, count in clock.clock.items() if name in [self.node_id, *self.heard]}`,
    },
  },
  "keeps the clocks of only 1,000 keys": {
    check: "Many keys",
    rule: /keeps each version until|replaces only/,
    bodies: stamping("len(self.clocks) > 1000 and self.clocks.pop(next(iter(self.clocks)))"),
  },
};

export const CORRECT = {
  "keeps every version for ever, and finds the newest for each read": {
    bodies: {
      _keep: `
        known = self.store.setdefault(key, [])
        known += [it for it in versions if all(it.clock != old.clock for old in known)]`,
      get: `
        versions = self._find_concurrent_versions(self.store.get(key, []))
        if len(versions) > 1:
            versions = [self.conflict_resolver(key, versions)]
            self._keep(key, versions)
        return (versions[0].value, versions[0].clock) if versions else (None, None)`,
    },
  },
  "counts with the wall clock, and joins a conflict into one text": {
    bodies: {
      ...stamping("clock.merge(VectorClock('', {self.node_id: int(time.time() * 1000)}))"),
      _default_resolver: `${SEEN}
  return self._new_version(key, " | ".join(sorted({str(it.value) for it in versions})), seen)`,
    },
  },
  "copies all that comes and goes, and falls back on its own resolver": {
    bodies: {
      _keep:
        "self.store[key] = self._find_concurrent_versions(self.store.get(key, []) + copy.deepcopy(versions))",
      get: `
        versions = self.store.get(key, [])
        if len(versions) > 1:
            try:
                resolved = self.conflict_resolver(key, copy.deepcopy(versions))
            except Exception:
                resolved = self._default_resolver(key, versions)
            seen = VectorClock(self.node_id)
            for version in versions:
                seen.merge(version.clock)
            self.put(key, resolved.value, seen)
        return next((copy.deepcopy((it.value, it.clock)) for it in self.store.get(key, [])), (None, None))`,
    },
    code: "import copy",
  },
  "builds each clock from the context, with one counter for all keys": {
    bodies: {
      __init__: `
        self.node_id, self.store = node_id, defaultdict(list)
        self.conflict_resolver = conflict_resolver or self._default_resolver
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
        self.node_id, self.store, self.resolver = node_id, {}, conflict_resolver
        self.clocks = defaultdict(lambda: VectorClock(self.node_id))`,
      get: `
        seen, versions = VectorClock(self.node_id), self.store.get(key, [])
        for version in versions:
            seen.merge(version.clock)
        values = [it.value for it in versions] or [None]
        if self.resolver and len(versions) > 1:
            return self.resolver(key, versions).value, seen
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
      __init__: `
        self.values, self.replaced = defaultdict(dict), defaultdict(set)
        self.resolver = conflict_resolver or (lambda key, values: values)`,
      put: `
        self.values[key][uuid.uuid4()] = value
        self.replaced[key] |= context or set()`,
      get: `
        values = [value for id, value in self.values[key].items() if id not in self.replaced[key]] or [None]
        return (self.resolver(key, values) if values[1:] else values[0]), set(self.values[key]) | self.replaced[key]`,
      sync_with: `
        for source, target in (other, self), (self, other):
            for key in source.values:
                target.values[key].update(source.values[key])
                target.replaced[key] |= source.replaced[key]`,
    },
  },
};
