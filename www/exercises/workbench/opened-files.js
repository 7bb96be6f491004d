// Turns the files of code that a learner opens together into one work for each exercise.

import { decodeText, withUnixLines } from "../../lib/encoding.js";
import { megabytes } from "../../lib/format.js";
import { joinFiles, splitFiles } from "../code/bundle.js";
import { CLASSES, classIn, classesIn } from "../code/classes.js";
import { withoutComments } from "../code/comments.js";
import { importedBy, missingRaft } from "../code/imports.js";
import { readNotebook } from "../code/notebook.js";
import { LANGUAGES } from "./file-kinds.js";

/** @import { Language } from "../engine.js" */
/** @typedef {import("../code/bundle.js").SourceFile} SourceFile */
/** @typedef {SourceFile & { language: Language }} CodeFile */
/** `names` are those of the opened files in it. @typedef {{ id: string, language: Language, code: string, names: string[] }} OpenedWork */

export const CODE_BYTES_MAX = 2 ** 20;
/** A notebook also holds its pictures. */
const NOTEBOOK_BYTES_MAX = 30 * 2 ** 20;

/** @param {string} name */
const endingOf = (name) => /\.(\w+)$/.exec(name)?.[1].toLowerCase() ?? "";

/** Throws a sentence if the file holds no code. A notebook can give several files. @param {File} file @returns {Promise<CodeFile[]>} */
export async function readCode(file) {
  const ending = endingOf(file.name);
  if (!Object.hasOwn(LANGUAGES, ending)) throw new Error("Code is in a .py, .ipynb or .js file.");
  const limit = ending === "ipynb" ? NOTEBOOK_BYTES_MAX : CODE_BYTES_MAX;
  if (file.size > limit) throw new Error(`It is larger than ${megabytes(limit)}.`);
  const filesIn = (/** @type {string} */ text) =>
    ending === "ipynb" ? readNotebook(file.name, text) : [{ name: file.name, code: text }];
  const usedPart = (/** @type {string} */ text) =>
    filesIn(text)
      .map(({ code }) => withoutComments(code, LANGUAGES[ending]))
      .join("\n");
  const files = filesIn(withUnixLines(decodeText(new Uint8Array(await file.arrayBuffer()), { usedPart })));
  if (files.every(({ code }) => code.trim() === "")) throw new Error("It holds no code.");
  if (files.some(({ code }) => code.length > CODE_BYTES_MAX))
    throw new Error(`Its code is larger than ${megabytes(CODE_BYTES_MAX)}.`);
  return files.map((it) => ({ ...it, language: LANGUAGES[ending] }));
}

/**
 * @param {CodeFile[]} files
 * @param {object} page
 * @param {string} page.current the open exercise; it gets code that belongs to no other
 * @param {(file: CodeFile) => string | undefined} page.recognise returns the exercise of a file
 * @param {(id: string) => string} page.pythonOf returns the Python code that the learner has in an exercise
 * @returns {{ works: OpenedWork[], left: string[] }} the works, and a message for each file that is in none
 */
export function worksIn(files, { current, recognise, pythonOf }) {
  const python = files.filter(({ language }) => language === "python");
  const homeOf = (/** @type {CodeFile} */ file) => {
    const driven = file.language === "python" && classIn(file.code);
    if (!driven) return recognise(file);
    // A file can hold several exercises, but the Raft in a lock manager's file belongs to the lock manager.
    const others = classesIn(file.code).filter((name) => name !== "RaftNode" || CLASSES[driven] !== "locks");
    return others.some((name) => CLASSES[name] === current) ? current : CLASSES[driven];
  };
  const isImported = (/** @type {CodeFile} */ file) =>
    python.some((other) => other !== file && importedBy(other, python).includes(file));
  /** @type {Map<CodeFile, string | undefined>} */
  const homes = new Map(
    files.map((file) => [file, isImported(file) && !classIn(file.code) ? undefined : homeOf(file)]),
  );
  if (![...homes.values()].some(Boolean)) {
    // These may be new versions of modules that the open work imports.
    const [main] = splitFiles(pythonOf(current)).files;
    const work = bundle({ ...main, language: "python" }, current);
    if (work.names.length > 0) return { works: [work], left: leftOf([work]) };
    homes.set(files.find((file) => !isImported(file)) ?? files[0], current);
  }
  /** @type {OpenedWork[]} */
  const works = [];
  for (const [file, id] of homes)
    if (id && !works.some((it) => it.id === id && it.language === file.language))
      works.push(bundle(file, id));
  return { works, left: leftOf(works) };

  /** Adds the modules that a file imports: opened ones, or else those that the work has already. @param {CodeFile} main @param {string} id */
  function bundle(main, id) {
    const { language } = main;
    if (language !== "python") return { id, language, code: main.code, names: [main.name] };
    const kept = splitFiles(pythonOf(id)).files.slice(1);
    const join = (/** @type {SourceFile[]} */ opened) => {
      const used = importedBy(/** @type {SourceFile} */ (main), [...opened, ...kept]);
      const names = used.filter((file) => files.some((it) => it === file)).map(({ name }) => name);
      // A file that the page has joined before is complete.
      const isJoined = splitFiles(main.code).files.length > 1;
      return {
        id,
        language,
        code: isJoined ? main.code : joinFiles(used),
        names: isJoined ? [main.name] : names,
      };
    };
    // A Raft goes to its own exercise, where the lock manager finds it.
    const apart = join(python.filter((file) => file !== main && homes.get(file) !== CLASSES.RaftNode));
    return missingRaft(apart.code) ? apart : join(python.filter((file) => file !== main));
  }

  /** @param {OpenedWork[]} taken */
  function leftOf(taken) {
    return files
      .filter(({ name }) => !taken.some(({ names }) => names.includes(name)))
      .map((file) => {
        const cause = homes.get(file)
          ? "Another file is for the same exercise."
          : homes.get(file) === ""
            ? "Choose its exercise, and open it there."
            : "No opened code imports it.";
        return `${file.name} was not opened. ${cause}`;
      });
  }
}

/** The files that a work is saved as. @param {string} id @param {Language} language @param {string} code @returns {SourceFile[]} */
export function filesOf(id, language, code) {
  if (language === "javascript") return [{ name: `${id}.js`, code }];
  // A download has no folder.
  const nameOf = (/** @type {string} */ path) =>
    `${
      path
        .replace(/(\/__init__)?\.\w+$/, "")
        .split("/")
        .at(-1) || id
    }.py`;
  return splitFiles(code).files.map((file) => ({ name: nameOf(file.name), code: file.code }));
}
