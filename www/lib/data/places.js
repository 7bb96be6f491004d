// Finds where each value of a JSON text begins. `JSON.parse` does not say that, and its errors differ between browsers.

import { printParseErrorCode, visit } from "jsonc-parser";

/** The parser is recursive. */
const DEPTH_MAX = 100;

/** What must stand at the place of an error, by the parser's name for it. @type {Record<string, string>} */
const EXPECTED = {
  ValueExpected: "a value",
  PropertyNameExpected: "a field's name in straight quotes",
  ColonExpected: "a colon",
  CommaExpected: "a comma",
  CloseBraceExpected: "a comma or “}”",
  CloseBracketExpected: "a comma or “]”",
  EndOfFileExpected: "the end of the file",
  InvalidSymbol: "a number, or a text in straight quotes",
  InvalidNumberFormat: "a number",
  UnexpectedEndOfNumber: "a complete number",
};
const BROKEN_TEXT =
  "This text must end with a straight quote on the same line. Write a backslash as \\\\, and a tab as \\t.";

export class SyntaxMistake extends Error {
  /** @param {number} offset @param {string} words */
  constructor(offset, words) {
    super(words);
    this.offset = offset;
  }
}

/**
 * Returns the offset of each value, by its path as JSON. A field begins at its name. Also returns the first field that
 * appears twice in an object. Throws a `SyntaxMistake`.
 * @param {string} text
 */
export function placesIn(text) {
  /** @type {Map<string, number>} */
  const places = new Map();
  /** @type {SyntaxMistake[]} */
  const repeats = [];
  /** @type {(offset: number, length: number, line: number, column: number, pathOf: () => unknown[]) => void} */
  const onValue = (offset, _length, _line, _column, pathOf) => {
    const path = pathOf();
    if (path.length > DEPTH_MAX) throw new SyntaxMistake(offset, "The values are nested too deeply.");
    if (typeof path.at(-1) !== "string") places.set(JSON.stringify(path), offset);
  };
  /** @type {import("jsonc-parser").JSONVisitor} */
  const visitor = {
    onObjectBegin: onValue,
    onArrayBegin: onValue,
    onLiteralValue: (_value, ...place) => onValue(...place),
    onObjectProperty(name, offset, _length, _line, _column, pathOf) {
      const key = JSON.stringify([...pathOf(), name]);
      if (places.has(key)) repeats[0] ??= new SyntaxMistake(offset, `The field “${name}” appears twice.`);
      places.set(key, offset);
    },
    onError(code, offset, length) {
      throw mistakeAt(text, printParseErrorCode(code), offset, length);
    },
  };
  visit(text, visitor, { disallowComments: true });
  return { places, repeat: repeats.at(0) };
}

/** @param {string} text @param {string} error the parser's name for it @param {number} offset @param {number} length of the token */
function mistakeAt(text, error, offset, length) {
  const token = text.slice(offset, offset + Math.min(length, 20));
  const before = text.slice(0, offset).trimEnd();
  if (/^[\]}]$/.test(token) && before.endsWith(","))
    return new SyntaxMistake(before.length - 1, "Remove this comma: no item follows it.");
  if (/^\/[/*]/.test(token)) return new SyntaxMistake(offset, "JSON has no comments. Remove this one.");
  if (!EXPECTED[error]) return new SyntaxMistake(offset, BROKEN_TEXT);
  const found = token === "" ? "the file ends" : `found “${token}”`;
  return new SyntaxMistake(offset, `Expected ${EXPECTED[error]}, but ${found}.`);
}
