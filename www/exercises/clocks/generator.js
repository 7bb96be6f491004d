// Generates runs for the exercise on vector clocks.

import { range } from "../judge/generators/script.js";

/** @typedef {import("../judge/generators/script.js").Script} Script */

const KEYS = ["cart", "list"];
const ITEMS = ["bread", "eggs", "jam", "milk", "rice", "tea"];
/** Counters that are about to get another digit, or to outgrow 8, 16 or 32 bits. */
const LARGE_COUNTS = [98, 254, 65_534, 2 ** 32 - 2];

/** A clock with missing counters and zeros. @param {Script} script @param {number} nodes @param {number} base */
function anyClock(script, nodes, base) {
  const names = script.shuffled(range(nodes)).filter(() => script.chance(70));
  return Object.fromEntries(
    names.map((node) => [`n${node}`, script.chance(10) ? 0 : base + script.below(3)]),
  );
}

/** @param {Script} script */
const anyList = (script) => script.shuffled(ITEMS).slice(0, 1 + script.below(3));

/** A node compares clocks that differ in few counters. @param {Script} script */
export function clocksCompare(script) {
  for (let step = 0; step < 30; step++) {
    const [nodes, base] = [script.pick([1, 2, 3, 4, 5, 13]), script.pick([1, 9, ...LARGE_COUNTS])];
    const [a, b] = [anyClock(script, nodes, base), anyClock(script, nodes, base)];
    script.request(0, { compare: script.shuffled([a, script.pick([b, { ...b, ...a }, { ...a, ...b }])]) }, 4);
  }
  return script.reliable(1);
}

/** A node gets writes, reads and the versions of other nodes. It restarts in between. @param {Script} script */
export function clocksStore(script) {
  const nodes = script.inTurn([4, 3, 5]);
  const learner = script.below(nodes);
  const others = range(nodes).filter((node) => node !== learner);
  const counts = range(nodes).map(() => script.pick([0, 0, 8, script.pick(LARGE_COUNTS)]));
  /** @type {Record<string, { value: string[], clock: Record<string, number> }[]>} */
  const written = { cart: [], list: [] };
  const contextOf = (/** @type {string} */ key) =>
    (script.chance(50) ? script.pick(written[key])?.clock : null) ?? {};
  const foreignVersion = (/** @type {string} */ key) => {
    const writer = script.pick(others);
    if (written[key].length > 0 && script.chance(30)) return script.pick(written[key]);
    const zero = script.chance(30) && { [`n${script.below(nodes)}`]: 0 };
    const seen = script.chance(20) && { [`n${learner}`]: counts[learner] + 1 + script.below(3) };
    const version = {
      value: anyList(script),
      clock: { ...zero, ...contextOf(key), ...seen, [`n${writer}`]: ++counts[writer] },
    };
    written[key].push(version);
    return version;
  };
  /** One version, or concurrent ones of several writers: a node never sends a version that it has replaced. */
  const foreignStore = (/** @type {string} */ key) => {
    if (script.chance(70)) return [foreignVersion(key)];
    const writers = script.shuffled(others).slice(0, 3);
    const versions = writers.map((node) => ({
      value: anyList(script),
      clock: { [`n${node}`]: ++counts[node] },
    }));
    written[key].push(...versions);
    return versions;
  };
  for (let step = 0; step < 20; step++) {
    const key = script.chance(75) ? KEYS[0] : KEYS[1];
    const kind = written[key].length === 0 ? 0 : script.below(10);
    if (kind < 5) {
      const keys = script.chance(30) ? script.shuffled(KEYS) : [key];
      const store = Object.fromEntries(keys.map((it) => [it, foreignStore(it)]));
      script.send(script.pick(others), learner, { type: keys.length > 1 ? "sync" : "write", store });
    } else if (kind < 8) script.request(learner, { put: [key, anyList(script)], context: contextOf(key) });
    else script.request(learner, { resolve: key });
    if (script.chance(25)) script.restart(learner);
    script.request(learner, { get: key }, 4);
  }
  return script.driven(nodes, learner, "puppet");
}
