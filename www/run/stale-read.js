// Recognises the most common violation of linearizability, a stale read of a register, and says it in plain words.

/** @typedef {Pick<import("../pkg/types").Operation, "client" | "call_ms" | "return_ms"> & { op: unknown, result: unknown }} Operation */
/** @typedef {{ put?: [string, unknown], get?: string, cas?: [string, unknown, unknown], delete?: string }} RegisterOp */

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
  return `client ${read.client} read ${value === null ? `no value for ${key}` : `${key} = ${value}`} after a newer write had finished`;
}

/**
 * Describes the operation that the checker blames for a violation of linearizability.
 * @param {Operation[]} history
 * @param {Operation} blamed
 * @param {string} blame the checker's sentence
 * @returns {Pick<Violation, "text" | "subject">}
 */
export function describeBlamed(history, blamed, blame) {
  const stale = staleRead(history, blamed);
  const key = /** @type {RegisterOp} */ (blamed.op ?? {}).get ?? writeOf(blamed)?.key;
  const subject = { case: stale ? "stale_read" : undefined, key, clients: [blamed.client] };
  return { text: stale || blame, subject };
}
