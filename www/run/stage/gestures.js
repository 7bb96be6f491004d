// Direct manipulation with a pointer: draw a line between nodes to partition them, and drag a message off the picture to lose it.

import { nodesListed } from "../../lib/format.js";
import { Drawing } from "../picture/drawing.js";
import { between, boxAround, centreOf, contains, distance, grown } from "../picture/geometry.js";
import { textWidth } from "../picture/measure.js";
import { markupOf } from "../picture/slide.js";

/** A press becomes a drag after this distance, and a line partitions from this length on, in pixels. */
const DRAG_FROM = 9;
const LINE_MIN = 40;
/** A message is lost this close to the edge, because a finger cannot leave a phone's screen. */
const EDGE = 16;

export class Gestures {
  /** @param {import("./stage.js").Stage} stage @param {SVGElement} layer shows the gesture */
  constructor(stage, layer) {
    this.stage = stage;
    this.layer = layer;
    /** `message` is -1 for a line. @type {{ from: Point, to: Point, message: number, isDrag: boolean, pointer: number } | null} */
    this.press = null;
    const { host } = stage;
    host.addEventListener("pointerdown", (event) => this.onDown(event));
    host.addEventListener("pointermove", (event) => this.onMove(event));
    host.addEventListener("pointerup", (event) => this.onUp(event));
    host.addEventListener("pointercancel", () => this.end());
    document.addEventListener("keydown", ({ key }) => key === "Escape" && this.press && this.end());
  }

  /** The id of the nearest message under a point, or -1. @param {Point} point */
  messageAt(point) {
    const hits = (this.stage.drawing?.messages ?? []).filter(({ box }) => contains(box, point));
    const rank = (/** @type {(typeof hits)[number]} */ { box, label }) =>
      label ? 0 : distance(centreOf(box), point);
    return hits.sort((a, b) => rank(a) - rank(b))[0]?.id ?? -1;
  }

  /** @param {PointerEvent} event */
  onDown(event) {
    // A second finger is a pinch, not a line.
    if (this.press) return this.end();
    const isButton = event.target instanceof Element && event.target.matches(".node, .client");
    if (event.button !== 0 || !event.isPrimary || isButton) return;
    const from = this.stage.pointOf(event);
    const message = this.messageAt(from);
    if (message < 0 && event.target instanceof Element && event.target.matches(".break")) return;
    this.press = { from, to: from, message, isDrag: false, pointer: event.pointerId };
    this.stage.host.setPointerCapture(event.pointerId);
  }

  /** @param {PointerEvent} event */
  onMove(event) {
    const { press, stage } = this;
    const to = stage.pointOf(event);
    if (!press) return void stage.host.classList.toggle("on-message", this.messageAt(to) >= 0);
    if (event.pointerId !== press.pointer) return;
    press.to = to;
    if (!press.isDrag && distance(press.from, to) <= DRAG_FROM) return;
    if (!press.isDrag && press.message >= 0 && stage.callbacks.act) stage.callbacks.hold();
    press.isDrag = true;
    if (stage.callbacks.act) this.draw();
  }

  /** @param {PointerEvent} event */
  onUp(event) {
    const { press, action } = this;
    const { callbacks } = this.stage;
    this.end();
    if (action) callbacks.act?.(action);
    else if (press && !press.isDrag && press.message >= 0)
      callbacks.openMessage(press.message, { x: event.clientX, y: event.clientY });
  }

  end() {
    this.press = null;
    this.layer.replaceChildren();
  }

  /** What releasing the pointer now would do. @returns {Action | null} */
  get action() {
    const { press } = this;
    const { drawing } = this.stage;
    if (!press?.isDrag || !drawing) return null;
    const { from, to, message } = press;
    if (message >= 0) return contains(grown(drawing.area, -EDGE), to) ? null : { do: "drop", message };
    const nodes = this.stage.targets.all.filter(({ kind }) => kind === "node");
    const isLeft = (/** @type {Point} */ { x, y }) =>
      (to.x - from.x) * (y - from.y) < (to.y - from.y) * (x - from.x);
    const groups = [true, false].map((side) =>
      nodes.filter(({ box }) => isLeft(centreOf(box)) === side).map(({ id }) => id),
    );
    return distance(from, to) >= LINE_MIN && groups.every(({ length }) => length > 0)
      ? { do: "partition", groups }
      : null;
  }

  draw() {
    const { press, action } = this;
    if (!press || !this.stage.drawing) return;
    const { from, to, message } = press;
    const drawing = new Drawing(this.stage.drawing);
    const colour = action ? "bad" : "soft";
    const reach = (drawing.width + drawing.height) / distance(from, to);
    if (message < 0)
      drawing.line(between(from, to, -reach), between(from, to, reach), { stroke: colour, dash: "2 6" });
    else drawing.rect(grown(drawing.area, -EDGE), { stroke: colour, dash: "6 6", radius: 14 });
    drawing.line(from, to, { stroke: colour, width: 3, arrow: message >= 0 });
    const words = hintOf(action, message >= 0);
    const box = boxAround(
      { x: drawing.width / 2, y: 20 },
      { width: Math.min(drawing.width, textWidth(words, 14, true) + 24), height: 30 },
    );
    drawing.rect(box, { fill: colour, radius: 15 });
    drawing.text(words, centreOf(box), { bold: true, colour: "on", align: "middle", room: box.width - 12 });
    this.layer.innerHTML = markupOf(drawing);
  }
}

/** @param {Action | null} action @param {boolean} isMessage */
function hintOf(action, isMessage) {
  if (action?.do === "partition")
    return `Release to cut off ${nodesListed(action.groups[0])} from ${nodesListed(action.groups[1])}`;
  if (isMessage)
    return action ? "Release to lose the message" : "Drag the message off the picture to lose it";
  return "Draw a line between nodes to partition them";
}
