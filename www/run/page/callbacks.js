// What the user does to the cluster: menus on nodes and messages, cuts, requests.

import { clientClock, clientCuts, pausedClients } from "../clients.js";
import { byId } from "../../lib/dom.js";
import { inMs, nodesListed } from "../../lib/format.js";
import { openMenu } from "../../lib/menu.js";
import { openClientLinks } from "../panels/client-links.js";
import { openConduct } from "../panels/conduct.js";
import { openLinks } from "../panels/links.js";
import { refusalWords, notice } from "../../lib/notices.js";
import { FLAG } from "../stage/frame.js";
import { messageMenu, nodeMenu } from "./data.js";

/** @typedef {{ label: string, danger?: boolean, run: () => void }} MenuAction */

const DELAY_MS = 20;
const SKEW_MS = 100;
/** How fast or slow a client's clock can be made, in parts per million. */
const DRIFT_PPM = 500_000;
const LISTED_MAX = 30;

export class Callbacks {
  /** @param {RunPage} page */
  constructor(page) {
    this.page = page;
  }

  get player() {
    return this.page.player;
  }

  /** What was done so far and will be, in the order of time. */
  get script() {
    return this.player.scenario.script ?? [];
  }

  /** Whether messages wait for a hand: as the scenario began, or as was last said since. */
  get manual() {
    const { scenario, now } = this.player;
    const said = this.script.findLast((entry) => entry.do === "manual" && entry.at_ms <= now);
    return said?.do === "manual" ? said.on : scenario.network?.manual === true;
  }

  get pausedClients() {
    return pausedClients(this.script, this.player.now);
  }

  get clientCuts() {
    return clientCuts(this.script, this.player.now);
  }

  /** Does something now, and says so where it is impossible. @param {Action} action */
  act(action) {
    return this.attempt(() => {
      const { cut } = this.player.apply(action);
      if (cut) notice("You changed the past. The old run is kept as a branch.");
      // What was to come there is no more.
      if (cut && this.page.shown.cursor >= this.player.position) this.page.state.set({ cursor: -1 });
    });
  }

  /** @param {() => void} work @returns {boolean} whether it was done */
  attempt(work) {
    try {
      work();
      return true;
    } catch (error) {
      if (this.player.dead) this.page.onTrouble("panic", error);
      else notice(refusalWords(error), { bad: true });
      return false;
    }
  }

  /** @param {string} label @param {Action} action @param {boolean} [danger] @returns {MenuAction} */
  action(label, action, danger = false) {
    return { label, danger, run: () => void this.act(action) };
  }

  /** What can be done to a node, most wanted first. @param {NodeSummary} node @returns {MenuAction[]} */
  nodeActions(node) {
    const { id, status } = node;
    const { view, info } = this.page;
    const [up, down] = [status === "up", status === "crashed"];
    const learners = info.learners && up;
    const isCutOff = this.cutFrom(id).size > 0;
    const own = view.actions.map(({ label, when, action }) => {
      const made = when(node) && action(node);
      return made && this.action(label, made);
    });
    const actions = [
      down && this.action("Restart", { do: "restart", node: id }),
      !down && this.action("Crash", { do: "crash", node: id }, true),
      up && this.action("Pause", { do: "pause", node: id }),
      status === "paused" && this.action("Resume", { do: "resume", node: id }),
      isCutOff
        ? { label: "Reconnect", run: () => this.reconnect(id) }
        : this.action("Isolate", { do: "isolate", node: id }),
      this.player.frameReader.nodes > 1 && { label: "Cut its links…", run: () => this.openLinks(id) },
      up && this.action("Trigger its timeout", { do: "timeout", node: id }),
      up && view.requests && { label: "Send a request…", run: () => this.focusRequest(id) },
      ...own,
      learners && node.role === "leader" && this.action("Add a learner", { do: "join", learner: true }),
      learners &&
        node.role === "learner" &&
        this.action("Give it a vote", { do: "request", op: { add: id } }),
      info.conducts.length > 0 && {
        label: "Let it misbehave…",
        danger: true,
        run: () => this.openConduct(id),
      },
      !down && this.action(`Set its clock ${SKEW_MS} ms ahead`, { do: "skew", node: id, ahead_ms: SKEW_MS }),
      info.membership && this.action("Ask it to leave", { do: "leave", node: id }),
      info.membership && down && this.action("Remove it permanently", { do: "remove", node: id }, true),
      this.action(down ? "Lose its disk" : "Crash and lose its disk", { do: "disk_loss", node: id }, true),
    ];
    return actions.filter((action) => !!action);
  }

  /** What can be done to a client. @param {number} client @returns {MenuAction[]} */
  clientActions(client) {
    const { pace } = clientClock(this.script, client, this.player.now);
    const skew = (/** @type {string} */ label, /** @type {{ drift_ppm: number, ahead_ms?: number }} */ how) =>
      this.action(label, { do: "skew_client", client, ...how });
    const drift_ppm = Math.round((pace - 1) * 1_000_000);
    const actions = [
      this.pausedClients.has(client)
        ? this.action("Resume", { do: "resume_client", client })
        : this.action("Pause", { do: "pause_client", client }),
      this.clientCuts.has(client) && this.action("Reconnect", { do: "mend_client", client }),
      { label: "Cut its links…", run: () => openClientLinks(this.page, client) },
      pace >= 1 && skew("Run its clock 50% slower", { drift_ppm: -DRIFT_PPM }),
      pace <= 1 && skew("Run its clock 50% faster", { drift_ppm: DRIFT_PPM }),
      pace !== 1 && skew("Run its clock at normal speed", { drift_ppm: 0 }),
      skew(`Set its clock ${SKEW_MS} ms ahead`, { ahead_ms: SKEW_MS, drift_ppm }),
    ];
    return actions.filter((action) => !!action);
  }

  /** @param {MessageDetail} message @returns {MenuAction[]} */
  messageActions({ id, fate, from, to }) {
    if (fate !== "flying" && fate !== "waiting") return [];
    const actions = [
      this.action("Deliver now", { do: "deliver", message: id }),
      this.action("Drop", { do: "drop", message: id }),
    ];
    if (fate === "flying")
      actions.push(this.action(`Delay by ${DELAY_MS} ms`, { do: "delay", message: id, by_ms: DELAY_MS }));
    if (from.node != null && to.node != null)
      actions.push(this.action("Duplicate", { do: "duplicate", message: id }));
    return actions;
  }

  // The stage calls these.

  redraw() {
    this.page.redraw();
  }

  hold() {
    this.player.pause();
  }

  /** @param {number} id */
  openNode(id) {
    const { page } = this;
    page.pin(id);
    page.inspectNode(id);
    const inspect = { label: "Inspect", run: () => page.reveal("inspect") };
    const actions = this.nodeActions(this.player.frame().node(id));
    openMenu({
      ...nodeMenu(page, id),
      items: page.isOpen("inspect") ? actions : [...actions.slice(0, 1), inspect, ...actions.slice(1)],
    });
  }

  /** @param {number} id */
  focusNode(id) {
    this.page.pin(id);
    if (this.page.shown.node !== id) this.page.inspectNode(id);
  }

  /** Focuses the selected node in the picture. */
  focusNodes() {
    const { page } = this;
    if (page.face.isShown) page.face.turn();
    page.drawPanelsNow();
    page.stage.targets.focus(page.shown.node);
  }

  /** @param {number} id @param {Point} at */
  openMessage(id, at) {
    this.player.pause();
    this.page.inspectMessage(id);
    const message = this.player.simulation.message(id);
    if (!message) return;
    openMenu({
      ...at,
      ...messageMenu(message),
      items: [{ label: "Inspect", run: () => this.page.reveal("inspect") }, ...this.messageActions(message)],
    });
  }

  /** @param {number} client @param {Point} at */
  openClient(client, at) {
    const { pace } = clientClock(this.script, client, this.player.now);
    const does = this.pausedClients.has(client) ? "paused" : "";
    const clock = pace === 1 ? "" : `its clock is ${pace > 1 ? "fast" : "slow"}`;
    const lost = this.clientCuts.get(client);
    openMenu({
      ...at,
      title: `Client ${client}`,
      text: [does, lost && `cut off from ${nodesListed(lost)}`, clock].filter(Boolean).join("; "),
      items: this.clientActions(client),
    });
  }

  /**
   * A menu of many over the stage, for those who do not click on what moves, or have no pointer.
   * @template T
   * @param {string} title
   * @param {T[]} all
   * @param {(each: T, at: Point) => import("../../lib/menu.js").MenuItem} item
   */
  openList(title, all, item) {
    const { left, width, top } = byId("picture").getBoundingClientRect();
    const at = { x: left + width / 2 - 130, y: top + 20 };
    const many = all.length > LISTED_MAX ? `the first ${LISTED_MAX} of ${all.length}` : "";
    openMenu({
      ...at,
      title,
      text: all.length === 0 ? "There are none." : many,
      items: all.slice(0, LISTED_MAX).map((each) => item(each, at)),
    });
  }

  listClients() {
    const still = this.pausedClients;
    const clients = Array.from({ length: this.player.frame().clients }, (_, client) => client);
    this.openList("Clients", clients, (client, at) => ({
      label: `Client ${client}…`,
      hint: still.has(client) ? "paused" : "",
      run: () => this.openClient(client, at),
    }));
  }

  /** The messages in flight, the next to arrive first. */
  listMessages() {
    this.player.pause();
    const frame = this.player.frame();
    const all = frame.everyFlight();
    all.sort((a, b) => (a.flags & FLAG.held ? 0 : a.due) - (b.flags & FLAG.held ? 0 : b.due));
    const name = (/** @type {number} */ end) => (end < 0 ? `client ${-end - 1}` : `${end}`);
    const kind = (/** @type {{ kind: number, id: number }} */ { kind: k, id }) =>
      k === -1 ? "request" : k === -2 ? "reply" : this.player.simulation.message(id).kind;
    this.openList("Messages in flight", all, (flight, at) => ({
      label: `${name(flight.from)} → ${name(flight.to)} ${kind(flight)}`,
      hint: flight.flags & FLAG.held ? "waiting" : inMs(flight.due),
      run: () => this.openMessage(flight.id, { x: at.x + 130, y: at.y + 40 }),
    }));
  }

  /** @param {[number[], number[]]} groups */
  cut(groups) {
    this.act({ do: "partition", groups });
  }

  /** @param {number} id shows the ways in which a node can misbehave */
  openConduct(id) {
    this.page.inspectNode(id);
    this.page.reveal("inspect");
    openConduct();
  }

  // Links.

  /** The nodes to or from which a node's link is cut. @param {number} id */
  cutFrom(id) {
    const cuts = this.player.frameReader.everyCut().filter((cut) => cut.includes(id));
    return new Set(cuts.map(([from, to]) => (from === id ? to : from)));
  }

  /** @param {number} id mends the links of one node */
  reconnect(id) {
    for (const other of this.cutFrom(id)) if (!this.act({ do: "mend", from: id, to: other })) return;
  }

  /** @param {number} [from] the node whose links the dialog shows first */
  openLinks(from = this.page.shown.node) {
    openLinks(this.page, from);
  }

  toggleManual() {
    this.act({ do: "manual", on: !this.manual });
  }

  // Requests.

  /** @param {number} [node] */
  focusRequest(node) {
    if (node !== undefined) this.page.state.set({ whom: String(node) });
    this.page.reveal("act");
    /** @type {HTMLElement | null} */ (document.querySelector("#request select"))?.focus();
  }

  /**
   * @param {unknown} op
   * @param {number | null} node
   * @param {number | null} [client] who asks, if not any free client
   */
  request(op, node, client = null) {
    const caution = this.page.view.caution?.(op, this.player.scenario);
    if (caution) notice(caution);
    this.act({ do: "request", node: node ?? undefined, client: client ?? undefined, op });
  }
}
