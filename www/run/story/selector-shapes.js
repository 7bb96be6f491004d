// The fields with which steps files and chapters select events and messages, and mark parts of a picture.

import { amount, anything, fields, flag, listOf, mapOf, object, oneOf } from "../../lib/data/shapes.js";
import { oneOrMore, shape, text, whole } from "../../lib/data/shapes.js";

const EVENT_KINDS =
  "boot deliver lose fire request retry answer refused give_up milestone ignore action violation keep_alive";

const peer = shape(
  "a node's number or a name such as “client 0”",
  (value) => Number.isInteger(value) || typeof value === "string",
);

/** The fields of a `MessageSelector` in selector.js. */
const MESSAGE = { kind: text, from: peer, to: peer, body: anything, copy: flag, text };

/** The fields of an `EventSelector` in selector.js. */
export const EVENT = {
  ...{ kind: oneOf(...EVENT_KINDS.split(" ")), name: text, node: whole, client: whole },
  ...{ data: anything, fact: anything, subject: object, rule: text },
  ...{ from: peer, body: anything, copy: flag, text },
};
export const eventShape = fields({}, EVENT);

const events = oneOrMore(fields({}, { ...EVENT, nth: whole, before: flag }));

/** @type {import("../../lib/data/shapes.js").Shape} */
export function whenShape(value, path) {
  if (typeof value === "string") oneOf("start", "end")(value, path);
  else (typeof value === "number" ? amount : events)(value, path);
}

export const messageShape = fields({}, MESSAGE);

export const markShape = fields(
  {},
  {
    outline: listOf(text),
    wrong: listOf(text),
    notes: mapOf(text),
    messages: listOf(fields({}, { ...MESSAGE, id: whole, past: flag, wrong: flag })),
    live: flag,
    focus: object,
  },
);
