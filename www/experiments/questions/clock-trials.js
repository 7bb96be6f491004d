// What is tried with a wrong clock, and how to tell from the report whether the result is wrong.

import { accesses, succeeded, valuesOf } from "../reading.js";
import { request } from "../script.js";

/** @typedef {import("../../types.js").Report} Report */

/**
 * How far a clock is off: its drift in parts per million, and how far it jumps ahead in ms; and the drift that leases
 * allow for.
 * @typedef {{ drift: number, offset: number, allowed: number }} Off
 */
/** The trials of one kind differ in when the second write comes. */
export const TRIALS = 10;

/**
 * A leader with a slow clock is cut off. The others elect a new one and write; clients go on reading from the old one.
 * @param {"lease" | "read_index"} how
 * @param {Off} off
 * @returns {Scenario}
 */
export function reads(how, { drift, offset, allowed }) {
  const asked = Array.from({ length: 20 }, (_, k) => request(640 + 10 * k, k + 1, { get: "x" }, 0));
  // A node that has not heard of the new leader sends its client to the old one, where it waits.
  const written = [1, 2, 3, 4].map((node) => request(670 + node, 100 + node, { put: ["x", 2] }, node));
  return {
    nodes: 5,
    options: { reads: how, election_timeout_ms: [150, 3000], heartbeat_ms: 20, lease_drift_ppm: allowed },
    network: { latency_ms: [2, 4] },
    clients: { timeout_ms: 3000, latency_ms: [1, 2] },
    script: [
      { at_ms: 80, do: "timeout", node: 0, timer: "election" },
      request(200, 0, { put: ["x", 1] }, 0),
      { at_ms: 300, do: "skew", node: 0, ahead_ms: offset, drift_ppm: -drift },
      { at_ms: 500, do: "isolate", node: 0 },
      { at_ms: 656, do: "timeout", node: 1, timer: "election" },
      ...written,
      ...asked,
      { at_ms: 900, do: "heal" },
    ],
    until_ms: 1300,
  };
}

/** The share of reads that miss a write which was done before them. @param {Report} report */
export function staleReads({ history }) {
  const done = accesses(history).filter((access) => succeeded(access));
  const reads = done.filter(({ op }) => op.get);
  const stale = reads.filter((read) =>
    done.some(
      (write) => write.op.put && succeeded(write, read.call_ms) && write.op.put[1] > (valuesOf(read)[0] ?? 0),
    ),
  );
  return stale.length / Math.max(1, reads.length);
}

const LEASE_MS = 1000;

/**
 * The clock of the lock service is fast. Client 0 writes once more before its lease ends by its own clock, later in each
 * trial. Client 1 waits for the lock, and writes as soon as it has it.
 * @param {boolean} fencing
 * @param {Off} off
 * @param {number} trial
 * @returns {Scenario}
 */
export function lock(fencing, { drift, offset }, trial) {
  const asked = 200;
  const next = Array.from({ length: 45 }, (_, k) =>
    request(asked + 60 + 20 * k, 1, { write: ["data", 2, 2] }),
  );
  return {
    nodes: 3,
    options: { machine: { ttl_ms: LEASE_MS, fencing } },
    network: { latency_ms: [2, 4] },
    script: [
      { at_ms: 60, do: "timeout", node: 0, timer: "election" },
      request(asked, 0, { acquire: ["data"] }),
      { at_ms: asked + 30, do: "skew", node: 0, ahead_ms: offset, drift_ppm: drift },
      request(asked + 40, 1, { acquire: ["data", { ttl_ms: 3000 }] }),
      ...next,
      request(asked + (LEASE_MS * trial) / TRIALS - 5, 0, { write: ["data", 1, 1] }),
    ],
    until_ms: 1400,
  };
}

/** Whether a former holder of the lock has written after the next one. @param {Report} report */
export const lateWrite = ({ violations }) =>
  Number(violations.some(({ invariant }) => invariant === "mutual exclusion at the resource"));

/**
 * A client writes through a node whose clock is fast. Another one writes through another node, later in each trial.
 * @param {"lww" | "siblings"} resolver
 * @param {Off} off
 * @param {number} trial
 * @returns {Scenario}
 */
export function writes(resolver, { drift, offset }, trial) {
  return {
    nodes: 3,
    options: { n: 3, r: 2, w: 2, sloppy: false, resolver },
    network: { latency_ms: [2, 4] },
    script: [
      { at_ms: 0, do: "skew", node: 1, ahead_ms: offset, drift_ppm: drift },
      request(500, 0, { put: ["x", 1] }, 1),
      request(500 + 25 * trial, 1, { put: ["x", 2] }, 0),
      request(900, 2, { get: "x" }, 2),
    ],
    until_ms: 1000,
  };
}

/** Whether the last write is gone when somebody reads. @param {Report} report */
export function lostWrite({ history }) {
  return Number(!accesses(history).some((read) => valuesOf(read).includes(2)));
}
