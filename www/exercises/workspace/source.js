// Reads a learner's file with the modules that it imports, and finds the file and the line behind each line of the work.
import { join, relative, resolve } from "node:path";
import { lossyText, withUnixLines } from "../../lib/encoding.js";
import { readBytes } from "../grader/files.js";
import { requireWorks } from "../grader/neighbours.js";
import { locate, splitFiles } from "../code/bundle.js";

/** @import { Exercise } from "../engine.js" */
/** @typedef {import("../grader/works.js").Course} Course */

/** A path as a learner would type it here. @param {string} path */
export function shownPath(path) {
  const near = relative(".", path) || ".";
  return /^\.\.[\\/]\.\.(?:[\\/]|$)/.test(near) ? resolve(path) : near;
}

/** The work on each exercise in a file. Throws a sentence if one is lacking. @param {string} path @param {Course} course */
export function readSources(path, course) {
  const { works, missing, folder } = requireWorks(path, course);
  if (missing.length > 0) throw new Error(`“${path}” has no code for ${missing[0].id}.`);
  return works.map((work) => new Source(work, folder));
}

export class Source {
  #files;

  /** @param {import("../grader/works.js").Found & { exercise: Exercise }} work @param {string} folder its files are below this */
  constructor({ file, exercise, language, code, modules, remark }, folder) {
    this.file = join(folder, file);
    this.exercise = exercise;
    this.language = language;
    this.code = code;
    this.remark = remark;
    /** All files that the work is read from. */
    this.paths = [file, ...modules].map((name) => join(folder, name));
    // A module can have another name in the work than on the disk, as a Raft has that a lock manager imports.
    const texts = this.paths.map((path) => withUnixLines(lossyText(readBytes(path))));
    this.#files = splitFiles(code).files.map(({ name, code: text, firstLine }, place) => {
      const named = place === 0 ? this.file : join(folder, name);
      const path = this.paths.includes(named) ? named : (this.paths[texts.indexOf(text)] ?? named);
      return { firstLine, path, isFile: this.paths.includes(path) && /\.py$/i.test(path) };
    });
  }

  get work() {
    const { file, exercise, language, code } = this;
    return { file, exercise, language, code };
  }

  /** Only a plain file on the disk has `isFile`. @param {number} line of the whole text */
  fileAt(line) {
    return this.#files.findLast(({ firstLine }) => firstLine <= line) ?? this.#files[0];
  }

  /** Returns "raft.py:12", which terminals and editors can open, or only the file. @param {number | null | undefined} line */
  place(line) {
    if (!line) return shownPath(this.file);
    const { cell, line: own } = locate(this.code, line);
    return `${shownPath(this.fileAt(line).path)}:${cell ? `cell ${cell}:` : ""}${own}`;
  }

  /** @param {number} line */
  textAt(line) {
    return (this.code.split("\n")[line - 1] ?? "").trim();
  }
}
