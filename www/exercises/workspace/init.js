// `synod init`: writes a folder in which a learner solves the exercises with their own editor. It replaces no file.
import { lstatSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { Catalogue } from "../grader/catalogue.js";
import { listed } from "../../lib/format.js";
import { escapeControls } from "../../lib/text.js";
import RUNTIME from "../runtime/python-sources.js";
import { ROOT, filesBelow } from "../../system/files.js";
import { exportedFiles } from "./exported.js";
import { PYTHON, quoted } from "./options.js";
import { starterFile } from "./starters.js";
import { readStored, storeIn, writeStored } from "./store.js";

/** An exercise and its main file. @typedef {{ id: string, main: string }} Work */

const HERE = join(ROOT, "www/exercises/workspace");
const PACKAGE = join(HERE, "python/synod");

/** @param {string} folder @param {{ from?: string, handlers?: boolean, exercise?: string[] }} values */
export async function initCommand(folder, values) {
  if (!folder) throw new Error("The folder needs a name.");
  const catalogue = new Catalogue();
  for (const id of values.exercise ?? []) catalogue.require(id);
  const exported = values.from === undefined ? undefined : await exportedFiles(values.from, catalogue);
  const chosen = values.exercise ?? exported?.keys();
  const all = await Promise.all([...new Set(chosen ?? catalogue.ids)].map((id) => catalogue.read(id)));
  const works = (chosen ? all : all.filter(({ classes }) => classes)).map((exercise) => {
    const { id } = exercise;
    const files = exported?.get(id) ?? { [`${id}.py`]: starterFile(exercise, values.handlers ?? false) };
    return { id, files, main: Object.keys(files)[0] };
  });
  const [first] = works;
  const files = {
    ...Object.assign({}, ...works.map((work) => work.files)),
    "test_exercises.py": testsOf(works),
    "conftest.py": template("conftest.py"),
    "pyproject.toml": template("pyproject.toml"),
    "README.md": readmeOf(works),
  };
  try {
    writeFolder(folder, files, works);
  } catch (error) {
    const { code } = /** @type {NodeJS.ErrnoException} */ (error);
    throw code ? new Error(`“${escapeControls(folder)}” cannot be written as a folder (${code}).`) : error;
  }
  const differing = works
    .flatMap(({ id }) => Object.entries(exported?.get(id) ?? {}))
    .flatMap(([name, code]) => (readStored(folder, name) === code ? [] : [name]));
  if (differing.length > 0)
    throw new Error(
      `The export has other code for ${listed(differing)}, which was not written. Choose another folder, or move yours away.`,
    );
  const commands = [`cd ${quoted(folder)}`, `${PYTHON} -m synod grade ${first.main} --watch`];
  console.log(`To begin:\n${commands.map((command) => `  ${escapeControls(command)}`).join("\n")}`);
}

/** @param {string} name */
const template = (name) => readFileSync(join(HERE, "template", name), "utf8");

/** Its last sections are only for Python. @param {Work[]} works */
function readmeOf(works) {
  const [{ id, main }] = works;
  const python = works.find((work) => work.main.endsWith(".py"));
  const whole = template("README.md").replaceAll("FILE", main).replaceAll("NAME", id);
  return python ? whole.replace("PYTHON_MAIN", python.main) : whole.split("\n## Debugging Python")[0];
}

/** @param {Work} work */
const testOf = ({ id, main }) => `test_${id.replaceAll(/\W/g, "_")} = checks_of("${main}", "${id}")`;

/** @param {Work[]} works */
const testsOf = (works) => `${template("tests.py")}\n${works.map(testOf).join("\n")}\n`;

/** @param {string} folder @param {Record<string, string>} files @param {Work[]} works */
function writeFolder(folder, files, works) {
  const module = join(folder, "synod");
  const hasModule = lstatSync(module, { throwIfNoEntry: false }) !== undefined;
  if (hasModule && readStored(module, "plain/grader.py") === null)
    throw new Error(
      `“${escapeControls(module)}” is in the way of Synod's Python module. Choose another folder.`,
    );
  mkdirSync(folder, { recursive: true });
  const kept = Object.keys(files).filter((name) => !writeNew(join(folder, name), files[name]));
  const written = Object.keys(files).filter((name) => !kept.includes(name));
  if (!hasModule) writeModule(folder);
  writeStored(storeIn(folder), "grader.json", JSON.stringify({ package: ROOT, node: process.execPath }));
  if (!hasModule) written.push("the module synod");
  if (written.length > 0) console.log(`Wrote ${listed(written)}.`);
  if (kept.length > 0) console.log(`Kept your ${listed(kept)}.`);
  const tests = readStored(folder, "test_exercises.py") ?? "";
  for (const work of works.filter(({ main }) => !tests.includes(main)))
    console.log(`For pytest, add to test_exercises.py: ${testOf(work)}`);
  if (moduleFiles().some(([name, text]) => readStored(module, name) !== text))
    console.log(
      "The folder synod differs from this version's. To renew it, delete it and run this command again.",
    );
}

/** Returns false if the name is taken, even by a link that leads nowhere. @param {string} path @param {string} text */
function writeNew(path, text) {
  mkdirSync(dirname(path), { recursive: true });
  try {
    writeFileSync(path, text, { flag: "wx" });
    return true;
  } catch (error) {
    if (lstatSync(path, { throwIfNoEntry: false }) && Reflect.get(Object(error), "code") !== "ENOSPC")
      return false;
    throw error;
  }
}

/** The typed module, with a copy of the runtime that runs the same code in Synod. @returns {[name: string, text: string][]} */
function moduleFiles() {
  const own = filesBelow(PACKAGE).filter((name) => !name.includes("__pycache__"));
  return Object.entries({
    ...Object.fromEntries(own.map((name) => [name, readFileSync(join(PACKAGE, name), "utf8")])),
    ...Object.fromEntries(Object.entries(RUNTIME).map(([name, text]) => [`runtime/${name}`, text])),
  });
}

/** The module gets its name only when it is whole. @param {string} folder */
function writeModule(folder) {
  const draft = join(storeIn(folder), `module-${process.pid}`);
  for (const [name, text] of moduleFiles()) {
    mkdirSync(dirname(join(draft, name)), { recursive: true });
    writeFileSync(join(draft, name), text);
  }
  renameSync(draft, join(folder, "synod"));
}
