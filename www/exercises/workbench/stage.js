// The stage of the workbench: a scene that plays the runs of checks, and tells the editor which moment it shows.

import { drawSoon, drawWithin } from "../../lib/frames.js";
import { listenForKeys } from "../../lib/keys.js";
import { once } from "../../lib/once.js";
import { programsOf } from "../code/options.js";
import { trustCode } from "../sandbox/trust.js";
import { routeHash, withFields } from "../../run/links/route.js";
import { packRun } from "../../run/links/share.js";
import { TIMELINE, pictureName } from "../../run/picture/paint.js";
import { entriesOf } from "../../run/controls/press.js";
import { SceneTimeline } from "../../run/scene/scene-timeline.js";
import { STEADY } from "../../run/player/pace.js";
import { clamp } from "../../run/picture/geometry.js";
import { Scene, timeKeys } from "../../run/scene.js";
import { stopsOf, storyOf } from "./failure-stops.js";
import { SAME_MS } from "./lead-up.js";
import { actingNode, isStep } from "./walk/steps.js";

/** @import { CodeScenario } from "../engine.js" */

/** How often the editor and the panels follow the run, in milliseconds. */
const UPDATE_MS = 150;
/**
 * The stage plays a run from BEFORE_MS before its first entry to AFTER_MS after its failure, in virtual milliseconds.
 */
const BEFORE_MS = 5;
const AFTER_MS = 50;
/** A preview stands this long after the first entry, while a request is on its way, in virtual milliseconds. */
const PREVIEW_MS = 2;
/** The intended playing time, in real milliseconds. */
const PLAYS_MS = 15_000;
/** In a faster run, messages cross the stage too quickly to be seen. */
const SPEED_MAX = 1 / 15;
/** The entries of a node's menu. */
const MENU = { menu: ["crash", "restart", "pause", "resume", "isolate"] };

export class Stage {
  /**
   * @param {() => HTMLElement} findHost returns the scene's element, when a run is shown for the first time
   * @param {(player: Player) => void} onMoment called when the stage shows another moment, and when playback starts or pauses
   */
  constructor(findHost, onMoment) {
    this.open = once(async () => this.mount(findHost()));
    this.onMoment = onMoment;
    /** @type {Scene | null} */
    this.scene = null;
    /** @type {SceneTimeline | null} */
    this.timeline = null;
    /** Counts the runs that have been loaded. */
    this.loads = 0;
    /** Identifies the moment that `onMoment` has seen last, and the one at which a preview stands. */
    this.seen = this.previewed = "";
    /** The line of the failure, and the index of its stop. @type {number | undefined} */
    this.line = undefined;
    this.isNoticed = false;
    this.failedAt = -1;
    /** The node whose step `goTo` has shown, and where. @type {{ node: number | null, place: string }} */
    this.chosen = { node: null, place: "" };
    /** The scene's session, once it has a run. @type {import("../../run/session/session.js").Session | null} */
    this.session = null;
    /** Runs load one at a time, so that a slow one cannot replace a later one. @type {Promise<unknown>} */
    this.loading = Promise.resolve();
  }

  /** @param {HTMLElement} host */
  mount(host) {
    /** @type {Scene} */
    const scene = new Scene(host, {
      moves: true,
      quiet: true,
      cuts: true,
      actions: (node) =>
        entriesOf(MENU, node).map(({ label, action }) => ({ label, run: () => void scene.act(action) })),
      drawn: () => this.follow(),
    });
    listenForKeys(() => (scene.isSeen && host.contains(document.activeElement) ? timeKeys(scene) : []));
    this.timeline = new SceneTimeline(scene);
    return (this.scene = scene);
  }

  /** Called after each frame of the scene. */
  follow() {
    if (this.picture === TIMELINE) this.timeline?.draw();
    if (this.player?.playing) drawWithin(this.report, UPDATE_MS);
    else drawSoon(this.report);
  }

  report = () => {
    const { player } = this;
    if (!player?.sim || `${this.moment} ${player.playing}` === this.seen) return;
    this.seen = `${this.moment} ${player.playing}`;
    this.onMoment(player);
  };

  /** The name of the picture that is shown, or "" without a run. */
  get picture() {
    const { director, scene } = this;
    if (!director || !scene) return "";
    const { picture } = scene.state.now;
    return picture === TIMELINE
      ? picture
      : pictureName(director.view, director.player.scenario.options, picture);
  }

  /** Whether another page has made the browser forget the states of the run's nodes. */
  get isForgotten() {
    return this.player?.sim?.isForgotten === true;
  }

  close() {
    this.scene?.close();
    this.session = null;
  }

  get director() {
    return this.session?.director ?? null;
  }

  get player() {
    return this.session?.player ?? null;
  }

  /** The line of the failure, while the stage shows its stop. */
  get wrongLine() {
    return this.director?.guide.index === this.failedAt ? this.line : undefined;
  }

  /** Whether the run has a failure, and the stage shows another moment of it. */
  get isAwayFromFailure() {
    const { director, failedAt } = this;
    return failedAt >= 0 && director?.isOnTour === true && director.guide.index !== failedAt;
  }

  goToFailure() {
    if (this.isAwayFromFailure) this.session?.goToStep(this.failedAt);
  }

  get place() {
    return `${this.loads} ${this.player?.current} ${this.player?.position}`;
  }

  get moment() {
    return `${this.place} ${this.wrongLine} ${this.chosen.node}`;
  }

  /** The node whose step the stage shows. All nodes start at one place, so the place alone cannot always tell. */
  get acting() {
    const { player, chosen } = this;
    return chosen.place === this.place ? chosen.node : player && actingNode(player.simulation);
  }

  /** Pauses at the step of a node. @param {number} event of that step @param {number} node */
  goTo(event, node) {
    this.session?.selectEvent(event);
    this.chosen = { node, place: this.place };
  }

  /** Pauses at the step in which a line ran. @param {{ node: number, at_ms: number, line: number }} place */
  goToPlace({ node, at_ms, line }) {
    const simulation = this.player?.simulation;
    const isThen = (/** @type {TraceEvent} */ it) => it.node === node && Math.abs(it.at_ms - at_ms) < SAME_MS;
    // A node can take several steps at one time.
    for (const { id } of simulation?.trace(0, simulation.length).filter((it) => isStep(it) && isThen(it)) ??
      []) {
      this.goTo(id, node);
      if (this.linesThatRan.includes(line)) return;
    }
  }

  /** The lines that ran at the last step. A test node runs other code, and a preview marks nothing yet. @returns {number[]} */
  get linesThatRan() {
    if (!this.player || this.moment === this.previewed) return [];
    const { simulation, scenario } = this.player;
    const acted = this.acting;
    if (acted === null || programsOf(scenario).some(({ node }) => node === acted)) return [];
    const view = /** @type {{ memory?: Record<string, number[]> } | null} */ (simulation.node(acted)?.view);
    return view?.memory?.["lines that ran"] ?? [];
  }

  pause() {
    this.session?.pause();
  }

  /** A link that opens the current moment of the run as a full page. */
  async address() {
    const hash = routeHash("custom", this.player ? { run: await packRun(this.player.moment) } : {});
    return withFields(hash, { view: this.scene?.state.now.picture ?? "" });
  }

  /**
   * Plays a run. A failing run plays from its first request or fault, and stops at the failure.
   * @param {CodeScenario} scenario
   * @param {import("../engine.js").Failure} [failure]
   * @param {boolean} [isLong] whether the run comes from a search or a link. It then begins at the first step that matters
   */
  async play(scenario, failure, isLong = false) {
    const at_ms = failure?.at_ms ?? Infinity;
    const until_ms = Math.min(scenario.until_ms, (failure?.harm?.at_ms ?? at_ms) + AFTER_MS);
    // Built-in clients send requests from the start, whatever the script says.
    const skipsStart = at_ms < Infinity && scenario.script.length > 0 && !scenario.clients?.count;
    const first = skipsStart ? Math.min(at_ms, ...scenario.script.map((entry) => entry.at_ms)) : 0;
    const restart = () => this.play(scenario, failure, isLong);
    const session = await this.load({ ...scenario, until_ms }, first, restart);
    const stops = failure ? (isLong ? storyOf : stopsOf)(session, failure) : [];
    session.setSteps(stops);
    this.line = failure?.line ?? undefined;
    this.isNoticed = failure?.isNoticed === true;
    this.failedAt = stops.findIndex(({ broken = true }) => broken);
    session.seek(Math.max(0, first - BEFORE_MS));
    if (stops.length === 0 || (session.guide.reached < 0 && !isLong)) session.play();
    else session.goToStep(0);
  }

  /** Shows a run paused, just after its first request or fault. It marks no lines yet. @param {CodeScenario} scenario */
  async preview(scenario) {
    const first = scenario.script[0]?.at_ms ?? 0;
    const session = await this.load(scenario, first, () => this.preview(scenario));
    const travel_ms = scenario.clients?.latency_ms?.[0] ?? Infinity;
    session.pauseAt(first + (travel_ms < PREVIEW_MS ? travel_ms / 2 : PREVIEW_MS));
    this.previewed = this.moment;
  }

  /**
   * @param {CodeScenario} scenario
   * @param {number} from_ms where playback will begin
   * @param {() => unknown} [restart] shows the run again as it is shown now
   */
  async load(scenario, from_ms, restart) {
    const scene = await this.open();
    const loaded = this.loading.then(() => {
      trustCode(scenario);
      return scene.open(scenario, { ahead_ms: scenario.until_ms });
    });
    this.loading = loaded.catch(() => {});
    const problem = await loaded;
    const { session } = scene;
    if (problem || !session) throw new Error(problem);
    if (restart) scene.restart = restart;
    this.timeline?.diagram.reset();
    Object.assign(this, { session, loads: this.loads + 1, line: undefined, failedAt: -1 });
    session.setSpeed(clamp((scenario.until_ms - from_ms) / PLAYS_MS, STEADY, SPEED_MAX));
    return session;
  }
}
