// What benches/released.mjs times in each wasm module.
import { madeUp } from "../check/made.mjs";
import { porcupineHistories } from "../check/public.mjs";
import { RECORDINGS, absent, read } from "../peers/js/recordings.mjs";

/**
 * Does the same work in each call, and passes each part that is to be timed to `time`. Returns the amount of work.
 * @typedef {(module: any, time: (part: () => void) => void) => number} Workload
 */

/** Busy clients. @param {number} count */
const busy = (count) => ({ count, think_ms: [0, 2], timeout_ms: 1000 });
/** @param {string} auth */
const replicas = (auth) => ({ nodes: 4, options: { auth, checkpoint_interval: 100, window: 200 } });

/** For each module its runs: a name, how many events are timed, and the scenario. @type {Record<string, [string, number, object][]>} */
const RUNS = {
  raft: [
    ["5 nodes", 100_000, { nodes: 5, clients: busy(2) }],
    ["5 nodes, 16 clients", 100_000, { nodes: 5, clients: busy(16) }],
    ["101 nodes", 100_000, { nodes: 101, clients: busy(2) }],
  ],
  paxos: [["5 nodes", 100_000, { nodes: 5, clients: busy(2) }]],
  pbft: [
    ["MACs", 40_000, { ...replicas("macs"), clients: busy(2) }],
    ["signatures", 2_000, { ...replicas("signatures"), clients: busy(2) }],
  ],
  kv: [["5 nodes", 50_000, { nodes: 5, clients: busy(4) }]],
  locks: [
    ["5 nodes", 100_000, { nodes: 5, clients: busy(4) }],
    [
      "100 clients with their own locks",
      100_000,
      {
        nodes: 3,
        options: { batch: 1000, window: 4, snapshot_every: 5000, machine: { ttl_ms: 60_000 } },
        clients: { ...busy(100), workload: "own_lock", timeout_ms: 5000 },
      },
    ],
  ],
  sequence: [["3 nodes", 3_000, { nodes: 3, clients: busy(4) }]],
};

/** Delivered messages. @param {object} scenario @param {number} events @returns {Workload} */
const play =
  (scenario, events) =>
  ({ Simulation }, time) => {
    // PBFT caches the signatures of the latest seed, so another run comes between the rounds.
    new Simulation({ ...scenario, seed: 2 }).free();
    const run = new Simulation({ ...scenario, seed: 1 });
    run.advance_ms(500);
    const [before, until] = [run.report().counts.delivered, run.position + events];
    while (run.position < until) time(() => run.advance_ms(100));
    const delivered = run.report().counts.delivered - before;
    run.free();
    return delivered;
  };

/** @param {string} protocol @returns {Record<string, Workload>} */
const runsOf = (protocol) =>
  Object.fromEntries(
    RUNS[protocol].flatMap(([name, events, scenario]) => [
      [name, play({ protocol, invariants: false, ...scenario }, events)],
      [`${name}, with every invariant`, play({ protocol, invariants: true, ...scenario }, events)],
    ]),
  );

/**
 * Events, because the length of a hunt's runs depends on the properties that the build checks.
 * @param {string} protocol @param {string} strategy @param {number} runs in each timed part
 * @returns {Workload}
 */
const search =
  (protocol, strategy, runs) =>
  ({ Hunt }, time) => {
    const hunt = new Hunt({ protocol, strategy, seed: 1 });
    for (let part = 0; part < 40; part++) {
      let left = runs;
      time(() => hunt.run(() => --left > 0));
    }
    const strategies = /** @type {{ events: number }[]} */ (hunt.figures().strategies);
    hunt.free();
    return strategies.reduce((sum, { events }) => sum + events, 0);
  };

/** @param {string[]} histories @returns {Workload} */
const judge =
  (histories) =>
  ({ check }, time) => {
    for (const history of histories) time(() => check(history, undefined));
    return histories.length;
  };

/** @returns {Record<string, Workload>} */
function checks() {
  const made = { "10,000 operations by 50 clients": judge([madeUp(10_000, 50, 20)]) };
  const recorded = porcupineHistories().map(({ text }) => text);
  return recorded.length > 0 ? { ...made, "recorded histories": judge(recorded) } : made;
}

/** Types a recording, saves the text, and opens it. @param {Recording} recording @returns {Workload} */
const edit =
  ({ steps }) =>
  ({ TextReplica }, time) => {
    const edits = steps.flatMap((step) => step.edits);
    const text = new TextReplica("1".padStart(16, "0"));
    for (let from = 0; from < edits.length; from += 2000) {
      const some = edits.slice(from, from + 2000);
      time(() => some.forEach(([at, deleted, inserted]) => text.replace(at, deleted, inserted)));
    }
    time(() => {
      const opened = TextReplica.decode(text.encode(), "2".padStart(16, "0"));
      opened.text();
      opened.free();
    });
    text.free();
    return edits.length;
  };

/** @returns {Record<string, Workload>} */
function texts() {
  for (const name of absent())
    console.log(`Left out: the recording ${name} is missing. See docs/internals/testing.md.`);
  const recordings = RECORDINGS.filter((name) => !absent().includes(name)).map(read);
  return Object.fromEntries(recordings.filter(({ people }) => people === 1).map((it) => [it.name, edit(it)]));
}

/** For each module, a function that prepares its workloads. @type {Record<string, () => Record<string, Workload>>} */
export const WORKLOADS = {
  ...Object.fromEntries(Object.keys(RUNS).map((protocol) => [protocol, () => runsOf(protocol)])),
  hunt: () => ({
    "Paxos, priorities": search("paxos", "pct", 20),
    "Paxos, rounds": search("paxos", "rounds", 20),
    "Raft, rounds": search("raft", "rounds", 20),
    "Raft, swarm": search("raft", "swarm", 3),
    "the store, swarm": search("kv", "swarm", 3),
    "locks, swarm": search("locks", "swarm", 3),
  }),
  check: checks,
  text: texts,
};
