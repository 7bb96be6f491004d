// Each replica's row shows its counters and sets, and behind each one the changes that it is made of.

import { listed } from "../../lib/format.js";
import { colourOf } from "../../run/picture/drawing.js";
import { clusterPicture } from "../default/picture.js";

/** @typedef {import("../default/picture.js").Row} Row */
/** @typedef {{ added: Record<string, number>, taken: Record<string, number> }} Counter */
/** An insertion: its node, and its number there. @typedef {[node: number, serial: number]} Tag */
/** @typedef {{ tags: Record<string, Tag[]>, removed: Tag[] }} TaggedSet */
/** @typedef {{ counters: Record<string, Counter>, sets: Record<string, TaggedSet> }} Copy */

/** @param {NodeDetail} node */
export const copyOf = ({ view }) => /** @type {{ disk: { copy: Copy } }} */ (view).disk.copy;

/** @param {Counter["added"]} side */
export const sumOf = (side) => Object.values(side).reduce((a, b) => a + b, 0);

/** @param {number} number */
const signed = (number) => String(number).replace("-", "−");

/** @param {string} verb @param {number | string} node @param {string} value @returns {Row} */
const changeRow = (verb, node, value) => ({
  key: `${verb.toLowerCase()} ${node}`,
  name: [`${verb} at node ${node}`, `At node ${node}`, `Node ${node}`],
  value,
  colour: colourOf(Number(node) + 1),
});

/** Returns the rows of each counter and set: first its value, and then its changes. @param {Copy} copy @returns {Row[][]} */
function groupsOf({ counters, sets }) {
  /** @type {(name: string, value: string) => Row} */
  const main = (name, value) => ({ key: name, name, value });
  return [
    ...Object.entries(counters).map(([name, { added, taken }]) => [
      main(name, signed(sumOf(added) - sumOf(taken))),
      ...Object.entries(added).map(([node, sum]) => changeRow("Added", node, `+${sum}`)),
      ...Object.entries(taken).map(([node, sum]) => changeRow("Subtracted", node, `−${sum}`)),
    ]),
    ...Object.entries(sets).map(([name, { tags, removed }]) => [
      main(name, listed(Object.keys(tags)) || "empty"),
      ...removed.map(([node]) => ({
        ...changeRow("Inserted", node, "removed"),
        look: /** @type {const} */ ("dashed"),
      })),
      ...Object.entries(tags).flatMap(([item, own]) =>
        own.map(([node]) => changeRow("Inserted", node, item)),
      ),
    ]),
  ];
}

export const copies = clusterPicture(
  (moment, id, count) => {
    const groups = groupsOf(copyOf(moment.detail(id)));
    // The values come first. The changes of a value are shown only if all of them fit.
    let spare = count - groups.length;
    const rows = groups.flatMap((group) => {
      if (group.length - 1 > spare) return group[0];
      spare -= group.length - 1;
      return group;
    });
    return rows.slice(0, count);
  },
  () => "replica",
);

/** Labels a copy on its way. It is routine if the receiver has the same one. @param {MessageDetail} message @param {Moment} moment @returns {MessageLabel | undefined} */
export function copyLabel({ from, to, body }, moment) {
  if (to.node == null) return undefined;
  const { State: copy, add, insert, remove } = Object(body);
  if (add) return { text: `${add.by < 0 ? "Subtract" : "Add"} ${Math.abs(add.by)}`, colour: "soft" };
  if (insert || remove)
    return { text: `${insert ? "Insert" : "Remove"} ${(insert ?? remove).item}`, colour: "soft" };
  if (from.node == null || !copy) return undefined;
  return {
    text: "Copy",
    colour: "soft",
    cargo: groupsOf(copy).map(([{ key, value }]) => ({ text: `${key}: ${value}`, colour: "ink" })),
    routine: JSON.stringify(copy) === JSON.stringify(copyOf(moment.detail(to.node))),
  };
}
