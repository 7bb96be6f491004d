// The Python classes that a node's code can define in place of handlers. python/classes has a driver for each.

/**
 * The driver of each class. If code defines several, the first one here counts: a lock manager may bring its own Raft.
 * @type {Record<string, string>}
 */
export const CLASSES = {
  DistributedLockManager: "locks",
  PBFTNode: "pbft",
  CRDTDocument: "text",
  VectorClockStore: "clocks",
  RaftNode: "raft",
  PaxosNode: "paxos",
};

/** Code that has handlers keeps them, whatever its classes are called. */
const HANDLER = /^(?:(?:async +)?def +|(?:\w+, *)*)on_(?:start|message|timer|request)\b/m;

/** The name of the class that Synod drives in some Python code, or null. @param {string} code */
export function classIn(code) {
  const defined = [...code.matchAll(/^class +(\w+)/gm)].map(([, name]) => name);
  const name = Object.keys(CLASSES).find((each) => defined.includes(each));
  return name && !HANDLER.test(code) ? name : null;
}
