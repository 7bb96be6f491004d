// How fast is the lock manager? Clients acquire and release without end: one shared lock, or each its own.

import { FIRST_LEADER } from "../script.js";
import { figure } from "../words.js";

/** A run's phases, in cycles: the clients find the leader, and then their grants are counted. */
const CYCLES = { warmUp: 10, counted: 40 };

/**
 * A cycle is the time from one request of a client to its next, if its lock is free. A message goes to the leader, to a
 * follower, back to the leader and back to the client, which then pauses.
 * @param {import("../experiment.js").Settings} settings
 */
const cycleOf = ({ latency, pause }) => 4 * Number(latency) + Number(pause);

/** @type {import("../experiment.js").Experiment} */
export const locks = {
  id: "locks",
  question: "How fast is the lock manager?",
  teaser: "Count the grants as more clients share one lock, or each has its own.",
  about: `Clients acquire a lock from three nodes and release it, over and over. The count starts once they have found the leader, and lasts as long as ${CYCLES.counted} requests in a row. The link latency also holds for clients. No lease or request times out.`,
  controls: [
    { key: "latency", label: "Link latency", initial: 1, least: 1, most: 20, unit: "ms" },
    { key: "pause", label: "Pause of a client", initial: 0, least: 0, most: 100, unit: "ms" },
  ],
  x: () => ({ label: "Clients", log: true }),
  measures: [{ key: "grants", label: "Grants per simulated second", log: true }],
  seeds: 3,
  // The keys are the names of the workloads.
  series: () => [
    { key: "own_lock", name: "A lock each", protocol: "locks" },
    { key: "herd", name: "One shared lock", protocol: "locks" },
  ],
  xs: () => [1, 2, 4, 8, 16, 32],
  scenario(settings, workload, count) {
    /** @type {[number, number]} */
    const latency_ms = [Number(settings.latency) / 2, 1.5 * Number(settings.latency)];
    /** @type {[number, number]} */
    const think_ms = [Number(settings.pause), Number(settings.pause)];
    const until_ms = (CYCLES.warmUp + CYCLES.counted) * cycleOf(settings);
    return {
      protocol: "locks",
      nodes: 3,
      options: { machine: { ttl_ms: 2 * until_ms } },
      network: { latency_ms },
      clients: { count, workload, latency_ms, think_ms, timeout_ms: until_ms },
      script: [FIRST_LEADER],
      until_ms,
    };
  },
  figures(run, settings) {
    const late = run.report().history.filter((op) => (op.return_ms ?? 0) > CYCLES.warmUp * cycleOf(settings));
    const grants = late.filter(({ result }) => "granted" in Object(result));
    return { grants: (1000 * grants.length) / (CYCLES.counted * cycleOf(settings)) };
  },
  answer: ({ value }) =>
    `In simulated time, 16 clients get ${figure(value("own_lock", 16, "grants"))} locks a second if each has its own, and ${figure(value("herd", 16, "grants"))} if they share one. On the shorter links of one machine, real nodes were measured at 3,412 and 952.`,
  featured: () => ["herd", 4],
  findings: [
    ({ value }, settings) =>
      `Waiting limits the rate. A request crosses four links: to the leader, to a follower, and back. With the client’s pause, that takes about ${cycleOf(settings)} ms. A client needs two requests for a lock, to acquire and to release it, so one client gets ${figure(value("own_lock", 1, "grants"))} locks a second.`,
    ({ value }) =>
      `A shared lock has one holder at a time, and each release grants it to the next in the queue. So more clients only make the queue longer: 2 get ${figure(value("herd", 2, "grants"))} locks a second, and 32 get ${figure(value("herd", 32, "grants"))}. With a lock each, they wait side by side, and 32 get ${figure(value("own_lock", 32, "grants"))}.`,
  ],
  practice: [
    "Simulated nodes need no time to compute or to write to disk. Real nodes do, so their rate has to be measured.",
    "The real rates above are from three nodes and 16 clients on one machine with two cores, without pauses. To measure your own machine, run “./build.sh bench locks”. The manual’s page “Measurements” has more.",
    "For a higher rate, split a busy lock into several, hold it briefly, and keep the nodes close together.",
  ],
};
