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
  const step = nextMove(director, () => writeAddress(run));
  // A run without an end would hold a clicker for ever.
  if (isInPlaylist())
    return {
      label: "Next step",
      isPossible: step.isPossible && (director.isGuided || player.now < (player.scenario.until_ms ?? 0)),
      run: () => run.move(1),
    };
  const back = director.isRecap && wayBack(director.lesson);
  if (back) return { ...back, isPossible: true };
  const sequel = director.isRecap ? sequelOf(run) : undefined;
  if (!sequel || !director.lesson) return step;
  const { lesson, rule } = director;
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
  const canReturn =
    !isInPlaylist() && director.isGuided && from?.to === `${director.lesson?.name} ${director.rule}`;
  if (director.hasPrevious || !canReturn)
    return { label: "Back", isPossible: director.hasPrevious, run: () => run.move(-1) };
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
