// A work of several Python files is one text, so links, scenarios and exports need no other format. The main file comes first,
// and a comment begins each further file. Lines count through the whole text. runtime/python/files.py reads the same comments.
// `# ---- synod file: messages.py` begins a module. `cell: 3 of hw.ipynb` begins a notebook's cell, in which any failing statement is
// skipped. At the end, `main: PATH` names the main file, and `class: PaxosNode` the class to drive.

/** `name` is a path with slashes, such as `paxos/messages.py`. @typedef {{ name: string, code: string }} SourceFile */
/** With `cell`, the file is a notebook, and the line counts from the start of that cell. @typedef {{ file: string, line: number, cell?: number }} Place */

const PREFIX = "# ---- synod ";
const MARK = /^# ---- synod (file|main|class|cell): (.*)$/;
/** The marks that only `joinFiles` writes. */
const OUTER_MARK = /^# (?=---- synod (?:file|main|class): )/gm;

/** @param {string} kind @param {string | number} value */
const markOf = (kind, value) =>
  `${PREFIX}${kind}: ${String(value).replaceAll(/[\p{Cc}\p{Zl}\p{Zp}]/gu, "?")}`;

/** The line that begins a cell of a notebook. @param {string} notebook @param {number} cell counted from 1 */
export const cellMark = (notebook, cell) => markOf("cell", `${cell} of ${notebook}`);

/**
 * Makes one text of files. The lines of the first file keep their numbers. A single file without `className` stays as it is.
 * @param {SourceFile[]} files the first is the main file, whose name may be empty
 * @param {string | null} [className] the class to drive, if the main file defines several
 */
export function joinFiles([main, ...others], className) {
  if (others.length === 0 && !className) return main.code;
  const escaped = (/** @type {string} */ code) => code.replace(OUTER_MARK, "#  ");
  return [
    escaped(main.code),
    ...others.flatMap(({ name, code }) => [markOf("file", name), escaped(code)]),
    ...(others.length > 0 && main.name ? [markOf("main", main.name)] : []),
    ...(className ? [markOf("class", className)] : []),
  ].join("\n");
}

/**
 * The reverse of `joinFiles`. Plain code is one file without a name.
 * @param {string} code
 * @returns {{ files: (SourceFile & { firstLine: number })[], className: string | null }}
 */
export function splitFiles(code) {
  if (!code.includes(PREFIX)) return { files: [{ name: "", code, firstLine: 1 }], className: null };
  const files = [{ name: "", lines: /** @type {string[]} */ ([]), firstLine: 1 }];
  const lines = code.split("\n");
  let className = null;
  /** The marks at the end of the text belong to no file. */
  let end = lines.length;
  for (const line of lines) {
    const [, kind, value] = MARK.exec(line) ?? [];
    if (kind === "main") files[0].name = value;
    else if (kind === "class") className = value;
  }
  while (end > 0 && /^(main|class)$/.test(MARK.exec(lines[end - 1])?.[1] ?? "")) end--;
  for (const [place, line] of lines.slice(0, end).entries()) {
    const [, kind, name] = MARK.exec(line) ?? [];
    if (kind === "file") files.push({ name, lines: [], firstLine: place + 2 });
    else files[files.length - 1].lines.push(line);
  }
  return { files: files.map(({ lines, ...file }) => ({ ...file, code: lines.join("\n") })), className };
}

/**
 * Finds the file of a line of the whole text.
 * @param {string} code
 * @param {number} line
 * @param {string} [mainName] the name of the main file, if the text does not give it
 * @returns {Place}
 */
export function locate(code, line, mainName = "") {
  const { files } = splitFiles(code);
  const file = files.findLast(({ firstLine }) => firstLine <= line) ?? files[0];
  const inFile = line - file.firstLine + 1;
  const above = file.code.split("\n", Math.max(0, inFile - 1));
  const start = above.findLastIndex((text) => text.startsWith(`${PREFIX}cell: `));
  const [, cell, notebook] = /: (\d+) of (.*)$/.exec(above[start] ?? "") ?? [];
  if (cell) return { file: notebook, cell: Number(cell), line: inFile - start - 1 };
  return { file: file.name || mainName, line: inFile };
}

/** Returns "line 3", "line 3 of raft.py" or "line 3 of cell 2 of raft.ipynb". @param {Place} place */
export const describePlace = ({ file, cell, line }) =>
  [`line ${line}`, cell && `cell ${cell}`, file].filter(Boolean).join(" of ");

/**
 * Rewrites each "line 120" in a failure's text as the line of its file. It changes nothing for plain code.
 * @param {string} text
 * @param {string} code
 */
export function withPlaces(text, code) {
  if (!code.includes(PREFIX)) return text;
  return text.replaceAll(/\b([Ll])ine (\d+)\b/g, (_, initial, line) =>
    describePlace(locate(code, Number(line))).replace(/^l/, initial),
  );
}
