// Prints how much of the JavaScript of the page's core the default suite executes, by folder. V8 does the counting.
//
//     node tools/coverage.js [FOLDER...]      also lists, for the files in these folders, the lines that no test has executed
//
// It needs the page that `./build.sh test` has built. A line of code counts as executed if its first word was.
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { SourceMap } from "node:module";
import { tmpdir } from "node:os";
import { basename, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { filesIn, planFor } from "./test-plan.js";

const CORE = ["app", "common", "features", "lib", "protocols", "run", "wasm"].map((name) => `www/${name}`);
const DIST = process.env.SYNOD_DIST ?? "dist";

/** @typedef {{ startOffset: number, endOffset: number, count: number }} Range */
/** @typedef {{ url: string, functions: { ranges: Range[] }[] }} Script */
/** A line of the source, and where it begins in the script that V8 has run. @typedef {{ file: string, line: number, offset: number }} Place */

/** The lines that have code, without comments and lone brackets. @param {string} file @returns {Place[]} */
export function linesOfCode(file, text = readFileSync(file, "utf8")) {
  let end = 0;
  return text.split("\n").flatMap((words, line) => {
    const offset = end + words.search(/\w/);
    end += words.length + 1;
    return /\w/.test(words) && !/^\s*(\/\/|\/\*\*(?!.*\*\/.)|\*)/.test(words) ? [{ file, line, offset }] : [];
  });
}

/** The lines of code in a chunk of the built page. One that the source map lacks goes with the line before. @param {string} chunk */
function linesOfChunk(chunk) {
  if (!existsSync(`${chunk}.map`)) return [];
  const map = new SourceMap(JSON.parse(readFileSync(`${chunk}.map`, "utf8")));
  /** The first column of each line of each file, with its offset. @type {Map<string, [number, number][]>} */
  const starts = new Map();
  let offset = 0;
  for (const [row, text] of readFileSync(chunk, "utf8").split("\n").entries()) {
    for (const { index } of text.matchAll(/\w+|\S/g)) {
      const entry = map.findEntry(row, index);
      if (!("originalSource" in entry && entry.originalSource)) continue;
      const { originalSource, originalLine: line, originalColumn: column } = entry;
      const lines = starts.get(originalSource) ?? [];
      starts.set(originalSource, lines);
      if (column < (lines[line]?.[0] ?? Infinity)) lines[line] = [column, offset + index];
    }
    offset += text.length + 1;
  }
  return [...starts].flatMap(([source, lines]) => {
    const file = source.replace(/^.*?www\//, "www/");
    if (!CORE.some((folder) => file.startsWith(folder)) || !existsSync(file)) return [];
    let last = 0;
    return linesOfCode(file).map(({ line }) => ({ file, line, offset: (last = lines[line]?.[1] ?? last) }));
  });
}

/**
 * Returns the places that a script has executed. Of nested ranges, the innermost decides.
 * @param {Place[]} places
 * @param {Script} script
 */
export function executed(places, { functions }) {
  const ranges = functions.flatMap((each) => each.ranges);
  ranges.sort((a, b) => a.startOffset - b.startOffset || b.endOffset - a.endOffset);
  const ran = new Uint8Array(ranges[0]?.endOffset ?? 0);
  for (const { startOffset, endOffset, count } of ranges) ran.fill(Math.sign(count), startOffset, endOffset);
  return places.filter(({ offset }) => ran[offset]);
}

/** Reads V8's files. Returns "file:line" for each line that has run in Node, and for each that has run at all. @param {string} folder */
function readCoverage(folder) {
  const [inNode, anywhere] = [new Set(), new Set()];
  /** @type {Map<string, Place[]>} */
  const known = new Map();
  for (const name of readdirSync(folder))
    for (const script of JSON.parse(readFileSync(join(folder, name), "utf8")).result) {
      const isNode = script.url.startsWith("file:");
      const path = isNode ? relative(".", fileURLToPath(script.url)) : join(DIST, basename(script.url));
      if (isNode && !CORE.some((core) => path.startsWith(core))) continue;
      const places = known.get(path) ?? (isNode ? linesOfCode(path) : linesOfChunk(path));
      known.set(path, places);
      for (const { file, line } of executed(places, script))
        for (const set of isNode ? [inNode, anywhere] : [anywhere]) set.add(`${file}:${line}`);
    }
  return { inNode, anywhere };
}

/**
 * @param {string} folder of V8's files
 * @param {string[]} detailed
 */
export function report(folder, detailed) {
  const { inNode, anywhere } = readCoverage(folder);
  const files = CORE.flatMap((each) => filesIn(each, ".js")).sort();
  const lines = files.flatMap((file) => linesOfCode(file).map(({ line }) => ({ file, line })));
  const hasRun = (/** @type {(typeof lines)[number]} */ { file, line }, set = anywhere) =>
    set.has(`${file}:${line}`);
  for (const name of files.filter((file) => detailed.some((start) => file.startsWith(start)))) {
    const own = lines.filter(({ file }) => file === name);
    const marks = own.map((each) => (hasRun(each) ? " " : `${each.line + 1},`)).join("");
    const gaps = marks.replaceAll(/,(\d+,)*(?=\d)/g, "-").match(/[\d-]+/g);
    if (gaps) console.log(`${name}: ${gaps.join(" ")}`);
  }
  const partOf = (/** @type {string} */ file) => /^www\/((run|features)\/[^/]+(?=\/)|\w+)/.exec(file)?.[1];
  const row = (/** @type {unknown[]} */ ...[name, ...cells]) =>
    console.log(`${name}`.padEnd(22) + cells.map((cell) => `${cell}`.padStart(18)).join(""));
  row("folder in www", "lines of code", "in Node", "with the browser");
  for (const part of [...new Set(files.map(partOf)), "the core"]) {
    const own = lines.filter(({ file }) => part === "the core" || partOf(file) === part);
    const shares = [inNode, anywhere].map(
      (set) => own.filter((each) => hasRun(each, set)).length / own.length,
    );
    row(part, own.length, ...shares.map((share) => `${(100 * share).toFixed(1)} %`));
  }
}

if (import.meta.main) {
  const folder = mkdtempSync(join(tmpdir(), "synod-coverage-"));
  const { nodeFiles, pageFiles } = planFor([]);
  const run = (/** @type {string} */ variable, /** @type {string[]} */ ...args) => {
    const env = { ...process.env, [variable]: folder };
    const { status, stdout } = spawnSync("node", args, { env, encoding: "utf8", maxBuffer: Infinity });
    if (status === 0) return;
    console.error(`${stdout}\nSome tests have failed, so the numbers are too low.`);
    process.exitCode = 1;
  };
  run("NODE_V8_COVERAGE", "--test", "--test-reporter=dot", ...nodeFiles);
  run("SYNOD_COVERAGE", "node_modules/@playwright/test/cli.js", "test", "--config", "tests", ...pageFiles);
  report(folder, process.argv.slice(2));
  rmSync(folder, { recursive: true });
}
