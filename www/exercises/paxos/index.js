// The descriptor of the exercise on Paxos.

import { RULES } from "../judge/judge.js";
import { PAXOS_CLASS_STRATEGIES, PAXOS_STRATEGIES } from "./adversary/index.js";
import { paxosSequel } from "./adversary/sequel.js";
import { paxosClassAcceptor, paxosClassMajority } from "./class-generator.js";
import { paxosAcceptor, paxosProposer } from "./generator.js";
import { watchPaxosClass } from "./monitor/class.js";
import { watchPaxos } from "./monitor/index.js";

/** @type {import("../judge/descriptor.js").Descriptor} */
export default {
  monitors: { paxos: watchPaxos, "paxos-class": watchPaxosClass },
  generators: {
    "paxos-acceptor": paxosAcceptor,
    "paxos-proposer": paxosProposer,
    "paxos-class-acceptor": paxosClassAcceptor,
    "paxos-class-majority": paxosClassMajority,
  },
  strategies: PAXOS_STRATEGIES,
  classStrategies: PAXOS_CLASS_STRATEGIES,
  sequels: { paxos: paxosSequel, "paxos-class": paxosSequel },
  outcomes: (isClass) => ({
    promises: [RULES.consensus, RULES.served],
    depth: 2,
    stallSearch: isClass ? "paxos-class-progress" : "paxos-progress",
    ideas: [
      "Let half of the nodes be a quorum.",
      "Let a proposer ignore the values in its promises.",
      "Let an acceptor accept only the very ballot that it has promised.",
    ],
  }),
};
