// A playlist holds whole lessons, so that it works in any browser. When a lesson is saved again, its moments get the new link.

import { fieldsOf } from "../../lib/unchecked.js";
import { playlists } from "../../run/links/kept-playlists.js";
import { findStep, stepField } from "../../run/links/place.js";
import { present, presented } from "../../run/links/playlist.js";
import { parseRoute, routeHash } from "../../run/links/route.js";
import { unpackRun } from "../../run/links/share.js";

/** @import { LessonFile, OwnLesson } from "./format.js" */
/** @import { Item, Playlist } from "../../run/links/playlist.js" */

/** Updates this browser's playlists, and the one that this tab presents. @param {string} before the lesson's old link @param {OwnLesson} lesson */
export async function updatePlaylists(before, { scenario, source }) {
  const old = await unpackRun(before);
  const [oldSteps, steps] = [old.lesson, source.file].map(
    (each) => /** @type {LessonFile["steps"]} */ (fieldsOf(each).steps),
  );
  /** A step that has got another name is found by its event. @param {string} field */
  const newStep = (field) => {
    const index = findStep(oldSteps, field);
    const step = oldSteps[index];
    if (!step) return field;
    const isAtEvent = (/** @type {typeof step} */ { when }) =>
      JSON.stringify(when) === JSON.stringify(step.when);
    const found = [steps.findIndex(({ id }) => id === step.id), steps.findIndex(isAtEvent)];
    return stepField(steps, found.find((each) => each >= 0) ?? Math.min(index, steps.length - 1));
  };
  /** @param {Item} item */
  const updatedItem = (item) => {
    const { page, query, run, step } = parseRoute(item.link);
    if (run !== before) return item;
    const fields = Object.fromEntries(new URLSearchParams(query));
    const link = routeHash(page, { ...fields, run: source.packed, ...(step && { step: newStep(step) }) });
    return { ...item, link, title: item.title === old.scenario.title ? (scenario.title ?? "") : item.title };
  };
  const updated = (/** @type {Playlist} */ { title, items }) => ({ title, items: items.map(updatedItem) });
  for (const { id, value } of playlists.list().reverse()) playlists.put(id, updated(value));
  const now = presented();
  if (now) present({ ...now, playlist: updated(now.playlist) });
}
