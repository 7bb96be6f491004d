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
  question: "What breaks when clocks are wrong?",
  about:
    "One node's clock drifts in the direction that does harm, and jumps ahead by the offset. The chart shows how often the result is wrong: a read returns an old value, a former lock holder overwrites the next holder's data, or the newer of two writes is lost.",
  controls: [
    { key: "offset", label: "Clock offset", initial: 0, least: 0, most: 1000, unit: "ms" },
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
        ? "With these settings, no lease read is stale at any drift up to 50 %."
        : `In these runs, lease reads go stale at a drift of ${first} % or more, because a leader with a slow clock still trusts its lease after a new election.`;
    },
    ({ value }) =>
      `At a drift of 50 %, the lock expires too early, and its former holder overwrites newer data in ${figure(value("lock", 50, "wrong"))} % of the runs, against ${figure(value("fenced", 50, "wrong"))} % with fencing tokens.`,
    ({ value }, { offset }) => {
      const [still, drifting] = [0, 10].map((drift) => value("lww", drift, "wrong"));
      const when =
        still > 0
          ? `with an offset of ${figure(Number(offset))} ms, even without drift`
          : "at a drift of 10 %";
      return `When the last writer wins by timestamp, ${figure(still || drifting)} % of the newer writes are lost ${when}.`;
    },
    ({ value, xs }) => {
      const right = WITHOUT_CLOCKS.filter((key) => xs(key).every((x) => value(key, x, "wrong") === 0));
      return `${listed(right.map((key) => KINDS[key].name))} gave no wrong result at any drift: they rely on counters and messages, not on clocks.`;
    },
  ],
  practice: [
    "Real clocks usually drift by less than 0.1 %, but the clock of a suspended machine can stop altogether. Give leases a margin, and use a monotonic clock.",
    "Let the resource check fencing tokens. A lock that expires cannot protect it alone.",
    "Decide what is newer by terms, log positions or version vectors. Use timestamps only for display.",
  ],
};
