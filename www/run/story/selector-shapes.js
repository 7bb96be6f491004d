// The fields with which steps files and chapters select events and messages, and mark parts of a picture.

import { amount, anything, fields, flag, listOf, mapOf, object, oneOf } from "../../lib/data/shapes.js";
import { oneOrMore, text, whole } from "../../lib/data/shapes.js";

const EVENT_KINDS =
  "boot deliver lose fire request retry answer refused give_up milestone ignore action violation";

export const EVENT = {
  ...{ kind: oneOf(...EVENT_KINDS.split(" ")), name: text, text },
  ...{ node: whole, client: whole, data: anything, fact: anything },
};
export const eventShape = fields({}, EVENT);

const events = oneOrMore(fields({}, { ...EVENT, nth: whole, before: flag }));

/** @type {import("../../lib/data/shapes.js").Shape} */
export function whenShape(value, path) {
  if (typeof value === "string") oneOf("start", "end")(value, path);
  else (typeof value === "number" ? amount : events)(value, path);
}

export const messageShape = fields(
  {},
  { id: whole, kind: text, from: anything, to: anything, text, past: flag, wrong: flag },
);

export const markShape = fields(
  {},
  {
    outline: listOf(text),
    wrong: listOf(text),
    notes: mapOf(text),
    messages: listOf(messageShape),
    focus: object,
  },
);
