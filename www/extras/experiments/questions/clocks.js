// What breaks when clocks are wrong? Sends the same requests to designs that trust clocks and to designs that do not.

import { figure, listed } from "../words.js";
import { lateWrite, leaseHolds, lock, lostWrite, reads, staleRead, writes } from "./clock-trials.js";

/** @typedef {import("../../../types.js").Report} Report */
/** @typedef {import("./clock-trials.js").ClockError} ClockError */

/**
 * A design under test: its scenario, a check for a wrong result, and whether it is safe with the given clock error.
 * @typedef {object} Kind
 * @property {string} name
 * @property {string} plural its name within a sentence
 * @property {string} protocol
 * @property {(off: ClockError) => Scenario} scenario
 * @property {(report: Report) => boolean} isWrong
 * @property {(off: ClockError) => boolean} tolerates
 */

const always = () => true;
const exactClocks = (/** @type {ClockError} */ { drift, offset }) => drift === 0 && offset === 0;

/** @type {Record<string, Kind>} */
const KINDS = {
  lease: {
    name: "Lease reads",
    plural: "lease reads",
    protocol: "raft",
    scenario: (off) => reads("lease", off),
    isWrong: staleRead,
    tolerates: leaseHolds,
  },
  index: {
    name: "ReadIndex",
    plural: "ReadIndex reads",
    protocol: "raft",
    scenario: (off) => reads("read_index", off),
    isWrong: staleRead,
    tolerates: always,
  },
  lock: {
    name: "Lock",
    plural: "plain locks",
    protocol: "locks",
    scenario: (off) => lock(false, off),
    isWrong: lateWrite,
    tolerates: exactClocks,
  },
  fenced: {
    name: "Fenced lock",
    plural: "fenced locks",
    protocol: "locks",
    scenario: (off) => lock(true, off),
    isWrong: lateWrite,
    tolerates: always,
  },
  lww: {
    name: "Last writer wins",
    plural: "last-writer-wins stores",
    protocol: "kv",
    scenario: (off) => writes("lww", off),
    isWrong: lostWrite,
    tolerates: exactClocks,
  },
  vectors: {
    name: "Version vectors",
    plural: "version vectors",
    protocol: "kv",
    scenario: (off) => writes("siblings", off),
    isWrong: lostWrite,
    tolerates: always,
  },
};
/** The designs whose correctness does not depend on clocks. */
const WITHOUT_CLOCKS = ["index", "fenced", "vectors"];

/** @param {import("../experiment.js").Settings} settings @param {number} drift @returns {ClockError} */
const clockErrorOf = ({ offset, allowed }, drift) => ({
  drift,
  offset: Number(offset),
  allowed: Number(allowed),
});

/**
 * Describes the smallest drift at which a row has a wrong result: "at a drift of 1 %". Empty if it has none.
 * @param {import("../experiment.js").Measured} measured
 * @param {import("../experiment.js").Settings} settings
 * @param {string} series
 */
function firstWrong({ value, xs }, { offset }, series) {
  const drift = xs(series).find((x) => value(series, x, "wrong") > 0);
  if (drift === undefined) return "";
  if (Number(offset) === 0) return `at a drift of ${drift} %`;
  return `after a jump of ${figure(Number(offset))} ms, ${drift === 0 ? "even without drift" : `at a drift of ${drift} %`}`;
}

/** @type {import("../experiment.js").Experiment} */
export const clocks = {
  id: "clocks",
  question: "What breaks when clocks are wrong?",
  teaser: "Leases, locks and timestamps run on clocks that drift and jump.",
  about:
    "Clocks drift and jump in the direction that does harm, links are fast, and requests come at the worst moment. Nobody pauses here: a pause alone breaks a lock without fencing. A result is wrong if a read returns an old value, a former lock holder overwrites the next holder's data, or the newer of two writes is lost.",
  controls: [
    { key: "offset", label: "Clocks jump ahead by", initial: 0, least: 0, most: 1000, unit: "ms" },
    { key: "allowed", label: "Read leases allow for a drift of", initial: 0, least: 0, most: 50, unit: "%" },
  ],
  x: () => ({ label: "Clock drift", unit: "%" }),
  measures: [{ key: "wrong", label: "Wrong results", matrix: true, of: "sum" }],
  seeds: 3,
  series: () => Object.entries(KINDS).map(([key, { name, protocol }]) => ({ key, name, protocol })),
  xs: () => [0, 1, 2, 5, 10, 20, 30, 50],
  scenario(settings, series, x) {
    const { protocol, scenario } = KINDS[series];
    return { protocol, ...scenario(clockErrorOf(settings, x)) };
  },
  figures: (run, _, series) => ({ wrong: Number(KINDS[series].isWrong(run.report())) }),
  verdict({ wrong }, settings, series, x) {
    if (wrong) return { mark: "✗", words: "wrong", tone: "bad" };
    if (!KINDS[series].tolerates(clockErrorOf(settings, x)))
      return { mark: "?", words: "at risk", tone: "warn" };
    return { mark: "✓", words: "right", tone: "good" };
  },
  marks:
    "✓: safe with these clocks. ✗: a run gave a wrong result. ?: these runs were right, but others can go wrong.",
  answer({ value, xs }) {
    const keys = Object.keys(KINDS);
    const wrong = keys.filter((key) => xs(key).some((x) => value(key, x, "wrong") > 0));
    const right = keys.filter((key) => !wrong.includes(key));
    const names = (/** @type {string[]} */ some) => listed(some.map((key) => KINDS[key].plural));
    if (wrong.length === 0) return "No design gives a wrong result in these runs.";
    return `Wrong clocks break ${names(wrong)}${right.length > 0 ? `, but not ${names(right)}` : ""}.`;
  },
  featured: () => ["lease", 50],
  findings: [
    (measured, settings) => {
      const rule = `Any drift beyond the margin of a lease, here ${settings.allowed} %, is unsafe.`;
      const where = firstWrong(measured, settings, "lease");
      return where
        ? `${rule} Lease reads go stale ${where}, because the old leader still trusts its lease after a new election.`
        : `${rule} No lease read is stale in these runs.`;
    },
    (measured, settings) => {
      const where = firstWrong(measured, settings, "lock");
      return (
        where &&
        `The lock has no margin. It expires too early ${where}, and its former holder overwrites newer data. With exact clocks, a pause of the holder does the same.`
      );
    },
    (measured, settings) => {
      const where = firstWrong(measured, settings, "lww");
      return (
        where &&
        `When the last writer wins by timestamp, the newer write is lost ${where}, because the older one has the later timestamp.`
      );
    },
    ({ value, xs }) => {
      const right = WITHOUT_CLOCKS.filter((key) => xs(key).every((x) => value(key, x, "wrong") === 0));
      return `${listed(right.map((key) => KINDS[key].name))} gave no wrong result at any drift: they rely on counters and messages, not on clocks. A fenced lock still expires too early, but the resource refuses the late write once it has seen the next holder's token.`;
    },
  ],
  practice: [
    "Real clocks usually drift by less than 0.1 %, but the clock of a suspended machine can stop altogether. Give leases a margin, and use a monotonic clock.",
    "Let the resource check fencing tokens. A lock that expires cannot protect it alone.",
    "Order writes by terms, log positions or version vectors. Timestamps can give the wrong order to writes that are closer together than the error of the clocks.",
  ],
  further: [
    { label: "Watch a paused client write with an expired lock", href: "#/locks?lesson=sleeper-unfenced" },
  ],
};
