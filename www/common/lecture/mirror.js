// Describes the lecturer's run, and moves a follower's run to the same position. It draws nothing.

import { lessonFields } from "../../run/links/place.js";
import { playOf, readPlay } from "../../run/player/shared.js";
import { scenarioOf } from "../../run/story/director.js";
import { leftOut } from "../../run/catalog/views.js";
import { SEND_MS } from "./slide.js";

/** @import { Session } from "../../run/session/session.js" */
/** @typedef {import("./slide.js").Position} Position */
/** @typedef {import("./slide.js").RunSource} RunSource */
/** A run on the lecturer's screen, or the board. @typedef {{ session?: Session | null, picture?: string, board?: import("./slide.js").SharedPosition }} ShownRun */

/** A follower takes a little longer than the next position does, so that the motion is steady. In real milliseconds. */
const GLIDE_MS = 1.5 * SEND_MS;

/** Returns the slide of the runs on a screen, or null if there is none. @param {ShownRun[]} shown @returns {import("./slide.js").Slide | null} */
export function slideOf(shown) {
  const [runs, positions] = [/** @type {RunSource[]} */ ([]), /** @type {Position[]} */ ([])];
  for (const { session, picture, board } of shown) {
    const director = session?.director;
    if (board) return { content: { runs: [], board }, positions: [] };
    if (!director?.player.sim || director.player.dead) return null;
    runs.push(sourceOf(director));
    positions.push(positionOf(director.player, director.spot, picture || director.picture));
  }
  return runs.length > 0 ? { content: { runs }, positions } : null;
}

/** @param {Director} director @returns {RunSource} */
function sourceOf(director) {
  const { player, view, lesson, rule, variant, recap, guide } = director;
  const hasSteps = guide.steps.length > 0;
  const { mutant } = /** @type {ProtocolOptions} */ (player.scenario.options ?? {});
  const missing = lesson?.rules.find(({ missing = false }, k) => missing !== (k === rule));
  const {
    about: _,
    expect: __,
    ...scenario
  } = hasSteps && lesson ? scenarioOf(lesson, rule) : player.scenario;
  return {
    ...{
      scenario,
      touched: player.touched,
      acted: player.acted,
      play: hasSteps ? lesson?.play : playOf(player.branch),
    },
    ...(hasSteps ? { steps: variant?.steps ?? [], recap } : { steps: [], recap: "" }),
    ...(hasSteps && (lesson?.name || lesson?.source) && { link: { ...lessonFields(director), step: "" } }),
    leftOut: missing?.rule ?? leftOut(view, mutant) ?? "",
  };
}

/** @param {Player} player @param {{ reached: number, isAtStep: boolean }} step @returns {Position} */
export function positionOf({ now, position, playing, held, isOver }, { reached, isAtStep }, picture = "") {
  return { now, position, reached, isAtStep, isMoving: playing && held === 0, isOver, picture };
}

/** Returns the mirror of a session that has opened the source's scenario. @param {Session} session @param {RunSource} source */
export function mirrorRun(session, { scenario, steps, recap, touched, acted, play: sent }) {
  const play = readPlay(sent, scenario);
  const guide = /** @type {Lesson["guide"]} */ ({ steps });
  session.setLesson(steps.length > 0 ? { name: "", scenario, answer: recap, rules: [], guide, play } : null);
  session.markChanged(touched, acted, play);
  // A step also loads its script.
  return new Mirror(session, (step) => session.showStep(step));
}

/** Keeps a run at the lecturer's position. It never runs ahead, so the devices need no common clock. */
export class Mirror {
  /** @type {Position | null} */
  target = null;
  /** The virtual and the real time at which the player began to move to the target. */
  start = { now: 0, realNow: 0 };
  /** The player's version when it arrived. */
  version = -1;

  /** @param {Session} session @param {(index: number) => void} showStep */
  constructor(session, showStep) {
    this.session = session;
    this.showStep = showStep;
  }

  /** Call this in each frame. @param {Position} target @param {number} realNow */
  tick(target, realNow) {
    const { session } = this;
    const { player } = session;
    if (target !== this.target) {
      if (target.reached !== this.target?.reached) this.showStep(target.reached);
      const glides = this.target && target.isMoving && target.now > player.now;
      this.start = { now: player.now, realNow: glides ? realNow : -Infinity };
      [this.target, this.version] = [target, -1];
    }
    const share = (realNow - this.start.realNow) / GLIDE_MS;
    session.endAt(target.isOver ? target.now : Infinity);
    session.playAlong({ playing: target.isMoving });
    if (share < 1) session.advanceTo(this.start.now + share * (target.now - this.start.now));
    else if (player.version !== this.version) this.arrive(target);
  }

  /** @param {Position} target */
  arrive(target) {
    const { session } = this;
    const { player } = session;
    session.seek(target.now);
    // A run with custom code stops where the sandbox has stopped. This asks it for more, and the player then changes.
    if (player.now < target.now - 1) session.advanceTo(target.now);
    else session.seek(target);
    player.frame();
    if (!player.playing) session.checkHistory();
    this.version = player.version;
  }
}
