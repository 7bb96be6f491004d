// The board shows the picture of a position in the page, with buttons and fields over it.

import { drawSoon } from "../../lib/frames.js";
import { svgElement } from "../../lib/svg.js";
import { markupOf } from "../../run/picture/slide.js";
import { BoardControls } from "./controls.js";
import { fitInto, neededSize, paintPosition, spokenOf } from "./paint.js";

/** @import { Cursor, PositionScene, Sheet, Spot } from "./types" */
/** The parts that the user can pick: all of one kind, or only the listed ones. @typedef {{ kind?: Spot["kind"], parts?: string[], picked: string[] }} Picking */
/** @typedef {PositionScene & { pick?: Picking, presents?: boolean }} Shown */
/**
 * The owner of a position that the user edits.
 * @typedef {object} Editor
 * @property {Sheet | null} sheet the latest one, which the board may not have drawn yet
 * @property {string} point the selected part
 * @property {(sheet: Sheet, cursor: Cursor) => void} edit
 * @property {(part: string) => void} pointAt
 * @property {(part: string) => void} hover
 * @property {(node: number, at: Point) => void} openNode
 * @property {() => void} drawNow
 */

/** A larger board enlarges a picture of about this size. */
const USUAL = { width: 1000, height: 560 };
const PRESENTED = { width: 560, height: 320 };

export class Board {
  /** @param {HTMLElement} host @param {{ onPick?: (part: string) => void, editor?: Editor }} [callbacks] */
  constructor(host, { onPick, editor } = {}) {
    this.host = host;
    this.svg = svgElement("svg", { role: "img" });
    this.controls = new BoardControls(onPick, editor);
    this.canvas = Object.assign(document.createElement("div"), { className: "board-canvas" });
    this.canvas.append(this.svg, this.controls.root);
    host.classList.add("board");
    host.replaceChildren(this.canvas);
    /** @type {Shown | null} */
    this.shown = null;
    this.markup = "";
    const redraw = () => void (this.shown && this.show(this.shown));
    new ResizeObserver(() => drawSoon(redraw)).observe(host);
  }

  /** Draws at once. A picture that is wider than the host scrolls, and a higher one makes the host grow. @param {Shown} shown */
  show(shown) {
    this.shown = shown;
    const { host, svg, canvas } = this;
    const room = { width: host.clientWidth, height: host.clientHeight };
    if (room.width === 0) return;
    const base = shown.presents ? PRESENTED : USUAL;
    const max = Math.min(room.width / base.width, room.height / base.height);
    const { scale, size } = fitInto(shown, room, { min: 1, max });
    const picture = paintPosition(shown, size);
    const scrollbar = host.offsetHeight - room.height;
    host.style.minHeight = `${Math.ceil(neededSize(shown, room.width).height) + scrollbar}px`;
    Object.assign(canvas.style, { width: `${size.width * scale}px`, height: `${size.height * scale}px` });
    svg.setAttribute("viewBox", `0 0 ${size.width} ${size.height}`);
    svg.setAttribute("aria-label", spokenOf(picture));
    const markup = markupOf(picture.drawing);
    if (markup !== this.markup) svg.innerHTML = this.markup = markup;
    this.controls.draw(picture, shown, scale);
    // The keyboard must be able to scroll a picture that has no controls.
    if (size.width * scale > room.width + 1 && !shown.pick && !shown.isEditable) host.tabIndex = 0;
    else host.removeAttribute("tabindex");
  }

  /** Shows nothing until the next position. The host keeps its size. */
  clear() {
    this.shown = null;
    this.svg.innerHTML = this.markup = "";
    this.svg.setAttribute("aria-label", "No position");
    this.controls.clear();
  }
}
