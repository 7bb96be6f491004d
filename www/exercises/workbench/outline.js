// Finds the lines of a part in the learner's code. It goes by the names of the starter's functions, so the learner's code
// needs no "Part N:" comments. Lines are counted from 1.

/** @typedef {{ first: number, last: number }} Lines */
/** Neighbouring functions that the editor folds into one line. @typedef {Lines & { names: string[] }} Fold */
/** @typedef {Pick<import("./parts.js").Part, "number" | "methods" | "shows">} Part */

const HEAD = /^(\s*)(?:async\s+)?(?:def|function)\s+(\w+)/;
/** A comment or a decorator, which belongs to the function below it. */
const PREFACE = /^\s*(?:#|\/\/|\/?\*|@)/;
const COMMENT = /^\s*(?:#|\/\/)/;
const EMPTY = /^\s*(?:pass|\.\.\.)\s*$/;

/** Lists the outermost functions and methods. @param {string} code @returns {(Lines & { name: string })[]} */
function functionsIn(code) {
  const lines = code.split("\n");
  const found = [];
  for (let at = 0; at < lines.length; at++) {
    const [, indent, name] = HEAD.exec(lines[at]) ?? [];
    if (!name) continue;
    let start = at;
    while (start > (found.at(-1)?.last ?? 0) && PREFACE.test(lines[start - 1])) start--;
    at = endOf(lines, at, indent.length);
    found.push({ name, first: start + 1, last: at + 1 });
  }
  return found;
}

/** Returns the index of a function's last line. @param {string[]} lines @param {number} head @param {number} indent */
function endOf(lines, head, indent) {
  let end = head;
  for (let at = head + 1; at < lines.length; at++) {
    const column = lines[at].search(/\S/);
    if (column > indent || (column === indent && /[)\]}]/.test(lines[at][column]))) end = at;
    else if (column >= 0 && !COMMENT.test(lines[at])) break;
  }
  return end;
}

/** Finds the "Part N:" comments. `line` is the last line of each; the learner writes below it. @param {string} code */
export function partCommentsIn(code) {
  const lines = code.split("\n");
  return lines.flatMap((text, index) => {
    const part = /^\s*(?:#|\/\/) Part (\d+):/.exec(text);
    if (!part) return [];
    const end = lines.findIndex((line, at) => at > index && !COMMENT.test(line));
    return [{ part: Number(part[1]), line: end < 0 ? lines.length : end }];
  });
}

/** @param {Lines} lines @param {number} line */
const includes = ({ first, last }, line) => first <= line && line <= last;

/**
 * Names the functions in which the learner writes a part. A part without code of its own has those of all parts.
 * @param {string} starter
 * @param {number} part
 */
function namesOfPart(starter, part) {
  const all = partCommentsIn(starter);
  const own = all.filter((it) => it.part === part);
  return functionsIn(starter)
    .filter((lines) => (own.length > 0 ? own : all).some(({ line }) => includes(lines, line)))
    .map(({ name }) => name);
}

/**
 * Finds a part in the learner's code. The learner's own functions and the variables are never folded.
 * @param {string} code
 * @param {string} starter
 * @param {Part} part
 * @param {Part[]} [parts] all parts; their methods count as given code too
 * @returns {{ top: number, cursor: number, folds: Fold[] } | null} null if the code has nothing of the part
 */
export function outlineOf(code, starter, { number, methods, shows = [] }, parts = []) {
  const listed = parts.flatMap((it) => (it.methods ? [...it.methods, ...(it.shows ?? [])] : []));
  const names = methods ?? [...namesOfPart(starter, number), ...listed];
  const functions = functionsIn(code);
  const own = firstToWrite(
    code,
    names.flatMap((name) => functions.filter((it) => it.name === name)),
    number,
  );
  const comments = partCommentsIn(code).filter((it) => (own ? includes(own, it.line) : it.part === number));
  const comment = comments.find(({ part }) => part === number) ?? comments[0];
  if (!own) return comment ? { top: comment.line, cursor: comment.line, folds: [] } : null;
  const given = [...functionsIn(starter).map(({ name }) => name), ...listed].filter(
    (it) => it !== "__init__",
  );
  const hidden = functions.filter(({ name }) => given.includes(name) && ![...names, ...shows].includes(name));
  return { top: own.first, cursor: comment?.line ?? own.first, folds: joined(hidden, code.split("\n")) };
}

/** Prefers a function with the part's comment, then an empty one. @param {string} code @param {Lines[]} functions @param {number} number */
function firstToWrite(code, functions, number) {
  const lines = code.split("\n");
  const comments = partCommentsIn(code).filter(({ part }) => part === number);
  return (
    functions.find((it) => comments.some(({ line }) => includes(it, line))) ??
    functions.find(({ last }) => EMPTY.test(lines[last - 1])) ??
    functions.at(0)
  );
}

/** Joins functions that have only empty lines between them. @param {(Lines & { name: string })[]} functions @param {string[]} lines */
function joined(functions, lines) {
  /** @type {Fold[]} */
  const folds = [];
  for (const { name, first, last } of functions) {
    const previous = folds.at(-1);
    if (previous && lines.slice(previous.last, first - 1).every((line) => line.trim() === ""))
      Object.assign(previous, { last, names: [...previous.names, name] });
    else folds.push({ first, last, names: [name] });
  }
  return folds;
}

/** Returns only the functions of a part. @param {string} code @param {string} starter @param {Part} part */
export function codeOfPart(code, starter, { number, methods, shows = [] }) {
  const names = methods ?? namesOfPart(starter, number);
  if (names.length === 0) return code;
  const lines = code.split("\n");
  return functionsIn(code)
    .filter(({ name }) => names.includes(name) || shows.includes(name))
    .map(({ first, last }) => lines.slice(first - 1, last).join("\n"))
    .join("\n\n");
}
