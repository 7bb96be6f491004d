// What breaks when clocks are wrong? One clock is off, and the same requests go to what trusts it and to what does not.

import { figure, listed } from "../words.js";
import { TRIALS, lateWrite, lock, lostWrite, reads, staleReads, writes } from "./clock-trials.js";

/** @typedef {import("../../types.js").Report} Report */
/** @typedef {import("./clock-trials.js").Off} Off */

/**
 * What is tried: a scenario, different for each trial, and the share of its results that are wrong.
 * @typedef {{ name: string, protocol: string, scenario: (off: Off, trial: number) => Scenario, wrong: (report: Report) => number }} Kind
 */

const PPM_IN_PERCENT = 10_000;

/** @type {Record<string, Kind>} */
const KINDS = {
  lease: { name: "Lease reads", protocol: "raft", scenario: (off) => reads("lease", off), wrong: staleReads },
  index: {
    name: "ReadIndex",
    protocol: "raft",
    scenario: (off) => reads("read_index", off),
    wrong: staleReads,
  },
  lock: {
    name: "Lock",
    protocol: "locks",
    scenario: (off, trial) => lock(false, off, trial),
    wrong: lateWrite,
  },
  fenced: {
    name: "Fenced lock",
    protocol: "locks",
    scenario: (off, trial) => lock(true, off, trial),
    wrong: lateWrite,
  },
  lww: {
    name: "Last writer wins",
    protocol: "kv",
    scenario: (off, trial) => writes("lww", off, trial),
    wrong: lostWrite,
  },
  vectors: {
    name: "Version vectors",
    protocol: "kv",
    scenario: (off, trial) => writes("siblings", off, trial),
    wrong: lostWrite,
  },
};
/** Those that read no clock to decide what is right. */
const WITHOUT_CLOCKS = ["index", "fenced", "vectors"];

/** @type {import("../experiment.js").Experiment} */
export const clocks = {
  id: "clocks",
  title: "Clock skew",
  question: "What breaks when clocks are wrong?",
  about:
    "One clock drifts. The chart shows how often the result is wrong: an old value is read, a former holder of a lock overwrites the data of the next one, or a new write is lost.",
  controls: [
    { key: "offset", label: "The clock also jumps ahead", initial: 0, least: 0, most: 1000, unit: "ms" },
    { key: "allowed", label: "Read leases allow for a drift of", initial: 0, least: 0, most: 50, unit: "%" },
  ],
  x: () => ({ label: "Clock drift", unit: "%" }),
  measures: [{ key: "wrong", label: "Wrong results", unit: "%", of: "mean" }],
  seeds: TRIALS,
  series: () => Object.entries(KINDS).map(([key, { name, protocol }]) => ({ key, name, protocol })),
  xs: () => [0, 2, 5, 10, 15, 20, 30, 40, 50],
  scenario({ offset, allowed }, series, x, seed) {
    const { protocol, scenario } = KINDS[series];
    const off = {
      drift: x * PPM_IN_PERCENT,
      offset: Number(offset),
      allowed: Number(allowed) * PPM_IN_PERCENT,
    };
    return { protocol, seed, ...scenario(off, seed) };
  },
  figures: (run, _, series) => ({ wrong: 100 * KINDS[series].wrong(run.report()) }),
  findings: [
    ({ value, xs }) => {
      const first = xs("lease").find((x) => value("lease", x, "wrong") > 0);
      return first === undefined
        ? "With these settings no read by lease is wrong at any drift up to 50 %."
        : `Lease reads go stale from a drift of ${first} % on, because a leader with a slow clock still trusts its lease after a new election.`;
    },
    ({ value }) =>
      `At a drift of 50 %, a lock that expires lets ${figure(value("lock", 50, "wrong"))} % of the late writes through, and fencing tokens let ${figure(value("fenced", 50, "wrong"))} % through.`,
    ({ value }, { offset }) => {
      const [still, drifting] = [0, 10].map((drift) => value("lww", drift, "wrong"));
      const when =
        still > 0 ? `after a jump of ${figure(Number(offset))} ms, even without drift` : "at a drift of 10 %";
      return `When the last writer wins by timestamp, ${figure(still || drifting)} % of the newer writes are lost ${when}.`;
    },
    ({ value, xs }) => {
      const right = WITHOUT_CLOCKS.filter((key) => xs(key).every((x) => value(key, x, "wrong") === 0));
      return `${listed(right.map((key) => KINDS[key].name))} gave no wrong result at any drift: they compare numbers that the protocol counts, not times.`;
    },
  ],
  practice: [
    "Real clocks drift by less than 0.1 %, but a paused machine has the same effect. Give leases a margin, and use a monotonic clock.",
    "Let the resource check fencing tokens. A lock that ends by a clock cannot protect it alone.",
    "Decide what is newer by terms, log positions or version vectors. Keep timestamps for people.",
  ],
};
