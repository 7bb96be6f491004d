// Reads one file of code on a disk, with the modules beside it that it imports.
import { existsSync, readFileSync, readdirSync, statSync } from "node:fs";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import { classIn } from "../code/classes.js";
import { missingRaft } from "../code/imports.js";
import { contentsOf, refusalOf } from "./contents.js";
import { isJunk, isSupplied, problemOf } from "./entries.js";
import { chooseWorks, worksIn } from "./works.js";

/** The file may be in a folder with thousands of others, so the search for modules ends here. */
const FOLDERS_MAX = 200;

/**
 * Returns the works in a file, and a sentence for each thing that is not graded. The names in the works' code, and their
 * `file` and `modules`, are relative to `folder`. `paths` are the files on the disk whose code the works have.
 * @param {string} path
 * @param {import("./works.js").Course} course
 */
export function worksOfFile(path, course) {
  if (!existsSync(path)) throw new Error(`There is no file “${path}”.`);
  let folder = dirname(resolve(path));
  // A file in a package can import from the packages beside that one.
  while (existsSync(join(folder, "__init__.py")) && dirname(folder) !== folder) folder = dirname(folder);
  const own = read(folder, relative(folder, resolve(path)).replaceAll(sep, "/"));
  const names = own.language === "python" ? modulesBelow(folder).filter((name) => name !== own.name) : [];
  const neighbours = names.map((name) => {
    /** @type {import("./layouts.js").OwnFile | undefined} */
    let module;
    const contents = () => (module ??= read(folder, name));
    return {
      name,
      file: name,
      contents,
      get code() {
        return contents().sources?.[0].code ?? "";
      },
    };
  });
  let found = worksIn([own], course, neighbours);
  if (found.works.some(({ language, code }) => language === "python" && missingRaft(code))) {
    const rafts = neighbours.filter(
      ({ name, code }) => dirname(name) === dirname(own.name) && classIn(code) === "RaftNode",
    );
    if (rafts.length === 1) found = worksIn([own, read(folder, rafts[0].name)], course, neighbours);
  }
  const isOwn = (/** @type {{ file: string }} */ { file }) => file === own.file;
  // Who names one file and one exercise knows better than the names of the file's handlers.
  const works = found.works.filter(isOwn).map((work) => ({ ...work, isGuess: work.isGuess !== undefined }));
  // A module that cannot be read must not run as an empty one.
  const unread = neighbours
    .filter(({ name }) => works.some(({ modules }) => modules.includes(name)))
    .flatMap(({ name, contents }) => {
      const cause = contents().problem ?? contents().misread;
      return cause ? [{ file: own.file, problem: `It imports ${name}. ${cause}` }] : [];
    });
  const chosen = chooseWorks(
    unread.length > 0 ? { works: [], left: unread } : { works, left: found.left.filter(isOwn) },
    course,
  );
  const paths = new Set([own.file, ...chosen.works.flatMap(({ modules }) => modules)]);
  return { ...chosen, folder, paths: [...paths].map((name) => join(folder, name)) };
}

/** @param {string} folder @param {string} name @returns {import("./layouts.js").OwnFile} */
function read(folder, name) {
  const [path, place] = [join(folder, name), { parts: name.split("/"), file: name, name }];
  try {
    const stats = statSync(path);
    if (!stats.isFile()) return { ...place, problem: "This is not a regular file." };
    return { ...place, ...(refusalOf(name, stats.size) ?? contentsOf(basename(name), readFileSync(path))) };
  } catch (error) {
    return { ...place, problem: problemOf(error) };
  }
}

/** The nearest come first. @param {string} root */
function modulesBelow(root) {
  const [folders, files, notebooks] = [[""], /** @type {string[]} */ ([]), /** @type {string[]} */ ([])];
  for (const folder of folders)
    for (const entry of entriesOf(join(root, folder))) {
      const name = `${folder}${entry.name}`;
      const isPackage =
        entry.isDirectory() && /^[\p{ID_Continue}]+$/u.test(entry.name) && !isSupplied(join(root, name));
      if (isPackage && folders.length < FOLDERS_MAX) folders.push(`${name}/`);
      else if (/\.py$/i.test(name)) files.push(name);
      else if (/\.ipynb$/i.test(name)) notebooks.push(name);
    }
  return [...files, ...notebooks];
}

/** @param {string} folder */
function entriesOf(folder) {
  try {
    return readdirSync(folder, { withFileTypes: true }).filter(({ name }) => !isJunk(name));
  } catch {
    return [];
  }
}

/** Like `worksOfFile`, but throws the cause if the file has nothing to grade. @param {string} path @param {import("./works.js").Course} course */
export function requireWorks(path, course) {
  const found = worksOfFile(path, course);
  if (found.works.length > 0) return found;
  throw new Error(`“${path}” is not graded. ${found.left.map(({ problem }) => problem).join(" ")}`);
}
