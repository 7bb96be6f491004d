// Lints the Python files with Ruff: `node tools/ruff.js`.
import { PositionEncoding, Workspace } from "@astral-sh/ruff-wasm-nodejs";
import { readFileSync } from "node:fs";
import { filesBelow } from "../www/system/files.js";

/** tests/data is left out: it holds learners' code, which is unusual or wrong on purpose. */
const FOLDERS = ["crates", "examples", "exercises", "www"];
/** Pyflakes, pycodestyle without line lengths, Bugbear, and Pylint's errors. */
const RULES = ["F", "E4", "E7", "W", "B", "PLE"];

/** Learners run these files with their own Python, which may be as old as 3.9. */
const RUNS_IN_PLAIN_PYTHON = /^www\/(content\/)?exercises\//;

/** The rules that do not hold for some paths. @type {[RegExp, string[]][]} */
const EXCEPTIONS = [
  // `zip` needs no `strict=`, which Python 3.9 lacks.
  [/./, ["B905"]],
  // The page provides names such as `send` and `me`.
  [/^www\/content\/exercises\//, ["F821"]],
  // Ruff gets no file name, so it cannot know that this file is a package.
  [/\/synod\/__init__\.py$/, ["F821", "PLE0605"]],
  // `synod init` appends the lines that use the import.
  [/\/template\/tests\.py$/, ["F401"]],
  // Its loops advance an index of the log, and call each closure at once.
  [/\/locks_raft\.py$/, ["B020", "B023"]],
];

/** Returns a line for each finding. @param {string} path */
function findingsIn(path) {
  const ignore = EXCEPTIONS.flatMap(([paths, rules]) => (paths.test(path) ? rules : []));
  const ruff = new Workspace(
    { "target-version": RUNS_IN_PLAIN_PYTHON.test(path) ? "py39" : "py314", lint: { select: RULES, ignore } },
    PositionEncoding.Utf16,
  );
  /** @type {import("@astral-sh/ruff-wasm-nodejs").Diagnostic[]} */
  const findings = ruff.check(readFileSync(path, "utf8"));
  ruff.free();
  return findings.map(
    ({ start_location: at, code, message }) => `${path}:${at.row}:${at.column}: ${code} ${message}`,
  );
}

const findings = FOLDERS.flatMap((folder) => filesBelow(folder).map((path) => `${folder}/${path}`))
  .filter((path) => path.endsWith(".py"))
  .flatMap(findingsIn);
for (const finding of findings) console.error(finding);
process.exitCode = Number(findings.length > 0);
