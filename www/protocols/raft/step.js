// The steps of the simulator, with the state of a Raft node.

import { stopAt as anyStopAt } from "../common/step.js";

export { joined } from "../common/step.js";

/** @typedef {import("../../run/story/types").Decision} Decision */
/** @typedef {import("../../run/story/types").Telling} Telling */
/** @typedef {import("../common/step.js").Step<RaftView>} Step */

/** @type {(when: Decision["when"], tell: (step: Step) => ReturnType<Decision["tell"]>) => Decision} */
export const stopAt = anyStopAt;
