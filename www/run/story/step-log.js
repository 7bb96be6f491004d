// Chooses what the short list of a free run shows. The list tells the experiment, so it has the user's last actions, and
// the steps since the oldest of those:
//
//     You crashed node 0
//     You asked to write x = 42
//     Nodes 1, 2 and 3 time out and ask for view 1
//     Node 1 becomes the primary of view 1
//     You accept the result “ok” for your x = 42
//
// Few lines fit, so each stop has a rank. A step that a healthy run lacks outranks a routine one: here the commit has
// given way to the timeouts. Only the kind of a stop counts, and never its timing or its words.
// The newest line stays whatever its rank, so that the list shows how far the run has come.
//
// A request ends with its outcome, such as "is confirmed" or "is lost". That line replaces those that left the outcome
// open, such as "cannot finish yet", and the reason in sight is then the one for this outcome. Its cause is often a fault.
// So the actions include the faults of a script, and keep each fault while it is in force or its repair is recent.
//
// The list after a stop is made from the list before it, by adding that stop and removing what no longer fits. So a line
// that has left cannot return, and a jump or a link gives the same list as playback. Only after a jump to a distant moment
// does the list lack older lines, because `StopFinder` then reads just the last events.

import { ENDS, isSameRequest } from "./requests.js";
import { isEvent } from "../player/selector.js";

/** @import { EventNames, FreeStop, Row, StepLog, Storyline } from "./types" */

const [ACTIONS_MAX, WITH_FAULTS_MAX, LINES_MAX] = [4, 7, 5];
/** The actions that are no faults. */
const HARMLESS = [
  "request",
  "deliver",
  "join",
  "heal",
  "mend",
  "mend_client",
  "restart",
  "resume",
  "resume_client",
];
/** The kinds of events by which a client notices trouble. */
const TROUBLES = ["refused", "give_up", "retry"];
/** `cause`: an unusual step with a reason of its own. `trouble`: any other unusual one. */
const RANK = { line: 0, deciding: 1, trouble: 2, cause: 3, violation: 4 };

/** @type {StepLog} */
const EMPTY_LOG = { last: [], faults: [], actions: [], rows: [] };

/**
 * What a stop gets in the list, and whether a healthy run lacks it.
 * @param {import("./stop-writer.js").Found} stop
 * @param {Storyline["told"]} told
 * @param {Simulation} sim
 * @returns {Pick<FreeStop, "listed" | "isUnusual">}
 */
export function listingOf({ kind, event, broken, isStuck, listed, isUnusual }, told, sim) {
  const isAmong = (/** @type {EventNames} */ names = []) =>
    names.some((name) => isEvent(typeof name === "string" ? { name } : name, event, sim));
  const isTrouble = isStuck || kind === "stuck" || [...TROUBLES, "lose"].includes(event.kind);
  const isFault = event.kind === "action" && !HARMLESS.includes(event.name);
  isUnusual ??= isTrouble || isFault || isAmong(told?.unusual);
  if (listed || (listed === false && kind === "decision")) return { listed, isUnusual };
  const decides = told ? isAmong(told.decisions) || isAmong(told.outcomes) : kind === "decision";
  if (broken || decides || ["give_up", "refused"].includes(event.kind))
    return { listed: "reason", isUnusual };
  // A view may have its own words for a response, a retry or a wait. These stops get their lines too.
  const isOfClient = isStuck || ["answer", ...TROUBLES].includes(event.kind);
  const isListed = kind !== "decision" || isOfClient || isAmong(told?.others) || isAmong(told?.unusual);
  return { listed: isListed && "line", isUnusual };
}

/** @param {FreeStop} stop */
function rankOf({ broken, kind, listed, isUnusual, isStuck }) {
  if (broken) return RANK.violation;
  if (isUnusual) return listed === "reason" || kind === "stuck" || isStuck ? RANK.cause : RANK.trouble;
  return listed === "reason" ? RANK.deciding : RANK.line;
}

/** What a stop says of the outcome of its request. @param {FreeStop} stop @returns {FreeStop["outcome"]} */
function outcomeOf({ outcome, kind, event, request, isStuck }) {
  if (outcome || !request) return outcome;
  if (ENDS.includes(event.kind)) return "final";
  return isStuck || kind === "stuck" || ["lose", "retry"].includes(event.kind) ? "open" : undefined;
}

/** Whether a row must give way to a later stop about the same request. @param {Row} row @param {FreeStop} stop */
const isOutdated = ({ stop: old }, stop) =>
  isSameRequest(old.request, stop.request) &&
  (outcomeOf(stop) === "final"
    ? outcomeOf(old) === "open" || old.event.kind === "give_up"
    : old.kind === "stuck" && rankOf(stop) === RANK.cause);

/**
 * @param {Row[]} rows
 * @param {FreeStop} gone
 */
const without = (rows, gone) => rows.filter(({ stop }) => stop !== gone);

/** The row of the lowest rank, and of those the oldest. @param {Row[]} rows */
const weakest = (rows) => rows.toSorted((a, b) => a.rank - b.rank)[0];

/**
 * The step that the picture and the pseudocode follow: a violation, or else the newest deciding step since the last
 * action. If nothing has been decided, a wait or the newest line takes its place.
 * @param {FreeStop | undefined} before
 * @param {FreeStop} stop
 */
function decidingAfter(before, stop) {
  if (before?.broken && !stop.isByUser) return before;
  const weightOf = (/** @type {FreeStop} */ { listed, kind }) =>
    ["stuck", "reason"].indexOf(listed === "reason" ? listed : kind);
  if (stop.kind === "action" || stop.isByUser)
    return stop.listed === "reason" || stop.kind !== "action" ? stop : undefined;
  return before && weightOf(before) > weightOf(stop) ? before : stop;
}

/**
 * The line whose reason is in sight. A violation comes first. If a request has ended since the last action, its own
 * steps explain that, or what else has happened meanwhile. Otherwise the newest unusual step gets the reason.
 * @param {StepLog} log
 */
function explainedIn({ rows, acted, ended, deciding }) {
  const steps = rows.filter(({ stop }) => stop.kind !== "action" || stop === deciding);
  const since = ended ? steps.filter(({ stop }) => stop.from > (acted?.from ?? -1)) : [];
  const own = since.filter(({ stop }) => isSameRequest(stop.request, ended?.request));
  const newest = (/** @type {Row[]} */ among, /** @type {number} */ rank) =>
    among.findLast((row) => row.rank === rank);
  return (
    steps.find(({ rank }) => rank === RANK.violation) ??
    newest(own, RANK.cause) ??
    newest(since, RANK.cause) ??
    newest(own, RANK.deciding) ??
    newest(steps, RANK.cause) ??
    newest(steps, RANK.trouble) ??
    steps.find(({ stop }) => stop === deciding) ??
    own.at(-1)
  )?.stop;
}

/** Makes the lists for one size of their box, and remembers them. */
export class StepLogs {
  /** The list after each stop. They all begin at the stop `first`. @type {WeakMap<FreeStop, StepLog>} */
  known = new WeakMap();
  /** @type {FreeStop | undefined} */
  first = undefined;

  /** @param {{ hasActions?: (actions: Row[]) => boolean, hasRows?: (log: StepLog) => boolean }} [room] says what fits */
  constructor(room = {}) {
    this.room = room;
  }

  /** The list after some stops. @param {FreeStop[]} stops */
  after(stops) {
    if (stops[0] !== this.first) [this.first, this.known] = [stops[0], new WeakMap()];
    const done = stops.findLastIndex((stop) => this.known.has(stop));
    let log = this.known.get(stops[done]) ?? EMPTY_LOG;
    for (const stop of stops.slice(done + 1))
      this.known.set(stop, (log = stop.listed ? this.add(log, stop) : log));
    return log;
  }

  /** @param {StepLog} before @param {FreeStop} stop @returns {StepLog} */
  add(before, stop) {
    const own = before.rows.filter((row) => isSameRequest(row.stop.request, stop.request));
    // The list has said that the request is lost. Its client's timeout adds nothing to that.
    if (stop.event.kind === "give_up" && own.some((row) => row.stop.outcome === "final")) return before;
    const log = this.withAction(before, stop);
    const isAfterAction = (/** @type {Row} */ row) => row.stop.from > (log.acted?.from ?? -1);
    // A wait that follows a cause, such as a deadlock, is only its effect.
    const isEffect =
      stop.kind === "stuck" &&
      before.rows.some((row) => row.rank === RANK.cause && row.stop.kind !== "stuck" && isAfterAction(row));
    // A request may take effect after its client has given up.
    const isLate = stop.listed === "reason" && own.some((row) => row.stop.event.kind === "give_up");
    const rank = isEffect ? RANK.trouble : Math.max(rankOf(stop), isLate ? RANK.cause : 0);
    let rows = before.rows.filter((row) => row.stop.from >= (log.last[0]?.from ?? 0));
    rows.push({ stop, rank });
    for (const old of own) if (isOutdated(old, stop)) rows = without(rows, old.stop);
    const end = rows.at(-2);
    const isAlike = end && end.stop.sort === stop.sort && end.rank === rank && isAfterAction(end);
    if (isAlike && stop.kind !== "action" && !stop.broken) rows.splice(-2, 1);
    else if (log.acted === stop && !stop.broken) rows.pop();
    const ended = outcomeOf(stop) === "final" ? stop : log.ended;
    const next = { ...log, rows, ended, deciding: decidingAfter(before.deciding, stop) };
    return this.fitRows({ ...next, explained: explainedIn(next) });
  }

  /**
   * Adds a stop to the actions, if it is an action of the user, or if it begins or ends a fault.
   * @param {StepLog} before
   * @param {FreeStop} stop
   * @returns {StepLog}
   */
  withAction(before, stop) {
    const { faults = before.faults, from } = stop;
    const begun = faults.filter((fault) => !before.faults.includes(fault));
    if (!stop.isDeed && begun.length === 0 && faults.length === before.faults.length) return before;
    const last = stop.isDeed ? [...before.last, stop].slice(-ACTIONS_MAX) : before.last;
    // A script makes one wall of several actions: it cuts off the clients, and then splits the nodes.
    const isSameWall = (/** @type {Row} */ { stop: { event, isDeed } }) =>
      !isDeed &&
      event.name === "cut_client" &&
      stop.event.name === "partition" &&
      event.at_ms === stop.event.at_ms;
    /** @type {Row} */
    const row = { stop, rank: rankOf(stop), faults: stop.isUnusual ? begun : [] };
    /** @type {Row[]} */
    let actions = [...before.actions.filter((each) => !isSameWall(each)), row].map((each) => {
      const wasInForce = each.faults?.some((fault) => before.faults.includes(fault));
      const left = each.faults?.filter((fault) => faults.includes(fault));
      return { ...each, faults: left, until: wasInForce || each === row ? from : each.until };
    });
    for (const { stop: old, until = 0 } of actions)
      if (until < (last[0]?.from ?? 0)) actions = without(actions, old);
    return { ...before, last, faults, actions: this.fitActions(actions), acted: stop, ended: undefined };
  }

  /** The newest fault is the last action to go. Before it go the newest action, faults in force, other faults, and first the rest. @param {Row[]} actions */
  fitActions(actions) {
    const fault = actions.findLast(({ stop }) => stop.isUnusual);
    while (
      actions.length > WITH_FAULTS_MAX ||
      (actions.length > 1 && this.room.hasActions?.(actions) === false)
    ) {
      const older = actions.slice(0, -1).filter(({ stop }) => stop !== fault?.stop);
      const over = older.filter(({ faults }) => !faults?.length);
      actions = without(actions, (weakest(over) ?? older[0] ?? actions[1]).stop);
    }
    return actions;
  }

  /** The explained line is the last to go. Before it go the newest line, violations, and the outcome. @param {StepLog} log */
  fitRows(log) {
    while (log.rows.length > LINES_MAX || (log.rows.length > 1 && this.room.hasRows?.(log) === false)) {
      const { rows, explained, ended } = log;
      const older = rows.slice(0, -1).filter(({ stop }) => stop !== explained);
      const spare = older.filter(({ stop, rank }) => stop !== ended && rank < RANK.violation);
      const gone = weakest(spare) ?? weakest(older) ?? rows[1];
      log = { ...log, rows: without(rows, gone.stop) };
    }
    return log;
  }
}
