// The keys that each node stores, for runs about many keys: which stay, which move, and which are lost.

import { centreOf } from "../../run/picture/geometry.js";
import { byName } from "./events.js";
import { historyOf, latest } from "./history.js";
import { cardText, chipGrid, drawChips, widthFor } from "./version-cards.js";

/** @typedef {import("./scene.js").Scene} Scene */
/** @typedef {import("./version-cards.js").Card & { key: string }} KeyCard */

/** With more keys than this, the picture shows keys and not versions. */
const FEW_KEYS = 4;
/** All cards have a grid for at least this many keys. */
const CELLS_MIN = 15;
const LOOKS = /** @type {const} */ ({
  lost: { look: "dashed", colour: "bad", text: "lost" },
  owed: { look: "dashed", colour: "t1", text: "to hand over" },
  moved: { look: "solid", colour: "t1", text: "moved here" },
  stays: { look: "open", colour: "soft", text: "stored" },
});

/** The keys that have been written. @param {Pick<Scene, "history" | "moment">} scene */
export const writtenKeys = ({ history, moment }) =>
  [...history.keys].filter(([, { writes }]) => writes[0]?.event < moment.position);

/** @param {Moment} moment */
export const hasManyKeys = (moment) => writtenKeys({ history: historyOf(moment), moment }).length > FEW_KEYS;

/** Whether the picture shows all keys. A key that is used again is shown alone. @param {Scene} scene */
export const showsKeys = (scene) =>
  scene.moment.mark.focus?.keys ?? (scene.calls.length < 2 && hasManyKeys(scene.moment));

/** The keys whose last copy is gone, each with the node that stored it last. @param {Scene} scene @param {number[]} ids the nodes that are drawn */
function lostKeys(scene, ids) {
  const { nodes, detail, position } = scene.moment;
  const views = ids.map((id) => detail(id).view);
  if (ids.length < nodes.length || views.some((view) => view.key_count > view.keys.length)) return [];
  const stored = new Set(views.flatMap((view) => view.keys.map(({ key }) => key)));
  return writtenKeys(scene)
    .filter(([key, { writes }]) => !stored.has(key) && latest(writes, position, 1)[0].value !== null)
    .map(([key, { changes }]) => ({ key, node: latest(changes, position, 1)[0].node }));
}

/** Returns a function that draws a node's keys. Each is the part "KEY at N". @param {Drawing} drawing @param {Scene} scene @param {number[]} ids */
export function keysPainter(drawing, scene, ids) {
  const { history, moment } = scene;
  const lost = lostKeys(scene, ids);
  const names = writtenKeys(scene).map(([key]) => key);
  const hasValues = names.length <= FEW_KEYS;
  const count = Math.max(CELLS_MIN, ...ids.map((id) => moment.nodes[id].glance.keys));
  const widest = widthFor(names.slice(0, CELLS_MIN * 4), 15);
  /** @param {number} id @param {string} key */
  const hasMoved = (id, key) =>
    !hasValues &&
    ["handoff", "sync"].includes(history.keys.get(key)?.changes.find(({ node }) => node === id)?.way ?? "");
  /** @param {string} key @param {keyof typeof LOOKS} state @returns {KeyCard} */
  const cardOf = (key, state, text = key) => {
    if (state !== "stays" && !drawing.key.includes(LOOKS[state])) drawing.key.push(LOOKS[state]);
    return { ...LOOKS[state], key, text };
  };
  return (/** @type {number} */ id, /** @type {Box} */ body) => {
    const stored = moment.detail(id).view.keys.map(({ key, owed, versions }) => {
      const text = hasValues ? `${key} = ${versions.map(({ value }) => cardText(value)).join(" | ")}` : key;
      return cardOf(key, owed.length > 0 ? "owed" : hasMoved(id, key) ? "moved" : "stays", text);
    });
    const cards = [...stored, ...lost.flatMap(({ key, node }) => (node === id ? cardOf(key, "lost") : []))];
    // The keys that move come first, because a small card leaves out the last ones.
    cards.sort((a, b) => Number(a.colour === "soft") - Number(b.colour === "soft") || byName(a.key, b.key));
    const cells = hasValues ? chipGrid(body, FEW_KEYS, body.width) : chipGrid(body, count, widest);
    const sizeMax = cells[0].width >= widest && cells[0].height >= 25 ? 15 : 13;
    const sized = cards.map((card) => ({ ...card, sizeMax }));
    if (cards.length > 0) drawChips(drawing, body, sized, ({ key }) => `${key} at ${id}`, cells);
    else
      drawing.text(["no keys", "none"], centreOf(body), {
        colour: "faint",
        align: "middle",
        room: body.width,
      });
  };
}
