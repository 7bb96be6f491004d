// Sites: the ready choices, how they follow the number of nodes, and the gestures that act on a whole site.
//
// The simulator has no action for a whole site. So "crash East" is a `crash` for each of its nodes, which every view
// already understands, and last a move to East of something that is there already. That move changes nothing, but it
// names the site. The headline reads it, and so does a replay with other sites, where East may have other nodes.

import { isConnection } from "../clients.js";

/** @typedef {NonNullable<Scenario["sites"]>} Plan the sites as a scenario names them */
/** @typedef {ReturnType<Simulation["sites"]>[number]} Site */
/** @typedef {"crash" | "restart" | "cut"} Deed */

/**
 * The ready choices, by their number of sites. In one's own cluster, a round trip between neighbours then takes 40 ms, which is
 * below the shortest election timeout. With longer ways, a new leader is often deposed again.
 * @type {Record<number, Omit<Plan[number], "nodes">[]>}
 */
const READY_SITES = {
  1: [],
  2: [{ name: "East" }, { name: "West", distance_ms: { East: 20 } }],
  3: [
    { name: "East" },
    { name: "Central", distance_ms: { East: 10 } },
    { name: "West", distance_ms: { East: 20, Central: 10 } },
  ],
};

/**
 * The index of each node's site, if the sites get equal shares and the first ones the rest: 0, 0, 1, 1, 2.
 * @param {number} nodes
 * @param {number} sites
 */
const evenPlaces = (nodes, sites) =>
  Array.from({ length: nodes }, (_, id) => id % sites).sort((a, b) => a - b);

/**
 * @param {Omit<Plan[number], "nodes">[]} sites
 * @param {number[]} places the index of each node's site
 * @returns {Plan}
 */
const filled = (sites, places) =>
  sites.map((site, k) => ({ ...site, nodes: places.flatMap((place, id) => (place === k ? id : [])) }));

/**
 * @param {number} count of sites
 * @param {number} nodes
 */
export const readySites = (count, nodes) => filled(READY_SITES[count], evenPlaces(nodes, count));

/**
 * A scenario's sites for another number of nodes. Even shares stay even. Otherwise the author has chosen the places: the
 * nodes keep them, and new ones go to the sites in turn.
 * @param {Scenario} scenario
 * @param {number} nodes
 * @param {number} [last] how many nodes have a job of their own, and are the last ones at any size
 */
export function resizedSites({ sites = [], nodes: before = 0 }, nodes, last = 0) {
  const even = evenPlaces(before, sites.length);
  const old = even.map((_, id) => sites.findIndex((site) => site.nodes?.includes(id)));
  if (last === 0 && String(old) === String(even)) return filled(sites, evenPlaces(nodes, sites.length));
  const own = old.splice(before - last);
  const kept = Array.from({ length: nodes - last }, (_, id) => old[id] ?? id % sites.length);
  return filled(sites, [...kept, ...own]);
}

/**
 * The site of a node or a client. The user has a card before their client exists, and then the scenario says where it will be.
 * @param {{ sites: Site[], scenario: Scenario }} moment
 * @param {Peer} peer
 * @returns {Site | undefined}
 */
export function siteOf({ sites, scenario }, { node, client = -1 }) {
  if (node !== undefined) return sites.find(({ nodes }) => nodes.includes(node));
  const planned = scenario.sites?.findIndex(({ clients }) => clients?.includes(client)) ?? 0;
  return sites.find(({ clients }) => clients.includes(client)) ?? sites[Math.max(0, planned)];
}

/**
 * @param {Peer} peer
 * @param {string} site
 * @returns {Action}
 */
export const moveTo = ({ node, client = -1 }, site) =>
  node === undefined ? { do: "move_client", client, site } : { do: "move", node, site };

/**
 * The gesture that does something to a whole site. It is empty if that would change nothing.
 * @param {Deed} deed
 * @param {Site} site
 * @param {{ nodes: NodeSummary[], cuts: number[][] }} network
 * @param {{ id: number, cut_from: number[] }[]} clients those that a cut concerns
 * @returns {Action[]}
 */
export function siteGesture(deed, site, { nodes, cuts }, clients) {
  const others = nodes.flatMap(({ id }) => (site.nodes.includes(id) ? [] : id));
  const cut = new Set(cuts.map(String));
  const actions = site.nodes.flatMap(
    /** @returns {Action | Action[]} */ (node) => {
      if (deed !== "cut")
        return (nodes[node].status === "crashed") === (deed === "restart") ? { do: deed, node } : [];
      // A partition would mend other cuts.
      const reached = others.filter((to) => !cut.has(`${node},${to}`) || !cut.has(`${to},${node}`));
      return reached.map((to) => ({ do: "cut", from: node, to }));
    },
  );
  for (const { id: client, cut_from } of deed === "cut" ? clients : []) {
    const beyond = site.clients.includes(client) ? others : site.nodes;
    if (beyond.some((id) => !cut_from.includes(id)))
      actions.push({ do: "cut_client", client, nodes: beyond });
  }
  const naming = moveTo({ node: site.nodes[0], client: site.clients[0] }, site.name);
  return actions.length > 0 ? [...actions, naming] : [];
}

/**
 * What a gesture does to which site, if `siteGesture` has made it.
 * @param {Action[]} gesture
 */
export function siteDeedOf(gesture) {
  const last = gesture.at(-1);
  // A gesture that moves a new client connects it first.
  if (!last || !("site" in last) || gesture.length < 2 || isConnection(gesture[0])) return undefined;
  return { deed: /** @type {Deed} */ (gesture[0].do.replace("_client", "")), site: last.site };
}
