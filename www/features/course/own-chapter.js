// A chapter from a teacher's file. The tab keeps the file, so that a reload and the links between steps work.

import { recall, remember } from "../../lib/session.js";
import { fieldsOf } from "../../lib/unchecked.js";
import { loadProtocol, viewOf } from "../../run/views.js";
import { prepareRun, protocolInfo } from "../../wasm/simulator.js";
import { chapterShape } from "./article/format.js";
import { scenariosOf } from "./article/parts.js";
import { verifyChapter } from "./article/verify.js";
import { loadProtocolsOf } from "./chapters.js";
import { DataFile } from "../../lib/data/file.js";
import { requireKnown } from "../../lib/data/shapes.js";
import { puzzleNames } from "./puzzle/files.js";
import { verifyPuzzle } from "./puzzle/verify.js";

const KEY = "synod-own-chapter";

/** The chapter's name in an address. No chapter of the course can have it. */
export const OWN = "_file";

/**
 * Checks a file, and plays it once. Throws if it has a mistake, or if the reader refuses to run its code.
 * @param {DataFile} file
 * @returns {Promise<import("./chapters.js").Listed>} `name` is that of its progress
 */
export async function readOwnChapter(file) {
  /** @type {Article} */
  const chapter = file.read(chapterShape);
  await loadProtocolsOf(chapter);
  for (const scenario of scenariosOf(chapter)) await prepareRun(scenario);
  file.read(() => verifyChapter({ chapter, viewOf }));
  await checkPuzzles(file, chapter);
  remember(KEY, { name: file.name, text: file.text });
  return { name: `file: ${chapter.title}`, chapter };
}

/** @param {DataFile} file @param {Article} chapter */
async function checkPuzzles(file, { steps }) {
  for (const [k, { puzzle }] of steps.entries()) {
    const path = ["steps", k, "puzzle"];
    if (typeof puzzle === "string") {
      const names = await puzzleNames();
      file.read(() => requireKnown(puzzle, names, "puzzle", path));
    } else if (puzzle) {
      await loadProtocol(puzzle.run.protocol);
      file.read(() => verifyPuzzle(puzzle, viewOf(protocolInfo(puzzle.run.protocol)), path));
    }
  }
}

/** The file that this tab had open before a reload. */
export function keptFile() {
  const { name, text } = fieldsOf(recall(KEY));
  if (typeof text === "string") return new DataFile(String(name), text);
  throw new Error("This link needs a chapter's file. Open the file below the list of chapters.");
}
