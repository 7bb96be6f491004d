// The size of a cluster, and its sites. Another choice replays the user's actions. Some systems also let a node join while they run.

import { nothing } from "../../../lib/dom.js";
import { counted } from "../../../lib/format.js";
import { menuButton } from "../../../lib/menu.js";
import { readySites } from "../../../run/catalog/sites.js";

/**
 * @typedef {import("../../../run/session/playground.js").Part<
 *   "act" | "canAct" | "changeSetup" | "info" | "player" | "view"
 * >} Session
 */

const USUAL_SIZES = { 3: "", 5: "", 7: "" };

/** @param {Session} session */
const countOf = ({ player }) => player.frameReader.nodes;

/** The lock manager's storage is a node of the run, but not of the service. @param {Session} session */
const storagesOf = ({ player }) =>
  player
    .frame()
    .everyNode()
    .filter(({ role }) => role === "storage").length;

/** A node joins, or else the run is replayed with one more. @param {Session} session */
export function addNode(session) {
  if (session.info.membership) session.act({ do: "join" });
  else session.changeSetup({ nodes: countOf(session) + 1 });
}

/** @param {Session} session @returns {import("../../../lib/menu.js").MenuItem[]} */
function sizeItems(session) {
  const storages = storagesOf(session);
  const sizes = Object.entries(session.view.play?.sizes ?? USUAL_SIZES).map(([count, hint]) => ({
    label: `${count} nodes`,
    run: () => session.changeSetup({ nodes: Number(count) + storages }),
    hint: storages > 0 ? "and the storage" : hint,
    checked: Number(count) + storages === session.player.scenario.nodes,
  }));
  return session.info.membership
    ? [...sizes, { label: "Let a node join", run: () => addNode(session) }]
    : sizes;
}

/** @param {Session} session @returns {import("../../../lib/menu.js").MenuItem[]} */
function siteItems(session) {
  const { nodes = 0 } = session.player.scenario;
  const sites = session.player.simulation.sites();
  return (session.view.play?.hasSites ? ["One site", "Two sites", "Three sites"] : []).map((label, k) => {
    const ready = readySites(k + 1, nodes);
    const checked = Math.max(1, sites.length) === k + 1;
    // Nodes may have moved or joined.
    const hint = (checked ? sites : ready).map((site) => site.nodes?.length).join(" + ");
    return { group: "Sites", label, hint, checked, run: () => session.changeSetup({ sites: ready }) };
  });
}

/** @param {Session} session */
export function drawSize(session) {
  if (!session.canAct) return nothing;
  const how = { kind: "quiet", title: "Size of the cluster", id: "size" };
  const label = counted(countOf(session) - storagesOf(session), "node");
  return menuButton(label, () => [...sizeItems(session), ...siteItems(session)], how);
}
