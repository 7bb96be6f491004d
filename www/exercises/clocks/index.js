// The descriptor of the exercise on vector clocks.

import { PROMISES } from "../judge/search/replicas.js";
import { clocks, clocksClass, clocksClients } from "./adversary/index.js";
import { CLOCKS_CLASS_LARGE_RUNS, CLOCKS_LARGE_RUNS } from "./adversary/large.js";
import { clocksOutcomes } from "./adversary/outcomes.js";
import { clocksCompare, clocksStore } from "./generator.js";
import { watchClocksClass, watchClocksClassClients } from "./monitor/class.js";
import { watchClocks } from "./monitor/index.js";

/** @type {import("../judge/descriptor.js").Descriptor} */
export default {
  monitors: {
    clocks: watchClocks,
    "clocks-class": watchClocksClass,
    "clocks-class-clients": watchClocksClassClients,
  },
  generators: { "clocks-compare": clocksCompare, "clocks-store": clocksStore },
  strategies: { clocks, "clocks-clients": clocksClients, ...CLOCKS_LARGE_RUNS },
  classStrategies: { "clocks-class": clocksClass, ...CLOCKS_CLASS_LARGE_RUNS },
  outcomes: (isClass) => ({
    promises: Object.values(PROMISES),
    strategy: clocksOutcomes(isClass),
    extras: { clients: [isClass ? "Two clients at one node" : "Two named clients", "Any clients"] },
    ideas: ["Keep only one of two concurrent versions.", "Let a write ignore its client's context."],
  }),
};
