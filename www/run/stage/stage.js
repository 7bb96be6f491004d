// The stage shows a picture in the page, and lets the user act on it.

import { onMedia } from "../../lib/dom.js";
import { isMenuOpen } from "../../lib/menu.js";
import { svgElement } from "../../lib/svg.js";
import { FormState } from "../controls/form-state.js";
import { LAYERS, TEXT_MIN } from "../picture/drawing.js";
import { contains } from "../picture/geometry.js";
import { momentOf } from "../picture/moment.js";
import { Motion } from "../picture/motion.js";
import { pictureName } from "../picture/paint.js";
import { Painter } from "../picture/painter.js";
import { Controls } from "./controls.js";
import { Description } from "./description.js";
import { Gestures } from "./gestures.js";
import { Layer } from "./layer.js";
import { showMenu } from "./menus.js";
import { MessageTip } from "./message-tip.js";
import { Targets } from "./targets.js";

/**
 * @typedef {object} StageCallbacks
 * @property {(node: number) => void} openNode
 * @property {(node: number) => void} focusNode
 * @property {(message: number, at: Point) => void} openMessage
 * @property {(client: number, at: Point) => void} openClient
 * @property {(site: Moment["sites"][number], at: Point) => void} [openSite] without it, a site has no menu
 * @property {(action: Action, ...more: Action[]) => unknown} [act] applies a gesture; without it, the stage has no gestures
 * @property {Drawing["desk"]} [desk] with it, the picture has the clients' cards and its controls
 * @property {(intent: import("../controls/types").Intent, at: Point) => string} [perform] does what a control asks
 *   for. Returns why that was refused, or ""
 * @property {object | null} [openGesture] identifies the gesture that the intent `amend` would replace
 * @property {() => void} redraw
 * @property {boolean} [hasMenus] false if a click on a node, a client or a message opens no menu
 */

/** A larger stage enlarges a picture of about this size. */
const USUAL = { width: 1232, height: 460 };
const PRESENTED = { width: 800, height: 320 };
const DETAILED = { width: 800, height: 370 };
/** The smallest text in the presentation view, and the stage's width from which it holds, in pixels. */
const PRESENTED_TEXT = 20;
const PROJECTOR_WIDTH = 1150;
/** The menu of a stack lists this many of its messages. */
const LISTED_MAX = 12;

export class Stage {
  /** @param {HTMLElement} host @param {StageCallbacks} callbacks */
  constructor(host, callbacks) {
    this.host = host;
    this.callbacks = callbacks;
    /** Each layer is an image of its own, so the browser paints only those that have changed. */
    this.layers = LAYERS.map((name) => {
      const image = svgElement("svg", { "aria-hidden": "true", class: "art", "data-layer": name });
      return { name, image, layer: new Layer(image) };
    });
    /** It lies above the layers, and has what takes the pointer. */
    this.svg = svgElement("svg");
    this.images = [...this.layers.map(({ image }) => image), this.svg];
    this.description = new Description();
    this.controls = new Controls(this);
    host.replaceChildren(this.controls.root, ...this.images, this.description.root);
    this.targets = new Targets(this, svgElement("g", {}, this.svg));
    this.gestures = new Gestures(this, svgElement("g", { "aria-hidden": "true", class: "art" }, this.svg));
    this.tip = new MessageTip(this);
    this.motion = new Motion();
    this.painter = new Painter();
    this.dialogs = document.getElementsByTagName("dialog");
    /** The last drawing, and by how much the stage enlarges it. @type {Drawing | null} */
    this.drawing = null;
    this.scale = 1;
    /** The moment of the last drawing. @type {Moment | null} */
    this.moment = null;
    /** The host's size. Measuring it in each frame would lay out the page twice. */
    this.size = { width: 0, height: 0 };
    /** Identifies the layout of the last drawing. */
    this.layout = "";
    /** The height that it has asked a phone for. */
    this.phoneHeight = -1;
    new ResizeObserver(() => {
      this.measure();
      callbacks.redraw();
    }).observe(host);
    onMedia("(prefers-reduced-motion: reduce)", (matches) => (this.motion.isReduced = matches));
  }

  measure() {
    this.size = { width: this.host.clientWidth, height: this.host.clientHeight };
  }

  /** Whether the user is choosing, aiming or typing, so that time must stand still. */
  isInUse = () => {
    const isCovered = [...this.dialogs].some((dialog) => dialog.open && !dialog.contains(this.host));
    const isTyping = [...this.controls.editors.values()].some((editor) => editor.isTyping);
    return isMenuOpen() || this.gestures.isAiming || isCovered || isTyping;
  };

  /** Opens the menu of a message, or the list of a stack. @param {number} id @param {Point} at */
  openMessage(id, at) {
    // A label that copies share has the id of the first one, and so has that copy's dot.
    const point = this.pointOf({ clientX: at.x, clientY: at.y });
    const {
      stack,
      label = "",
      shared: title = label,
    } = this.drawing?.messages.find(
      (each) => each.id === id && each.stack && (!each.shared || contains(each.box, point)),
    ) ?? {};
    if (!stack) return this.callbacks.openMessage(id, at);
    const items = stack
      .slice(0, LISTED_MAX)
      .map((each) => ({ label: each.label, run: () => this.callbacks.openMessage(each.id, at) }));
    showMenu(
      { ...at, title, text: stack.length > LISTED_MAX ? `These are the oldest ${LISTED_MAX}.` : "" },
      items,
    );
  }

  /** Whether something moves although the run stands still. */
  get isMoving() {
    return this.motion.isMoving;
  }

  /**
   * @param {{ player: Player, view: StageView, picture?: string }} director its player's frame must have been read
   * @param {Pick<Caption, "mark" | "isStep"> & { hasDots?: boolean }} story
   * @param {number} realNow
   * @param {{ picture?: string, node?: number, message?: number, presents?: boolean, keepsDetails?: boolean }} [how]
   *   `node` and `message` are selected. With `keepsDetails`, a low stage presents smaller text instead of fewer parts
   */
  draw(
    director,
    story,
    realNow,
    { picture = director.picture, node = -1, message = -1, presents = false, keepsDetails = false } = {},
  ) {
    const { player, view } = director;
    if (!player.playing || this.size.width === 0) this.measure();
    if (this.size.width === 0 || this.size.height === 0) return;
    this.scale = scaleFor(this.size, presents, keepsDetails);
    const size = { width: this.size.width / this.scale, height: this.size.height / this.scale };
    const viewBox = `0 0 ${size.width} ${size.height}`;
    if (viewBox !== this.svg.getAttribute("viewBox"))
      for (const image of this.images) image.setAttribute("viewBox", viewBox);
    // The height is not part of it: the user's first action changes the bars below the stage, and the cards should still glide.
    const layout = [
      this.size.width,
      presents,
      view.protocol,
      picture,
      player.frameReader.nodes,
      player.scenario.title,
    ].join();
    if (layout !== this.layout) this.motion.forget();
    this.layout = layout;
    const moment = (this.moment = momentOf(player, story));
    // The user must see a message that they have selected in a list.
    if (message >= 0) moment.hasDots = true;
    // With reduced motion, messages and timers move only when an event happens.
    if (this.motion.isReduced && !moment.isStill) moment.now = moment.recent().at(-1)?.at_ms ?? 0;
    const { act } = this.callbacks;
    const desk =
      this.callbacks.desk ?? (player.hasCards ? new FormState(player.info, { isStill: true }) : null);
    const how = { motion: this.motion.frame(realNow, moment, player.runs), canAct: Boolean(act), desk };
    this.drawing = this.painter.paint(view, picture, moment, size, how);
    for (const { name, layer } of this.layers) layer.show(this.drawing.markup[name]);
    this.targets.draw(this.drawing, moment, view, { node, message });
    this.tip.draw(this.drawing, moment, view);
    this.controls.draw(this.drawing, this.scale);
    const { phoneHeight = 0 } = view.pictures[pictureName(view, moment.options, picture)];
    const wanted = Math.max(this.drawing.wantedHeight, this.drawing.desk ? phoneHeight : 0);
    if (wanted !== this.phoneHeight) this.host.style.setProperty("--phone-height", `${wanted}px`);
    this.phoneHeight = wanted;
    this.description.draw(this.drawing, player.playing, realNow);
  }

  /** Converts a pointer's position to a point of the drawing. @param {Pick<MouseEvent, "clientX" | "clientY">} event @returns {Point} */
  pointOf({ clientX, clientY }) {
    const { left, top } = this.host.getBoundingClientRect();
    return { x: (clientX - left) / this.scale, y: (clientY - top) / this.scale };
  }
}

/** @param {Size} size of the stage @param {boolean} presents @param {boolean} keepsDetails */
export function scaleFor({ width, height }, presents, keepsDetails) {
  const presented = keepsDetails ? DETAILED : PRESENTED;
  const base = presents ? presented : USUAL;
  const least = presents && !keepsDetails && width >= PROJECTOR_WIDTH ? PRESENTED_TEXT / TEXT_MIN : 1;
  return Math.max(least, Math.min(width / base.width, height / base.height));
}
