// The learner's replicas in the picture of texts: each letter has the colour of the node that typed it.

import { counted } from "../../lib/format.js";
import { drawCard } from "../../run/picture/cards.js";
import { addKey, authorColour } from "../../protocols/sequence/replicas.js";
import { UNKNOWN_AUTHOR, drawTexts } from "../../protocols/sequence/lines.js";
import { quoted } from "../../protocols/sequence/words.js";
import { drawNodes } from "../pictures/cards.js";
import { isCount, isListOf, nodeIn, valueText } from "../pictures/values.js";

/** @typedef {import("../pictures/types").Json} Json */
/** @typedef {import("../../protocols/sequence/document.js").Letter[]} State */

/** @param {Json} one */
const isLetter = (one) =>
  typeof one?.letter === "string" && one.letter.length <= 2 && typeof one.deleted === "boolean";

/** The starter's positions end with [place, node, count]. Returns -1 for any other position. @param {Json} position @param {number} nodes */
function authorOf(position, nodes) {
  const step = Array.isArray(position) ? position.at(-1) : null;
  const isStep =
    Array.isArray(step) && step.length === 3 && isCount(step[1]) && isCount(step[2]) && step[2] > 0;
  return isStep && step[1] < nodes ? step[1] : -1;
}

/** @type {import("../pictures/types").ExercisePicture<State>} */
export const text = {
  title: "Texts",
  names: [/\bbetween\(/, /\berase\(/],
  colourOfNode: authorColour,
  read({ letters }, nodes) {
    if (!isListOf(letters, isLetter)) return null;
    const authors = letters.map(({ site, position }) =>
      site ? nodeIn(site, nodes) : authorOf(position, nodes),
    );
    const hasAuthors = !authors.includes(-1);
    // A deletion that came before its letter has no text.
    return letters
      .map(({ letter, deleted, id }, k) => ({
        id: typeof id === "string" ? id : null,
        text: letter,
        deleted,
        node: hasAuthors ? authors[k] : UNKNOWN_AUTHOR,
      }))
      .filter((one) => one.text !== "");
  },
  draw(drawing, cluster) {
    /** @type {Map<number, Box>} */
    const bodies = new Map();
    drawing.colourOfEpoch = () => "soft";
    drawNodes(drawing, cluster, { width: 560, height: 200, hasLegend: true }, (node, letters, box) => {
      const role = counted(letters.filter(({ deleted }) => !deleted).length, "letter");
      drawCard(drawing, node, box, { role, colour: authorColour(node.id), active: true }, (body) =>
        bodies.set(node.id, body),
      );
    });
    addKey(
      drawing,
      drawTexts(
        drawing,
        cluster.moment,
        bodies,
        (id) => cluster.states.get(id) ?? [],
        () => 0,
      ),
    );
  },
  request({ type, edits }) {
    if (Array.isArray(edits)) return `Make ${counted(edits.length, "edit")}`;
    return typeof type?.[1] === "string" ? `Type ${quoted(type[1], 12)} at ${valueText(type[0])}` : undefined;
  },
  label({ type, add, remove, letters }, { from }) {
    const colour = authorColour(from.node ?? -1);
    if (type === "edit" && isLetter(add))
      return { text: "Insert", colour, cargo: [{ text: quoted(add.letter, 8), colour }] };
    if (type === "edit" && remove) return { text: "Delete", colour };
    return Array.isArray(letters)
      ? { text: `Sync: ${counted(letters.length, "letter")}`, colour: "soft", routine: true }
      : undefined;
  },
};
