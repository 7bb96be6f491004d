// Hidden code that follows the learner's code in a scenario. It has its own variables, and no error points into it.

/** The comment that begins the hidden code. */
const LIBRARY_MARK = "---- hidden library";
const MARK_LINE = new RegExp(`\\n(?:#|//) ${LIBRARY_MARK}\\n`, "g");
const EXPORTS_LINE = /^(?:#|\/\/) exports: (.*)$/m;

/**
 * Returns the text to append to the learner's code.
 * @param {string} language
 * @param {string} library
 */
export const asLibrary = (language, library) =>
  `\n${language === "python" ? "#" : "//"} ${LIBRARY_MARK}\n${library}`;

/**
 * Splits a node's code. `exports` are the library's names that the learner's code can use; if it lists none, all can be used.
 * @param {string} code
 * @returns {{ own: string, library: string, exports: string[] }}
 */
export function splitLibrary(code) {
  const mark = [...code.matchAll(MARK_LINE)].at(-1);
  if (!mark) return { own: code, library: "", exports: [] };
  const library = code.slice(mark.index + mark[0].length);
  const exports = EXPORTS_LINE.exec(library)?.[1].match(/\w+/g) ?? [];
  return { own: code.slice(0, mark.index), library, exports };
}
