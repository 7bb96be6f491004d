// Edits Python code as a learner would.

import assert from "node:assert/strict";

/** The indexes of a method's `def` line, of its first line after the signature, and of the line after its end. */
function placeOf(lines, name) {
  const start = lines.findIndex((line) => new RegExp(`^    (async )?def ${name}\\(`).test(line));
  assert.ok(start >= 0, `there is no method ${name}`);
  const body = 1 + lines.findIndex((line, at) => at >= start && /:\s*(#.*)?$/.test(line));
  const next = lines.findIndex((line, at) => at >= body && /^ {0,4}\S/.test(line));
  const end = 1 + lines.findLastIndex((line, at) => (next < 0 || at < next) && line.trim());
  return { start, body, end };
}

/** The lines of a text, moved so that the leftmost has this indentation. */
function indented(text, spaces) {
  const lines = text.replace(/^\n|\s+$/g, "").split("\n");
  const margin = Math.min(...lines.filter((line) => line.trim()).map((line) => line.search(/\S/)));
  return lines.map((line) => (line.trim() ? " ".repeat(spaces) + line.slice(margin) : ""));
}

/** Replaces the bodies of methods, given by name. Their signatures stay. */
export function withBodies(code, bodies) {
  const lines = code.split("\n");
  for (const [name, text] of Object.entries(bodies)) {
    const { body, end } = placeOf(lines, name);
    lines.splice(body, end - body, ...indented(text, 8));
  }
  return lines.join("\n");
}

/** Adds whole methods after the method `name`. */
export function withMethods(code, name, text) {
  const lines = code.split("\n");
  lines.splice(placeOf(lines, name).end, 0, "", ...indented(text, 4));
  return lines.join("\n");
}

/** The number of a method's `def` line. With a pattern, the number of the method's last line that matches it. */
export function lineIn(code, name, pattern) {
  const lines = code.split("\n");
  const { start, body, end } = placeOf(lines, name);
  if (!pattern) return start + 1;
  const found = lines.findLastIndex((line, at) => at >= body && at < end && pattern.test(line));
  assert.ok(found >= 0, `${name} has no line with ${pattern}`);
  return found + 1;
}

/** Replaces the line that `lineIn` finds, and keeps its indentation. In the text, `$&` stands for the old line. */
export function withLine(code, name, pattern, text) {
  const lines = code.split("\n");
  const at = lineIn(code, name, pattern) - 1;
  const replacement = indented(text, lines[at].search(/\S/)).join("\n");
  lines[at] = replacement.replaceAll("$&", () => lines[at].trim());
  return lines.join("\n");
}

/** Replaces each text with the one after it. A text must occur exactly once. */
export function replaced(code, from, to, ...more) {
  assert.equal(code.split(from).length, 2, `“${from}” must occur once`);
  const changed = code.replace(from, () => to);
  return more.length > 0 ? replaced(changed, ...more) : changed;
}
