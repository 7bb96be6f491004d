// What the lock manager's actions mean in a replay: the storage is the last node, and a token stands for its client's grant.

/** The token of a client's latest grant of a lock, among its last requests. @param {Simulation} run @param {number} client @param {string} lock @returns {number | undefined} */
const tokenOf = (run, client, lock) =>
  run.requests(client).findLast(({ result }) => result?.granted?.lock === lock)?.result.granted.token;

/** @type {import("../../run/play/types").Meaning} */
export const replay = {
  lastNodes: ({ design }) => Number(design === "separate_storage"),

  translate(action, { old, sim }) {
    if (action.do !== "request" || action.client == null) return undefined;
    const [lock, token, value] = Object(action.op).write ?? [];
    if (!lock || token !== tokenOf(old, action.client, lock)) return undefined;
    const granted = tokenOf(sim, action.client, lock);
    return [granted ? { ...action, op: { write: [lock, granted, value] } } : null];
  },
};
