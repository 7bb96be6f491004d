// The harmless mutants of the solutions of the exercise on vector clocks, by reason. These labels are model-labelled.

export const HARMLESS_IN_CLOCKS_HANDLERS = {
  "No counter is below 0, so the result is the same.": [
    "compare: «b[node] ?? 0 → b[node]»",
    "compare: b[node] ?? «0 → (-1)»",
    "compare: «a[node] ?? 0 → a[node]» again",
    "compare: a[node] ?? «0 → (-1)» again",
    "merge: merged[node] ?? «0 → (-1)»",
    "put: version.clock[name] ?? «0 → (-1)»",
  ],
  "No relation sorts after “equal”.": ['newest: relation «=== → >=» "equal"'],
  "The last copy stays instead of the first.": ["newest: at «< → >» place"],
  "The node skips a counter.": [
    "put: version.clock[name] ?? «0 → 1»",
    "put: context[name] ?? «0 → 1»",
    "put: Math.max(context[name] ?? 0, ...counts) + «1 → 2»",
  ],
  "Another interval works too.": [
    'on_start: ("sync", «100 → 101»)',
    'on_start: ("sync", «100 → (99)»)',
    'on_timer: ("sync", «100 → 101»)',
    'on_timer: ("sync", «100 → (99)»)',
  ],
  "Only the type “sync” has a meaning.": [
    'put: «{ type: "write", store: { [key]: store[key] } } → {store: { [key]: store[key] }}»',
    'on_message: «{ type: "sync_reply", store } → {store}»',
    'on_message: message.type «=== → <=» "sync"',
  ],
  "A node's own versions change nothing.": [
    "on_message: «(sender === me) → (false)»",
    "on_message: «return; → ;»",
  ],
  "Without answers, each node still sends its store to all others in time.": [
    'on_message: «(message.type === "sync") → (false)»',
    'on_message: «send(sender, { type: "sync_reply", store }); → ;»',
    'on_timer: «{ type: "sync", store } → {store}»',
  ],
  "With answers, it is enough that one node of each pair asks.": [
    "on_timer: node «!== → >» me",
    "on_timer: node «!== → <» me",
    "on_timer: node !== «me → 0»",
  ],
  "Undefined counts as false too.": ["on_request: «op.by ?? null → op.by»"],
  "The values come in the same order.": [
    "on_request: JSON.stringify(a) «< → <=» JSON.stringify(b)",
    "on_request: -«1 → 2»",
    "on_request: JSON.stringify(a) < JSON.stringify(b) ? -1 : «1 → 2»",
    "on_request: JSON.stringify(a) < JSON.stringify(b) ? -1 : «1 → (0)»",
  ],
};

export const HARMLESS_IN_CLOCKS_CLASS = {
  "The store never changes a context.": [
    "put: «(context or VectorClock(self.node_id)).copy() → (context or VectorClock(self.node_id))»",
    "get: «newest.clock.copy() → newest.clock»",
  ],
  "Only one version is left.": ["get: -«1 → (0)»"],
};

export const HARMLESS_IN_CLOCKS_COUNTER = {
  "No counter is below 1, so the result is the same.": [
    "merge: count «> → >=» self.counters.get(name, 0)",
    "merge: (name, «0 → (-1)»)",
    "includes: (name, «0 → (-1)»)",
  ],
  "The node skips a counter.": ["__init__: self.writes = «0 → 1»", "put: self.writes += «1 → 2»"],
  "No list of versions is empty.": ["get: len(versions) «!= → >» 1"],
  "Merging a clock with itself changes nothing.": ["get: «1 → (0)»:"],
  "The store takes only the resolver's value.": [
    "_default_resolver: [«0 → 1»]",
    "_default_resolver: [«0 → (-1)»]",
  ],
  "A write makes a new list before it appends.": [
    "sync_with: «self.store[key].copy() → self.store[key]»",
    "sync_with: «other.store[key].copy() → other.store[key]»",
    "sync_with: «self.store[key].copy() → self.store[key]» again",
  ],
};
