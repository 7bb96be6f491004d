// The start page's cluster: a new cluster of one's own in a scene, with the lesson that follows it.

import { LABELS, clientVerbs, nodeVerbs } from "../../run/controls/verbs.js";
import { prefersStillness } from "../../run/player/pace.js";
import { ownScenario } from "../../run/play/scenario.js";
import { resolveNode } from "../../run/controls/press.js";
import { Scene } from "../../run/scene.js";
import { actionsIn } from "../../run/controls/forms.js";
import { StageInput } from "../../run/stage/input.js";
import { loadProtocol, viewOf } from "../../run/catalog/views.js";
import { protocolInfo } from "../../wasm/simulator.js";
import { StartLesson } from "./lesson.js";

export const PROTOCOL = "raft";

/** Each action plays on, so a visitor can ignore the lesson. */
class StartInput extends StageInput {
  /** @override @type {StageInput["perform"]} */
  perform(intent, at) {
    const refusal = super.perform(intent, at);
    if (!refusal && actionsIn(intent)?.length) this.session.play();
    return refusal;
  }
}

/** Only the common faults. A lost disk or a change of the members would make the lesson false. @type {typeof nodeVerbs} */
const commonFaults = (node, context) => nodeVerbs(node, context).filter(({ id }) => id in LABELS);

export class Guide {
  /** @type {StartLesson | null} */
  lesson = null;
  /** The lesson's state when `changed` was last called. */
  drawn = "";

  /**
   * @param {HTMLElement} host for the scene
   * @param {(lesson: StartLesson) => void} changed called when the current step or its state has changed
   */
  constructor(host, changed) {
    this.changed = changed;
    /** @type {StartInput} */
    const input = (this.input = new StartInput(() => this.session, host));
    /** @type {Scene} */
    this.scene = new Scene(host, {
      input,
      actions: ({ id }) => input.menuOf(commonFaults, id),
      clientActions: (id) => input.menuOf(clientVerbs, id),
      cuts: true,
      followed: () => this.look(),
    });
  }

  get session() {
    return /** @type {import("../../run/session/session.js").Session} */ (this.scene.session);
  }

  get player() {
    return this.session.player;
  }

  /** Opens the first step, or the one from before a reload. Returns an error message if that fails. */
  async open() {
    await loadProtocol(PROTOCOL);
    const play = /** @type {NonNullable<View["play"]>} */ (viewOf(protocolInfo(PROTOCOL)).play);
    const scenario = ownScenario(PROTOCOL, play);
    const fields = { isOwn: true, keepsScript: true };
    const problem = await this.scene.open(scenario, { at_ms: scenario.open_ms ?? 0, fields });
    if (problem) return problem;
    const isFirst = !this.lesson;
    const lesson = (this.lesson = new StartLesson(this.session));
    if (isFirst) lesson.resume();
    this.look();
    if (!prefersStillness() && !lesson.step.when) this.session.play();
    return "";
  }

  /** Runs after each frame. Marks the node that the task is about. */
  look() {
    const { lesson, player } = this;
    if (!lesson) return;
    lesson.look();
    const { index, step, isDone, obstacle } = lesson;
    const who = step.note && !isDone && !obstacle && step.way?.node;
    const node = who ? resolveNode(who, player.frame().everyNode()) : undefined;
    const state = JSON.stringify([index, isDone, obstacle, node?.id]);
    if (state === this.drawn) return;
    this.drawn = state;
    lesson.keep();
    this.scene.state.set({ notes: node ? { [`node ${node.id}`]: step.note ?? "" } : {} });
    this.changed(lesson);
  }
}
