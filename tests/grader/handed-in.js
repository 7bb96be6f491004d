// Makes folders and archives of submissions for the grader's tests.

import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after } from "node:test";
import { Uint8ArrayReader, Uint8ArrayWriter, ZipWriter } from "@zip.js/zip.js";
import { textOf } from "../../www/exercises/judge/format.js";
import { readCourse } from "../../www/exercises/grader/command.js";
import { readSubmissions } from "../../www/exercises/grader/submissions.js";

export const root = mkdtempSync(join(tmpdir(), "synod-grade-"));
after(() => rmSync(root, { recursive: true }));

export const { exercises } = await readCourse(undefined, []);
export const exerciseOf = (id) => exercises.find((exercise) => exercise.id === id);
export const classSolution = (id) => textOf(exerciseOf(id).classes.source.python, "solution");

export const GOOD = "function on_request(client) {\n  reply(client, 1);\n}\n";
export const exported = (works) => JSON.stringify({ synod_exercises: 1, works });
export const notebook = (...sources) =>
  JSON.stringify({ cells: sources.map((source) => ({ cell_type: "code", source })), nbformat: 4 });

export function folderWith(files) {
  const folder = mkdtempSync(join(root, "class-"));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return folder;
}

/** A file is its content, or `{ content, …options of the zip library }`. */
export async function zipOf(files) {
  const zip = new ZipWriter(new Uint8ArrayWriter(), { useWebWorkers: false, filenameValidation: "tolerant" });
  for (const [name, file] of Object.entries(files)) {
    const { content, ...options } = file.content === undefined ? { content: file } : file;
    await zip.add(name, new Uint8ArrayReader(new Uint8Array(Buffer.from(content))), options);
  }
  return Buffer.from(await zip.close());
}

/** The rows of a path before any grading. */
export const rowsAt = (path, ids = [], options) =>
  readSubmissions(path, { exercises, wanted: ids.map(exerciseOf) }, options);

export const rowsOf = (files, ...ids) => rowsAt(folderWith(files), ids);

/** The deep search has tests of its own. */
export const synod = (...args) =>
  spawnSync("node", ["www/package/synod.js", "grade", ...args], {
    encoding: "utf8",
    env: { ...process.env, SYNOD_DEPTH: "0.01" },
  });
