// Who can reach whom at a moment.

/**
 * Returns the running nodes with which a node or a client has a working link in both directions. A node counts itself.
 * One that has crashed or is paused reaches nobody.
 * @param {Pick<Moment, "nodes" | "cuts" | "clientCuts">} moment
 * @param {Peer} peer
 */
export function reachedBy({ nodes, cuts, clientCuts }, { node, client = -1 }) {
  const running = nodes.filter(({ status }) => status === "up").map(({ id }) => id);
  if (node === undefined) return running.filter((id) => !clientCuts.get(client)?.includes(id));
  const cutOff = new Set(cuts.flatMap(([from, to]) => (from === node ? [to] : to === node ? [from] : [])));
  return running.includes(node) ? running.filter((id) => !cutOff.has(id)) : [];
}

/** Whether a node forges senders, or has a link from one that does. @param {Pick<Moment, "nodes" | "cuts">} moment @param {number} id */
export const hearsForger = ({ nodes, cuts }, id) =>
  nodes.some((node) => node.forges && !cuts.some(([from, to]) => from === node.id && to === id));
