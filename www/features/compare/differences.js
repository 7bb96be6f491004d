// Finds what differs between two runs now, and marks it in a picture.

import { EqualNot } from "lucide";
import { counted } from "../../lib/format.js";
import { escaped } from "../../lib/svg-pen.js";
import { svgElement } from "../../lib/svg.js";
import { Drawing } from "../../run/picture/drawing.js";
import { centreOf, clamp, contains, encloses, grown } from "../../run/picture/geometry.js";
import { momentOf } from "../../run/picture/moment.js";
import { pictureName } from "../../run/picture/paint.js";
import { markupOf } from "../../run/picture/slide.js";
import { differingSettings } from "../../run/words/settings.js";

const BADGE_RADIUS = 9;
/** During playback, the runs are compared at this interval, in real milliseconds. */
const COMPARE_MS = 200;
/** The names of the parts of a log, which scrolls. */
const OF_LOG = /^(node \d+ )?(log|entry|slot|snapshot|conflict)\b/;

/**
 * Names for each run the settings that differ, unless its title does. Other faults or requests would spoil such a
 * comparison, so it names those too.
 * @param {Player[]} players
 */
export function differencesOf(players) {
  const settings = differingSettings(
    players[0].info,
    players.map(({ scenario }) => scenario),
  );
  const loads = players.map(({ branch: { origins = [] } }) => [
    counted(origins.filter((origin) => origin === "author").length, "action"),
    `Traffic: ${origins.includes("traffic") ? "on" : "off"}`,
    `Random faults: ${origins.includes("faults") ? "on" : "off"}`,
  ]);
  return players.map(({ scenario: { title = "" } }, k) =>
    [
      ...settings[k].filter((words) => !title?.includes(words)),
      ...loads[k].filter((words) => settings[0].length > 0 && !loads[1 - k].includes(words)),
    ].join("; "),
  );
}

/** Returns the nodes whose states differ, with the state in each run. @param {Director[]} directors */
export function differingNodes(directors) {
  const states = directors.map(({ player, view }) =>
    player
      .frame()
      .everyNode()
      .map((node) => view.node(node, view.wantsDetail(node) ? player.simulation.node(node.id) : null).state),
  );
  const count = Math.max(...states.map((all) => all.length));
  return Array.from({ length: count }, (_, id) => ({
    id,
    states: states.map((all) => all[id] ?? "not there"),
  })).filter(({ states: [left, right] }) => left !== right);
}

/** The signs that mark the differing parts of one scene's picture. */
export class DifferenceMarks {
  /** @param {import("../../run/scene.js").Scene} scene */
  constructor(scene) {
    this.scene = scene;
    this.layer = svgElement("g", { class: "art differences", "aria-hidden": "true" }, scene.stage.svg);
    this.markup = "";
    /** The names of the differing parts. @type {string[]} */
    this.parts = [];
    /** The state that was compared last, and the real time of that. */
    this.compared = { state: "", at: 0 };
  }

  /** @param {Director[]} directors of both runs */
  draw(directors) {
    const { drawing, layout } = this.scene.stage;
    if (!drawing) return;
    const [left, right] = directors.map(({ player }) => player);
    const state = JSON.stringify([
      layout,
      left.version,
      right.version,
      this.scene.session?.caption.mark.focus,
    ]);
    const isDue = !left.playing || performance.now() - this.compared.at > COMPARE_MS;
    if (isDue && state !== this.compared.state) {
      // In the recap, each run shows its own last step. At different times, everything may differ.
      this.parts = Math.abs(left.now - right.now) < 1 ? this.differingParts(directors, drawing) : [];
      this.compared = { state, at: performance.now() };
    }
    const markup = badgesOf(drawing, this.parts);
    if (markup !== this.markup) this.layer.innerHTML = this.markup = markup;
  }

  /** Draws both runs in this scene's way, and compares the texts of each part. @param {Director[]} directors @param {Size} size */
  differingParts(directors, size) {
    const { session, state } = this.scene;
    const nodes = differingNodes(directors).map(({ id }) => `node ${id}`);
    // More nodes get fewer words each, so only their states can be compared.
    if (new Set(directors.map(({ player }) => player.frame().everyNode().length)).size > 1) return nodes;
    const drawings = directors.map(({ player, view }) => {
      player.frame();
      const moment = momentOf(player, { mark: { focus: session?.caption.mark.focus } });
      const drawing = new Drawing(size);
      // Sites change how much of each node a picture tells.
      moment.sites = [];
      view.pictures[pictureName(view, moment.options, state.now.picture)].draw(drawing, moment);
      return drawing;
    });
    const [left, right] = drawings.map(textsByPart);
    // Logs that show other columns have other texts, even if they are equal.
    const isAligned = new Set(drawings.map(columnsOf)).size === 1;
    const names = [...new Set([...left.keys(), ...right.keys()])];
    // A timer surrounds the texts of its node, which has a mark of its own.
    return names
      .filter((name) => !name.endsWith(" timer") && (isAligned || !OF_LOG.test(name)))
      .filter((name) => left.get(name) !== right.get(name) || nodes.includes(name));
  }
}

/** Which columns the logs show, and how wide they are. The picture "Logs" tells that only by its cells. @param {Drawing} drawing */
function columnsOf({ columns, parts }) {
  const cells = [...parts].filter(([name]) => name.startsWith("node 0 entry"));
  return JSON.stringify([columns, cells], ["index", "width"]);
}

/** @param {Drawing} drawing */
function textsByPart({ parts, texts }) {
  const textsIn = (/** @type {Box} */ part) =>
    texts.flatMap(({ text, box }) => (contains(part, centreOf(box)) ? [text] : [])).join("\n");
  return new Map([...parts].map(([name, box]) => [name, textsIn(box)]));
}

/**
 * Returns the markup of a sign for each part, on a corner that covers no text, no cell and no other sign.
 * Parts inside a marked part get none.
 * @param {Drawing} drawing
 * @param {string[]} names
 */
function badgesOf({ parts, texts, width, height }, names) {
  const marked = [...parts].filter(([name]) => names.includes(name));
  const isInside = (/** @type {Box} */ box) =>
    marked.some(([, other]) => encloses(grown(other, 1), box) && !encloses(grown(box, 1), other));
  const words = texts.map(({ box }) => box);
  const cells = [...parts].flatMap(([name, box]) => (/^node \d+ \w+ \d+$/.test(name) ? [box] : []));
  const isOff = (/** @type {Box[]} */ boxes) => (/** @type {Point} */ point) =>
    !boxes.some((box) => contains(grown(box, BADGE_RADIUS - 1), point));
  return marked
    .filter(([, box]) => !isInside(box))
    .map(([name, box]) => {
      const badge = new Drawing({ width, height });
      const edge = BADGE_RADIUS + 1;
      // A part as low as a line of text has no free corner.
      const aside = box.height < 2 * edge ? BADGE_RADIUS : 0;
      const xs = [box.x + box.width + aside, box.x - aside, box.x + box.width + BADGE_RADIUS];
      const corners = xs.flatMap((x) =>
        [box.y, box.y - BADGE_RADIUS, box.y + box.height].map((y) => ({
          x: clamp(x, edge, width - edge),
          y: clamp(y, edge, height - edge),
        })),
      );
      const centre = corners.find(isOff([...words, ...cells])) ?? corners.find(isOff(words)) ?? corners[0];
      cells.push(grown({ ...centre, width: 0, height: 0 }, BADGE_RADIUS));
      badge.circle(centre, BADGE_RADIUS, { fill: "accent", stroke: "paper" });
      badge.icon(EqualNot, centre, 13, "on");
      return `<g data-part="${escaped(name)}">${markupOf(badge)}</g>`;
    })
    .join("");
}
