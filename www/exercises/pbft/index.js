// The descriptor of the exercise on PBFT.

import { RULES } from "../judge/judge.js";
import { PBFT_CLASS_STRATEGIES, PBFT_STRATEGIES } from "./adversary/index.js";
import { ONCE, pbftOutcomes } from "./adversary/outcomes.js";
import { PBFT_CLASS_GENERATORS } from "./class-generator.js";
import { pbftViews, pbftVotes } from "./generator.js";
import { watchPbftClass } from "./monitor/class.js";
import { watchPbft } from "./monitor/index.js";

/** @type {import("../judge/descriptor.js").Descriptor} */
export default {
  monitors: { pbft: watchPbft, "pbft-class": watchPbftClass },
  generators: { "pbft-votes": pbftVotes, "pbft-views": pbftViews, ...PBFT_CLASS_GENERATORS },
  strategies: PBFT_STRATEGIES,
  classStrategies: PBFT_CLASS_STRATEGIES,
  outcomes: (isClass) => ({
    // The driver of the class executes the requests itself.
    promises: [RULES.prefixes, ...(isClass ? [] : [ONCE]), RULES.served],
    strategy: pbftOutcomes(isClass),
    keepsRules: true,
    ideas: ["Let f + 1 votes be a quorum.", "Let a new view drop the prepared requests."],
  }),
};
