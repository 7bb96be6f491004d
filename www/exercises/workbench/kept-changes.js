// The code of "Change a rule" as a kind of work: one item for each exercise and style. An id is "paxos class".

import { fieldsOf } from "../../lib/unchecked.js";
import { Shelf } from "../../lib/work/shelf.js";
import { changeHash } from "../../run/links/route.js";
import { STYLE_NAMES, partsOf, titleOf } from "./kept-code.js";

/** @import { Base } from "./change.js" */

/**
 * @param {unknown} found
 * @returns {Base | null}
 */
export function baseIn(found) {
  const { code, waived } = fieldsOf(found);
  return typeof code === "string" && Array.isArray(waived) ? { code, waived: waived.map(String) } : null;
}

/** @type {Shelf<{ code: string, base: Base | null }>} */
export const keptChanges = new Shelf({
  name: "changes",
  title: "Changed rules",
  read(value, id) {
    const { code, base } = fieldsOf(value);
    const isWhole = typeof code === "string" && Object.hasOwn(STYLE_NAMES, partsOf(id)[1]);
    return isWhole ? { code, base: baseIn(base) } : null;
  },
  async describe(_, id) {
    const [exercise, style] = partsOf(id);
    const href = `${changeHash(exercise)}&style=${style}`;
    return { title: `${await titleOf(exercise)}: change a rule`, detail: STYLE_NAMES[style], href };
  },
});
