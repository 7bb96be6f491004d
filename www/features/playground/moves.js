// What Back and Next do on the page of a run. After a recap, Next goes on to the variant without the rule, and then to the next scenario.
// After a run that was built from a position, it returns there.

import { wayBack } from "../../common/lesson/back.js";
import { isInPlaylist } from "../../run/links/kept-playlists.js";
import { nextMove } from "../../run/panels/transport.js";
import { galleryOrder } from "../../run/story/lessons.js";
import { writeAddress } from "./opening.js";

/** @typedef {import("../../run/panels/transport.js").Move} Move */

/** @param {RunPage} run @returns {Move} */
export function nextOf(run) {
  const { director, player } = run;
  const { guide, lesson, rule } = director;
  const step = nextMove(guide, () => writeAddress(run));
  // A run without an end would hold a clicker for ever.
  if (isInPlaylist())
    return {
      ...step,
      isPlain: false,
      isPossible: step.isPossible && (guide.steps.length > 0 || player.now < (player.scenario.until_ms ?? 0)),
    };
  const back = guide.isRecap && wayBack(lesson);
  if (back) return { ...back, isPossible: true };
  const sequel = guide.isRecap ? sequelOf(run) : undefined;
  if (!sequel || !lesson) return step;
  const open = () => {
    run.openLesson(sequel.name, sequel.rule);
    run.current.trail.push({ name: lesson.name, rule, to: `${sequel.name} ${sequel.rule}` });
  };
  return { label: sequel.label, isPossible: true, run: open };
}

/** @param {RunPage} run @returns {Move} */
export function backOf(run) {
  const { director, current } = run;
  const from = current.trail.at(-1);
  const { hasPrevious, steps } = director.guide;
  const canReturn =
    !isInPlaylist() && steps.length > 0 && from?.to === `${director.lesson?.name} ${director.rule}`;
  if (hasPrevious || !canReturn) return { label: "Back", isPossible: hasPrevious, run: () => run.move(-1) };
  const open = () => {
    current.trail.pop();
    run.openLesson(from.name, from.rule);
    run.goToStep(director.steps.length);
  };
  return { label: "Back", isPossible: true, run: open };
}

/** @param {RunPage} run */
function sequelOf({ director: { lesson, rule }, lessons }) {
  if (!lesson || lesson.source) return undefined;
  const following = lesson.rules[rule + 1];
  if (following)
    return {
      name: lesson.name,
      rule: rule + 1,
      label: following.missing ? "Put the rule back" : "Break a rule",
    };
  const order = galleryOrder(lessons);
  const next = order[order.indexOf(lesson) + 1];
  return next && { name: next.name, rule: -1, label: "Next scenario" };
}
