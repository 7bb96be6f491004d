// What a run has come to, for the rows of `view.outcome`.

import { nodesListed } from "../../lib/format.js";

/**
 * Names the nodes that have a role.
 * @param {NodeDetail<any>[]} nodes
 * @param {string} role
 */
export const holdersOf = (nodes, role) =>
  nodesListed(nodes.flatMap(({ id, view }) => (view.role === role ? id : [])));

/** The greatest value of a field of the nodes' views. @param {NodeDetail<any>[]} nodes @param {string} field */
export const most = (nodes, field) => Math.max(...nodes.map(({ view }) => view[field]));
