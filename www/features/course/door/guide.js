// Guides the reader through the front door. It plays the run in a scene, checks each step's goal, and solves the step
// if the reader asks for that.

import { entriesOf, resolveNode } from "../../../run/press.js";
import { canFinish, obstacleOf } from "./stuck.js";
import { actionOf, watchFor } from "./tasks.js";
import { walk } from "./walk.js";
import { simulateAt } from "../../../run/places.js";
import { protocolInfo, simulate, startRuns } from "../../../wasm/simulator.js";
import { Scene } from "../../../run/scene.js";
import { itemsOf } from "../../../run/stage/menus.js";

/** @typedef {import("../../../run/story/goal.js").GoalWatch} GoalWatch */

export class Guide {
  /**
   * @param {HTMLElement} host for the scene
   * @param {(guide: Guide) => void} changed called when the current step or its state has changed
   */
  constructor(host, changed) {
    this.changed = () => changed(this);
    this.scene = new Scene(host, {
      actions: (node) => this.actionsOf(node),
      cuts: true,
      endless: true,
      followed: () => this.look(),
      acted: () => this.consider(),
      calm: true,
    });
    /** @type {Door | null} */
    this.door = null;
    this.number = 0;
    this.done = false;
    /** Why the step cannot be done any more; empty while it can. */
    this.stuck = "";
    /** Whether the step was already impossible when it began. */
    this.beganStuck = false;
    /** @type {GoalWatch | null} */
    this.watch = null;
    /**
     * The state of the run when the step began.
     * @type {{ scenario: Scenario, position: number, now_ms: number } | null}
     */
    this.start = null;
    /** The remaining clicks of "Show me". @type {import("./tasks.js").Press[]} */
    this.shows = [];
    /** The goal that "Show me" waits for before its next click. @type {GoalWatch | null} */
    this.until = null;
  }

  get step() {
    return /** @type {Door} */ (this.door).steps[this.number];
  }

  get isLast() {
    return this.number === (this.door?.steps.length ?? 0) - 1;
  }

  /**
   * Opens a step, after solving those before it. Returns an error message if that fails.
   * @param {Door} door
   * @param {number} number
   */
  async open(door, number = 0) {
    const { protocol } = door.run;
    await startRuns(protocol);
    const info = protocolInfo(protocol);
    const sim = simulate(protocol, door.run);
    sim.seek_ms(door.open_ms);
    for (const { way = [], goal } of door.steps.slice(0, number))
      walk(sim, info, door, way, watchFor(goal, sim));
    const start = { scenario: sim.scenario(), position: sim.position, now_ms: sim.now_ms };
    sim.free();
    this.door = door;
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
    if (!player || !this.door) return;
    this.start = player.moment;
    this.watch = watchFor(this.step.goal, player.simulation);
    this.done = false;
    this.stuck = this.whyStuck();
    this.beganStuck = this.stuck !== "";
    this.stopShowing();
    player.play();
    this.changed();
  }

  next() {
    if (this.isLast || !this.door) return;
    this.number++;
    this.enter();
  }

  /**
   * Restarts the step from its first state. If the step was already impossible then, replays the run up to the step
   * instead.
   */
  async again() {
    if (this.beganStuck && this.door) await this.open(this.door, this.number);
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
    const { door, watch, number, done } = this;
    const { player } = this.scene;
    if (!player?.sim || !door || !watch || done) return "";
    const { info, simulation, now, position } = player;
    const frame = player.frame();
    const lack = obstacleOf(frame.everyNode(), frame.everyCut());
    if (!lack) return "";
    // Some steps want the reader to break the cluster, so try to finish the step in a hidden run.
    const begin = () => simulateAt(info.name, simulation.scenario(), now, position).sim;
    return canFinish(begin, info, door, number, watch) ? "" : lack;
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
    if (this.until && !this.until.look(player.simulation, nodes)) return;
    this.until = null;
    const press = this.shows.shift();
    if (!press) return;
    const action = actionOf(/** @type {Door} */ (this.door), press, nodes);
    if (action) this.scene.act(action);
    this.until = press.until ? watchFor(press.until, player.simulation) : null;
  }

  /** Until the reader acts, marks the node whose menu the solution opens first. @param {NodeSummary[]} nodes */
  mark(nodes) {
    const [first] = this.step.way ?? [];
    const isNew = this.scene.player?.scenario.script?.length === this.start?.scenario.script?.length;
    const node = isNew && first ? resolveNode(first.node, nodes) : undefined;
    const notes = node ? { [`node ${node.id}`]: "Click this node" } : {};
    // Each change of the state asks for another frame.
    if (Object.keys(notes)[0] !== Object.keys(this.scene.state.now.notes)[0]) this.scene.state.set({ notes });
  }

  finish() {
    this.done = true;
    this.stuck = "";
    this.scene.state.set({ notes: {} });
    this.stopShowing();
    if (this.step.then === undefined && !this.isLast) return this.next();
    this.scene.player?.pause();
    this.changed();
  }

  /** @param {NodeSummary} node */
  actionsOf(node) {
    if (!this.door) return [];
    return itemsOf(entriesOf(this.door, node), ({ action }) => this.act(action));
  }

  /** Applies the reader's action, and plays the run to show its effects. @param {Action} action */
  act(action) {
    this.stopShowing();
    if (this.scene.act(action)) this.scene.player?.play();
  }
}
