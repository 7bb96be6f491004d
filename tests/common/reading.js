// Reads back what a sentence or a picture says.

import { centreOf, contains } from "../../www/run/picture/geometry.js";

/** The whole numbers in a text. */
export const numbersIn = (text) => (text.match(/\d+/g) ?? []).map(Number);

/** The texts that stand in a part of a drawing. A part that is not drawn has none. */
export const textsIn = ({ texts, parts }, part) =>
  texts
    .filter(({ box }) => parts.has(part) && contains(parts.get(part), centreOf(box)))
    .map(({ text }) => text);

/** The values that a template and those within it put into the page, in order. */
export const valuesIn = (part) =>
  Array.isArray(part) ? part.flatMap(valuesIn) : part?.strings ? valuesIn(part.values) : [part];

/** All that the picture of a cluster says of a node: on its disc, beside it, and in the cells of its row. */
export function textsOfNode(drawing, id) {
  const [name, row] = [`node ${id}`, drawing.rows.get(id)];
  const role = drawing.parts.has(`${name} role`) ? [textsIn(drawing, `${name} role`).join(" ")] : [];
  const cells = row ? textsIn({ ...drawing, parts: new Map([[name, row]]) }, name) : [];
  // A row begins with the node's name, or with its role if the disc heads it.
  const isList =
    row && drawing.parts.has(`${name} role`) && contains(row, centreOf(drawing.parts.get(`${name} role`)));
  const hasHead = new RegExp(`^(Node )?${id}\\b`).test(cells[0]);
  cells.splice(0, isList ? textsIn(drawing, `${name} role`).length : Number(hasHead));
  return [...textsIn(drawing, name), ...role, ...cells];
}

/** The nodes of the quorum whose caption is this part. */
export function quorumAt(drawing, part) {
  const [caption] = textsIn(drawing, part);
  return drawing.quorums.find(({ label }) => label === caption).nodes.toSorted();
}
