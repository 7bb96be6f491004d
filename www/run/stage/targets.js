// Invisible buttons over a picture's sites, nodes, clients, messages and broken links. They outlive the frames, so they keep the focus.

import { nothing, render, svg } from "../../lib/dom.js";
import { capital } from "../../lib/format.js";
import { boxAround, centreOf } from "../picture/geometry.js";
import { FLAG } from "../frame.js";

/**
 * @typedef {object} Target
 * @property {"site" | "node" | "client" | "message" | "break"} kind
 * @property {number} id
 * @property {Box} box
 * @property {string} label
 * @property {string} [look] more CSS classes
 * @property {Action} [action] what a click on a broken link does
 */

/** The keys that move the focus within a group. @type {Record<string, number>} */
const MOVES = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };
const TARGET_MIN = 24;
/** The Tab key stops once in each group. */
const GROUPS = {
  break: "Broken links",
  site: "Sites",
  node: "Nodes",
  client: "Clients",
  message: "Messages",
};

export class Targets {
  /** @param {import("./stage.js").Stage} stage @param {SVGElement} root */
  constructor(stage, root) {
    this.stage = stage;
    this.root = root;
    /** @type {Target[]} */
    this.all = [];
    /** The rows of nodes. Only the pointer needs them. @type {[id: number, box: Box][]} */
    this.rows = [];
    /** The id of the target that Tab reaches, by group. @type {Record<string, number>} */
    this.stops = {};
    /** Whether the focus came by a click. The space bar and the arrow keys then belong to playback. */
    this.clicked = false;
    /** The nodes' labels, and the state that they describe. */
    this.labels = { of: "", texts: /** @type {string[]} */ ([]) };
    /** The targets as they were rendered last. */
    this.rendered = "";
    root.addEventListener("pointerdown", () => (this.clicked = true));
    root.addEventListener("pointerover", ({ target }) =>
      this.light(/** @type {SVGElement} */ (target).dataset),
    );
    root.addEventListener("pointerout", () => this.light({}));
    // Tab goes down elsewhere, and comes up on the target that it has reached.
    root.addEventListener("keyup", ({ key }) => key === "Tab" && (this.clicked = false));
  }

  /** @param {Drawing} drawing @param {Moment} moment @param {StageView} view @param {{ node: number, message: number }} selected */
  draw({ parts, names, cardTexts, messages, breaks, rows, sites }, moment, view, selected) {
    const of = `${moment.histories} ${moment.position} ${moment.nodes.length}`;
    if (of !== this.labels.of) {
      const labelOf = (/** @type {NodeSummary} */ node) =>
        view.node(node, view.wantsDetail(node) ? moment.detail(node.id) : null).spoken;
      this.labels = { of, texts: moment.nodes.map(labelOf) };
    }
    /** @type {Target[]} */
    const all = this.stage.callbacks.act ? breaks.map((each, id) => ({ kind: "break", id, ...each })) : [];
    for (const [id, { site, head }] of this.stage.callbacks.openSite ? sites.entries() : [])
      all.push({ kind: "site", id, box: head, label: `Site ${site.name}` });
    for (const { id, status } of moment.nodes) {
      const box = parts.get(`node ${id}`);
      const look = `is-${status} ${id === selected.node ? "selected" : ""}`;
      if (box) all.push({ kind: "node", id, box, label: this.labels.texts[id], look });
    }
    // A client can have a card before its first request.
    for (const id of new Set([...cardTexts.keys(), ...Array(moment.clients).keys()])) {
      const box = parts.get(`client ${id}`);
      if (box)
        all.push({
          kind: "client",
          id,
          box,
          label:
            cardTexts.get(id) ??
            names.get(`client ${id}`) ??
            `Client ${id}${moment.pausedClients.has(id) ? ", paused" : ""}`,
        });
    }
    // Moving and routine messages have no button. The pointer finds them in the drawing, and the keyboard in a list.
    const waiting = new Set(moment.flights.flatMap(({ id, flags }) => (flags & FLAG.held ? id : [])));
    for (const { id, box, label, shared } of messages)
      if (!shared && (moment.isStill || waiting.has(id)) && (label || id === selected.message))
        all.push({
          kind: "message",
          id,
          box,
          label: capital(label || "the selected message"),
          look: id === selected.message ? "selected" : "",
        });
    this.all = all;
    this.rows = [...rows];
    this.render();
  }

  /** Lights a node's disc and its row together. @param {DOMStringMap} pointed */
  light({ node, row = node }) {
    for (const each of this.root.querySelectorAll("rect"))
      each.toggleAttribute("data-lit", row !== undefined && row === (each.dataset.node ?? each.dataset.row));
  }

  render() {
    const state = JSON.stringify([this.all, this.stops, this.rows]);
    if (state === this.rendered) return;
    this.rendered = state;
    const groups = Object.entries(GROUPS).map(([kind, label]) => {
      const targets = this.all.filter((target) => target.kind === kind);
      const stop = targets.find(({ id }) => id === this.stops[kind]) ?? targets[0];
      const buttons = targets.map((target) => this.button(target, target === stop));
      return stop ? svg`<g role="group" aria-label=${label}>${buttons}</g>` : nothing;
    });
    const rows = this.rows.map(
      ([id, { x, y, width, height }]) =>
        svg`<rect class="target row" aria-hidden="true" data-row=${id} x=${x} y=${y} width=${width} height=${height} rx="10"></rect>`,
    );
    const hasFocus = () => this.root.contains(document.activeElement);
    const hadFocus = hasFocus();
    render([rows, groups], this.root);
    // A healed wall or a delivered message takes its button with it.
    if (hadFocus && !hasFocus() && !this.clicked) this.focus(this.stops.node ?? 0);
  }

  /** @param {Target} target @param {boolean} isStop */
  button(target, isStop) {
    const { kind, id, label, look = "", box } = target;
    const size = { width: Math.max(TARGET_MIN, box.width), height: Math.max(TARGET_MIN, box.height) };
    const { x, y, width, height } = boxAround(centreOf(box), size);
    const only = (/** @type {Target["kind"]} */ wanted) => (kind === wanted ? id : nothing);
    const hasMenu = kind !== "break" && this.stage.callbacks.hasMenus !== false;
    const open = (/** @type {Event} */ event) => {
      event.preventDefault();
      this.open(target);
    };
    return svg`<rect class="target ${kind} ${look}" role="button" aria-label=${label} tabindex=${isStop ? 0 : -1}
      aria-haspopup=${hasMenu ? "menu" : nothing} data-node=${only("node")} data-client=${only("client")}
      data-message=${only("message")} data-target="${kind} ${id}" x=${x} y=${y} width=${width} height=${height} rx=${box.isRound ? height / 2 : 10}
      @click=${open} @contextmenu=${hasMenu ? open : nothing} @focusin=${() => this.onFocus(target)}
      @keydown=${(/** @type {KeyboardEvent} */ event) => this.onKey(event, target)}>${kind === "break" ? svg`<title>${label}</title>` : nothing}</rect>`;
  }

  /** @param {Target} target */
  open({ kind, id, action }) {
    const { callbacks, moment } = this.stage;
    const beside = this.rectOf(id, kind) ?? new DOMRect();
    const at = { x: beside.right, y: beside.top, beside };
    if (kind === "node") callbacks.openNode(id);
    else if (kind === "client") callbacks.openClient(id, at);
    else if (kind === "site" && moment) callbacks.openSite?.(moment.sites[id], at);
    else if (kind === "message") this.stage.openMessage(id, at);
    else if (action) callbacks.act?.(action);
  }

  /** @param {Target} target */
  onFocus({ kind, id }) {
    this.stops[kind] = id;
    this.render();
    if (kind === "node") this.stage.callbacks.focusNode(id);
  }

  /** @param {KeyboardEvent} event @param {Target} target */
  onKey(event, target) {
    const { key, shiftKey } = event;
    if (this.clicked && (key === " " || key in MOVES)) return;
    const group = this.all.filter(({ kind }) => kind === target.kind);
    const place = group.findIndex(({ id }) => id === target.id);
    if (key in MOVES) this.focus(group[(place + MOVES[key] + group.length) % group.length].id, target.kind);
    else if (["Enter", " ", "ContextMenu"].includes(key) || (key === "F10" && shiftKey)) this.open(target);
    else if (target.kind === "message" && ["Delete", "Backspace"].includes(key))
      this.stage.callbacks.act?.({ do: "drop", message: target.id });
    else return;
    event.preventDefault();
    event.stopPropagation();
  }

  /** @param {number} id @param {Target["kind"]} kind */
  elementOf(id, kind) {
    return /** @type {SVGElement | null} */ (this.root.querySelector(`[data-target="${kind} ${id}"]`));
  }

  /** @param {number} id @param {Target["kind"]} [kind] */
  focus(id, kind = "node") {
    this.clicked = false;
    this.elementOf(id, kind)?.focus();
  }

  /** @param {number} id @param {Target["kind"]} [kind] */
  rectOf(id, kind = "node") {
    return this.elementOf(id, kind)?.getBoundingClientRect() ?? null;
  }
}
