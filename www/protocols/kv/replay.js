// What the store's actions mean in a replay: a context stands for the siblings that the user saw, and a sync for its two nodes.

import { ask } from "./cluster.js";
import { originOf } from "./events.js";
import { syncActions } from "./verbs.js";

/** @import { Meaning, Runs, Translation } from "../../run/play/types" */
/** @import { Version } from "./events.js" */

/** A version's ID has its time and its coordinator, which a replay changes. @param {Version} version */
const nameOf = ({ id, value }) => JSON.stringify([originOf(id).client, value]);

/** The context that replaces the siblings of an old one and no other write, and whether it has them all. @param {import("../../pkg/types.js").KvContext} context @param {Runs} runs */
function sameContext({ key, read = [] }, { old, sim, nodesOf }) {
  /** @param {Simulation} run @param {number[]} nodes @returns {Version[]} */
  const versions = (run, nodes) => ask(run, { read: key, nodes })?.item.versions ?? [];
  const stored = nodesOf(old).flatMap((id) => versions(old, [id]));
  const seen = new Set(stored.filter(({ id }) => read.includes(id)).map(nameOf));
  const unseen = versions(sim, nodesOf(sim)).flatMap((each) => (seen.has(nameOf(each)) ? [] : each.id));
  const nodes = nodesOf(sim).filter((id) => !versions(sim, [id]).some((each) => unseen.includes(each.id)));
  const isWhole = [...seen].every((name) => versions(sim, nodes).map(nameOf).includes(name));
  return { context: ask(sim, { read: key, nodes })?.context ?? null, isWhole };
}

/** @param {number} node the old number of the node whose timer runs out @param {Runs} runs @returns {Translation} */
function sameSync(node, { old, sim, gesture, nodeOf, nodesOf }) {
  const turns = gesture.filter((action) => action.do === "timeout").length;
  const peer = nodesOf(old).find((id) => ask(old, { sync: [node, id] })?.turns === turns);
  const plan = peer === undefined ? null : ask(sim, { sync: [nodeOf(node), nodeOf(peer)] });
  return plan?.turns ? syncActions(nodeOf(node), plan) : [null];
}

/** @type {Meaning} */
export const replay = {
  translate(action, runs) {
    const [first] = runs.gesture;
    if (first.do === "timeout" && first.timer === "anti_entropy")
      return runs.was === first ? sameSync(first.node, runs) : [];
    if (action.do !== "request") return undefined;
    const [[verb, list]] = Object.entries(Object(action.op));
    const place = { put: 2, delete: 1 }[verb];
    if (!place || !list[place]?.read) return undefined;
    const { context, isWhole } = sameContext(list[place], runs);
    return [...(isWhole ? [] : [null]), { ...action, op: { [verb]: list.with(place, context) } }];
  },
};
