// Reads a lesson from a file.

import { DataFile } from "../../lib/data/file.js";
import { megabytes } from "../../lib/format.js";
import { momentOf } from "../../run/picture/moment.js";
import { paint } from "../../run/picture/paint.js";
import { undrawnMarks, warnOfUndrawn } from "../../run/picture/undrawn.js";
import { sketch } from "../../run/slides/thumbnail.js";
import { lessonFile, readLesson } from "./format.js";

const BYTES_MAX = 8 * 2 ** 20;
const LAPTOP = { width: 1232, height: 460 };

/** Throws if the file has a mistake, and names its line. @param {string} name @param {Blob} content */
export async function lessonOfFile(name, content) {
  if (content.size > BYTES_MAX)
    throw new Error(
      `${name} has ${megabytes(content.size)}, and a lesson has at most ${megabytes(BYTES_MAX)}.`,
    );
  const file = new DataFile(name, new Uint8Array(await content.arrayBuffer()));
  return readLesson(file.read(lessonFile)).catch((error) => Promise.reject(file.explain(error)));
}

/** Draws each step once, and warns of the marks that its picture lacks. @param {import("./format.js").OwnLesson} lesson */
export const checkMarks = (lesson) =>
  sketch(lesson.scenario, (session) => {
    const { director } = session;
    session.setLesson(lesson);
    const { steps } = /** @type {import("./format.js").LessonFile} */ (lesson.source.file);
    const warnings = steps.flatMap(({ mark = {} }, k) => {
      session.goToStep(k);
      director.player.frame();
      const drawing = paint(
        director.view,
        director.picture,
        momentOf(director.player, director.guide.story()),
        LAPTOP,
      );
      return undrawnMarks(drawing, mark).map((words) => `In step ${k + 1}: ${words}`);
    });
    warnOfUndrawn(warnings);
  });
