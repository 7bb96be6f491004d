// The descriptor of the exercise on a lock manager.

import { LOCK_CLASS_STRATEGIES } from "./adversary/class.js";
import { LOCK_STRATEGIES } from "./adversary/index.js";
import { lockOutcomes, lockPromises } from "./adversary/outcomes.js";
import { locksSequel } from "./adversary/sequel.js";
import { watchLocksClass } from "./monitor/class.js";
import { watchLocks } from "./monitor/index.js";

/** @type {import("../judge/descriptor.js").Descriptor} */
export default {
  monitors: { locks: watchLocks, "locks-class": watchLocksClass },
  strategies: LOCK_STRATEGIES,
  classStrategies: LOCK_CLASS_STRATEGIES,
  sequels: { "locks-class": locksSequel },
  outcomes: (isClass) => ({
    promises: lockPromises(isClass),
    strategy: lockOutcomes(isClass),
    stallShare: 0.7,
    extras: {
      heartbeats: ["Heartbeats"],
      ...(!isClass && { grants: ["A grant closes a cycle", "Any grants"] }),
    },
    ideas: ["Let any client release a lock.", "Serve the last waiter first.", "Do not look for deadlocks."],
  }),
};
