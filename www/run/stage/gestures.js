// Direct manipulation with a pointer: draw a line between nodes to partition them, click the wall to heal it, and drag a message off the picture to drop it.

import { Drawing } from "../picture/drawing.js";
import { cutAlong } from "../picture/drawn-line.js";
import { between, centreOf, contains, distance, distanceToLine, grown } from "../picture/geometry.js";
import { textWidth, wrapText } from "../picture/measure.js";
import { markupOf } from "../picture/slide.js";

/** A press becomes a drag after this distance, and a line partitions from this length on, in pixels. */
const DRAG_FROM = 9;
const LINE_MIN = 40;
/** A message is lost this close to the edge, because a finger cannot leave a phone's screen. */
const EDGE = 16;
/** A click this near to a wall heals it. */
const WALL_REACH = 12;
/** These take a click, also where a message touches them. */
const BUTTONS = ".target:is(.node, .client), .controls";

export class Gestures {
  /** @param {import("./stage.js").Stage} stage @param {SVGElement} layer shows the gesture */
  constructor(stage, layer) {
    this.stage = stage;
    this.layer = layer;
    /** `message` is -1 for a line. @type {{ from: Point, to: Point, message: number, isDrag: boolean, pointer: number } | null} */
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

  /** Whether a click at a point would heal a wall. @param {Point} point */
  isOnWall(point) {
    const { drawing, callbacks } = this.stage;
    const walls = (callbacks.act && drawing?.walls) || [];
    return walls.some(([from, , to]) => distanceToLine([from, to], point) <= WALL_REACH);
  }

  /** @param {PointerEvent} event */
  onDown(event) {
    // A second finger is a pinch, not a line.
    if (this.press) return this.end();
    const isButton = event.target instanceof Element && event.target.closest(BUTTONS);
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
    if (!press) {
      const isOnControl = event.target instanceof Element && event.target.closest(BUTTONS);
      const isOnMessage = (this.isOnMessage = !isOnControl && this.messageAt(to) >= 0);
      stage.host.classList.toggle("on-message", isOnMessage);
      stage.host.classList.toggle("on-wall", !isOnMessage && this.isOnWall(to));
      return;
    }
    if (event.pointerId !== press.pointer) return;
    press.to = to;
    if (!press.isDrag && distance(press.from, to) <= DRAG_FROM) return;
    press.isDrag = true;
    if (stage.callbacks.act) this.draw();
  }

  /** @param {PointerEvent} event */
  onUp(event) {
    const { press, outcome } = this;
    const { callbacks } = this.stage;
    this.end();
    if (outcome) callbacks.act?.(outcome.actions[0], ...outcome.actions.slice(1));
    if (!press || press.isDrag) return;
    const [row] = [...(this.stage.drawing?.rows ?? [])].find(([, box]) => contains(box, press.from)) ?? [];
    if (press.message >= 0) this.stage.openMessage(press.message, { x: event.clientX, y: event.clientY });
    else if (this.isOnWall(press.from)) callbacks.act?.({ do: "heal" });
    else if (row !== undefined) callbacks.openNode(row);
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
    const { from, to, message } = press;
    if (message < 0) return distance(from, to) >= LINE_MIN ? cutAlong(drawing, moment, from, to) : null;
    const isOff = !contains(grown(drawing.area, -EDGE), to);
    return isOff ? { actions: [{ do: "drop", message }], words: "drop the message" } : null;
  }

  draw() {
    const { press, outcome } = this;
    if (!press || !this.stage.drawing) return;
    const { from, to, message } = press;
    const drawing = new Drawing(this.stage.drawing);
    const colour = outcome ? "bad" : "soft";
    const reach = (drawing.width + drawing.height) / distance(from, to);
    if (message < 0)
      drawing.line(between(from, to, -reach), between(from, to, reach), { stroke: colour, dash: "2 6" });
    else drawing.rect(grown(drawing.area, -EDGE), { stroke: colour, dash: "6 6", radius: 14 });
    drawing.line(from, to, { stroke: colour, width: 3, arrow: message >= 0 });
    const advice =
      message < 0
        ? "Draw a line between nodes to partition them"
        : "Drag the message off the picture to drop it";
    const lines = wrapText(outcome ? `Release to ${outcome.words}` : advice, drawing.width - 24, 14, true);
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
