// The card of a client that writes and reads a register. Raft, Multi-Paxos and PBFT replicate such registers.

import { opWords, resultWords } from "./operations.js";

const FIRST_VALUE = 42;

/** A value that no client has written, so that each write can be told from the others. @type {Reader<{ next: number, used: Set<number> }>} */
const FRESH = {
  start: () => ({ next: FIRST_VALUE, used: new Set() }),
  take(state, { kind, data }) {
    const { put } = /** @type {import("./operations.js").RegisterOp} */ (Object(data?.op));
    if (kind !== "request" || !put) return;
    state.used.add(put[1]);
    while (state.used.has(state.next)) state.next++;
  },
};

/** A request in words, longest first. @param {import("./operations.js").RegisterOp} op */
function words(op) {
  const { put, get, cas } = op;
  if (put) return [`write ${put[0]} = ${put[1]}`, `${put[0]} = ${put[1]}`];
  if (cas) return [`set ${cas[0]} = ${cas[2]} if ${cas[1] ?? "empty"}`, `${cas[0]} = ${cas[2]}?`];
  return get === undefined ? (opWords(op) ?? Object.entries(op).flat().join(" ")) : `read ${get}`;
}

/** @type {import("../../run/controls/types").ClientCard} */
export const registerCard = {
  form(moment, _, ask) {
    const key = moment.mark.focus?.values ?? "x";
    const queued = moment.queued.map(({ action }) => Object(action).op?.put?.[1]);
    let { next } = moment.fold(FRESH);
    while (queued.includes(next)) next++;
    const value = String(next);
    return {
      fields: [{ name: "value", label: "Value", before: `${key} =`, kind: "number", value, isFresh: true }],
      buttons: [
        { label: "Write", press: (values) => ask({ put: [key, Number(values.value)] }) },
        { label: "Read", uses: [], press: () => ask({ get: key }) },
      ],
    };
  },
  words,
  result: ({ op, result }) => ({ text: resultWords(result), colour: op.put || op.delete ? "good" : "ink" }),
  partName: (op) => opWords(op) ?? "",
};
