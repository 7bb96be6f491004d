// Writes the headline of a run and the sentence below it. Playback waits at each new headline until the user can have read it.

import { byId } from "../../lib/dom.js";
import { setWords } from "../../lib/terms.js";
import { READING_SPEED_MAX, readingTime } from "../story/tour.js";

/** A routine headline stays at least this long, in real milliseconds. */
const SEEN_MS = 900;
/** Routine work plays faster and faster: the first factor, the last one, and the virtual milliseconds that add 1 to it. */
const [FAST_FORWARD, FAST_FORWARD_MAX, FAST_FORWARD_MS] = [3, 9, 50];

const textOf = (/** @type {string} */ id) => byId(id).textContent ?? "";

/** @param {RunPage} run */
export function tellStory(run) {
  const { player, current, director } = run;
  // Two scenarios may open with the same words.
  const [before, watched] = current.opens ? ["", ""] : [textOf("headline"), textOf("watch")];
  current.opens = false;
  const { calm = false } = write(run);
  const isPaced = director.tour.setsPace;
  if (!calm || player.now < current.newsAt) current.newsAt = player.now;
  const factor = Math.min(FAST_FORWARD_MAX, FAST_FORWARD + (player.now - current.newsAt) / FAST_FORWARD_MS);
  player.hurry(calm && !isPaced && player.speed <= READING_SPEED_MAX ? factor : 1);
  if (textOf("headline") === before) return;
  followStory(run);
  if (!player.playing || player.speed > READING_SPEED_MAX || calm || isPaced || current.story.isStep) return;
  // The panels must show the same moment as the headline.
  run.panelsAt = 0;
  player.hold(
    readingTime(textOf("headline").length + (textOf("watch") === watched ? 0 : textOf("watch").length)),
  );
}

/** @param {RunPage} run */
function write({ player, view, current, director }) {
  const story = director.story();
  const isTooSoon = performance.now() - current.writtenAt < SEEN_MS;
  // While playback waits, no later frame would correct the headline.
  if (story.calm && !current.story.broken && player.playing && player.held === 0 && isTooSoon) return story;
  current.writtenAt = performance.now();
  current.story = story;
  setWords(byId("headline"), story.headline, []);
  setWords(byId("watch"), story.watch, story.isStep ? [] : view.terms);
  for (const id of ["headline", "watch"]) byId(id).classList.toggle("broken", story.broken === true);
  return story;
}

/** The inspector goes to the node that the story is about, unless the user has chosen something else. @param {RunPage} run */
function followStory(run) {
  const { node, watched } = run.current.story;
  const isDown = run.isDown(run.shown.node);
  const isUsersNode = run.player.acted !== null && node === run.shown.node;
  if (isDown && run.shown.pinned === "while up" && !isUsersNode) run.state.set({ pinned: "no" });
  const next = node ?? (run.player.violationNow || isDown ? watched : null);
  const { pinned, message, event } = run.shown;
  if (pinned === "no" && next != null && message < 0 && event < 0)
    run.state.set({ node: next, marked: next });
}
