// Direct manipulation with a pointer. Where a drag begins decides what it does:
//
//   on a node      it cuts the link to the node on which it ends, or moves the node to the site in which it ends
//   on a message   it drops the message, if it ends off the picture
//   elsewhere      a line partitions the nodes, and a loop cuts off those inside it
//
// A click on a wall heals it, and one on a link offers to cut or slow that.

import { notice } from "../../lib/notices.js";
import { Drawing, xy } from "../picture/drawing.js";
import { cutAlong, cutAround, isLoop, toggleLink } from "../picture/drawn-line.js";
import { between, centreOf, contains, distance, distanceToLine, grown } from "../picture/geometry.js";
import { textWidth, wrapText } from "../picture/measure.js";
import { markupOf } from "../picture/slide.js";
import { moveTo } from "../catalog/sites.js";
import { showCell, showLink } from "./menus.js";

/**
 * @typedef {object} Press
 * @property {Point} from
 * @property {Point} to
 * @property {Point[]} path the way of the pointer
 * @property {number} node the one on which the press began, or -1
 * @property {number} message the same for a message
 * @property {boolean} isDrag
 * @property {number} pointer
 */

/** A press becomes a drag after this distance, and a line partitions from this length on, in pixels. */
const DRAG_FROM = 9;
const LINE_MIN = 40;
/** A message is lost this close to the edge, because a finger cannot leave a phone's screen. */
const EDGE = 16;
/** A click this near to a wall heals it. */
const WALL_REACH = 12;
/** The same for a link. Several may pass close to each other. */
const LINK_REACH = 9;
/** These take a click, also where a message touches them. */
const BUTTONS = ".target:is(.site, .node, .client), .controls";
/** What to do, while a drag would have no effect. */
const ADVICE = {
  link: "Drag from one node to another to cut their link",
  message: "Drag the message off the picture to drop it",
  line: "Draw a line between nodes to partition them",
  loop: "Draw a loop around some of the connected nodes to cut them off",
};

/** @param {Press} press @returns {keyof typeof ADVICE} */
function kindOf({ node, message, path }) {
  if (node >= 0) return "link";
  if (message >= 0) return "message";
  return isLoop(path) ? "loop" : "line";
}

export class Gestures {
  /** @param {import("./stage.js").Stage} stage @param {SVGElement} layer shows the gesture */
  constructor(stage, layer) {
    this.stage = stage;
    this.layer = layer;
    /** @type {Press | null} */
    this.press = null;
    /** Whether the user has moved the pointer onto a message. One that flies under a resting pointer does not count. */
    this.isOnMessage = false;
    const { host } = stage;
    host.addEventListener("pointerleave", () => (this.isOnMessage = false));
    host.addEventListener("pointerdown", (event) => this.onDown(event));
    host.addEventListener("pointermove", (event) => this.onMove(event));
    host.addEventListener("pointerup", (event) => this.onUp(event));
    host.addEventListener("pointercancel", () => this.end());
    document.addEventListener("keydown", ({ key }) => key === "Escape" && this.press && this.end());
  }

  /** Whether the user draws a line, or points at a message. */
  get isAiming() {
    return this.press !== null || this.isOnMessage;
  }

  /** The id of the nearest message under a point, or -1. @param {Point} point */
  messageAt(point) {
    const hits = (this.stage.drawing?.messages ?? []).filter(
      ({ box, disc = box }) => contains(box, point) || contains(disc, point),
    );
    const rank = (/** @type {(typeof hits)[number]} */ { box, label }) =>
      label ? 0 : distance(centreOf(box), point);
    return hits.sort((a, b) => rank(a) - rank(b))[0]?.id ?? -1;
  }

  /** The id of the node under a point, or -1. @param {Point} point */
  nodeAt(point) {
    const { all } = this.stage.targets;
    return all.find(({ kind, box }) => kind === "node" && contains(box, point))?.id ?? -1;
  }

  /** @param {Point} point */
  siteAt(point) {
    return this.stage.drawing?.sites.find(({ box }) => contains(box, point))?.site;
  }

  /** Whether a click at a point would heal a wall. @param {Point} point */
  isOnWall(point) {
    const { drawing, callbacks } = this.stage;
    const walls = (callbacks.act && drawing?.walls) || [];
    return walls.some(([from, , to]) => distanceToLine([from, to], point) <= WALL_REACH);
  }

  /** The nearest link at a point, if the user may cut links. @param {Point} point */
  linkAt(point) {
    const { drawing, callbacks } = this.stage;
    const gapTo = (/** @type {Drawing["links"][number]} */ { line }) => distanceToLine(line, point);
    const near = (callbacks.act && drawing?.links.filter((link) => gapTo(link) <= LINK_REACH)) || [];
    return near.sort((a, b) => gapTo(a) - gapTo(b)).at(0);
  }

  /** @param {PointerEvent} event */
  onDown(event) {
    // A second finger is a pinch, not a line.
    if (this.press) return this.end();
    const target = /** @type {SVGElement} */ (event.target);
    const node = Number(target.dataset.node ?? -1);
    if (event.button !== 0 || !event.isPrimary || (node < 0 && target.closest(BUTTONS))) return;
    const from = this.stage.pointOf(event);
    const message = node < 0 ? this.messageAt(from) : -1;
    if (message < 0 && target.matches(".break")) return;
    this.press = { from, to: from, path: [from], node, message, isDrag: false, pointer: event.pointerId };
    // The element that has captured the pointer gets the click. A node keeps it until the press becomes a drag.
    (node < 0 ? this.stage.host : target).setPointerCapture(event.pointerId);
  }

  /** @param {PointerEvent} event */
  onMove(event) {
    const { press, stage } = this;
    const to = stage.pointOf(event);
    if (!press) {
      const isOnControl = event.target instanceof Element && event.target.closest(BUTTONS);
      const isOnMessage = (this.isOnMessage = !isOnControl && this.messageAt(to) >= 0);
      stage.host.classList.toggle("on-message", isOnMessage);
      stage.host.classList.toggle("on-wall", !isOnMessage && (this.isOnWall(to) || Boolean(this.linkAt(to))));
      return;
    }
    if (event.pointerId !== press.pointer) return;
    press.to = to;
    const isOnItsNode = press.node >= 0 && this.nodeAt(to) === press.node;
    if (!press.isDrag && (isOnItsNode || distance(press.from, to) <= DRAG_FROM)) return;
    press.isDrag = true;
    press.path.push(to);
    stage.host.setPointerCapture(event.pointerId);
    if (stage.callbacks.act) this.draw();
  }

  /** @param {PointerEvent} event */
  onUp(event) {
    const { press, outcome } = this;
    const { callbacks } = this.stage;
    this.end();
    if (outcome && callbacks.act) callbacks.act(outcome.actions[0], ...outcome.actions.slice(1));
    else if (press?.isDrag) this.advise(press);
    if (!press || press.isDrag || press.node >= 0) return;
    const [row] = [...(this.stage.drawing?.rows ?? [])].find(([, box]) => contains(box, press.from)) ?? [];
    const [link, at] = [this.linkAt(press.from), { x: event.clientX, y: event.clientY }];
    const site = this.siteAt(press.from);
    if (press.message >= 0) this.stage.openMessage(press.message, at);
    else if (this.isOnWall(press.from)) callbacks.act?.({ do: "heal" });
    else if (link) showLink(this.stage, link, at);
    else if (row !== undefined) showCell(this.stage, row, press.from);
    else if (site) callbacks.openSite?.(site, at);
  }

  /** Answers a drag that had no effect. A quick one is over before the words in the picture can be read. @param {Press} press */
  advise(press) {
    const { act, hasMenus } = this.stage.callbacks;
    if (act) notice(`${ADVICE[kindOf(press)]}.`);
    else if (hasMenus !== false)
      notice("Dragging works in the playground. Here, click a node or a message, or use the buttons.");
  }

  end() {
    [this.press, this.isOnMessage] = [null, false];
    this.layer.replaceChildren();
  }

  /** What releasing the pointer now would do. @returns {ReturnType<typeof cutAlong>} */
  get outcome() {
    const { press } = this;
    const { drawing, moment } = this.stage;
    if (!press?.isDrag || !drawing || !moment) return null;
    const { from, to, path, node, message } = press;
    const kind = kindOf(press);
    if (kind === "link") {
      const other = this.nodeAt(to);
      const site = this.siteAt(to);
      if (other < 0 && site && !site.nodes.includes(node))
        return { actions: [moveTo({ node }, site.name)], words: `move node ${node} to ${site.name}` };
      return other < 0 || other === node ? null : toggleLink(moment, node, other);
    }
    if (kind === "loop") return cutAround(drawing, moment, path);
    if (kind === "line") return distance(from, to) >= LINE_MIN ? cutAlong(drawing, moment, from, to) : null;
    const isOff = !contains(grown(drawing.area, -EDGE), to);
    return isOff ? { actions: [{ do: "drop", message }], words: "drop the message" } : null;
  }

  draw() {
    const { press, outcome } = this;
    if (!press || !this.stage.drawing) return;
    const { from, to, path } = press;
    const kind = kindOf(press);
    const drawing = new Drawing(this.stage.drawing);
    const colour = outcome ? "bad" : "soft";
    const reach = (drawing.width + drawing.height) / distance(from, to);
    if (kind === "line")
      drawing.line(between(from, to, -reach), between(from, to, reach), { stroke: colour, dash: "2 6" });
    if (kind === "message")
      drawing.rect(grown(drawing.area, -EDGE), { stroke: colour, dash: "6 6", radius: 14 });
    if (kind === "loop") drawing.path(`M${path.map(xy).join("L")}Z`, { stroke: colour, width: 3 });
    else drawing.line(from, to, { stroke: colour, width: 3, arrow: kind === "message" });
    const lines = wrapText(
      outcome ? `Release to ${outcome.words}` : ADVICE[kind],
      drawing.width - 24,
      14,
      true,
    );
    const width = Math.max(...lines.map((line) => textWidth(line, 14, true))) + 24;
    const x = drawing.width / 2;
    drawing.rect(
      { x: x - width / 2, y: 5, width, height: 12 + 18 * lines.length },
      { fill: colour, radius: 15 },
    );
    lines.forEach((line, k) =>
      drawing.text(line, { x, y: 20 + 18 * k }, { bold: true, colour: "on", align: "middle" }),
    );
    this.layer.innerHTML = markupOf(drawing);
  }
}
