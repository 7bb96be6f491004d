// Turns a Jupyter notebook into Python files. Each line stays in its cell, so that a failure can name both.

import { cellMark } from "./bundle.js";
import { withoutStrings } from "./python-text.js";

/** @typedef {import("./bundle.js").SourceFile} SourceFile */

/** The cell magics whose body is Python that defines names. */
const PYTHON_MAGICS = /^(time|capture|prun|debug|ipytest|run_pytest)\b/;
const WRITE_FILE = /^(?:writefile|file)\s+((?:-a|--append)\s+)?(.+?)(\s+(?:-a|--append))?\s*$/;
/** A magic, a shell command, an assignment of either, a question such as `len?`, or a magic without its sign. */
const IPYTHON_LINE = /^\s*(?:[%!?]|[\w.]+(?:\s*,\s*[\w.]+)*\s*=\s*[%!]|[\w.*]+\?\??\s*$|(?:pip|conda) +\w)/;
const RUN = /^(\s*)%run\s+(?:-\w+\s+)*["']?(?:\.\/)?([^"']+?)(?:\.py|\.ipynb)?["']?\s*$/;

/**
 * Returns the notebook's own code, and then each Python file that a cell writes with `%%writefile`. Throws a sentence if the
 * text is no notebook in Python. Cells count from 1, and those with text count too.
 * @param {string} name the notebook's path
 * @param {string} text
 * @returns {SourceFile[]}
 */
export function readNotebook(name, text) {
  const folder = name.slice(0, name.lastIndexOf("/") + 1);
  /** @type {Map<string, string[]>} */
  const files = new Map([[name, []]]);
  for (const [place, cell] of cellsOf(text).entries()) {
    if (cell?.cell_type !== "code") continue;
    const lines = [cell.source ?? cell.input ?? ""].flat();
    if (lines.some((line) => typeof line !== "string"))
      throw new Error(`This notebook is damaged: the code of cell ${place + 1} is not text.`);
    const source = lines.join("").replaceAll(/\r\n?/g, "\n");
    const [head = "", magic] = /^\s*%%(.*)/.exec(source) ?? [];
    const body = source.slice(head.length);
    const start = `${cellMark(name, place + 1)}\n${head.replace("%%", "# %%")}`;
    const [, before, written, after] = WRITE_FILE.exec(magic ?? "") ?? [];
    const path =
      written && `${folder}${written.replaceAll(/^["']|["']$/g, "").replace(/^(\.\/|\/content\/|\/)/, "")}`;
    if (path && /\.py$/i.test(path))
      files.set(path, [...((before || after ? files.get(path) : null) ?? []), start + body]);
    else if (!head || PYTHON_MAGICS.test(magic)) files.get(name)?.push(start + asPython(body));
  }
  return Array.from(files, ([path, cells]) => ({ name: path, code: cells.join("\n") }));
}

/** @param {string} text @returns {{ cell_type?: string, source?: unknown, input?: unknown }[]} */
function cellsOf(text) {
  let notebook;
  try {
    notebook = JSON.parse(text);
  } catch {
    throw new Error("This notebook is damaged: it is not valid JSON.");
  }
  // Version 3 of the format has its cells in worksheets.
  const cells = notebook?.cells ?? notebook?.worksheets?.[0]?.cells;
  if (!Array.isArray(cells)) throw new Error("This is not a Jupyter notebook: it has no cells.");
  const language = notebook.metadata?.kernelspec?.language ?? notebook.metadata?.language_info?.name ?? "";
  if (typeof language !== "string") throw new Error("This notebook is damaged: its language is not text.");
  if (language && !/python/i.test(language))
    throw new Error(`This notebook is in ${language.slice(0, 30)}. Synod reads only notebooks in Python.`);
  return cells;
}

/** Replaces the lines that only IPython understands, and removes the indentation of a whole cell, as IPython does. @param {string} source */
export function asPython(source) {
  const indent = /^[ \t]*(?=\S)/m.exec(source)?.[0] ?? "";
  const lines = source
    .split("\n")
    .map((line) => (line.startsWith(indent) ? line.slice(indent.length) : line));
  const bare = withoutStrings(lines.join("\n")).split("\n");
  let [depth, isContinued, isCommand] = [0, false, false];
  const converted = lines.map((line, place) => {
    const isFirst = depth <= 0 && !isContinued;
    if (isFirst) isCommand = IPYTHON_LINE.test(bare[place]);
    isContinued = bare[place].endsWith("\\");
    if (isCommand) return isFirst ? statementFor(line) : "";
    depth += bare[place].replaceAll(/[^([{]/g, "").length - bare[place].replaceAll(/[^)\]}]/g, "").length;
    return line;
  });
  return converted.join("\n");
}

/** `%run raft.py` defines that file's names. No other command matters to a node. @param {string} line */
function statementFor(line) {
  const [, indent, path] = RUN.exec(line) ?? [];
  const module = path
    ?.replace(/^(\.\.\/)+/, "")
    .replaceAll("/", ".")
    .replaceAll(/[^\p{ID_Continue}.]|(?<=^|\.)(?=\d)/gu, "_");
  return module ? `${indent}from ${module} import *` : line.replace(/\S/, "pass  # $&");
}
