// Remembers why each view change began, so that the picture and the list can still say it afterwards.
//
// The replicas only notice that a request has waited too long. The cause is what was wrong during that wait: a lie of the
// primary, its crash or pause, or cut links. By the time of the new view, the user may have repaired it.

import { capital } from "../../lib/format.js";
import { requestName } from "../common/operations.js";
import { primaryOf } from "./cluster.js";
import { recordOf } from "./record.js";
import { nounOf } from "./step.js";

/** @typedef {{ name: string, node: number | null, until: number }} Fault `until` is the event that has ended it */
/** @typedef {{ event: number, node: number, left: number, awaited: string, isForced: boolean, isSkipped: boolean, faults: Fault[] }} Change */
/** @typedef {{ faults: Fault[], forced_ms: number, asked: Map<string, number>, byView: Change[] }} Changes `asked`: the event of each request */

const HEALS = ["heal", "mend"];
/** The actions that end each fault. @type {Record<string, string[]>} */
const ENDS = {
  crash: ["restart"],
  disk_loss: ["restart"],
  pause: ["resume"],
  isolate: HEALS,
  partition: HEALS,
  cut: HEALS,
};
/** What a primary's lie has done. @type {Record<string, string>} */
const LIES = {
  other_number: "given one request two numbers",
  other_request: "given two requests one number",
  forged_request: "sent a forged request",
  silence: "kept a request from backups",
};

/** @type {Reader<Changes>} */
const CHANGES = {
  start: () => ({ faults: [], forced_ms: -1, asked: new Map(), byView: [] }),
  take(changes, { id, at_ms, kind, name, node, request, fact, notes, rules }) {
    if (kind === "request" && request) changes.asked.set(requestName(request), id);
    if (kind === "action") {
      if (name === "timeout") changes.forced_ms = at_ms;
      if (name in ENDS) changes.faults.push({ name, node, until: Infinity });
      for (const fault of changes.faults)
        if (ENDS[fault.name].includes(name) && (HEALS.includes(name) || fault.node === node))
          fault.until = Math.min(fault.until, id);
    }
    if (name !== "view_change_started") return;
    const { left, awaited } = notes?.view_change_started ?? {};
    const since = (awaited && changes.asked.get(requestName(awaited))) ?? id;
    changes.byView[Object(fact[name]).view] ??= {
      ...{ event: id, node: Number(node), left, awaited: awaited ? requestName(awaited) : "" },
      isSkipped: Boolean(rules?.includes("skip_view")),
      isForced: changes.forced_ms === at_ms,
      faults: changes.faults.filter(({ until }) => until > since),
    };
  },
};

/** The newest view that a replica has asked for, or 0. @param {Moment} moment */
export const lastWanted = (moment) => Math.max(0, moment.fold(CHANGES).byView.length - 1);

/** "Your x = 42 had waited too long: node 0, the primary, had crashed.", and a shorter form. @param {Moment} moment @param {number} view the new one */
export function whyChanged(moment, view) {
  const change = moment.fold(CHANGES).byView[view];
  if (!change) return [];
  const { event, node, left, awaited, isForced, isSkipped, faults } = change;
  if (isForced) return [`Node ${node} was made to ask for view ${view}.`];
  const [record, primary] = [recordOf(moment), primaryOf(moment, left)];
  const lie = record.lies.findLast(
    (each) =>
      each.node === primary &&
      each.event < event &&
      each.message === "PrePrepare" &&
      each.place?.[0] === left,
  );
  const down = faults.findLast((fault) => fault.node === primary && ENDS[fault.name] !== HEALS);
  const failure = lie
    ? (LIES[lie.kind] ?? "lied")
    : down && (down.name === "pause" ? "been paused" : "crashed");
  const wait = !isSkipped
    ? `${capital(awaited ? nounOf(moment, record.withId(awaited)) : "a request")} had waited too long`
    : `View ${left} had not begun in time`;
  if (failure)
    return [`${wait}: node ${primary}, the primary, had ${failure}.`, `Node ${primary} had ${failure}.`];
  const wasCut = faults.some(({ name }) => ENDS[name] === HEALS);
  return wasCut ? [`${wait} while links were cut.`, "Links were cut."] : [`${wait}.`];
}
