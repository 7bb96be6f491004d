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
