// What the oracles of Raft and Paxos share: sentences about leaders and elections.

/** Whether no node that hears a leader reports one of some milestones, while that node leads undisturbed. */
export function staysCalm(t, id, ...kinds) {
  const end = t.coming("stepped_down", "transfer_started").find(({ node }) => node === id)?.at_ms ?? Infinity;
  const hears = (node) => t.nodes[node]?.glance.leader === id && !t.isCut(id, node);
  return (
    Boolean(t.scenario.network?.loss) ||
    !t.coming(...kinds).some(({ node, at_ms }) => at_ms <= end && hears(node))
  );
}

/** Whether nobody stands for election before a node does. */
export const standsFirst = (t, id) =>
  (t.coming("campaigned", "pre_campaigned", "prepared")[0]?.node ?? id) === id;

const ACTIONS = { crash: "crash", "be cut off": "isolate", restart: "restart", return: "heal" };

/** What a lesson announces is done next, to that node or to all. */
export const ANNOUNCED = [
  /Node (\d+) [^.]*is about to (crash|be cut off|restart|return)/,
  ({ nextAction }, id, what) => nextAction.do === ACTIONS[what] && (nextAction.node ?? id) === id,
];
