// Leads through the start page's lesson (tasks.js). The run is free play, so its guide finds the stops, and has their
// headlines and marks. The lesson picks its key steps from those stops, and pauses there.

import { recall, remember } from "../../lib/session.js";
import { fieldsOf } from "../../lib/unchecked.js";
import { actionsOf } from "../../run/controls/press.js";
import { prefersStillness } from "../../run/player/pace.js";
import { isEvent } from "../../run/player/selector.js";
import { obstacleOf } from "./stuck.js";
import { STEPS, isDone } from "./tasks.js";

/**
 * If a key step does not follow the previous one within this time, the reader has prevented it, and gets the task again.
 * It allows for one split vote. In virtual milliseconds.
 */
const STEP_TIMEOUT_MS = 180;
/** Without motion, Next passes at most this many stops. */
const JUMP_MAX = 12;
/** The `sessionStorage` key of the steps that have been shown. */
const KEPT = "synod-start-lesson";

export class StartLesson {
  /** The steps that have been shown, each with the run at its start. @type {{ place: Player["place"], run: unknown }[]} */
  shown = [];
  /** The position up to which the stops have been examined. */
  seen = 0;
  /** The index of the reader's guess, or -1. */
  guess = -1;
  /** Whether the current task is done, and its first key step is still to come. */
  isDone = false;
  /** Whether the reader gets the current task again. */
  isRepeated = false;
  /** Why the lesson cannot go on, or "". */
  obstacle = "";

  /** @param {import("../../run/session/session.js").Session} session of a new cluster */
  constructor(session) {
    this.session = session;
    this.director = session.director;
    this.player = session.player;
    const buttons = STEPS.flatMap(({ way }) => (way ? { do: way } : []));
    session.limitPicture(this.player.scenario, { buttons, hides: ["match index"] });
    this.advance();
  }

  get index() {
    return this.shown.length - 1;
  }

  get step() {
    return STEPS[this.index];
  }

  get text() {
    const { text, done, again } = this.step;
    const words = (this.isDone ? done : this.isRepeated && again) || text;
    return this.step.when?.name === "elected" ? this.splitVoteWords + words : words;
  }

  /** Says why a term of the election since the last task had no winner, or returns "". */
  get splitVoteWords() {
    const { player, shown, index } = this;
    const task = shown[STEPS.findLastIndex(({ way }, k) => way && k < index)];
    const terms = player.simulation
      .trace_without_traffic(task.place.position, shown[index].place.position)
      .flatMap(({ fact }) => Object(fact).campaigned?.term ?? []);
    const split = terms.find((term, k) => terms.includes(term, k + 1) && term < Math.max(...terms));
    return split ? `In term ${split}, two nodes asked for votes at once, and neither won. ` : "";
  }

  /** Goes back to the start of the step that this tab has shown before a reload. */
  resume() {
    const { shown, guess } = fieldsOf(recall(KEPT));
    if (!Array.isArray(shown) || shown.length < 2 || shown.length >= STEPS.length) return;
    try {
      this.session.restore(shown.at(-1).run);
    } catch {
      // The run is of another version, or damaged. The lesson starts again.
      return;
    }
    Object.assign(this, { shown, guess, seen: this.player.position });
  }

  keep() {
    remember(KEPT, { shown: this.shown, guess: this.guess });
  }

  /** Shows the next step. */
  advance() {
    const { player } = this;
    this.isRepeated = false;
    this.shown.push({ place: player.place, run: player.snapshot() });
    this.seen = player.position;
  }

  /** Plays on. A second press, or one without motion, goes to the next key step at once. */
  next() {
    const { player, index } = this;
    if (!STEPS[index + 1].when || !(player.playing || prefersStillness())) return this.session.play();
    for (let stops = 0; stops < JUMP_MAX && this.index === index; stops++) {
      this.session.step(1);
      this.look();
    }
  }

  /** Returns to the previous key step, or else to the first task. */
  back() {
    const index = STEPS.findLastIndex(({ when }, k) => k === 0 || (when && k < this.index));
    this.shown.length = index + 1;
    this.isRepeated = false;
    this.session.restore(this.shown[index].run);
    this.seen = this.player.position;
    if (this.step.when) this.session.pause();
    else this.session.play();
  }

  /** @param {number} guess */
  choose(guess) {
    this.guess = guess;
    this.advance();
    this.player.changed();
  }

  /** The actions that do the current task. During an election there may be none, because no node leads. */
  get solution() {
    const actions = actionsOf({ label: "", do: this.step.way ?? [] }, this.player.frame().everyNode());
    return actions.filter((action) => action.do === "request" || "node" in action);
  }

  /** The actions that bring back all nodes and links. @returns {Action[]} */
  get repair() {
    const { frameReader } = this.player;
    const down = frameReader.everyNode().filter(({ status }) => status !== "up");
    /** @type {Action[]} */
    const actions = down.map(({ id, status }) => ({
      do: status === "paused" ? "resume" : "restart",
      node: id,
    }));
    return frameReader.everyCut().length > 0 ? [...actions, { do: "heal" }] : actions;
  }

  /** Follows the run. Call it after each frame. It may pause the player, and move it back to a stop within that frame. */
  look() {
    const { player, shown } = this;
    const frame = player.frame();
    // The reader has gone back on the time bar.
    while (this.index > 0 && player.position < shown[this.index].place.position) shown.pop();
    const following = STEPS[this.index + 1];
    if (following?.when) this.awaitStop(following);
    else if (following && this.isOver(following)) this.advance();
    this.seen = player.position;
    const { way } = this.step;
    this.isDone = isDone(this.step, this.director);
    const needsAll = way?.node === "leader" && way.do !== "request" && !this.isDone && this.repair.length > 0;
    this.obstacle =
      obstacleOf(frame.everyNode(), frame.everyCut()) ||
      (needsAll ? "A majority is left, but this task needs all three nodes and their links." : "");
  }

  /**
   * Whether the current step gives way to one that needs no stop.
   * @param {import("./tasks.js").Step} following
   */
  isOver(following) {
    const { step, player } = this;
    // Play, and any action, do what Next does. A reader may also do the next task without a guess.
    return step.when ? player.playing : isDone(step.guesses ? following : step, this.director);
  }

  /**
   * Pauses at the stop of a key step, if the run has just passed it.
   * @param {import("./tasks.js").Step} following
   */
  awaitStop({ when = {}, key }) {
    const { step, player, director, shown } = this;
    const stop = director
      .findStops()
      .find(
        ({ place: { position }, event, mark }) =>
          position > this.seen &&
          position <= player.position &&
          isEvent(when, event, player.simulation) &&
          (!key || mark.focus?.key === key),
      );
    if (stop && (step.when || this.isDone || isDone(step, director))) {
      this.session.goToFoundStep(stop);
      this.advance();
    } else if (step.when && player.now - shown[this.index].place.now > STEP_TIMEOUT_MS) {
      while (!this.step.way) shown.pop();
      this.isRepeated = true;
    }
  }
}
