// Passes the cluster of "Play from here", or of the start page, to the page of a run. It is no part of the address, so that neither a link nor the
// browser's Back can replace the user's own cluster. The playground may not exist yet, so the app's shell takes it there.

/** With a `snapshot`, the run goes on where it was. @typedef {{ cluster: Scenario, snapshot?: unknown, picture?: string, names?: string[] }} Start */

/** Call this before you go to the own cluster's address. @param {Start} start */
export const leaveStart = (start) => dispatchEvent(new CustomEvent("synod-start", { detail: start }));

/** @param {(start: Start) => void} listener */
export const onStart = (listener) =>
  addEventListener("synod-start", (event) => listener(/** @type {CustomEvent} */ (event).detail));
