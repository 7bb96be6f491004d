// When something was broken: the stretches between a fault and its mend, read from the script.

import { isConnection } from "../clients.js";

/** @typedef {[from: number, to: number]} Band */

/**
 * The stretches in which a node was down or stood still or a link was cut. The last may have no end.
 * @param {ScriptEntry[]} script
 * @param {number} nodes
 * @returns {Band[]}
 */
export function faultBands(script, nodes) {
  /** What is broken: nodes by number, liars by number below zero, links as "from>to". @type {Set<number | string>} */
  const broken = new Set();
  /** @type {Band[]} */
  const bands = [];
  let count = nodes;
  let since = 0;
  for (const entry of script) {
    const before = broken.size;
    if (entry.do === "join") count++;
    else act(entry, broken, count);
    if (before === 0 && broken.size > 0) since = entry.at_ms;
    if (before > 0 && broken.size === 0) bands.push([since, entry.at_ms]);
  }
  if (broken.size > 0) bands.push([since, Infinity]);
  return bands;
}

/** @param {ScriptEntry} entry @param {Set<number | string>} broken @param {number} count */
function act(entry, broken, count) {
  const mark = (/** @type {number | string} */ what, /** @type {boolean} */ isBroken) =>
    isBroken ? broken.add(what) : broken.delete(what);
  const nodes = Array.from({ length: count }, (_, node) => node);
  switch (entry.do) {
    case "crash":
    case "disk_loss":
    case "pause":
      mark(entry.node, true);
      break;
    case "restart":
    case "resume":
      mark(entry.node, false);
      break;
    case "pause_client":
    case "resume_client":
      mark(`client ${entry.client}`, entry.do === "pause_client");
      break;
    case "cut_client":
    case "mend_client":
      if (!isConnection(entry)) mark(`client ${entry.client}>`, entry.do === "cut_client");
      break;
    case "conduct":
      mark(-1 - entry.node, entry.ways.length > 0);
      break;
    case "cut":
    case "mend":
      mark(`${entry.from}>${entry.to}`, entry.do === "cut");
      if (!entry.one_way) mark(`${entry.to}>${entry.from}`, entry.do === "cut");
      break;
    case "isolate":
      for (const other of nodes.filter((node) => node !== entry.node)) {
        mark(`${entry.node}>${other}`, true);
        mark(`${other}>${entry.node}`, true);
      }
      break;
    case "partition": {
      const groupOf = (/** @type {number} */ node) => entry.groups.findIndex((group) => group.includes(node));
      for (const a of nodes) for (const b of nodes) mark(`${a}>${b}`, groupOf(a) !== groupOf(b));
      break;
    }
    case "heal":
      for (const what of broken) if (String(what).includes(">")) broken.delete(what);
  }
}
