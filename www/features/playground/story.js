// Writes the headline of a run and the sentence below it.

import { byId } from "../../lib/dom.js";
import { setWords } from "../../lib/terms.js";
import { Caption, announce } from "../../run/story/caption.js";

/** @type {WeakMap<Director, Caption>} */
const captions = new WeakMap();
/** The caption that is on screen. @type {Caption | null} */
let shown = null;

/** Call this in each frame. @param {RunPage} run @param {number} [realNow] */
export function tellStory(run, realNow = performance.now()) {
  const { player, current, director, view } = run;
  const { opens, story: before } = current;
  const caption = (!opens && captions.get(director)) || new Caption();
  captions.set(director, caption);
  current.opens = false;
  if (!caption.update(director, realNow) && caption === shown) return;
  shown = caption;
  const story = (current.story = caption.story);
  announce(byId("story"), story, player);
  setWords(byId("headline"), story.headline, []);
  setWords(byId("watch"), story.watch, story.isStep ? [] : view.terms);
  for (const id of ["headline", "watch"]) byId(id).classList.toggle("broken", story.broken === true);
  // The panels must show the same moment as the words.
  if (story.headline !== before.headline || story.watch !== before.watch) run.panelsAt = 0;
  if (story.headline === before.headline && !opens) return;
  followStory(run);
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
