// The large runs of the exercise on vector clocks, in both styles. Each has a small size first, whose failure is easier to read.

import { NAMES } from "./index.js";
import { ClassStores, HandlerStores } from "./stores.js";

/** @typedef {ClassStores | HandlerStores} Stores */
/** @typedef {(stores: Stores, size: number) => void} Story */

const KEY = "cart";
/** The new nodes pass their versions on in groups, because comparing all versions after each write would take long. */
const GROUP = 8;
/** A node's counter is looked at after so many of its writes: around powers of 10, and beyond powers of 2. */
const COUNTS = [9, 10, 40, 99, 100, 200, 300, 999, 1000, 1100, 33_000, 66_000];

/** Only so many keys have a conflict, because the driver resolves each one after each step. */
const SHARED_KEYS = 130;
const ABSENCE_MS = 1e9;
const EXCHANGES = 110;
/** In characters. A store with a few versions has a far smaller copy. */
const COPY_MAX = 4000;

/** A client reads and writes at one node. @param {Stores} stores @param {number} node @param {number} [to] gets the write */
function update(stores, node, to, key = KEY) {
  stores.write(node, key, [stores.newWord()], { reader: stores.read(node, key, "ann"), to });
}

/** Many nodes join and write one key concurrently. A client ends the conflict, and further nodes go on from there. @type {Story} */
function crowd(stores, size) {
  const [home] = stores.places;
  for (let count = 0; count < size; count += GROUP) {
    const hub = stores.add(1);
    for (let more = 1; more < Math.min(GROUP, size - count); more++)
      stores.write(stores.add(2), KEY, [stores.newWord()], { to: hub });
    stores.write(hub, KEY, [stores.newWord()], { to: home, way: "copy" });
  }
  stores.resolve(home, KEY);
  const rival = stores.add(1);
  update(stores, home, rival);
  const reader = stores.read(rival, KEY, "bo");
  const last = stores.add(2);
  update(stores, home, last);
  update(stores, last, home);
  stores.write(rival, KEY, [stores.newWord()], { reader, to: home });
  update(stores, home);
  stores.release([...stores.run.held]);
  stores.converge();
}

/** Two nodes write many keys concurrently, between two writes of another key. @type {Story} */
function manyKeys(stores, size) {
  const [home, other] = stores.places;
  update(stores, home);
  update(stores, home, other);
  const reader = stores.read(other, KEY, "bo");
  const shared = Math.min(size, SHARED_KEYS);
  stores.fill(other, shared);
  stores.exchange(other, home, "one way");
  for (let back = 1; back <= 4; back++) update(stores, home, undefined, `key${shared - back}`);
  stores.fill(home, size);
  stores.write(home, KEY, [stores.newWord()]);
  stores.write(other, KEY, [stores.newWord()], { reader });
  stores.converge();
}

/** One node writes a key very often. Another writes with old contexts, and a third gets old copies at the end. @type {Story} */
function longHistory(stores, size) {
  const { run } = stores;
  const [home, rival, third] = stores.places;
  let done = 0;
  for (const count of COUNTS.filter((it) => it <= size)) {
    const reader = stores.read(rival, KEY, "bo");
    // A store that keeps its whole history may take long for each exchange. So it makes its other writes at one go.
    const isLast = hasGrown(run);
    const hasKeptUp = stores.rewrite(home, KEY, (isLast ? size : count) - done - 1);
    const how = { reader: stores.read(home, KEY, "ann"), to: third, way: /** @type {const} */ ("copy") };
    stores.write(home, KEY, [stores.newWord()], how);
    if (isLast || !hasKeptUp) break;
    if (done === 0 || run.random.chance(50))
      stores.write(rival, KEY, [stores.newWord()], { reader, to: home, way: "copy" });
    stores.exchange(home, rival, "one way");
    if (done === 0 && stores.setup.idles) absence(stores, home, third);
    done = count;
  }
  run.restart(home);
  stores.write(home, KEY, [stores.newWord()]);
  stores.release(run.held.slice(0, hasGrown(run) ? 2 : undefined).reverse());
  stores.converge();
}

/** Whether a node has sent a large copy of its object. @param {import("../../judge/search/live-run.js").LiveRun} run */
const hasGrown = ({ steps }) =>
  steps.some(({ sent }) => sent.some(({ message }) => message.copy?.length > COPY_MAX));

/** Two nodes hear from nobody else for many days and many exchanges. Then old copies come. @param {Stores} stores @param {number} home @param {number} other */
function absence(stores, home, other) {
  const { run } = stores;
  for (const node of [home, other]) run.skew(node, ABSENCE_MS);
  for (let round = 0; round < EXCHANGES; round++) {
    if (round % 50 === 0) update(stores, home);
    stores.exchange(other, home, "both ways");
  }
  stores.release([...run.held].filter(({ to }) => to === home));
}

const SITUATIONS = new Map([
  [crowd, "Ten or more added nodes write concurrently"],
  [manyKeys, "Many keys have conflicts"],
  [longHistory, "Old copies arrive after a long history"],
]);

/**
 * @param {Story} story @param {typeof ClassStores | typeof HandlerStores} Style
 * @param {({ size: number } & import("./stores.js").StoreSetup)[]} setups
 * @returns {import("../../judge/search/plan.js").Strategy}
 */
const largeRun = (story, Style, setups) => ({
  situations: [String(SITUATIONS.get(story))],
  setup: (random, index) => ({ ...setups[index % setups.length], names: random.shuffled(NAMES) }),
  cluster: ({ nodes, spare = 0 }) => ({ nodes: nodes + spare }),
  begin: (run, setup) => ({
    finish() {
      story(new Style(run, setup), setup.size);
      run.reach(String(SITUATIONS.get(story)));
    },
  }),
});

export const CLOCKS_LARGE_RUNS = {
  "clocks-nodes": largeRun(crowd, HandlerStores, [
    { nodes: 3, spare: 12, size: 10 },
    { nodes: 3, spare: 38, size: 36 },
  ]),
  "clocks-keys": largeRun(manyKeys, HandlerStores, [
    { nodes: 2, size: 20 },
    { nodes: 3, size: 270 },
  ]),
  "clocks-history": largeRun(longHistory, HandlerStores, [
    { nodes: 3, size: 40, idles: true },
    { nodes: 3, size: 300 },
  ]),
};

export const CLOCKS_CLASS_LARGE_RUNS = {
  "clocks-class-nodes": largeRun(crowd, ClassStores, [
    { nodes: 3, size: 13 },
    { nodes: 3, size: 24, resolver: "union" },
    { nodes: 3, size: 104 },
  ]),
  "clocks-class-keys": largeRun(manyKeys, ClassStores, [
    { nodes: 2, size: 40 },
    { nodes: 2, size: 1030 },
  ]),
  "clocks-class-history": largeRun(longHistory, ClassStores, [
    { nodes: 3, size: 300, idles: true },
    { nodes: 3, size: 66_000 },
  ]),
};
