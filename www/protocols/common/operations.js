// The operations on registers and their results, in words. Raft, Paxos and PBFT replicate such registers.

/** @typedef {{ put?: [string, number], get?: string, cas?: [string, number | null, number], delete?: string }} RegisterOp */

/** A result in words: "ok", "7", "nothing", "not swapped". @param {unknown} result */
export function resultWords(result) {
  if (typeof result === "boolean") return result ? "swapped" : "not swapped";
  return String(result ?? "nothing");
}

/** "put x 1", "get x". Returns undefined if `op` is no operation on a register. @param {RegisterOp | undefined} op */
export function opWords({ put, get, cas, delete: deleted } = {}) {
  if (put) return `put ${put[0]} ${put[1]}`;
  if (cas) return `cas ${cas[0]} ${resultWords(cas[1])} ${cas[2]}`;
  if (get !== undefined) return `get ${get}`;
  return deleted === undefined ? undefined : `delete ${deleted}`;
}

/** The name of a client's request: "c0#1". @param {{ client: number, serial: number }} request */
export const requestName = ({ client, serial }) => `c${client}#${serial}`;
