// The form and the card that any protocol gets from its kinds of requests.

import { spaced } from "../../lib/format.js";

/** @typedef {import("./types").ClientCard} ClientCard */
/** @typedef {import("./types").Field} Field */

const key = { name: "key", label: "Key", hint: "key x" };
const value = { name: "value", label: "Value", hint: "1", number: true };
const old = { name: "old", label: "Expected value; empty for none", hint: "old", number: true };

/** What clients of named registers ask for. @type {RequestKind[]} */
const REGISTERS = [
  { verb: "put", fields: [key, value], op: (of) => ({ put: [of.key || "x", Number(of.value || 1)] }) },
  { verb: "get", fields: [key], op: (of) => ({ get: of.key || "x" }) },
  {
    verb: "cas",
    fields: [key, old, value],
    op: (of) => ({ cas: [of.key || "x", of.old ? Number(of.old) : null, Number(of.value || 1)] }),
  },
  { verb: "delete", fields: [key], op: (of) => ({ delete: of.key || "x" }) },
];

/**
 * A form for every kind of request that a protocol has.
 * @param {View} view
 * @param {ProtocolOptions} options
 * @param {(op: unknown, values: import("./types").Values) => Action} ask
 * @returns {{ fields: Field[], buttons: import("./types").Button[] }}
 */
export function requestForm(view, options, ask) {
  const kinds = view.asks?.(options) ?? REGISTERS;
  const kindOf = (/** @type {import("./types").Values} */ { verb }) =>
    kinds.find((kind) => kind.verb === verb) ?? kinds[0];
  /** @type {Field} */
  const verbs = {
    name: "verb",
    label: "Kind of request",
    kind: "choice",
    value: kinds[0].verb,
    options: kinds.map(({ verb }) => ({ value: verb, label: spaced(verb) })),
  };
  // The card says which client asks, so the form has no field for it.
  const fields = kinds.flatMap((kind) =>
    kind.fields
      .filter(({ name }) => name !== "client")
      .map(
        ({ name, label, hint, number, most }, k) =>
          /** @type {Field} */ ({
            ...{ name, label, hint, maxLength: most, value: "", isOptional: true, width: 64 },
            before: kinds.length === 1 && k === 0 ? spaced(kind.verb) : undefined,
            kind: number ? "number" : "text",
            when: (values) => kindOf(values).verb === kind.verb,
          }),
      ),
  );
  return {
    fields: [{ ...verbs, when: () => kinds.length > 1 }, ...fields],
    buttons: [{ label: "Send", press: (values) => ask(kindOf(values).op(values), values) }],
  };
}

/** Any operation in words: "put x 1". @param {unknown} op @returns {string} */
function plainWords(op) {
  if (op === null || typeof op !== "object") return String(op ?? "nothing");
  if (Array.isArray(op)) return op.map(plainWords).join(" ");
  return Object.entries(op)
    .map(([name, part]) => `${spaced(name)} ${plainWords(part)}`)
    .join(" ");
}

/** The clients' cards of a run, or null if its picture has none. @param {View} view @param {ProtocolOptions} options @returns {ClientCard | null} */
export function cardOf(view, options) {
  const own = view.play?.card?.(options);
  if (own !== undefined) return own;
  return view.requests ? { form: (_, __, ask) => requestForm(view, options, ask), words: plainWords } : null;
}
