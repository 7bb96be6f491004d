// What all pictures show of sites: a frame with a name for each, and their words. A ring seats its nodes inside the frames
// (ring/sites.js). Any other picture gets a strip of frames below it, which list their nodes.

import { ChevronDown } from "lucide";
import { listed, nodesListed, span } from "../../lib/format.js";
import { centreOf, columnsOf, grown } from "./geometry.js";

/** @typedef {Moment["sites"][number]} Site */

/** The height of a frame's head, and of the strip with the space above it. */
export const SITE_HEAD = 28;
export const SITE_STRIP = 50;
const PAD = 8;

/** @param {Site} site */
function membersOf({ nodes, clients }) {
  const named = clients.length > 3 ? [`${clients.length} clients`] : clients.map((id) => `client ${id}`);
  return [nodesListed(nodes), ...named].join(", ");
}

/**
 * Who is in a site, and how far the others are: "nodes 0 and 1, client 0. A message takes 20 ms longer to West."
 * @param {Moment} moment
 * @param {Site} site
 */
export function siteWords({ sites }, site) {
  const far = sites.flatMap((other, k) =>
    other === site ? [] : `${span([site.distance_ms[k]])} longer to ${other.name}`,
  );
  return `${membersOf(site)}.${far.length > 0 ? ` A message takes ${listed(far)}.` : ""}`;
}

/**
 * Draws a site's frame, and makes it the part "site NAME". The name is the button of its menu.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {Site} site
 * @param {Box} box
 * @param {Box} [line] the name stands at its top
 */
export function drawSiteFrame(drawing, moment, site, box, line = box, isNameRight = false) {
  const { name, nodes } = site;
  const isDown = nodes.length > 0 && nodes.every((id) => moment.nodes[id].status === "crashed");
  const from = drawing.texts.length;
  drawing.on("bands", () => {
    drawing.rect(drawing.part(`site ${name}`, box), { fill: "grid", opacity: 0.45, radius: 12 });
    const edge = isDown ? { stroke: "bad", dash: "5 4" } : { stroke: "mark", width: 1, opacity: 0.5 };
    drawing.rect(box, { ...edge, radius: 12 });
  });
  const colour = isDown ? "bad" : "ink";
  const arrow = drawing.canAct ? 16 : 0;
  const room = line.width - 2 * PAD - arrow;
  const at = { x: line.x + PAD + (isNameRight ? room : 0), y: line.y + SITE_HEAD / 2 };
  const texts = isDown ? [`${name} is down`, name] : name;
  const align = isNameRight ? "end" : "start";
  // Messages pass behind the name.
  const text = drawing.on("notes", () =>
    drawing.text(texts, at, { bold: true, colour, align, room, halo: true }),
  );
  if (arrow) drawing.icon(ChevronDown, { x: text.x + text.width + 10, y: at.y + 1 }, 13, "soft");
  const head = drawing.take(grown({ ...text, width: text.width + arrow }, PAD, 5));
  drawing.sites.push({ site, box, head });
  const lines = () => [`Site ${name}${isDown ? ", down" : ""}: ${siteWords(moment, site)}`];
  drawing.rowsAsText.push({ from, to: drawing.texts.length, lines });
}

/**
 * Draws a picture, and below it the strip, unless the picture has taken that room and drawn the sites itself.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {() => void} drawPicture
 */
export function drawWithSites(drawing, moment, drawPicture) {
  const { sites } = moment;
  if (sites.length === 0) return drawPicture();
  const { area } = drawing;
  drawing.area = { ...area, height: area.height - SITE_STRIP };
  drawPicture();
  drawing.area = area;
  if (drawing.sites.length > 0) return;
  const strip = drawing.take({ ...area, y: area.y + area.height - SITE_STRIP + 6, height: SITE_STRIP - 6 });
  const boxes = columnsOf(strip, sites.length + Number(sites.length > 1), 6);
  const style = { size: 13, colour: "soft", room: boxes[0].width - PAD - 2 };
  sites.forEach((site, k) => {
    drawSiteFrame(drawing, moment, site, boxes[k]);
    const texts = [membersOf(site), nodesListed(site.nodes), site.nodes.join(", ")];
    drawing.text(texts, { x: boxes[k].x + PAD, y: strip.y + 32 }, style);
  });
  if (sites.length === 1) return;
  const apart = `+${span(sites.flatMap(({ distance_ms }, k) => distance_ms.slice(0, k)))}`;
  const texts = [`${apart} between the sites`, apart];
  drawing.text(texts, centreOf(boxes[sites.length]), { ...style, align: "middle" });
}
