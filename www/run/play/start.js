// Passes the cluster of "Play from here", or of the start page, to the page of a run. It is no part of the address, so that neither a link nor the
// browser's Back can replace the user's own cluster.

/** With a `snapshot`, the run goes on where it was. @typedef {{ cluster: Scenario, snapshot?: unknown, picture?: string, names?: string[] }} Start */

/** @type {Start | undefined} */
let waiting;

/** @param {Start} start */
export function leaveStart(start) {
  waiting = start;
}

/** Returns the start that waits for a protocol, once. @param {string} protocol */
export function takeStart(protocol) {
  const start = waiting;
  waiting = undefined;
  return start?.cluster.protocol === protocol ? start : undefined;
}
