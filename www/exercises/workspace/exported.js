// Turns the work in an export of the page into the files of a student's folder.
import { existsSync } from "node:fs";
import { isStarter } from "../common/styles.js";
import { readWorks } from "../common/work.js";
import { readText } from "../grader/files.js";
import { escapeControls } from "../../lib/text.js";
import { splitFiles } from "../code/bundle.js";

/** An export may come from somebody else, so a module's path must stay inside the folder. */
const MODULE_PATH = /^(?:[\p{ID_Continue}-]+\/)*[\p{ID_Continue}-]+\.py$/u;

/**
 * Returns the files of each exercise by their paths, the main file first. Throws a sentence if the file is no export.
 * @param {string} path @param {import("../grader/catalogue.js").Catalogue} catalogue
 * @returns {Promise<Map<string, Record<string, string>>>}
 */
export async function exportedFiles(path, catalogue) {
  try {
    if (!existsSync(path)) throw new Error("There is no such file. Is it in another folder?");
    const { works, left } = readWorks(readText(path), catalogue.ids);
    if (Object.keys(works).length === 0) throw new Error(left.join(" "));
    for (const sentence of left) console.error(escapeControls(sentence));
    // The learner may have only looked at the style that was open.
    for (const [id, { python }] of Object.entries(works))
      if (python?.set_aside && isStarter(await catalogue.read(id), "python", python.code))
        python.code = python.set_aside;
    return new Map(Object.entries(works).map(([id, work]) => [id, filesOf(id, work)]));
  } catch (error) {
    throw new Error(escapeControls(`“${path}” cannot be read. ${/** @type {Error} */ (error).message}`));
  }
}

/** @param {string} id @param {import("../common/work.js").Works[string]} work @returns {Record<string, string>} */
function filesOf(id, { python, javascript }) {
  const files = (python ? splitFiles(python.code).files : []).map(({ name, code }, place) => {
    const path = place === 0 ? `${id}.py` : name.replace(/\.\w+$/, ".py");
    if (!MODULE_PATH.test(path)) throw new Error(`“${name}” is not the name of a module.`);
    return [path, code];
  });
  return Object.fromEntries(javascript ? [...files, [`${id}.js`, javascript.code]] : files);
}
