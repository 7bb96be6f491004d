// The operations on registers and their results, in words. Raft, Paxos and PBFT replicate such registers.

/** @typedef {{ put?: [string, number], get?: string, cas?: [string, number | null, number], delete?: string }} RegisterOp */

/** A result in words: "ok", "7", "nothing", "not swapped". @param {unknown} result */
export function resultWords(result) {
  if (typeof result === "boolean") return result ? "swapped" : "not swapped";
  return String(result ?? "nothing");
}

/** "write x = 1", "read x". Returns undefined if `op` is no operation on a register. @param {RegisterOp | undefined} op */
export function opWords({ put, get, cas, delete: deleted } = {}) {
  if (put) return `write ${put[0]} = ${put[1]}`;
  if (cas) return `set ${cas[0]} = ${cas[2]} if ${cas[1] === null ? "empty" : `it is ${cas[1]}`}`;
  if (get !== undefined) return `read ${get}`;
  return deleted === undefined ? undefined : `delete ${deleted}`;
}

/** What follows "your" in a sentence: "x = 1", "read of x". @param {RegisterOp | undefined} op */
export function opNoun({ put, get, cas, delete: deleted } = {}) {
  if (put) return `${put[0]} = ${put[1]}`;
  if (cas) return `conditional ${cas[0]} = ${cas[2]}`;
  if (get !== undefined) return `read of ${get}`;
  return deleted === undefined ? "request" : `deletion of ${deleted}`;
}

/** The name of a client's request: "c0#1". @param {{ client: number, serial: number }} request */
export const requestName = ({ client, serial }) => `c${client}#${serial}`;
