// Paints the frames of a playing run, and keeps the part of the picture that stands still.
//
// Events are rare: a message is on its way for about 40 frames. In between, the discs, rows and cards look the same, and
// only timers and messages move. `paint` is split there (paint.js), and this keeps the result of its first half.
//
// One rule decides: the still part is kept while nothing that it has read can have changed. Events, marks, the size and
// the user's typing are in a key. The time is watched instead, because most pictures never look at it:
//
//   the picture reads                                   the still part is kept
//   `moment.now`, `haste`, or a fact of the cluster     not at all
//   `moment.isBefore(ms)`                               until that time
//   the time only inside `drawing.live`                 until the key changes
//
// So a picture that knows nothing of this is always right, and one that uses the last two is also cheap. The films of
// the tests compare each frame with one that is painted from nothing.

import { paintMoving, paintStill } from "./paint.js";

/**
 * What a still part depends on, apart from the time. The position stands for the messages, the cuts and the clients.
 * @param {Parameters<typeof paintStill>} given
 */
function keyOf(...[view, picture, moment, size, { canAct, desk } = {}]) {
  const { histories, position, nodes, mark, isStep, hasDots, you, queued, violations } = moment;
  const typed = desk && [desk.isStill, desk.opened, ...desk.typed];
  const shown = [picture, size, canAct, typed, mark, isStep, hasDots];
  const run = [histories, position, nodes, you, queued, violations.length, moment.typedNames];
  return [view, moment.scenario, moment.uses, JSON.stringify([shown, run])];
}

/**
 * A copy of a drawing's fields that further drawing does not change.
 * @param {object} fields
 */
function copyOf(fields) {
  /** @type {Record<string, any>} */
  const copy = { ...fields };
  for (const [name, value] of Object.entries(copy))
    if (Array.isArray(value)) copy[name] = value.slice();
    else if (value instanceof Map) copy[name] = new Map(value);
  copy.markup = { ...copy.markup };
  return copy;
}

/**
 * Makes a moment note until when the answers that it has given are true.
 * @param {Moment} moment
 */
function watchTime(moment) {
  const { cluster } = moment;
  const clock = { now: moment.now, haste: moment.haste, until: Infinity };
  for (const name of /** @type {const} */ (["now", "haste"]))
    Object.defineProperty(moment, name, {
      get() {
        clock.until = -Infinity;
        return clock[name];
      },
    });
  moment.isBefore = (ms) => {
    if (clock.now < ms) clock.until = Math.min(clock.until, ms);
    return clock.now < ms;
  };
  moment.cluster = (query, isTimeless) => {
    if (!isTimeless) clock.until = -Infinity;
    return cluster(query, isTimeless);
  };
  return clock;
}

export class Painter {
  /** @type {{ key: unknown[], until: number, clock: { now: number }, drawing: Drawing, fields: object, resting: import("./motion.js").Places } | null} */
  kept = null;

  /**
   * Gives what `paint` gives. It may be the same object as in the last frame, with new contents.
   * @param {Parameters<typeof paintStill>} given the moment must be new: a value that it has computed before would not be watched
   */
  paint(...given) {
    const [view, , moment] = given;
    const { now, isStill } = moment;
    const key = isStill ? [] : keyOf(...given);
    const { kept } = this;
    const isSame = kept && !isStill && key.every((each, k) => each === kept.key[k]);
    if (isSame && now >= kept.clock.now && now < kept.until && kept.drawing.motion.follows) {
      // A button of the picture may read the time when it is pressed.
      kept.clock.now = now;
      kept.drawing.motion.rest(kept.resting);
      return paintMoving(Object.assign(kept.drawing, copyOf(kept.fields)), moment, view);
    }
    const clock = watchTime(moment);
    const drawing = paintStill(...given);
    const { motion } = drawing;
    const { until } = clock;
    const isKept = !isStill && now < until && !motion.isMoving;
    this.kept = isKept
      ? { key, until, clock, drawing, fields: copyOf(drawing), resting: motion.places }
      : null;
    return paintMoving(drawing, moment, view);
  }
}
