// Makes random runs from an exercise's own requests and the faults that it allows.

/** @typedef {import("./format.js").RequestHunt} RequestHunt */

/** Requests and faults happen in this period, in milliseconds. Before it, the nodes can elect a leader. */
export const ACTIVE = { from: 300, to: 800 };
const MAX_REQUESTS = 10;
const MAX_FAULTS = 3;

/** A linear congruential generator of whole numbers below a limit. @param {number} seed */
export function randomIntegers(seed) {
  let state = seed;
  return (/** @type {number} */ limit) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 2 ** 32) * limit);
  };
}

/**
 * @param {RequestHunt} hunt
 * @param {ReturnType<typeof randomIntegers>} below
 * @returns {CodeScenario} without the code
 */
export function randomRun({ nodes, requests, crashes = true, restarts = true, until_ms }, below) {
  const timeAfter = (/** @type {number} */ from) => from + below(ACTIVE.to - from);
  /** @type {ScriptEntry[]} */
  const script = Array.from({ length: 1 + below(MAX_REQUESTS) }, () => ({
    at_ms: timeAfter(ACTIVE.from),
    do: "request",
    node: below(nodes),
    op: requests[below(requests.length)],
  }));
  const all = [...Array(nodes).keys()];
  for (let faults = below(MAX_FAULTS + 1); faults > 0; faults--) {
    const at_ms = timeAfter(ACTIVE.from);
    const side = all.filter(() => below(2) === 0);
    const groups = [side, all.filter((node) => !side.includes(node))];
    if (below(2) === 0 && crashes) {
      const node = below(nodes);
      script.push({ at_ms, do: "crash", node });
      if (restarts) script.push({ at_ms: timeAfter(at_ms), do: "restart", node });
    } else if (groups.every((group) => group.length > 0)) {
      script.push({ at_ms, do: "partition", groups }, { at_ms: timeAfter(at_ms), do: "heal" });
    }
  }
  const probability = () => [0, 0, 0.1, 0.3][below(4)];
  return {
    protocol: "custom",
    seed: below(2 ** 31),
    nodes,
    network: {
      latency_ms: [2, 5 + below(40)],
      loss: probability(),
      duplicate: probability(),
      reorder: probability(),
    },
    script: script.sort((a, b) => a.at_ms - b.at_ms),
    until_ms,
  };
}

/** How long the nodes have to respond to the final reads, in milliseconds. */
export const READ_MS = 200;

/**
 * Adds an ending to a run: all faults end, and after a quiet period a client reads from each node.
 * @param {CodeScenario} scenario
 * @param {RequestHunt} hunt
 */
export function withFinalReads(scenario, { nodes, read = {}, until_ms }) {
  const script = [...scenario.script];
  const at_ms = ACTIVE.to;
  const down = new Set();
  let partitioned = false;
  for (const entry of script) {
    if (entry.do === "crash") down.add(entry.node);
    if (entry.do === "restart") down.delete(entry.node);
    if (entry.do === "partition" || entry.do === "heal") partitioned = entry.do === "partition";
  }
  for (const node of down) script.push({ at_ms, do: "restart", node });
  if (partitioned) script.push({ at_ms, do: "heal" });
  if (scenario.network?.loss) script.push({ at_ms, do: "link", loss: 0 });
  for (let node = 0; node < nodes; node++)
    script.push({ at_ms: until_ms - READ_MS, do: "request", node, op: read });
  return { ...scenario, script };
}
