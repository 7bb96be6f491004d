// The speed and size of each wasm module beside those of an earlier build, both in one run.
// `SYNOD_RELEASED=FOLDER node benches/released.mjs [module ...]`. FOLDER is www/pkg of that build, after its own `./build.sh build`.
import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";

const [LEAST_SPEED, ROUNDS] = [0.95, 15];
const earlier = process.env.SYNOD_RELEASED;
if (!earlier) {
  console.log("Set SYNOD_RELEASED to the folder www/pkg of an earlier build to compare the modules with it.");
  process.exit(0);
}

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

/** @param {string} folder @param {string} name */
async function load(folder, name) {
  const file = join(folder, `${name}_bg.wasm`);
  if (!existsSync(file)) throw new Error(`${file} is missing. Run ./build.sh build in that checkout.`);
  const wasm = readFileSync(file);
  const module = await import(pathToFileURL(resolve(folder, `${name}.js`)).href);
  module.initSync({ module: wasm });
  return { Simulation: module.Simulation, bytes: gzipSync(wasm, { level: 9 }).length };
}

/**
 * Plays a run in slices, and keeps the shortest time that each slice has taken. Other work on the machine
 * seldom disturbs the same slice in every round. Returns the delivered messages a second.
 * @param {any} run @param {number} events @param {number[]} shortest
 */
function speedOf(run, events, shortest) {
  run.advance_ms(500);
  const [before, until] = [run.report().counts.delivered, run.position + events];
  for (let slice = 0; run.position < until; slice++) {
    const start = performance.now();
    run.advance_ms(100);
    shortest[slice] = Math.min(shortest[slice] ?? Infinity, performance.now() - start);
  }
  const delivered = run.report().counts.delivered - before;
  run.free();
  return (1000 * delivered) / shortest.reduce((sum, ms) => sum + ms);
}

console.log(`This build against the earlier one. Targets: size at most 1, speed at least ${LEAST_SPEED}.`);
const named = process.argv.slice(2);
for (const protocol of named.length > 0 ? named : Object.keys(RUNS)) {
  const builds = [await load(earlier, protocol), await load(process.env.SYNOD_BUILT ?? "www/pkg", protocol)];
  console.log(`${protocol}: gzipped size ${(builds[1].bytes / builds[0].bytes).toFixed(3)}`);
  for (const [name, events, scenario] of RUNS[protocol]) {
    const ratios = [false, true].map((invariants) => {
      const best = [0, 0];
      const shortest = [[], []];
      for (let round = 0; round < ROUNDS; round++)
        builds.forEach(({ Simulation }, k) => {
          // PBFT caches the signatures of the latest seed, so another run comes between the rounds.
          new Simulation({ protocol, seed: 2, ...scenario }).free();
          best[k] = speedOf(
            new Simulation({ protocol, seed: 1, invariants, ...scenario }),
            events,
            shortest[k],
          );
        });
      return (best[1] / best[0]).toFixed(2);
    });
    console.log(`  ${name}: speed ${ratios[0]}, with every invariant ${ratios[1]}`);
  }
}
