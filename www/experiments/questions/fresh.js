// Stale reads and lost updates, for histories in which no value is written twice.

import { accesses, succeeded, valuesOf } from "../reading.js";

/** @typedef {import("../reading.js").Access} Access */

/**
 * In percent: the reads that miss a newer write, and the writes that follow such a read of their client. Each of these writes
 * replaces a confirmed update that its client has not seen.
 * @param {import("../reading.js").History} history
 */
export function staleAndLost(history) {
  const all = accesses(history);
  const reads = all.filter((read) => read.op.get && succeeded(read));
  const writes = all.filter((write) => write.op.put && succeeded(write));
  const stale = reads.filter((read) => isStale(read, all));
  const lost = writes.filter(({ client, op, call_ms }) => {
    const read = reads.findLast(
      (read) => read.client === client && read.op.get === op.put?.[0] && read.call_ms < call_ms,
    );
    return read && stale.includes(read);
  });
  return {
    stale: (100 * stale.length) / Math.max(1, reads.length),
    lost: (100 * lost.length) / Math.max(1, writes.length),
  };
}

/**
 * Whether a write ended before the read began, and began after the end of all writes that the read found.
 * @param {Access} read
 * @param {Access[]} all
 */
function isStale(read, all) {
  const writes = all.filter(({ op }) => op.put?.[0] === read.op.get);
  const found = writes.filter(({ op }) => op.put && valuesOf(read).includes(op.put[1]));
  return writes.some(
    (write) => succeeded(write, read.call_ms) && found.every((older) => succeeded(older, write.call_ms)),
  );
}
