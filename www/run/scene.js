// A scene shows a run anywhere on a page: headline, picture, and Back, Play and Next, without panels. The home page,
// comparisons, the hunt, the exercises and embedded runs use it.

import { Pause, Play, RotateCcw } from "lucide";
import { openDialog } from "../lib/dialog.js";
import { html, nothing, render } from "../lib/dom.js";
import { drawSoon } from "../lib/frames.js";
import { inMs } from "../lib/format.js";
import { icon } from "../lib/icons.js";
import { COMMON } from "../lib/keys.js";
import { Store } from "../lib/store.js";
import { setWords } from "../lib/terms.js";
import { ruleIndex } from "./links/place.js";
import { keptSpeed } from "./player/pace.js";
import { progressNotice } from "./panels/progress.js";
import { StepList } from "./panels/step-list.js";
import { TimeBar } from "./panels/time-bar.js";
import { drawSteps, drawTransport, nextMove } from "./panels/transport.js";
import { errorWords, notice } from "../lib/notices.js";
import { Session } from "./session/session.js";
import { Stage } from "./stage/stage.js";
import { scenarioOf } from "./story/director.js";
import { lessonsOf } from "./story/lessons.js";
import { TITLES } from "./catalog/titles.js";
import { loadProtocol } from "./catalog/views.js";
import { prepareRun, protocolInfo } from "../wasm/simulator.js";
import { actionsIn } from "./controls/forms.js";
import { entriesOf } from "./controls/press.js";
import { messageVerbs } from "./controls/verbs.js";
import { momentOf } from "./picture/moment.js";
import { backToSending, clientHead, itemsOf, messageHead, nodeHead, showMenu } from "./stage/menus.js";

/** The interval between updates of the controls during playback, in real milliseconds. */
const BAR_MS = 120;

/**
 * A scene's options and callbacks.
 * @typedef {object} SceneCallbacks
 * @property {(node: NodeSummary) => { label: string, danger?: boolean, run: () => void }[]} [actions] returns the
 *   entries of a node's menu
 * @property {(client: number) => import("../lib/menu.js").MenuItem[]} [clientActions] returns the entries of a client's menu
 * @property {import("./stage/input.js").StageInput} [input] gives the picture its controls, while the session can act
 * @property {boolean} [cuts] whether the user can partition the cluster and lose messages by dragging
 * @property {boolean} [moves] whether the scene has Back, Next and Restart
 * @property {boolean} [quiet] whether Next is a plain button, because the page has another dark one
 * @property {(realNow: number) => void} [tick] advances playback in place of the guide
 * @property {() => boolean} [isAtStep] whether the page is at a step that this run does not have itself
 * @property {(stop: import("./story/types").FreeStop) => void} [goToStop] replaces what a click on a line of the list does
 * @property {() => void} [followed] called after each frame
 * @property {() => void} [drawn] called after the picture was drawn
 * @property {() => unknown} [bar] returns a replacement for the playback controls
 * @property {() => void} [acted] called after an action was applied to the cluster
 * @property {() => unknown} [more] returns more content for the row of playback controls
 */

export class Scene {
  /** @param {HTMLElement} host @param {SceneCallbacks} [callbacks] */
  constructor(host, callbacks = {}) {
    this.host = host;
    this.callbacks = callbacks;
    host.classList.add("scene");
    render(
      html`<div class="scene-story" aria-live="polite">
          <p class="scene-headline"></p>
          <p class="scene-watch"></p>
          <button class="link scene-steps" aria-haspopup="dialog" @click=${() => this.openSteps()}>
            Steps
          </button>
        </div>
        <div class="stage scene-stage"></div>
        <div class="scene-bar"></div>`,
      host,
    );
    const [story, stage, bar] = /** @type {HTMLElement[]} */ ([...host.children]);
    this.headline = story.children[0];
    this.watch = story.children[1];
    const { goToStop = (stop) => this.session?.goToFoundStep(stop) } = callbacks;
    this.list = new StepList(story, () => /** @type {Director} */ (this.director), goToStop);
    this.bar = bar;
    /** That of the protocol which is shown. @type {Session | null} */
    this.session = null;
    /** Opens the run again as it was first opened. @type {() => unknown} */
    this.restart = () => {};
    /**
     * `picture`: "" lets the steps choose. `notes`: the page's own words beside parts of the picture, which it also outlines.
     * `wrong`: the parts that the page marks in red.
     */
    this.state = new Store(
      {
        picture: "",
        notes: /** @type {Record<string, string>} */ ({}),
        wrong: /** @type {string[]} */ ([]),
        presents: false,
      },
      () => this.player?.changed(),
    );
    this.timeBar = new TimeBar(document.createElement("div"), {
      seek: (ms) => this.session?.pauseAt(ms),
      redraw: () => this.redraw(),
    });
    /** The real time and the player's version at the last update of the controls. */
    this.writtenAt = 0;
    this.writtenVersion = -1;
    this.stage = new Stage(stage, {
      openNode: (id) => this.openNode(id),
      focusNode: () => {},
      openMessage: (id, at) => this.openMessage(id, at),
      openClient: (client, at) => this.openClient(client, at),
      act: callbacks.cuts ? (...actions) => this.act(...actions) && this.session?.play() : undefined,
      redraw: () => this.redraw(),
      perform: (intent, at) => callbacks.input?.perform(intent, at) ?? "",
      get desk() {
        return callbacks.input?.desk;
      },
      get openGesture() {
        return callbacks.input?.openGesture;
      },
    });
  }

  get player() {
    return this.session?.player ?? null;
  }

  get director() {
    return this.session?.director ?? null;
  }

  /**
   * Loads a scenario. Returns an error message, or "" on success.
   * @param {Scenario} scenario
   * @param {import("./session/session.js").OpenOptions} [how]
   * @returns {Promise<string>}
   */
  open(scenario, how) {
    return this.load(
      scenario,
      (session) => session.open(scenario, how),
      () => this.open(scenario, how),
    );
  }

  /**
   * Fetches what a scenario needs, and opens it in the session of its protocol.
   * @param {Scenario} scenario
   * @param {(session: Session) => string} open
   * @param {() => unknown} restart
   */
  async load(scenario, open, restart) {
    const { protocol = "" } = scenario;
    if (!Object.hasOwn(TITLES, protocol)) return `There is no protocol “${protocol}” here.`;
    try {
      await loadProtocol(protocol);
      await prepareRun(scenario);
    } catch (error) {
      return errorWords(error);
    }
    const session = this.session?.info.name === protocol ? this.session : this.turn(protocol);
    const error = open(session);
    if (error) return error;
    this.restart = restart;
    session.setSpeed(keptSpeed());
    return "";
  }

  /**
   * Loads a ready scenario with its steps, and pauses. Returns an error message, or "" on success.
   * @param {string} protocol
   * @param {string} name
   * @param {Partial<Pick<Route, "rule" | "step" | "at">>} [place] the default is the first step
   */
  async openLesson(protocol, name, place = {}) {
    const lessons = Object.hasOwn(TITLES, protocol) ? await lessonsOf(protocol) : [];
    const lesson = lessons.find((each) => each.name === name);
    if (!lesson) return `There is no scenario “${name}” of ${protocol} here.`;
    return this.showLesson(lesson, place);
  }

  /** The same for any lesson. @param {Lesson} lesson @param {Partial<Pick<Route, "rule" | "step" | "at">>} place @returns {Promise<string>} */
  showLesson(lesson, place) {
    const rule = ruleIndex(lesson, place.rule ?? null);
    const open = (/** @type {Session} */ session) => {
      const error = session.openLesson(lesson, rule);
      if (error) return error;
      session.pause();
      const missing = session.goToPlace(place);
      if (missing) notice(missing, { bad: true });
      return "";
    };
    return this.load(scenarioOf(lesson, rule), open, () => this.showLesson(lesson, { rule: place.rule }));
  }

  /** Switches to another protocol. @param {string} protocol must be loaded */
  turn(protocol) {
    this.session?.pause();
    return (this.session = new Session(protocolInfo(protocol), {
      onChange: () => this.redraw(),
      onJump: () => (this.writtenAt = 0),
      isInterrupted: this.stage.isInUse,
      onNotice: notice,
      onProgress: progressNotice(),
      onAct: () => this.callbacks.acted?.(),
      onTrouble: (kind, error) => {
        const words = kind === "budget" ? "The run has become too long. Start it again." : errorWords(error);
        notice(words, { bad: true });
      },
    }));
  }

  /** Frees the run's memory. */
  close() {
    this.session?.close();
    this.session = null;
  }

  /** Whether a run is loaded and visible. */
  get isSeen() {
    return this.session?.isLoaded === true && this.host.offsetParent !== null;
  }

  redraw() {
    drawSoon(this.draw);
  }

  /** @type {import("../lib/frames.js").Draw} */
  draw = (realNow) => {
    const { session } = this;
    if (!session || !this.isSeen || !session.tick(realNow, this.callbacks.tick)) return;
    const { player, director } = session;
    this.callbacks.followed?.();
    // The callback may have moved the player.
    player.frame();
    const isDue = realNow - this.writtenAt > BAR_MS || session.caption.isStep !== director.guide.index >= 0;
    if (session.updateCaption(realNow)) this.drawCaption(session);
    if (player.playing ? isDue : player.version !== this.writtenVersion) {
      [this.writtenAt, this.writtenVersion] = [realNow, player.version];
      render(this.callbacks.bar?.() ?? this.drawBar(session), this.bar);
    }
    if (this.timeBar.host.isConnected) this.timeBar.draw(session, realNow);
    const { picture, notes, wrong, presents } = this.state.now;
    const { mark, isStep } = session.caption;
    const own = {
      outline: [...(mark.outline ?? []), ...Object.keys(notes)],
      notes: { ...mark.notes, ...notes },
      wrong: [...(mark.wrong ?? []), ...wrong],
    };
    const hasDots = !isStep && !this.callbacks.isAtStep?.();
    this.stage.draw(director, { mark: { ...mark, ...own }, isStep, hasDots }, realNow, {
      picture: picture || director.picture,
      presents,
    });
    this.callbacks.drawn?.();
    if (player.playing || this.stage.isMoving) this.redraw();
  };

  /** Draws the headline and the sentence below it. @param {Session} session */
  drawCaption({ caption, player: { violationNow: past }, guide, view }) {
    // A scene has no line of properties, so its sentence names an earlier violation.
    const isPast = past && !caption.broken && !caption.isStep && guide.index < 0;
    const watch = isPast
      ? `✕ Earlier, at ${inMs(past.at_ms)}, this run violated the property “${past.invariant}”.`
      : (caption.reason ?? caption.watch);
    this.list.update(caption);
    this.watch.classList.toggle("is-reason", watch === caption.reason);
    setWords(this.headline, caption.headline, []);
    setWords(this.watch, watch, caption.isStep ? [] : view.terms);
    this.headline.classList.toggle("broken", caption.broken === true);
    this.watch.classList.toggle("broken", Boolean(isPast || caption.broken));
  }

  /** A scene has no room for a side column, so a dialog has the whole list. */
  async openSteps() {
    const session = /** @type {Session} */ (this.session);
    const { drawAllSteps } = await import("./panels/all-steps.js");
    openDialog("Steps", (close, redraw) => {
      const list = drawAllSteps(session, redraw, (stop) => {
        close();
        this.list.goTo(stop);
      });
      return html`<h1>Steps</h1>
        ${list}`;
    });
    document.querySelector("dialog [aria-current]")?.scrollIntoView({ block: "nearest" });
  }

  /** @param {Session} session */
  drawBar(session) {
    const { player, guide } = session;
    const { playing } = player;
    const more = this.callbacks.more?.() ?? nothing;
    if (this.callbacks.moves) {
      const back = { label: "Back", isPossible: guide.hasPrevious, run: () => session.step(-1) };
      const next = nextMove(guide, () => session.next());
      const steps = drawSteps(guide, (index) => session.goToStep(index));
      return html`<div class="transport">
          ${drawTransport(session, back, next, !this.callbacks.quiet)}
          <button aria-label="Start again" title="Start again" @click=${() => this.restart()}>
            ${icon(RotateCcw)}
          </button>
        </div>
        ${steps === nothing ? this.timeBar.host : html`<div class="steps-host">${steps}</div>`} ${more}`;
    }
    return html`<button class="scene-play" @click=${() => session.togglePlay()}>
        ${icon(playing ? Pause : Play)} ${playing ? "Pause" : "Play"}
      </button>
      ${this.timeBar.host} ${more}`;
  }

  /** Applies a gesture at the current time. Returns false if it was refused. @param {Action[]} actions */
  act(...actions) {
    return this.session?.isLoaded === true && this.session.act(...actions);
  }

  /**
   * The common faults of a node, for its menu. Each starts playback.
   * @param {NodeSummary} node
   */
  faultItems(node) {
    const menu = ["crash", "restart", "pause", "resume", "isolate"];
    return entriesOf({ menu }, node).map(({ label, action }) => ({
      label,
      danger: action.do === "crash",
      run: () => void (this.act(action) && this.session?.play()),
    }));
  }

  /** @param {number} id */
  openNode(id) {
    if (!this.session) return;
    const [{ player, view }, { stage }] = [this.session, this];
    showMenu(nodeHead({ player, view, stage }, id), this.callbacks.actions?.(player.frame().node(id)));
  }

  /** @param {number} id @param {{ x: number, y: number }} at */
  openMessage(id, at) {
    if (!this.session) return;
    const { player, view, caption } = this.session;
    const message = player.simulation.message(id);
    if (!message) return;
    const verbs = this.callbacks.actions ? messageVerbs(message) : [];
    const items = itemsOf(verbs, ({ intent }) => this.act(...(actionsIn(intent) ?? [])));
    const canGoBack = this.callbacks.actions && this.callbacks.moves;
    const back = canGoBack ? backToSending(this.session, message, () => this.openMessage(id, at)) : [];
    player.frame();
    showMenu({ ...at, ...messageHead(message, view, momentOf(player, caption)) }, [...items, ...back]);
  }

  /** @param {number} client @param {{ x: number, y: number }} at */
  openClient(client, at) {
    const { player, stage } = this;
    if (!player) return;
    player.frame();
    const { title, text } = clientHead(client, momentOf(player), stage);
    const waits = player.waiting.some((asked) => asked.client === client);
    const usual = waits ? "It is waiting for a response." : "It has no open request.";
    showMenu({ ...at, title, text: text || usual }, this.callbacks.clientActions?.(client));
  }
}

/** The keys of playback. A scene with Back and Next also follows a clicker. @param {Scene} scene @returns {import("../lib/keys.js").Command[]} */
export function timeKeys({ session, callbacks }) {
  if (!session?.player.sim) return [];
  const play = { ...COMMON.play, run: () => session.togglePlay() };
  if (!callbacks.moves) return [play];
  return [
    play,
    { ...COMMON.next, run: () => session.next(), when: () => session.guide.hasNext },
    { ...COMMON.previous, run: () => session.step(-1), when: () => session.guide.hasPrevious },
    { ...COMMON.on, run: () => session.stepEvent(1) },
    { ...COMMON.back, run: () => session.stepEvent(-1) },
  ];
}
