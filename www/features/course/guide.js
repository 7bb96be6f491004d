// Guides the reader through a chapter. It plays each step's run in a scene, checks the step's goal, and solves the step
// if the reader asks for that.

import { pictureOf } from "./chapter.js";
import { GoalWatch } from "./goal.js";
import { actionsOf, entriesOf, pressed, resolveNode } from "../../run/press.js";
import { SETTLED_MS, canFinish, obstacleOf } from "./stuck.js";
import { protocolOf, runBefore } from "./walk.js";
import { seekToPosition } from "../../run/places.js";
import { protocolInfo, simulate, startRuns } from "../../wasm/simulator.js";
import { Scene } from "../../run/scene.js";

const OFF_COURSE = "The step cannot reach its goal from here. The order of your actions may matter.";

export class Guide {
  /**
   * @param {HTMLElement} host for the scene
   * @param {(guide: Guide) => void} changed called when the current step or its state has changed
   */
  constructor(host, changed) {
    this.changed = () => changed(this);
    /** Called with the number of each finished step. @type {(step: number) => void} */
    this.finished = () => {};
    this.scene = new Scene(host, {
      actions: (node) => this.actionsOf(node),
      cuts: true,
      endless: true,
      followed: () => this.look(),
      acted: () => {
        this.settlesAt = (this.scene.player?.now ?? 0) + SETTLED_MS;
        this.consider();
      },
    });
    /** @type {Chapter | null} */
    this.chapter = null;
    this.number = 0;
    this.done = false;
    /** Why the step cannot be done any more; empty while it can. */
    this.stuck = "";
    /** Whether the step was already impossible when it began. */
    this.beganStuck = false;
    /** When to check the result of the reader's last action, in virtual milliseconds. */
    this.settlesAt = Infinity;
    /** @type {GoalWatch | null} */
    this.watch = null;
    /**
     * The state of the run when the step began.
     * @type {{ scenario: Scenario, position: number, now_ms: number } | null}
     */
    this.start = null;
    /** The remaining clicks of "Show me". @type {import("./chapter.js").Press[]} */
    this.shows = [];
    /** The goal that "Show me" waits for before its next click. @type {GoalWatch | null} */
    this.until = null;
  }

  get step() {
    return /** @type {Chapter} */ (this.chapter).steps[this.number];
  }

  get isLast() {
    return this.number === (this.chapter?.steps.length ?? 0) - 1;
  }

  /**
   * Opens a chapter at one of its steps. Returns an error message if that fails.
   * @param {Chapter} chapter
   * @param {number} number
   */
  async open(chapter, number = 0) {
    const protocol = protocolOf(chapter, number);
    await startRuns(protocol);
    const info = protocolInfo(protocol);
    const begin = (/** @type {Scenario} */ scenario) => ({ sim: simulate(protocol, scenario), info });
    const { sim } = runBefore(chapter, number, begin);
    const start = { scenario: sim.scenario(), position: sim.position, now_ms: sim.now_ms };
    sim.free();
    this.chapter = chapter;
    this.number = number;
    return this.begin(start);
  }

  /** @param {{ scenario: Scenario, position: number, now_ms: number }} start */
  async begin(start) {
    const { scenario, position, now_ms: at_ms } = start;
    const problem = await this.scene.open(scenario, { at_ms, position });
    if (!problem) this.enter();
    return problem;
  }

  /** Begins the current step from the current state of the run. */
  enter() {
    const { player } = this.scene;
    if (!player || !this.chapter) return;
    this.scene.state.set({ picture: pictureOf(this.chapter, this.number) ?? "" });
    this.start = player.moment;
    this.watch = new GoalWatch(this.step.goal, player.position);
    this.done = false;
    this.settlesAt = Infinity;
    this.stuck = this.whyStuck();
    this.beganStuck = this.stuck !== "";
    this.stopShowing();
    // Pause if the reader has to act first.
    if (this.step.way && !this.chapter?.plays) player.pause();
    else player.play();
    this.changed();
  }

  async next() {
    if (this.isLast || !this.chapter) return;
    this.number++;
    if (this.step.run) await this.open(this.chapter, this.number);
    else this.enter();
  }

  /**
   * Restarts the step from its first state. If the step was already impossible then, replays the chapter up to the step
   * instead.
   */
  async again() {
    if (this.beganStuck && this.chapter) await this.open(this.chapter, this.number);
    else if (this.start) await this.begin(this.start);
  }

  /** Checks whether the step is still possible, and redraws if that has changed. */
  consider() {
    const stuck = this.whyStuck();
    if (stuck === this.stuck) return;
    this.stuck = stuck;
    this.changed();
  }

  /** Why the step cannot be done any more; empty if it can. */
  whyStuck() {
    const { chapter, watch, number, done } = this;
    const { player } = this.scene;
    if (!player?.sim || !chapter || !watch || done) return "";
    const { info, simulation, now, position } = player;
    const frame = player.frame();
    const lack =
      obstacleOf(info.name, frame.everyNode(), frame.everyCut()) || (now >= this.settlesAt ? OFF_COURSE : "");
    if (!lack) return "";
    // Some steps want the reader to break the cluster, so try to finish the step in a hidden run.
    const begin = () => {
      const sim = simulate(info.name, simulation.scenario());
      sim.seek_ms(now);
      seekToPosition(sim, position, now);
      return sim;
    };
    return canFinish(begin, info, chapter, number, watch) ? "" : lack;
  }

  /** Solves the step for the reader ("Show me"). */
  async show() {
    await this.again();
    this.shows = [...(this.step.way ?? [])];
    this.scene.player?.play();
  }

  stopShowing() {
    this.shows = [];
    this.until = null;
  }

  /** Runs after each frame. Checks whether the step is done, and makes the next click of "Show me". */
  look() {
    const { player } = this.scene;
    if (!player?.sim || !this.watch || this.done) return;
    const nodes = player.frameReader.everyNode();
    this.mark(nodes);
    if (this.watch.look(player.simulation, nodes)) return this.finish();
    if (player.now >= this.settlesAt) {
      this.consider();
      this.settlesAt = Infinity;
    }
    if (this.until && !this.until.look(player.simulation, nodes)) return;
    this.until = null;
    const press = this.shows.shift();
    if (!press) return;
    for (const action of pressed(/** @type {Chapter} */ (this.chapter), this.step, press, nodes))
      this.scene.act(action);
    this.until = press.until ? new GoalWatch(press.until, player.position) : null;
  }

  /** Until the reader acts, marks the node whose menu the solution opens first. @param {NodeSummary[]} nodes */
  mark(nodes) {
    const [first] = this.step.way ?? [];
    const isNew = this.scene.player?.scenario.script?.length === this.start?.scenario.script?.length;
    const node = isNew && first?.node !== undefined ? resolveNode(first.node, nodes) : undefined;
    const notes = node ? { [`node ${node.id}`]: "Click this node" } : {};
    // Each change of the state asks for another frame.
    if (Object.keys(notes)[0] !== Object.keys(this.scene.state.now.notes)[0]) this.scene.state.set({ notes });
  }

  finish() {
    this.done = true;
    this.stuck = "";
    this.scene.state.set({ notes: {} });
    this.stopShowing();
    this.finished(this.number);
    if (this.step.then === undefined && !this.isLast) return void this.next();
    this.scene.player?.pause();
    this.changed();
  }

  /** @param {NodeSummary} node */
  actionsOf(node) {
    if (!this.chapter) return [];
    return entriesOf(this.chapter, node).map(({ label, action }) => ({
      label,
      danger: action.do === "crash",
      run: () => this.act([action]),
    }));
  }

  /** @param {import("./chapter.js").Button} button */
  press(button) {
    const { player } = this.scene;
    if (player) this.act(actionsOf(button, player.frame().everyNode()));
  }

  /** Applies the reader's actions, and plays the run to show their effects. @param {Action[]} actions */
  act(actions) {
    this.stopShowing();
    for (const action of actions) if (!this.scene.act(action)) return;
    this.scene.player?.play();
  }
}
