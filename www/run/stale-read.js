// Recognises the most common violation of linearizability, a stale read of a register, and says it in plain words.

/** @typedef {Pick<import("../pkg/types").Operation, "client" | "call_ms" | "return_ms"> & { op: unknown, result: unknown }} Operation */
/** @typedef {{ put?: [string, unknown], get?: string, cas?: [string, unknown, unknown], delete?: string }} RegisterOp */

/** The end of each sentence that `staleRead` returns. */
export const STALE = "after a newer write had finished";

/** The key and the value that an operation writes if it succeeds. @param {Operation} operation */
function writeOf({ op }) {
  const { put, cas, delete: deleted } = /** @type {RegisterOp} */ (op ?? {});
  if (put) return { key: put[0], value: put[1] };
  if (cas) return { key: cas[0], value: cas[2] };
  return deleted === undefined ? null : { key: deleted, value: null };
}

/**
 * Describes a read whose value had certainly been overwritten before the read began. Returns "" for any other operation.
 * @param {Operation[]} history
 * @param {Operation} read
 */
export function staleRead(history, read) {
  const { get: key } = /** @type {RegisterOp} */ (read.op ?? {});
  const value = read.result;
  const writes = history.filter((operation) => key !== undefined && writeOf(operation)?.key === key);
  const sources = writes.filter((write) => writeOf(write)?.value === value);
  // A key starts without a value. Any other value that nobody wrote is a different fault.
  if (sources.length === 0 && value !== null) return "";
  const endOf = (/** @type {Operation} */ { return_ms }) => return_ms ?? Infinity;
  const lastWritten = sources.reduce((last, write) => Math.max(last, endOf(write)), -Infinity);
  const isOverwritten = writes.some(
    (write) => write.result === "ok" && write.call_ms > lastWritten && endOf(write) < read.call_ms,
  );
  if (!isOverwritten) return "";
  return `client ${read.client} read ${value === null ? `no value for ${key}` : `${key} = ${value}`} ${STALE}`;
}
