// Saves lessons, and goes to their links.

import { notice } from "../../lib/notices.js";
import { isStored } from "../../lib/work/store.js";
import { navigate } from "../../run/links/address-bar.js";
import { lessonHash } from "./format.js";
import { saveLesson, savedForm } from "./saved.js";

/** Goes to a lesson's first step. @param {{ protocol: string, packed: string }} lesson */
export function goToLesson({ protocol, packed }) {
  const hash = lessonHash(protocol, packed);
  navigate(hash);
}

/**
 * Keeps a lesson in this browser, and opens it.
 * @param {import("./format.js").OwnLesson} lesson
 * @param {string} [replaced] an id
 */
export function saveAndOpen({ scenario, source: { packed } }, replaced) {
  const [protocol, title] = [scenario.protocol ?? "", scenario.title ?? ""];
  saveLesson({ protocol, title, packed }, replaced);
  goToLesson({ protocol, packed });
  void isStored().then((isKept) => {
    if (isKept) notice("The lesson is saved in your list of scenarios. You can now present it or share it.");
    else notice("The browser does not keep this lesson. Under Share, save it as a file.", { stays: true });
  });
}

/**
 * Throws if the file has a mistake.
 * @param {string} name
 * @param {Blob} content
 */
export async function openLessonFile(name, content) {
  const { checkMarks, lessonOfFile } = await import("./file.js");
  const lesson = await lessonOfFile(name, content);
  const packed = await savedForm(lesson.scenario.protocol ?? "", lesson.source.packed);
  saveAndOpen({ ...lesson, source: { ...lesson.source, packed } });
  await checkMarks(lesson);
}
