// The guide of a lesson. It leads through the steps that an author has named, and then to a recap.

import { recentEvents } from "../picture/moment.js";
import { freeStory } from "./headline.js";
import { Stepper } from "./stepper.js";

/** @import { PlacedStep } from "./steps.js" */

/** @extends {Stepper<PlacedStep>} */
export class NamedSteps extends Stepper {
  /** @param {import("./free-stepper.js").FreeStepper} free @param {PlacedStep[]} [steps] @param {import("./stepper.js").Style} [style] */
  constructor(free, steps = [], style = {}, recap = "") {
    super(free.player, steps, { ...style, hasRecap: true, playsOn: free });
    this.free = free;
    this.recap = recap;
  }

  /** After the last step, the run is told as a free one. */
  get found() {
    return this.index < 0 && this.reached >= this.steps.length - 1 ? this.free : null;
  }

  /** @returns {Caption} */
  story() {
    const { player, steps, index, reached, free } = this;
    const isPlayed = Boolean(this.style.play);
    const isBetween = reached >= 0 && reached < steps.length - 1;
    // Between two steps, playback keeps the earlier headline.
    const shown = index >= 0 ? index : player.playing && isBetween ? reached : -1;
    const isMoving = index < 0 || player.playing;
    const told =
      isMoving || isPlayed ? freeStory(free, isPlayed || this.found?.isRacing === false) : undefined;
    // Between two steps the picture follows the run, whether it moves or not. Only Next keeps to the earlier step's subject.
    const foci = [isPlayed ? undefined : steps[reached]?.mark?.focus, told?.mark.focus];
    const focus = Object.assign({}, ...(this.isGliding ? foci.reverse() : foci));
    if (told && shown < 0) return isBetween ? { ...told, mark: { focus } } : told;
    const { headline, why, place, node, outline, mark = {} } = steps[Math.min(shown, steps.length - 1)];
    const broken = (mark.wrong ?? []).length > 0 || player.isBroken;
    const words = { headline, watch: why, broken, node, isStep: !isMoving && !isPlayed };
    if (isMoving)
      return { ...words, watch: hasChangedSince(player, place.position) ? "" : why, mark: { focus } };
    const recap = this.isRecap && { headline: "What this run shows", watch: this.recap };
    // A lesson from free play looks as that play did.
    return { ...words, ...recap, mark: { ...(told?.mark ?? { outline }), ...mark } };
  }
}

/** Whether a node has reported something, or something was done, since a position. @param {Player} player @param {number} position */
function hasChangedSince(player, position) {
  const recent = recentEvents(player);
  return (
    recent[0]?.id > position ||
    recent.some(({ id, kind }) => id >= position && ["milestone", "action"].includes(kind))
  );
}
