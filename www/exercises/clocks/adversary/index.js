// The adversary of the exercise on vector clocks, in both styles. Clients read, keep their contexts, and write at any
// node. The adversary decides which versions get where, delivers old ones late, restarts and adds nodes, and skews clocks.

import { entryOf, keyOf } from "../../judge/rules/monitor.js";
import { ClassStores, HandlerStores } from "./stores.js";

/** @typedef {import("../../judge/search/plan.js").Strategy} Strategy */
/** @typedef {import("../../judge/search/random.js").Random} Random */
/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {import("./stores.js").Reader} Reader */
/** @typedef {import("./stores.js").Way} Way */
/** @typedef {import("./stores.js").StoreSetup & { keys: string[], shapes: string[], blanks: Json[], weights: Record<string, number> }} Setup */
/**
 * Every move has all fields, and uses those that its kind needs.
 * @typedef {object} Move
 * @property {string} kind
 * @property {number} place that of the node which acts
 * @property {number} peer the distance to another place
 * @property {string} key
 * @property {string} by a client
 * @property {string} shape that of a written value
 * @property {Way} way
 * @property {boolean} isSent whether a write goes on to the peer at once
 */

/** Names that differ in case, in digits or in nothing but their length, and that sort otherwise as text than as numbers. */
export const NAMES = [
  ...["node5", "node6", "node7", "node9", "node10", "node11", "node12", "node21"],
  ...["oslo", "Oslo", "zürich", "eu-1", "us-1", "eu-10", "10.0.0.7:80", "a", "ab", "ba"],
];
const CLIENTS = ["ann", "bo", "cy"];
/** @type {Way[]} */
const WAYS = [
  "both ways",
  "both ways",
  "one way",
  "one way",
  "meet",
  "meet",
  "meet",
  "twice",
  "copy",
  "copy",
  "late",
];
/** Two seconds, over an hour, and over a month. The simulator limits a single jump. */
const SKEWS_MS = [[2000], [4_000_000], [1e9, 1e9, 1e9]];
/** A conflict of conflicts can double its size. Beyond so many characters, a client ends it. */
const CONFLICT_MAX = 600;
/** Long enough for the nodes' own timers. */
const FREE_MS = 110;

/** How often each kind of move comes. A run leaves out some of the optional ones, and doubles others. */
const WEIGHTS = { write: 5, read: 6, use: 6, update: 4, exchange: 12, resolve: 3, rivals: 2, split: 1 };
const OPTIONAL = { release: 4, restart: 1, add: 2, skew: 2, rewrite: 1, wait: 1 };

/** @type {Record<string, (word: string) => Json>} */
const SHAPES = {
  word: (word) => word,
  list: (word) => [word],
  dict: (word) => ({ item: word }),
  nested: (word) => ({ cart: { items: [word] } }),
  long: (word) => `${"-".repeat(70)} ${word}`,
};

const SITUATIONS = {
  two: "Two versions are concurrent",
  more: "Three or more versions are concurrent",
  equal: "Concurrent versions have equal values",
  blank: "An empty or false value is in a conflict",
  twice: "Two nodes resolve the same conflict",
  old: "A client writes with an old context",
  moved: "A client takes its context to another node",
  blind: "A write without a context meets other versions",
  late: "An old copy arrives late",
  restart: "A node restarts with a conflict",
  added: "An added node writes",
  skew: "A node writes while its wall clock is far ahead",
};
const RESOLVER = "A resolver from outside gets a conflict";

/** @param {Random} random @param {string[][]} keys @param {string[]} shapes */
const sharedSetup = (random, keys, shapes) => ({
  nodes: random.pick([2, 3, 3, 3, 3, 4, 4, 5]),
  keys: random.pick(keys),
  shapes,
  // In Python, 0 equals False, so a resolver may return either for both.
  blanks: [random.pick([0, false]), null, "", [], {}],
  weights: {
    ...WEIGHTS,
    ...Object.fromEntries(
      Object.entries(OPTIONAL).map(([kind, it]) => [kind, it * random.pick([0, 0, 1, 2])]),
    ),
  },
});

const KEYS = [
  ["cart"],
  ["cart"],
  ["cart", "cart", "list"],
  ["cart", "list"],
  ["cart", "cart", "Cart", "cart "],
];
const MIXED = [...Object.keys(SHAPES), "equal", "blank"];
const CLASS_SHAPES = [["word"], ["word", "blank"], ["word", "equal"], ["list", "dict"], MIXED];
/** Handlers can resolve only lists. */
const HANDLER_SHAPES = [["list"], ["list", "equal"], ["word", "blank"], ["list"], MIXED];
/** The driver's resolvers. Without one, a store uses its own. */
const RESOLVERS = [null, "winner", null, "union", null, "winner", "given", null, "union"];

/** @type {Omit<Strategy, "situations" | "setup" | "begin">} */
const SHARED = {
  length: [12, 28],
  freshPercent: 60,
  cluster: ({ nodes, spare = 0 }) => ({ nodes: nodes + spare }),
  move: (random, { nodes, keys, shapes, weights }) => ({
    kind: random.weighted(weights),
    place: random.below(nodes),
    peer: 1 + random.below(nodes - 1),
    key: random.pick(keys),
    by: random.pick(CLIENTS),
    shape: random.pick(shapes),
    way: random.pick(WAYS),
    isSent: random.chance(35),
  }),
  simpler: (move) =>
    [
      { isSent: false },
      { way: "one way" },
      { shape: "word" },
      ...(move.kind === "rivals" ? [{ kind: "write" }] : []),
    ]
      .map((change) => ({ ...move, ...change }))
      .filter((other) => keyOf(other) !== keyOf(move)),
  simplerSetups: (setup) =>
    ["resolver", "areRenamed"].filter((field) => setup[field]).map((field) => ({ ...setup, [field]: null })),
};

/** @type {Strategy} */
export const clocksClass = {
  ...SHARED,
  situations: [...Object.values(SITUATIONS), RESOLVER],
  // The lengths of these two lists have no common factor, so the first runs have all their pairs.
  setup(random, index) {
    const shared = sharedSetup(random, [...KEYS, ["", "cart"]], CLASS_SHAPES[index % CLASS_SHAPES.length]);
    return {
      ...shared,
      // Handlers show their clocks. A class that mixes up its keys shows that only when it loses a write.
      weights: { ...shared.weights, overtake: new Set(shared.keys).size > 1 ? 2 : 0 },
      resolver: RESOLVERS[index % RESOLVERS.length],
      names: random.shuffled(NAMES),
      areRenamed: random.chance(30),
    };
  },
  begin: (run, setup) => new Adversary(new ClassStores(run, setup), setup),
};

/** @type {Strategy} */
export const clocks = {
  ...SHARED,
  situations: Object.values(SITUATIONS),
  setup: (random, index) => ({
    ...sharedSetup(random, KEYS, HANDLER_SHAPES[index % HANDLER_SHAPES.length]),
    spare: random.pick([0, 0, 0, 1, 1, 2, 2, 9]),
  }),
  begin: (run, setup) => new Adversary(new HandlerStores(run, setup), setup),
};

/** The same, but each write has the name of its client. @type {Strategy} */
export const clocksClients = {
  ...clocks,
  setup: (random, index) => ({ ...clocks.setup(random, index), spare: 1, namesClients: true }),
};

class Adversary {
  /** The latest read of each client and key. @type {Map<string, Reader>} */
  readers = new Map();
  /** The latest value of each key. @type {Map<string, Json>} */
  latest = new Map();
  /** The node that has resolved each conflict first. @type {Map<string, number>} */
  resolved = new Map();
  /** @type {Set<number>} */
  added = new Set();
  /** @type {Set<number>} */
  skewed = new Set();

  /** @param {ClassStores | HandlerStores} stores @param {Setup} setup */
  constructor(stores, setup) {
    this.stores = stores;
    this.run = stores.run;
    this.setup = setup;
  }

  /** @param {Move} move */
  play(move) {
    const { run, stores } = this;
    const { kind, key, by, way } = move;
    const { places } = stores;
    const place = move.place % places.length;
    const node = places[place];
    const peer = places[(place + move.peer) % places.length];
    if (kind === "write") this.write(move, node, peer);
    else if (kind === "use") this.use(move, node, peer);
    else if (kind === "exchange") stores.exchange(node, peer, way);
    else if (kind === "rivals") this.rivals(move, node);
    else if (kind === "split") this.split(move, node, peer);
    else if (kind === "overtake") this.overtake(move, node, peer);
    else if (kind === "release") this.release();
    else if (kind === "add") this.add(move, place, peer);
    else if (kind === "wait")
      stores.routed(() => undefined, () => run.wait(FREE_MS)); // prettier-ignore
    else if (kind === "restart") {
      if (stores.siblingsAt(node, key).length > 1) run.reach(SITUATIONS.restart);
      run.restart(node);
    } else if (kind === "skew") {
      for (const ms of run.random.pick(SKEWS_MS)) run.skew(node, ms);
      this.skewed.add(node);
    } else if (kind === "rewrite") stores.rewrite(node, key, run.random.pick([3, 8, 9, 10, 11]));
    else if (kind === "update" || this.isLarge(node, key))
      this.write(move, node, peer, this.read(node, key, by));
    else if (kind === "read") this.read(node, key, by);
    else this.resolve(node, key);
    this.reachState(key);
  }

  /** @param {number} node @param {string} key */
  isLarge(node, key) {
    return JSON.stringify(this.stores.siblingsAt(node, key).map(({ value }) => value)).length > CONFLICT_MAX;
  }

  /** @param {number} node @param {string} key @param {string} by */
  read(node, key, by) {
    const reader = this.stores.read(node, key, by);
    this.readers.set(`${by} ${key}`, reader);
    return reader;
  }

  /** @param {number} node @param {string} key */
  resolve(node, key) {
    const { run, stores } = this;
    const ids = stores.siblingsAt(node, key).map(({ id }) => id);
    const first = entryOf(this.resolved, keyOf([key, ids.sort()]), () => node);
    if (ids.length > 1 && first !== node) run.reach(SITUATIONS.twice, ids.length);
    if (ids.length > 1 && this.setup.resolver) run.reach(RESOLVER, `${this.setup.resolver} ${ids.length}`);
    stores.resolve(node, key, run.random.chance(25));
  }

  /** @param {Move} move @param {number} node @param {number} peer @param {Reader} [reader] */
  write(move, node, peer, reader) {
    const { run, stores } = this;
    const key = reader?.key ?? move.key;
    const siblings = stores.siblingsAt(node, key);
    const unread = siblings.filter(({ id }) => !reader?.seen.includes(id)).length;
    const detail = `${unread} ${siblings.length}`;
    if (unread > 0) run.reach(reader ? SITUATIONS.old : SITUATIONS.blind, detail);
    if (reader && reader.node !== node) run.reach(SITUATIONS.moved, detail);
    if (this.added.has(node)) run.reach(SITUATIONS.added, detail);
    if (this.skewed.has(node)) run.reach(SITUATIONS.skew, detail);
    const earlier = run.random.pick(siblings.filter(({ isWrite = true }) => isWrite))?.value;
    const value = this.valueOf(
      move.shape,
      earlier !== undefined && run.random.chance(60) ? earlier : this.latest.get(key),
    );
    this.latest.set(key, value);
    stores.write(node, key, value, { reader, ...(move.isSent && { to: peer, way: move.way }) });
  }

  /** @param {string} shape @param {Json} [earlier] a value that a client has written to the key */
  valueOf(shape, earlier) {
    if (shape === "blank") return this.run.random.pick(this.setup.blanks);
    if (shape === "equal" && earlier !== undefined) return earlier;
    return (SHAPES[shape] ?? SHAPES[this.setup.shapes[0]])(this.stores.newWord());
  }

  /** A client writes with the context of an earlier read, there or at another node. @param {Move} move @param {number} node @param {number} peer */
  use(move, node, peer) {
    const { random } = this.run;
    const reader = this.readers.get(`${move.by} ${move.key}`) ?? random.pick([...this.readers.values()]);
    const stays =
      reader && reader.node !== peer && this.stores.places.includes(reader.node) && random.chance(35);
    this.write(move, stays ? reader.node : node, peer, reader);
  }

  /** Several nodes write, and one node gets their versions. @param {Move} move @param {number} node */
  rivals(move, node) {
    const { random } = this.run;
    const others = this.stores.places.filter((other) => other !== node);
    const shared = random.chance(40) ? this.readers.get(`${move.by} ${move.key}`) : undefined;
    for (const other of random.some(others, 2 + random.below(3)))
      this.write({ ...move, isSent: true }, other, node, shared);
  }

  /** A node writes two keys. A client's context of the second reaches a peer before either write. @param {Move} move @param {number} node @param {number} peer */
  overtake(move, node, peer) {
    const other = this.run.random.pick(this.setup.keys.filter((key) => key !== move.key)) ?? move.key;
    for (const key of [other, move.key]) this.write({ ...move, key, isSent: false }, node, peer);
    this.write(move, peer, node, this.read(node, move.key, move.by));
  }

  /** Two nodes resolve what one of them has. @param {Move} move @param {number} node @param {number} peer */
  split({ key, way }, node, peer) {
    this.stores.exchange(node, peer, way);
    for (const each of [node, peer]) if (!this.isLarge(each, key)) this.resolve(each, key);
  }

  /** A new node joins. It gets a peer's versions before its first write, or afterwards. @param {Move} move @param {number} place @param {number} peer */
  add(move, place, peer) {
    const { run, stores } = this;
    const [before, node] = [stores.places[place], stores.add(place)];
    if (node !== before || this.setup.names) this.added.add(node);
    const catchesUp = run.random.chance(60);
    if (catchesUp) stores.exchange(peer, node, move.way);
    this.write(move, node, peer, catchesUp ? this.read(node, move.key, move.by) : undefined);
  }

  /** An old message arrives, or only a copy of it. Its answer may arrive too. */
  release() {
    const { run, stores } = this;
    const packet = run.random.pick(run.held.filter(({ to }) => run.isUp(to)));
    if (!packet) return;
    run.reach(SITUATIONS.late);
    const route = stores.routeOf(packet.from, packet.to, run.random.pick(["one way", "both ways"]));
    stores.routed(route, () => (run.random.chance(40) ? run.repeat(packet) : run.release(packet)));
  }

  /** Notes which nodes have which versions of a key. @param {string} key */
  reachState(key) {
    const { run, stores } = this;
    const all = stores.places.map((node) => stores.siblingsAt(node, key));
    const ids = [...new Set(all.flat().map(({ id }) => id))];
    const holders = ids.map((id) => all.filter((siblings) => siblings.some((it) => it.id === id)).length);
    const shape = `${all.map(({ length }) => length).sort()} ${holders.sort()}`;
    for (const siblings of all.filter(({ length }) => length > 1)) {
      const values = siblings.map(({ value }) => keyOf(value));
      run.reach(siblings.length > 2 ? SITUATIONS.more : SITUATIONS.two, shape);
      if (new Set(values).size < values.length) run.reach(SITUATIONS.equal, values.length);
      if (siblings.some(({ value }) => !value)) run.reach(SITUATIONS.blank, values.length);
    }
  }

  /** A client ends the conflicts at one node. Then all nodes catch up, and the last old messages arrive. */
  finish() {
    const { run, stores, setup } = this;
    const node = run.random.pick(stores.places);
    for (const key of new Set(setup.keys))
      if (run.random.chance(50))
        stores.write(node, key, [stores.newWord()], { reader: this.read(node, key, "di") });
    stores.converge();
    stores.release(run.random.some(run.held, 4));
  }
}
