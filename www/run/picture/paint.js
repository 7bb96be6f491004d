// Paints one moment of a run: the protocol's picture, and on it what all pictures share.

import { drawCuts } from "./cuts.js";
import { Drawing } from "./drawing.js";
import { noteLastingFaults } from "./lasting.js";
import { drawKey, drawMarks, drawNotes } from "./marks.js";
import { drawMessages } from "./messages.js";
import { drawWithSites } from "./sites.js";
import { drawWalls } from "./walls.js";

/** The name of the space-time diagram among the pictures. */
export const TIMELINE = "time";

/** The pictures that a run with these options offers. @param {StageView} view @param {ProtocolOptions} [options] */
export const picturesOf = (view, options = {}) =>
  Object.entries(view.pictures).filter(([, picture]) => picture.when?.(options) ?? true);

/** Returns the name of a picture that the run offers: the wanted one, or else the first. @param {StageView} view @param {ProtocolOptions | undefined} options @param {string} [wanted] */
export function pictureName(view, options, wanted) {
  const offered = picturesOf(view, options);
  return (offered.find(([name]) => name === wanted) ?? offered[0])[0];
}

/** @param {Parameters<typeof paintStill>} given */
export function paint(...given) {
  const [view, , moment] = given;
  return paintMoving(paintStill(...given), moment, view);
}

/**
 * The first half of `paint`: all that usually stands still between two events.
 * @param {StageView} view
 * @param {string | undefined} picture its name
 * @param {Moment} moment
 * @param {Size} size
 * @param {{ motion?: Drawing["motion"], canAct?: boolean, desk?: Drawing["desk"] }} [how] `canAct`: the
 *   user can mend links; `desk`: the picture has the clients' cards and its controls
 */
export function paintStill(view, picture, moment, size, { motion, canAct = false, desk = null } = {}) {
  const drawing = new Drawing(size, motion);
  drawing.canAct = canAct;
  drawing.typedNames = moment.typedNames ?? [];
  drawing.desk = desk?.isStill ? null : desk;
  drawing.later = [];
  const drawPicture = () =>
    drawWithSites(drawing, moment, () => {
      const from = drawing.texts.length;
      view.pictures[pictureName(view, moment.options, picture)].draw(drawing, moment);
      drawing.pictureTexts.push({ from, to: drawing.texts.length });
    });
  const drawLinks = desk?.drawWithCards(drawing, moment, /** @type {View} */ (view), drawPicture);
  if (!desk) drawPicture();
  drawWalls(drawing, moment);
  if (drawing.wantsMessages) drawCuts(drawing, moment);
  drawLinks?.();
  noteLastingFaults(drawing, moment);
  drawMarks(drawing, moment);
  return drawing;
}

/**
 * The second half: timers, messages, and the words that give way to them.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {StageView} view
 */
export function paintMoving(drawing, moment, view) {
  const from = drawing.texts.length;
  drawing.on("live", () => drawing.later?.forEach((draw) => draw(moment)));
  drawing.pictureTexts.push({ from, to: drawing.texts.length });
  const drawLabels = drawing.wantsMessages ? drawMessages(drawing, moment, view) : () => {};
  drawNotes(drawing, false);
  // Labels come last, so that nothing jumps aside for them. Only a step needs its labels more than its optional notes.
  if (moment.isStep) drawLabels();
  drawNotes(drawing, true);
  drawKey(drawing);
  if (!moment.isStep) drawLabels();
  return drawing;
}
