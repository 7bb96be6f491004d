// Writes the zip that a teacher uploads to Gradescope: the two scripts, this grader with its libraries, and its options.
import {
  closeSync,
  existsSync,
  openSync,
  readFileSync,
  realpathSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { ROOT, filesBelow, readJson } from "../../system/files.js";
import { listZip } from "./archives.js";
import { pythonPaths } from "./subprocess.js";

const SCRIPTS = ["setup.sh", "run_autograder"];
/** Another tool's autograder has the two scripts too. */
const OWN_FILES = [...SCRIPTS, "options", "synod/package.json"];

/** @type {import("../../system/output.js").Format} */
export const AUTOGRADER_FORMAT = {
  name: "an autograder of Synod",
  async isIn(path) {
    const file = openSync(path, "r");
    const entries = await listZip(file, statSync(path).size).finally(() => closeSync(file));
    return OWN_FILES.every((name) => entries.some(({ parts }) => parts.join("/") === name));
  },
};

/**
 * @param {string} file
 * @param {string[]} options for `synod grade`, each as one word
 * @param {string} [exercises] the folder with the teacher's exercises
 */
export async function writeAutograder(file, options, exercises) {
  const { Uint8ArrayReader, Uint8ArrayWriter, ZipWriter } = await import("@zip.js/zip.js");
  const zip = new ZipWriter(new Uint8ArrayWriter(), { useWebWorkers: false, level: 1 });
  const add = (/** @type {string} */ name, /** @type {Uint8Array} */ bytes) =>
    zip.add(name, new Uint8ArrayReader(bytes), { executable: SCRIPTS.includes(name) });
  // Git on Windows may have changed the line ends, which Bash would not understand.
  for (const name of SCRIPTS)
    await add(
      name,
      Buffer.from(
        readFileSync(join(ROOT, "www/exercises/grader/autograder", name), "utf8").replaceAll("\r", ""),
      ),
    );
  const words = [...options, ...(exercises === undefined ? [] : ["--exercises=exercises"])];
  await add("options", Buffer.from(words.map((word) => `${word}\n`).join("")));
  const added = new Set();
  for (const [name, path] of placesOf(exercises)) {
    const stats = statSync(path, { throwIfNoEntry: false });
    const inner = stats?.isDirectory() ? filesBelow(path).map((below) => `/${below}`) : stats ? [""] : [];
    for (const below of inner.filter(
      (it) => !/\/(\.git|__pycache__)\/|\.map$/.test(it) && !added.has(name + it),
    )) {
      added.add(name + below);
      await add(name + below, readFileSync(path + below));
    }
  }
  writeFileSync(file, await zip.close());
}

/** The name in the zip of each file or folder, and its path. If two have a file of one name, the first counts. @param {string} [exercises] */
function placesOf(exercises) {
  /** @type {{ files: string[] }} */
  const { files } = readJson(join(ROOT, "package.json"));
  // Of the page, the grader needs only Python and the licences.
  const own = ["package.json", "dist/NOTICES.txt", ...files.filter((path) => !/^!?dist\b/.test(path))];
  const [python, library] = pythonPaths();
  return [
    ...own.map((path) => [`synod/${path}`, join(ROOT, path)]),
    ...(library ? [["synod/dist/python/python_stdlib.zip", library]] : []),
    ["synod/dist/python", python],
    ...Array.from(librariesOf(ROOT), ([name, folder]) => [`synod/node_modules/${name}`, folder]),
    ...(exercises === undefined ? [] : [["exercises", exercises]]),
  ];
}

/** The folders of the packages that a package needs to run, by name. @param {string} folder @param {Map<string, string>} [found] */
function librariesOf(folder, found = new Map()) {
  const manifest = join(folder, "package.json");
  for (const name of Object.keys(readJson(manifest).dependencies ?? {})) {
    const homes = createRequire(manifest).resolve.paths(name) ?? [];
    const home = homes.map((it) => join(it, name)).find((it) => existsSync(it));
    if (!home) throw new Error(`The package ${name} is not installed.`);
    if (!found.has(name)) librariesOf(realpathSync(home), found.set(name, home));
  }
  return found;
}
