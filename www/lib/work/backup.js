// All work at once: its list, its backup, and its deletion.

import { KINDS } from "./kinds.js";
import { openWork } from "./store.js";

export { isStored } from "./store.js";

/** @typedef {never} OwnStore */

/** @param {string} name */
export async function shelfOf(name) {
  await openWork();
  return KINDS[name]();
}
