// Grades one file, and prints each check: `node tools/grade.js FILE` for an export, or `node tools/grade.js CODE.py EXERCISE`.
// `synod grade` (tools/grade/command.js) grades a folder.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { exerciseFor } from "../www/features/exercises/format.js";
import { readWorks } from "../www/features/exercises/work.js";
import { withUnixLines } from "../www/lib/encoding.js";
import { escapeControls } from "../www/lib/text.js";
import { Catalogue } from "./grade/catalogue.js";
import { languageOf, readText } from "./grade/files.js";
import { gradeAll } from "./grade/pool.js";
import { ROOT } from "./grade/subprocess.js";

/**
 * The works in a file, and a sentence for each thing in it that cannot be graded.
 * @param {string} path
 * @param {string | undefined} exercise the one behind a file of code
 * @param {Catalogue} catalogue
 * @returns {{ found: [string, Language, string][], left: string[] }}
 */
function worksIn(path, exercise, catalogue) {
  const text = readText(path);
  const language = languageOf(path);
  if (language && !exercise)
    throw new Error("Name the exercise after the file: node tools/grade.js raft.py raft");
  if (exercise) catalogue.require(exercise);
  if (language && exercise) return { found: [[exercise, language, text]], left: [] };
  const { works, left } = readWorks(text, catalogue.ids);
  if (exercise && !works[exercise]) throw new Error(`This file has no work on “${exercise}”.`);
  const found = Object.entries(works)
    .filter(([id]) => !exercise || id === exercise)
    .flatMap(([id, byLanguage]) =>
      Object.entries(byLanguage).map(
        ([of, { code }]) => /** @type {[string, Language, string]} */ ([id, of, withUnixLines(code)]),
      ),
    );
  return { found, left };
}

async function grade() {
  const [path, only] = process.argv.slice(2);
  if (!path) throw new Error("usage: node tools/grade.js FILE [EXERCISE]");
  if (!existsSync(join(ROOT, "www/pkg/custom_bg.wasm"))) throw new Error("Run ./build.sh build first.");
  const catalogue = new Catalogue();
  const { found, left } = worksIn(path, only, catalogue);
  const works = [];
  for (const [id, language, code] of found)
    works.push({
      file: path,
      exercise: exerciseFor(await catalogue.read(id), language, code),
      language,
      code,
    });
  let failed = 0;
  for (const [place, verdicts] of gradeAll(works).entries()) failed += print(works[place], await verdicts);
  for (const sentence of left) console.error(escapeControls(sentence));
  if (left.length > 0) return 2;
  return failed === 0 ? 0 : 1;
}

/** Returns how many checks fail. @param {import("./grade/pool.js").Work} work @param {Verdict[]} verdicts */
function print({ exercise, language }, verdicts) {
  const passed = verdicts.filter((verdict) => verdict.passed).length;
  console.log(`${exercise.title}, ${language}: ${passed} of ${verdicts.length} checks pass`);
  for (const { name, failure } of verdicts)
    console.log(
      `  ${failure ? "fails " : "passes"}  ${name}${failure ? `: ${escapeControls(failure.text)}` : ""}`,
    );
  return verdicts.length - passed;
}

try {
  process.exitCode = await grade();
} catch (error) {
  console.error(escapeControls(/** @type {Error} */ (error).message));
  process.exitCode = 2;
}
