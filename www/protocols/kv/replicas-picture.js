// The picture "Replicas": clients above, nodes with their versions below, and the quorums as bands.

import { counted, nodesListed } from "../../lib/format.js";
import { ROW, buttonWidth } from "../../run/controls/layout.js";
import { BAND_LABEL, BAND_PAD, drawBand } from "../../run/picture/bands.js";
import { NAMED, drawCard } from "../../run/picture/cards.js";
import { boundsOf, clamp, grown } from "../../run/picture/geometry.js";
import { fitText } from "../../run/picture/measure.js";
import { drawClients } from "./client-row.js";
import { quoted } from "./events.js";
import { keysPainter, showsKeys, writtenKeys } from "./key-cards.js";
import { chooseNodes, drawOthers, heightOfOthers, seatNodes, standingOf } from "./node-row.js";
import { KEY_ROW, drawOtherKeys, otherRows } from "./other-keys.js";
import { quorumsOf } from "./quorums.js";
import { READ_COLOUR, colourOfWrite, isReplaced, sceneOf } from "./scene.js";
import { settingsDialog } from "./settings.js";
import { offerSiblings } from "./siblings.js";
import { drawVersions } from "./version-cards.js";
import { keyWords } from "./words.js";

/** @typedef {import("./scene.js").Scene} Scene */
/** @typedef {import("./quorums.js").Quorum} Quorum */
/** @typedef {ReturnType<typeof quorumsOf>} Quorums */
/** @typedef {import("../../run/picture/cards.js").CardLook} CardLook */

const CAPTION = 18;
/** The room that other keys leave to the shown one. */
const VERSIONS_MIN = 44;
/** How long a card says how its versions arrived, in virtual milliseconds. */
const ARRIVAL_MS = 120;

/** @type {Picture<KvView>} */
export const replicas = { title: "Replicas", phoneHeight: 400, draw };

/** @param {Drawing} drawing @param {Moment<KvView>} moment */
function draw(drawing, moment) {
  const scene = sceneOf(moment);
  const { area } = drawing;
  const hasKeys = showsKeys(scene);
  const quorums = hasKeys ? {} : quorumsOf(scene);
  const members = [...(quorums.write?.nodes ?? []), ...(quorums.read?.nodes ?? [])];
  const { ids, others } = chooseNodes(
    scene,
    area.width,
    hasKeys ? moment.nodes.map(({ id }) => id) : members,
  );
  const keyRows = !hasKeys && (scene.isFree || drawing.hasCards) ? otherRows(scene, ids) : 0;
  const rows = rowsIn(drawing, hasKeys, heightOfOthers(others.length, area.width), keyRows);
  drawing.colourOfEpoch = () => "soft";
  if (drawing.hasCards) raiseClientPorts(drawing, moment, rows.nodes.y);
  else drawClients(drawing, scene, rows.clients);
  const drawKeys = hasKeys ? keysPainter(drawing, scene, ids) : null;
  for (const { node, box } of seatNodes(drawing, moment, ids, rows.nodes, rows.between * 0.8)) {
    const look = hasKeys ? keysLook(moment, node) : lookOf(scene, quorums, node);
    const drawBody = (/** @type {Box} */ body) => {
      const room = { ...grown(body, box.width < 170 ? 6 : 0, 0), y: body.y - 2 };
      if (drawKeys) return drawKeys(node.id, room);
      const fitting = Math.min(keyRows, Math.floor((room.height - VERSIONS_MIN) / KEY_ROW));
      drawVersions(
        drawing,
        scene,
        node.id,
        fitting > 0 ? drawOtherKeys(drawing, scene, node.id, room, fitting) : room,
      );
      offerSiblings(drawing, scene, node.id);
    };
    drawCard(drawing, node, box, look, box.width >= NAMED ? drawBody : undefined);
    // Messages meet a card at its upper edge, so that their arcs stay above the row.
    drawing.ports.set(`node ${node.id}`, {
      x: box.x + portOf(box) - 12,
      y: box.y,
      width: 24,
      height: 12,
    });
  }
  drawOthers(drawing, moment, others, rows.others);
  if (quorums.rival) drawQuorum(drawing, scene, quorums.rival, "write", ids);
  if (quorums.write) drawQuorum(drawing, scene, quorums.write, "write", ids);
  if (quorums.read) drawQuorum(drawing, scene, quorums.read, "read", ids);
  if (drawing.desk) return drawSettings(drawing, scene, quorums, hasKeys);
  const at = { x: area.x, y: area.y + area.height - CAPTION / 2 + 3 };
  const room = drawing.key.length > 0 && !drawing.isNarrow ? area.width - 260 : area.width;
  drawing.part(
    "caption",
    drawing.text(captionOf(scene, quorums, hasKeys), at, { size: 15, bold: true, room }),
  );
}

/** How far from a card's left edge its messages arrive. The read quorum's label stands to the right. @param {Box} card */
const portOf = ({ width }) => clamp(width - 165, width * 0.22, width * 0.36);

/** Lets messages leave a low client's card at its head, so that they pass above the nodes. @param {Drawing} drawing @param {Moment} moment @param {number} top of the nodes */
function raiseClientPorts({ parts, ports, area }, { clients }, top) {
  for (let id = 0; id <= clients; id++) {
    const box = parts.get(`client ${id}`);
    if (box && box.x + box.width <= area.x && box.y + box.height > top)
      ports.set(`client ${id}`, { x: box.x + box.width - 24, y: box.y + 8, width: 24, height: 12 });
  }
}

/** Draws the caption with a button that changes N, R and W. @param {Drawing} drawing @param {Scene} scene @param {Quorums} quorums @param {boolean} hasKeys */
function drawSettings(drawing, scene, quorums, hasKeys) {
  const { area } = drawing;
  const { n, r, w } = scene.options;
  const label = `N = ${n}, W = ${w}, R = ${r} ▾`;
  const [top, width] = [area.y + area.height - ROW, buttonWidth(label)];
  const [y, style] = [top + ROW / 2, { size: 15, bold: true }];
  const subject = hasKeys ? counted(writtenKeys(scene).length, "key") : keyCaption(scene);
  const name = drawing.text(
    subject,
    { x: area.x, y },
    { ...style, room: Math.min(260, area.width - width - 12) },
  );
  const box = { x: name.x + name.width + 12, y: top, width, height: ROW };
  const press = () => ({ dialog: settingsDialog(scene.moment) });
  const spoken = `Change N = ${n}, W = ${w}, R = ${r}`;
  drawing.control(box, { name: "settings", buttons: [{ label, spoken, press }] });
  const x = box.x + width + 12;
  drawing.text([...overlapWords(scene, quorums), ""], { x, y }, { ...style, room: area.x + area.width - x });
  drawing.part("caption", boundsOf([name, box]));
}

/**
 * Divides the picture's height.
 * @param {Drawing} drawing
 * @param {boolean} hasKeys
 * @param {number} others the height of the small boxes
 * @param {number} keyRows how many other keys a card lists
 */
function rowsIn({ area, hasCards, desk }, hasKeys, others, keyRows) {
  const clients = hasCards ? 0 : hasKeys ? 30 : area.height >= 400 && others === 0 ? 68 : 56;
  const caption = desk ? ROW + 4 : CAPTION;
  const below = (hasKeys ? 8 : BAND_PAD + BAND_LABEL) + (others && others + 4) + caption;
  const rest = area.height - clients - below;
  const [share, most] = hasKeys ? [0.72, 320] : [0.6, hasCards ? 156 : 184];
  const usual = clamp(rest * share, Math.min(rest - 40, 122), most);
  const height = keyRows > 0 ? Math.max(usual, Math.min(rest - 56, usual + keyRows * KEY_ROW + 16)) : usual;
  const bottom = area.y + area.height;
  const row = grown(area, area.width < 520 ? 0 : -4, 0);
  return {
    clients: { ...area, height: clients },
    between: rest - height,
    nodes: { ...row, y: bottom - below - height, height },
    others: { ...area, y: bottom - caption - others - 2, height: others },
  };
}

/** @param {Moment} moment @param {NodeSummary} node @returns {CardLook} */
function keysLook(moment, node) {
  const standing = standingOf(moment, node);
  return {
    role: [...standing, counted(node.glance.keys, "key")],
    colour: "ink",
    active: standing.length > 0,
  };
}

/** Says what a node is for the shown key. The rarest role wins. @param {Scene} scene @param {Quorums} quorums @param {NodeSummary} node @returns {CardLook} */
function lookOf(scene, { write, read }, node) {
  const { id } = node;
  const { owed = [], versions = [] } = scene.keptBy(id) ?? {};
  const strong = (/** @type {string[]} */ role, colour = "ink") => ({ role, colour, active: true });
  const standing = standingOf(scene.moment, node);
  const arrival = arrivalAt(scene, id);
  const colour = colourOfWrite(scene.history.writes.get(versions.at(-1)?.id ?? ""));
  if (standing.length > 0) return strong(standing);
  if (owed.length > 0)
    return strong([`Holds a hint for ${nodesListed(owed)}`, `Hint for ${nodesListed(owed)}`, "Hint"], colour);
  if (arrival && versions.length > 0)
    return strong(arrival, arrival.includes("Repaired") ? READ_COLOUR : colour);
  if (write?.nodes.includes(id) && read?.nodes.includes(id)) return strong(["In both quorums", "In both"]);
  if (versions.length > 0 && versions.every((version) => isReplaced(scene, version.id)))
    return { role: ["Outdated", "Old"] };
  const isCoordinator = (read ?? write)?.coordinator === id;
  if (versions.length > 1 && (scene.isFree || !isCoordinator))
    return { role: [`${versions.length} siblings`] };
  if (isCoordinator) return { role: "Coordinator" };
  if (scene.replicas.length === 0) return {};
  return { role: scene.replicas.includes(id) ? "Replica" : ["Not a replica", "No replica"] };
}

/** Says how a node has just got its versions, unless a write brought them. @param {Scene} scene @param {number} id */
function arrivalAt({ changes, moment, writes, calls }, id) {
  const change = changes.findLast(({ node }) => node === id);
  const since = Math.max(writes.at(-1)?.event ?? 0, calls.at(-1)?.began ?? 0);
  if (!change || moment.now - change.at > ARRIVAL_MS || change.event < since) return undefined;
  const repaired = ["Repaired by a read", "Repaired"];
  return {
    read: repaired,
    repair: repaired,
    handoff: [`Handoff from node ${change.from}`, "Handoff"],
    sync: [`Synced with node ${change.from}`, "Synced"],
  }[change.way];
}

/** The label of a band, longest first. @param {Quorum} quorum @param {"read" | "write"} kind @param {number} needed */
function labelsOf({ nodes, state, write }, kind, needed) {
  const [name, letter] = kind === "write" ? ["Write", "W"] : ["Read", "R"];
  const count = `${nodes.length} of ${needed}`;
  if (state === "failed") return [`${name} failed: ${count} responses`, `${name} failed: ${count}`, "Failed"];
  if (nodes.length < needed) return [`${name} quorum: ${count} responses`, `${name}: ${count}`, count];
  const size = `${letter} = ${needed}`;
  const full = kind === "write" && write ? [`Write quorum for ${quoted(write.value)}: ${size}`] : [];
  return [...full, `${name} quorum: ${size}`, `${name}: ${size}`, size];
}

/** @param {Drawing} drawing @param {Scene} scene @param {Quorum} quorum @param {"read" | "write"} kind @param {number[]} ids the nodes with cards */
function drawQuorum(drawing, { options }, quorum, kind, ids) {
  const isWrite = kind === "write";
  const needed = isWrite ? options.w : options.r;
  const isShort = quorum.state !== "waiting" && quorum.nodes.length < needed;
  const colour = isShort ? "bad" : isWrite ? colourOfWrite(quorum.write) : READ_COLOUR;
  const nodes = quorum.nodes.filter((id) => ids.includes(id));
  for (const id of quorum.nodes) if (!nodes.includes(id)) drawBand(drawing, { nodes: [id], colour, pad: 4 });
  if (nodes.length === 0) return;
  const cards = nodes.flatMap((id) => drawing.parts.get(`node ${id}`) ?? []);
  const pad = cards[0].width < 100 ? 2 : cards[0].width < 170 ? 6 : BAND_PAD;
  const room = boundsOf(cards).width + 2 * pad - 24;
  // The read's label is on the side of the messages, so it ends before their lines.
  const free = Math.max(90, cards[0].width - portOf(cards[0]) + pad - 24);
  const label = fitText(labelsOf(quorum, kind, needed), isWrite ? room : Math.min(room, free), 15, true);
  const [side, align] = isWrite
    ? /** @type {const} */ (["bottom", "start"])
    : /** @type {const} */ (["top", "end"]);
  drawBand(drawing, { nodes, colour, label, side, align, pad, name: `${kind} quorum` });
}

/** Names the key and the sizes of its quorums, longest first. @param {Scene} scene @param {Quorums} quorums @param {boolean} hasKeys */
function captionOf(scene, quorums, hasKeys) {
  const { n, r, w } = scene.options;
  if (hasKeys) return [`${counted(writtenKeys(scene).length, "key")}, each on N = ${counted(n, "node")}`];
  const key = keyCaption(scene);
  const sizes = `N = ${n}, W = ${w}, R = ${r}`;
  const sums = overlapWords(scene, quorums).map((sum) => `${key} · ${sizes} · ${sum}`);
  const long = sums.length > 0 ? sums : [`${key} · N = ${counted(n, "replica")}, W = ${w}, R = ${r}`];
  return [...long, `${key} · ${sizes}`, key];
}

/** @param {Scene} scene */
const keyCaption = ({ key }) => (key ? `Key ${keyWords(key)}` : "No key yet");

/** Says whether the two drawn quorums must overlap, longest first. @param {Scene} scene @param {Quorums} quorums */
function overlapWords({ options: { n, r, w, sloppy }, moment }, { write, read }) {
  if (!write || !read) return [];
  const isSloppy = sloppy && moment.nodes.length > n;
  const sum = `R + W ${r + w > n ? ">" : r + w < n ? "<" : "="} N${isSloppy ? ", but sloppy" : ""}`;
  const isApart = read.state === "done" && !read.nodes.some((id) => write.nodes.includes(id));
  return isApart ? [`${sum}: no node is in both quorums`, `${sum}: no overlap`, sum] : [sum];
}
