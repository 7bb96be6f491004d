// The page of a run: one state, the panels that are drawn from it, and the frame in which they are drawn.

import { momentAddress, withAndWithout } from "../links/address.js";
import { byId, dropClickFocus, html, render } from "../../lib/dom.js";
import { drawNow, drawSoon } from "../../lib/frames.js";
import { listenForKeys } from "../../lib/keys.js";
import { Store } from "../../lib/store.js";
import { TITLES } from "../titles.js";
import { readStored, watchOf } from "../counterexamples.js";
import { drawBranchName } from "../panels/branches.js";
import { drawClock } from "../panels/clock.js";
import { drawDialog } from "../../lib/dialog.js";
import { offerOtherDefault } from "../panels/earlier-default.js";
import { EventList } from "../panels/events.js";
import { drawFaces, drawPanelTabs, layOut } from "../panels/faces.js";
import { foldedNow, listenForFolds, markFolds } from "../panels/folds.js";
import { drawGallery, showLesson } from "../panels/gallery.js";
import { openHelp } from "../panels/help.js";
import { drawInspector } from "../panels/inspector.js";
import { errorWords, notice } from "../../lib/notices.js";
import { drawRecap } from "../panels/recap.js";
import { openSharing } from "../panels/sharing.js";
import { drawSpacetimeBar, drawSpacetimeLegend } from "../panels/spacetime-bar.js";
import { drawStageBar } from "../panels/stage-bar.js";
import { drawVerdict } from "../panels/verdict.js";
import { pageAddress, parseRoute, routeHash } from "../links/route.js";
import { openServedScenario } from "../links/served-file.js";
import { packRun, unpackRun } from "../links/share.js";
import { Flashes } from "../stage/flashes.js";
import { Stage } from "../stage/stage.js";
import { Timeline } from "../stage/timeline.js";
import { leftOut, loadProtocol, rulesOf } from "../views.js";
import { prepareRun } from "../../wasm/simulator.js";
import { tellStory } from "./beats.js";
import { commandsOf } from "./commands.js";
import { diagramData } from "./data.js";
import { RunNoReturn } from "./no-return.js";
import { openFailure, takeOver } from "./failure.js";
import { Callbacks } from "./callbacks.js";
import { openOptions } from "./options.js";
import { ProtocolState } from "./protocol.js";
import { SpacetimeFace } from "./spacetime.js";
import { bothWays, without } from "../story/rules.js";
import { openingOf } from "./story.js";

/** How often panels and the headline are drawn again while time goes on, in real milliseconds. */
const PANEL_MS = 220;
const STORY_MS = 120;
/** How many nodes a diagram shows of a large cluster, at least. */
const DIAGRAM_NODES = 12;
/** Below this width panels are tabs: as in www/run/page/narrow.css. */
const NARROW = "(max-width: 1100px)";

/**
 * What the picture is: the protocol's own diagram, the cluster as a ring, both, or the run as lines and arrows.
 * @typedef {"own" | "ring" | "both" | "time"} Face
 */

/** An empty selection: no message, no explained event and no keyboard cursor. */
const NOTHING = { message: -1, event: -1, cursor: -1 };

/** The selection and the page's layout. */
const INITIAL_STATE = {
  ...NOTHING,
  node: 0, // the node to show if nothing else is selected
  marked: 0, // that node, or the node of the selected event
  pinned: /** @type {"no" | "while up" | "always"} */ ("no"), // whether the inspector stays there, whatever the story does
  why: { event: -1, steps: 0 }, // the event of which more causes were asked for, and how many
  verb: "", // of the next request; empty for the first kind
  whom: "", // the next request is for: a node's number, or "" for any
  face: /** @type {Face} */ ("own"),
  faces: /** @type {Record<string, Face>} */ ({}), // of the protocols that were left
  faceBefore: /** @type {Face} */ ("both"), // the one that the space-time diagram has replaced
  follows: true, // whether the space-time diagram moves with time
  quiet: false, // whether it leaves out heartbeats
  diagram: /** @type {DiagramData["choices"]} */ ({}),
  tab: "inspect", // the panel that is seen where there is room for one
  events: false, // whether the list of events is open
  filter: { kind: "milestone", node: "", text: "" }, // which events it lists
  legend: false, // whether the legend of the space-time diagram is open
  folded: foldedNow(), // the panels that are folded away, with spaces between
  presents: false, // whether nothing is seen but the headline, the picture and what goes from one headline to the next
};
/** @typedef {typeof INITIAL_STATE} Shown */

/** What a panel shows, as things stand. @typedef {(run: RunPage) => unknown} Panel */

/** The panels, by where they stand. @type {[id: string, panel: Panel][]} */
const PANELS = [
  ["tabs", drawPanelTabs],
  ["faces", drawFaces],
  ["clock", drawClock],
  ["gallery", drawGallery],
  ["branch-name", drawBranchName],
  ["verdict", drawVerdict],
  ["recap", drawRecap],
  ["stage-bar", drawStageBar],
  ["inspector", drawInspector],
];

/** Those that are drawn only where they are seen. @type {[id: string, draw: (run: RunPage) => void][]} */
const LARGE_PANELS = [
  ["diagram", (run) => run.drawDiagram()],
  ["events", (run) => run.events.draw()],
  ["spacetime-legend", (run) => render(drawSpacetimeLegend(run), byId("spacetime-legend"))],
];

export class RunPage {
  /**
   * @param {string} protocol the one that opens first
   * @param {(protocol: string) => void} onTurn is called when another protocol is shown
   */
  constructor(protocol, onTurn) {
    const { branches, touched } = takeOver();
    this.onTurn = onTurn;
    /** Whether the user had changed the run in the address before the page reloaded. */
    this.workedOn = touched;
    this.state = new Store(INITIAL_STATE, () => {
      layOut(this.shown);
      markFolds(this.shown);
      this.hurry();
    });
    /** When the headline and the panels were drawn, and what they showed. */
    this.storyAt = this.panelsAt = 0;
    this.storyVersion = this.seen = -1;
    /** @type {Map<string, ProtocolState>} */
    this.protocolStates = new Map();
    this.current = this.stateOf(protocol);
    this.player.adopt(branches);
    this.callbacks = new Callbacks(this);
    this.stage = new Stage(byId("stage"), this.callbacks);
    this.flashes = new Flashes(byId("stamp"), this.stage.nodes);
    this.timeline = new Timeline(byId("timeline"), {
      seek: (ms) => this.player.seek(ms),
      show: (branch) => this.showBranch(branch),
      redraw: () => this.redraw(),
    });
    this.events = new EventList(byId("events"), this);
    this.face = new SpacetimeFace(this);
    this.doom = new RunNoReturn(this);
    this.commands = commandsOf(this);
    // Some diagrams are laid out by the room that they have.
    new ResizeObserver(() => this.player.changed()).observe(byId("diagram"));
    byId("diagram").addEventListener("click", dropClickFocus, true);
    listenForKeys(() => (this.isShown && this.player.sim ? this.commands : []));
    listenForFolds(this.state);
    render(
      html`<button @click=${() => openHelp(this)}>Help</button
        ><button @click=${() => openOptions(this)}>Options</button
        ><button @click=${() => openSharing(this)}>Share</button>`,
      byId("tools"),
    );
    this.settle();
  }

  get shown() {
    return this.state.now;
  }

  get info() {
    return this.current.info;
  }

  get view() {
    return this.current.view;
  }

  /** @deprecated Use `callbacks`. */
  get hands() {
    return this.callbacks;
  }

  /** @deprecated Use `current`. */
  get seat() {
    return this.current;
  }

  get player() {
    return this.current.player;
  }

  get lessons() {
    return this.current.lessons;
  }

  get lesson() {
    return this.current.lesson;
  }

  get event() {
    return this.shown.event;
  }

  /** The words for the rule that is left out of the protocol, if one is. */
  get leftOut() {
    const { mutant } = /** @type {ProtocolOptions} */ (this.player.scenario.options ?? {});
    return leftOut(this.view, mutant);
  }

  /** This run with and without the rule that it is about; nothing if there is no such rule. */
  get withAndWithoutRule() {
    const { player, current, leftOut: left } = this;
    if (left) return withAndWithout(player.scenario, left);
    const lesson = player.touched ? undefined : this.lessons.find(({ name }) => name === current.lesson);
    const rule = lesson?.rules[current.turned] ?? lesson?.rules.find(({ missing }) => missing);
    return lesson && rule && bothWays(lesson.scenario, rule);
  }

  /** Whether no other page is turned to. */
  get isShown() {
    return document.body.dataset.page === "run";
  }

  /** @param {string} protocol */
  stateOf(protocol) {
    const current = this.protocolStates.get(protocol) ?? new ProtocolState(protocol, this);
    this.protocolStates.set(protocol, current);
    return current;
  }

  /** Turns to a protocol, and to its run as it was left. @param {string} protocol */
  turn(protocol) {
    if (protocol === this.info.name) return;
    this.current.rest();
    this.state.set({ faces: { ...this.shown.faces, [this.info.name]: this.shown.face } });
    this.current = this.stateOf(protocol);
    this.settle();
  }

  /** Another protocol is shown from now on. */
  settle() {
    const face = this.shown.faces[this.info.name] ?? this.view.face ?? "own";
    const quiet = this.shown.quiet && this.view.heartbeats !== "";
    this.state.set({ ...NOTHING, node: 0, marked: 0, verb: "", whom: "", face, quiet });
    this.stage.turn(this.view, this.info.kinds);
    this.face.diagram.reset();
    this.onTurn(this.info.name);
    this.onJump();
    this.player.changed();
    drawSoon(showLesson);
  }

  // Opening runs.

  /**
   * Opens a ready scenario where it says: shortly before what it is about.
   * @param {string} name
   * @param {number} [turned] which of its rules is left out, or put back where it is missing
   */
  openLesson(name, turned = -1) {
    const lesson = this.lessons.find((each) => each.name === name);
    if (!lesson) {
      notice(`There is no scenario “${name}” here. Choose one from the list of scenarios.`, {
        bad: true,
        stays: true,
      });
      history.replaceState(null, "", routeHash(this.info.name));
      this.openFirst();
      return;
    }
    const scenario = turned < 0 ? lesson.scenario : without(lesson.scenario, lesson.rules[turned]);
    if (this.open(scenario, { at_ms: openingOf(scenario), lesson: name, turned })) return;
    this.player.play();
    // Where panels are tabs, the stage may be out of sight.
    if (matchMedia(NARROW).matches) scrollTo(0, 0);
  }

  /** Opens the first ready scenario where nothing else is open. */
  openFirst() {
    const [first] = this.lessons;
    if (!this.player.sim && first) this.openLesson(first.name);
  }

  /**
   * Opens the stored run that shows what a rule is for.
   * @param {string} mutant the rule that is left out in it
   * @param {() => boolean} isLeft whether another page or protocol has been turned to
   */
  async openStored(mutant, isLeft) {
    const { title, protocol } = this.view;
    const known = mutant !== "" && rulesOf(this.view).some(([key]) => key === mutant);
    const stored = known ? await readStored(protocol, mutant).catch(() => null) : null;
    if (isLeft()) return;
    const wrong = stored
      ? this.open({ ...stored, watch: watchOf(stored.about ?? "") }, { ahead_ms: stored.until_ms })
      : known
        ? `The run that is stored for “${mutant}” cannot be fetched.`
        : `${title} has no rule “${mutant}” to break.`;
    if (!wrong) return this.player.play();
    notice(wrong, { bad: true, stays: true });
    this.openFirst();
  }

  /**
   * Fetches what a scenario needs that is not there yet. Answers what went wrong, or nothing.
   * @param {Scenario | null} scenario as it came, from anywhere
   */
  async fetchRuns(scenario) {
    const { protocol = "" } = scenario ?? {};
    if (!Object.hasOwn(TITLES, protocol)) return "";
    const { page } = parseRoute(location.hash);
    try {
      await loadProtocol(protocol);
    } catch (error) {
      return `The simulator for ${TITLES[protocol]} cannot be fetched. ${errorWords(error)}`;
    }
    const wrong = await prepareRun(scenario ?? {}).then(() => "", errorWords);
    const isLeft = ![page, protocol].includes(parseRoute(location.hash).page);
    return wrong || (isLeft ? "The scenario was not opened, because you went to another page." : "");
  }

  /**
   * Puts a scenario on the stage, whose protocol has been fetched. Answers what is wrong with it, or nothing.
   * @param {Scenario} scenario
   * @param {{ at_ms?: number, position?: number, lesson?: string | null, turned?: number, keep?: boolean, ahead_ms?: number }} [how]
   * @returns {string}
   */
  open(scenario, { lesson = null, turned = -1, ...how } = {}) {
    const { protocol = this.info.name } = scenario;
    if (protocol !== this.info.name && Object.hasOwn(TITLES, protocol)) {
      this.turn(protocol);
      this.current.read.catch((error) => notice(errorWords(error), { bad: true }));
      history.replaceState(null, "", routeHash(protocol));
    }
    try {
      const { exact } = this.player.load(scenario, how);
      const reopen = (/** @type {Scenario[]} */ [other]) => void this.open(other, how);
      if (!offerOtherDefault([{ ...scenario, protocol }], how.at_ms ?? 0, reopen) && !exact)
        notice(
          `This version of Synod does not replay the link as it was: event ${how.position} is not at ${how.at_ms} ms here. What you see may differ from what was shared.`,
          { bad: true, stays: true },
        );
    } catch (error) {
      if (this.player.dead) this.onTrouble("panic", error);
      return errorWords(error);
    }
    Object.assign(this.current, {
      lesson,
      turned,
      opens: true,
      opening: "",
      movedOnAt: Infinity,
      newsAt: 0,
      writtenAt: 0,
    });
    this.state.set({ pinned: "no" });
    this.inspectNode(this.shown.node);
    // A link to this scenario may say more.
    const shown = parseRoute(location.hash);
    if (lesson && (shown.lesson !== lesson || shown.page !== this.info.name))
      history.replaceState(null, "", routeHash(this.info.name, { lesson }));
    drawSoon(showLesson);
    return "";
  }

  /**
   * Opens what the address says, whose protocol has been fetched. Answers what is wrong with the run that it holds, and leaves
   * what was shown as it was; or nothing.
   * @param {Route} route
   */
  async go(route) {
    const { page, run, lesson, counterexample, at } = route;
    this.turn(Object.hasOwn(TITLES, page) ? page : this.info.name);
    // What has changed while another page was shown was not drawn.
    this.redraw();
    const { current } = this;
    const { hash } = location;
    // While something is on its way, another protocol or page may have been turned to.
    const isLeft = () => current !== this.current || !this.isShown || location.hash !== hash;
    await current.read;
    if (isLeft()) return;
    if (route.file !== null) return openServedScenario(this, route.file, isLeft);
    if (run === null && lesson === null && counterexample === null && this.player.sim)
      return current.resume();
    if (counterexample !== null) return this.openStored(counterexample, isLeft);
    if (run !== null) return this.openShared(run, isLeft);
    this.openLesson(lesson ?? this.lessons[0]?.name ?? "");
    if (at === null || this.lesson !== lesson) return;
    this.player.pause();
    this.player.seek(Number(at));
  }

  /**
   * Opens the run of a link where the link says. Answers what is wrong with it, or nothing; throws where it is damaged.
   * @param {string} packed
   * @param {() => boolean} isLeft
   */
  async openShared(packed, isLeft) {
    const { scenario, now_ms: at_ms, position, ahead_ms } = await unpackRun(packed);
    const missing = await this.fetchRuns(scenario);
    if (isLeft()) return "";
    if (missing) return missing;
    const wrong = this.open(scenario, { at_ms, position, ahead_ms });
    if (wrong) return `The run of this link cannot be played here. ${wrong}`;
    this.player.branch.touched = this.workedOn;
    this.workedOn = false;
    if (position === 0 && at_ms === 0) this.player.play();
    else this.player.pause();
    return "";
  }

  /** The address of this very event of this run, or of another branch at its end. */
  async link(branch = this.player.branch) {
    const { player } = this;
    const place =
      branch.id === player.current
        ? player.moment
        : player.atEnd(branch.id, ({ position, now_ms }) => ({ position, now_ms }));
    // What to watch for was said of the run as it was before a hand acted.
    const { watch: _, open_ms: __, ...rest } = branch.scenario;
    const run = await packRun({ ...place, scenario: branch.touched ? rest : branch.scenario });
    return `${pageAddress()}${routeHash(this.info.name, { run })}`;
  }

  /** Goes to where the clients' history is drawn, as far as the run is shown. */
  async openHistory() {
    const address = await momentAddress(this.player, "histories");
    // The way back is to the run as it stands, not to the opening of a ready scenario.
    history.replaceState(null, "", routeHash(this.info.name));
    location.hash = address;
  }

  /** @param {number} id whether it can be shown */
  showBranch(id) {
    const done = this.callbacks.attempt(() => this.player.show(id));
    if (done) this.inspectNode(this.shown.node);
    return done;
  }

  // Drawing.

  redraw() {
    drawSoon(this.draw);
  }

  /** Draws the headline and all panels in the next frame, also while time goes on. */
  hurry() {
    this.storyAt = this.panelsAt = 0;
    this.player.changed();
  }

  /** Draws them at once, for code that has to go on with what is in them. */
  drawPanelsNow() {
    this.hurry();
    drawNow();
  }

  /** @type {import("../../lib/frames.js").Draw} */
  draw = (realNow) => {
    const { player, stage, face, shown } = this;
    if (!player.sim || player.dead || !this.isShown) return;
    // The opening is shown before any time passes, or playback could skip its lead-in.
    const frame = this.current.opens ? player.frame() : player.tick(realNow);
    if (player.dead) return;
    player.judge(realNow);
    this.doom.follow();
    const isSteady = player.playing && realNow - this.panelsAt <= PANEL_MS;
    // The timeline measures its room. After the stage has changed, that would lay the page out twice in each frame.
    if (!isSteady || this.timeline.hasMoved(player.now)) this.timeline.draw(player, this.doom.doom);
    if (face.isShown) face.draw();
    else if (shown.face !== "own") {
      stage.clientCuts = this.callbacks.clientCuts;
      stage.draw(frame, realNow, shown, (id) => player.simulation.node(id), isSteady);
    }
    this.flashes.follow(player);
    if (player.playing || (stage.isMoving && shown.face !== "own" && !face.isShown)) this.redraw();
    const { version, playing } = player;
    // Update the headline more often during fast-forward.
    const pace = Math.max(1, player.fastForward / 3);
    if (playing ? (realNow - this.storyAt) * pace > STORY_MS : version !== this.storyVersion) {
      [this.storyAt, this.storyVersion] = [realNow, version];
      tellStory(this);
    }
    if (playing ? realNow - this.panelsAt > PANEL_MS : version !== this.seen) {
      [this.panelsAt, this.seen] = [realNow, version];
      this.drawPanels();
    }
    const now = document.getElementById("now");
    if (now) now.textContent = `${player.now.toFixed(1)} ms`;
    if (face.isShown) render(drawSpacetimeBar(this), byId("spacetime-bar"));
  };

  drawPanels() {
    this.stage.nodes.markStill(this.callbacks.pausedClients);
    // What is seen is asked first: to ask in between would lay the page out each time.
    const seen = LARGE_PANELS.filter(([id]) => byId(id).offsetParent !== null);
    for (const [id, panel] of PANELS) render(panel(this), byId(id));
    for (const [, draw] of seen) draw(this);
    drawDialog();
  }

  /** Draws the protocol's own diagram alone. */
  drawDiagram() {
    const { player, view, callbacks, shown } = this;
    if (player.dead) return;
    // In a large cluster, show the first nodes, the notable ones and the selected one.
    const most = view.diagramNodes ?? DIAGRAM_NODES;
    const data = diagramData(
      player,
      this.state,
      {
        act: (action) => callbacks.act(action),
        go: (id) => this.openEvent(id),
        openClient: (client, at) => callbacks.openClient(client, at),
      },
      (node) => node.id < most || node.id === shown.marked || view.node(node).ring === "double",
    );
    view.diagram(byId("diagram"), data);
  }

  // Selection.

  /** Switches to another picture, until the user changes the protocol. @param {Face} face */
  show(face) {
    this.state.set({ face });
  }

  /** @param {string} tab the panel that is seen where there is room for one */
  showTab(tab) {
    this.state.set({ tab });
  }

  /** @param {number} id */
  isDown(id) {
    return this.player.frameReader.everyNode()[id]?.status === "crashed";
  }

  /** Keeps the inspector on the node that the user has chosen, until that node crashes. @param {number} id */
  pin(id) {
    this.state.set({ pinned: this.isDown(id) ? "always" : "while up" });
  }

  /** @param {number} node */
  inspectNode(node) {
    this.state.set({ ...NOTHING, node, marked: node });
  }

  /** @param {number} message */
  inspectMessage(message) {
    this.state.set({ ...NOTHING, message, marked: this.shown.node });
  }

  /** @param {number} id goes to just after this event, and explains it */
  openEvent(id) {
    const { player } = this;
    player.seekEvent(id);
    const [event] = player.guard(() => player.simulation.trace(id, id + 1)) ?? [];
    this.state.set({ ...NOTHING, event: id, cursor: id, marked: event?.node ?? this.shown.node });
    if (!matchMedia(NARROW).matches) return;
    this.showTab("inspect");
    this.drawPanelsNow();
    byId("inspector").scrollIntoView();
  }

  /** @param {boolean} [open] whether the list of events is to be seen; left out, the other way */
  toggleEvents(open) {
    const narrow = matchMedia(NARROW).matches;
    const events = open ?? (narrow || !this.shown.events);
    this.state.set(narrow ? { tab: events ? "events" : "inspect" } : { events });
    if (!events) return;
    this.drawPanelsNow();
    this.events.focus();
  }

  // What the player tells.

  onChange() {
    this.redraw();
  }

  onJump() {
    this.flashes.jump();
    this.stage.jump();
    this.storyAt = this.panelsAt = 0;
  }

  /** @param {string} name */
  onForgotten(name) {
    notice(`The list of branches is full. Synod has removed the oldest, “${name}”.`);
  }

  /** @param {"budget" | "panic" | "refused"} kind @param {unknown} error */
  onTrouble(kind, error) {
    const { expected, message } = /** @type {{ expected?: string, message?: string }} */ (error ?? {});
    if (kind === "budget") {
      const most = String(expected ?? "no more").replace(/\d+/, (count) =>
        Number(count).toLocaleString("en"),
      );
      notice(`The run has reached its limit: it can have ${most}. Go back, or start again.`, { bad: true });
    } else if (kind === "panic") {
      openFailure(this.player, String(message ?? error));
    } else {
      notice(errorWords(error), { bad: true });
    }
  }
}
