// Ways to finish the starter of `VectorClockStore`.

import { KEEP_NEWEST } from "../class-clocks-variants.js";
import { withBodies, withLine } from "../edits.js";
import { standInFor } from "./read.js";

export const completed = (starter = standInFor("clocks"), body = KEEP_NEWEST) =>
  withBodies(starter, { _find_concurrent_versions: body });

/** Another correct completion. It keeps different values that have the same clock. */
export const KEEP_DIFFERENT = `
  different = [one for at, one in enumerate(versions) if one not in versions[:at]]
  return [one for one in different if all(it.clock.compare(one.clock) != "happens-after" for it in different)]`;

const OWN_CLOCK =
  'self.clock = vars(self).setdefault("clocks", {}).setdefault(key, VectorClock(self.node_id))';
export const withClockForEachKey = (code) => withLine(code, "put", /increment/, `${OWN_CLOCK}\n$&`);
const withNewClock = (code) =>
  withLine(
    code,
    "_default_resolver",
    /return/,
    `${OWN_CLOCK}\nmerged_clock = self.clock.merge(merged_clock).increment().copy()\n$&`,
  );

export const mended = (starter) => withNewClock(withClockForEachKey(completed(starter)));
