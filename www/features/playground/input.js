// The picture of the cluster, and the menus of its nodes, clients, messages and links.

import { pausedClients } from "../../run/clients.js";
import { byId } from "../../lib/dom.js";
import { inMs } from "../../lib/format.js";
import { drawNow } from "../../lib/frames.js";
import { openMenu } from "../../lib/menu.js";
import { clientVerbs, linkVerbs, messageVerbs, nodeVerbs } from "../../run/controls/verbs.js";
import { withDialogs } from "./on-demand.js";
import { TIMELINE } from "../../run/picture/paint.js";
import { FLAG } from "../../run/frame.js";
import { StageInput } from "../../run/stage/input.js";
import {
  backToSending,
  clientHead,
  cornerOf,
  messageHead,
  nodeHead,
  showMenu,
} from "../../run/stage/menus.js";
import { Stage } from "../../run/stage/stage.js";
import { waitingWords } from "../../run/story/waiting.js";

/** @import { PlaygroundSession } from "../../run/session/playground.js" */
/** @typedef {import("../../lib/menu.js").MenuItem} MenuItem */
/** @typedef {import("../../run/controls/types").Intent} Intent */

const LISTED_MAX = 30;

/** @extends {StageInput<PlaygroundSession>} */
export class PlaygroundInput extends StageInput {
  /**
   * @param {() => PlaygroundSession} current
   * @param {{ redraw: () => void, inspector: import("./layout.js").PanelSwitch }} commands
   */
  constructor(current, { redraw, inspector }) {
    super(current, byId("picture"));
    this.redraw = redraw;
    this.inspector = inspector;
    /** @type {Stage} */
    this.stage = new Stage(byId("stage"), this);
  }

  /** @override @type {StageInput["perform"]} */
  perform(intent, at = this.listPlace) {
    if ("show" in intent) this.show(intent, at);
    const refusal = "show" in intent ? "" : super.perform(intent, at);
    // A button gets the focus, because a field would open a phone's keyboard.
    if ("card" in intent && intent.card === "new" && !refusal) this.focusCard("button");
    return refusal;
  }

  /** @param {Extract<Intent, { show: string }>} intent @param {Point} at */
  show({ show, id }, at) {
    if (show === "node") this.openNode(id);
    else if (show === "client") this.openClient(id, at);
    else if (show === "links") withDialogs((it) => it.openLinks(this.session, id));
    else if (show === "client links") withDialogs((it) => it.openClientLinks(this.session, id));
    else if (show === "waiting") this.openWaiting(id);
    else this.inspector.reveal();
  }

  /** What can be done to a node, the usual first. @param {number} id */
  nodeActions = (id) => this.items(nodeVerbs(id, this.session.menuContext));

  /** @param {MessageDetail} message @param {Point} [at] where its menu is open @returns {MenuItem[]} */
  messageActions = (message, at) => {
    const { id } = message;
    const show = () => (at ? this.openMessage(id, at) : this.session.selectMessage(id));
    return [...this.items(messageVerbs(message)), ...backToSending(this.session, message, show)];
  };

  /** What can be done to the whole cluster. @returns {MenuItem[]} */
  networkItems = () => {
    const joins = this.session.info.membership && !this.stage.drawing?.hasCards;
    return [
      ...this.items(linkVerbs(this.session.menuContext)),
      { label: "Messages in flight…", run: () => this.listMessages() },
      { label: "Cut links…", run: () => withDialogs((it) => it.openLinks(this.session)) },
      ...(joins ? this.items([{ id: "join", label: "Add a node", intent: { do: "join" } }]) : []),
    ];
  };

  /** @param {Action[]} actions */
  act(...actions) {
    return this.session.act(...actions);
  }

  /** @param {number} id */
  openNode(id) {
    this.session.pin(id);
    this.session.selectNode(id);
    showMenu(this.nodeHead(id), this.withInspect(this.nodeActions(id)));
  }

  /** @param {number} id */
  nodeHead(id) {
    const { player, view } = this.session;
    return nodeHead({ player, view, stage: this.stage }, id);
  }

  /** @param {MenuItem[]} items */
  withInspect(items) {
    const { isOpen, reveal } = this.inspector;
    return isOpen() ? items : [...items, { label: "Inspect", run: reveal }];
  }

  /** Shows a node's answer to "What are you waiting for?". @param {number} id */
  openWaiting(id) {
    const { moment, view } = this.session.menuContext;
    showMenu({ ...this.nodeHead(id), text: waitingWords(view, moment, id), isAnswer: true });
  }

  /** @param {number} id */
  focusNode(id) {
    this.session.pin(id);
    if (this.session.selection.node !== id) this.session.selectNode(id);
  }

  /** Focuses the selected node in the picture. */
  focusNodes() {
    this.drawPicture();
    this.stage.targets.focus(this.session.selection.node);
  }

  /** Draws the picture at once, in place of the timeline. */
  drawPicture() {
    if (this.session.picture === TIMELINE) this.session.toggleTimeline();
    this.redraw();
    drawNow();
  }

  /** @param {number} id @param {Point} at */
  openMessage(id, at) {
    this.session.selectMessage(id);
    const message = this.session.player.simulation.message(id);
    if (!message) return;
    const { view, moment } = this.session.menuContext;
    showMenu(
      { ...at, ...messageHead(message, view, moment) },
      this.withInspect(this.messageActions(message, at)),
    );
  }

  /** @param {number} client @param {Point} [at] */
  openClient(client, at = cornerOf(this.stage, client, "client")) {
    const context = this.session.menuContext;
    showMenu(
      { ...at, ...clientHead(client, context.moment, this.stage) },
      this.items(clientVerbs(client, context)),
    );
  }

  /**
   * Opens a long menu over the stage, for users who have no pointer or do not want to click what moves.
   * @template T
   * @param {string} title
   * @param {T[]} all
   * @param {(each: T, at: Point) => MenuItem} item
   */
  openList(title, all, item) {
    const at = this.listPlace;
    const many = all.length > LISTED_MAX ? `the first ${LISTED_MAX} of ${all.length}` : "";
    openMenu({
      ...at,
      title,
      text: all.length === 0 ? "This list is empty." : many,
      items: all.slice(0, LISTED_MAX).map((each) => item(each, at)),
    });
  }

  listClients() {
    const { player } = this.session;
    const paused = pausedClients(player.simulation.clients());
    const clients = Array.from({ length: player.frame().clients }, (_, client) => client);
    this.openList("Clients", clients, (client, at) => ({
      label: `Client ${client}…`,
      hint: paused.has(client) ? "paused" : "",
      run: () => this.openClient(client, at),
    }));
  }

  /** The messages in flight, the next to arrive first. */
  listMessages() {
    const { player } = this.session;
    const all = player.frame().everyFlight();
    all.sort((a, b) => (a.flags & FLAG.held ? 0 : a.due) - (b.flags & FLAG.held ? 0 : b.due));
    const name = (/** @type {number} */ end) => (end < 0 ? `client ${-end - 1}` : `${end}`);
    const kind = (/** @type {{ kind: number, id: number }} */ { kind: k, id }) =>
      k === -1 ? "request" : k === -2 ? "reply" : player.simulation.message(id).kind;
    this.openList("Messages in flight", all, (flight, at) => ({
      label: `${name(flight.from)} → ${name(flight.to)} ${kind(flight)}`,
      hint: flight.flags & FLAG.held ? "held" : inMs(flight.due),
      run: () => this.openMessage(flight.id, { x: at.x + 130, y: at.y + 40 }),
    }));
  }

  /** Opens the user's form, and focuses its first field. */
  focusRequest() {
    this.session.perform({ card: this.session.forms?.opened[0] ?? this.session.player.you });
    this.focusCard("input, textarea");
  }

  /** Focuses a control of the form that was opened last. @param {string} selector */
  focusCard(selector) {
    this.drawPicture();
    this.stage.controls.focus(`client ${this.session.forms?.opened[0]}`, selector);
  }
}
