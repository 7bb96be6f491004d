// Puts a run's messages, log lines and faults into one order of events.

import { nextTask } from "../../lib/tasks.js";
import { isLost } from "./bodies.js";
import { authorsOf } from "./raft/names.js";

/** @import { RaftLog, Run, RunEvent } from "./types" */

/** A log line belongs to the message that its node received at most this long before, in milliseconds. */
const HANDLING_MS = { virtual: 2, real: 20 };
const LINES_PER_TASK = 20_000;

/** @type {WeakMap<Run, ReturnType<typeof sortedEvents>>} */
const known = new WeakMap();

/** @param {Run} run */
export function eventsOf(run) {
  const all = known.get(run) ?? sortedEvents(run);
  known.set(run, all);
  return all;
}

/**
 * @param {Run} run
 * @returns {{ events: RunEvent[], logsOf: Map<number, number[]> }} `logsOf`: by message, the log lines that its receiver
 *   wrote. All other lines are events.
 */
function sortedEvents(run) {
  /** @type {RunEvent[]} */
  const events = run.faults.map(({ at, node }, about) => ({ at, kind: "fault", actor: node, about }));
  for (const message of run.messages) {
    const { id: about, from, to, sent, ended, fate } = message;
    events.push({ at: sent, kind: "send", actor: from, about });
    if (fate !== "in_flight")
      events.push({ at: ended, kind: isLost(message) ? "lose" : "deliver", actor: to, about });
  }
  const states = new Set(run.raft?.states.map(({ row }) => row));
  run.logs.forEach(({ at, node }, about) => {
    if (!states.has(about)) events.push({ at, kind: "log", actor: node, about });
  });
  for (const { id, row, node } of run.raft?.states ?? [])
    if (row >= 0) events.push({ at: run.logs[row].at, kind: "state", actor: node, about: id });
  // A finding in the states has its own moment.
  if (run.failure && !run.raft?.findings.length) {
    const wrong = run.failure.operations.at(-1);
    const actor = wrong?.answerer ?? run.failure.nodes[0] ?? -1;
    events.push({ at: wrong?.end ?? run.end, kind: "failure", actor, about: -1 });
  }
  // The sort is stable. So at equal times, a message arrives after it was sent and before its reply is sent.
  events.sort((a, b) => a.at - b.at);
  // A node prints its state before it sends.
  events.forEach((event, place) => {
    const isOwnSend = (/** @type {RunEvent | undefined} */ other) =>
      other?.kind === "send" && other.at === event.at && other.actor === event.actor;
    for (let k = place; event.kind === "state" && isOwnSend(events[k - 1]); k--)
      [events[k - 1], events[k]] = [event, events[k - 1]];
  });
  return attachLogs(events, run.isVirtual ? HANDLING_MS.virtual : HANDLING_MS.real);
}

/**
 * In a plain log, each line is an event. To find their nodes takes long, so this prepares them for `eventsOf`.
 * @param {Run} run
 * @param {RaftLog} raft
 */
export async function prepareLines(run, { states, files }) {
  const stateIn = new Map(states.map(({ row, id }) => [row, id]));
  const authorOf = authorsOf(run, files);
  /** @type {RunEvent[]} */
  const events = [];
  for (const line of run.logs) {
    const [{ at, node }, row, state] = [line, events.length, stateIn.get(events.length)];
    if (row % LINES_PER_TASK === 0) await nextTask();
    if (state === undefined) events.push({ at, kind: "log", actor: authorOf(line), about: row });
    else events.push({ at, kind: "state", actor: node, about: state });
  }
  known.set(run, { events, logsOf: new Map() });
}

/** @param {RunEvent[]} all @param {number} handling_ms */
function attachLogs(all, handling_ms) {
  /** @type {Map<number, number[]>} */
  const logsOf = new Map();
  /** Each actor's last delivery. @type {(RunEvent | undefined)[]} */
  const last = [];
  const events = all.filter((event) => {
    if (event.kind === "deliver") last[event.actor] = event;
    const cause = event.kind === "log" && last[event.actor];
    if (!cause || event.at - cause.at > handling_ms) return true;
    if (!logsOf.has(cause.about)) logsOf.set(cause.about, []);
    logsOf.get(cause.about)?.push(event.about);
    return false;
  });
  return { events, logsOf };
}
