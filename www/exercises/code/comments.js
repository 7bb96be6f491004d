// Removes the comments from code, to tell whether a bad byte in a file can change what the code does.

import { parser } from "@lezer/javascript";
import { STRING_OR_COMMENT } from "./python-text.js";

/** @import { Language } from "./options.js" */

/** @param {string} code @param {Language | undefined} language without one, nothing is a comment */
export function withoutComments(code, language) {
  if (!language) return code;
  if (language === "python")
    return code.replace(STRING_OR_COMMENT, (found) => (found[0] === "#" ? "" : found));
  let [kept, end] = ["", 0];
  parser.parse(code).iterate({
    enter({ name, from, to }) {
      if (name !== "LineComment" && name !== "BlockComment") return;
      kept += code.slice(end, from);
      end = to;
    },
  });
  return kept + code.slice(end);
}
