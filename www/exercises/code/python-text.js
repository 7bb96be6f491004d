// Tells Python code from its strings and comments, for the modules that search it with regular expressions.

/** A string without an end matches too. Otherwise the search would begin again at each quote in it. */
export const STRING_OR_COMMENT =
  /#.*|("""|''')(?:\\[^]?|[^\\])*?(\1|$)|"(?:\\[^]?|[^\\"\n])*"?|'(?:\\[^]?|[^\\'\n])*'?/g;

/**
 * Replaces each string and each comment with spaces. All other characters keep their places. A long string without an end
 * stays, because the learner may be typing it.
 * @param {string} code
 */
export const withoutStrings = (code) =>
  code.replace(STRING_OR_COMMENT, (found, start, end) =>
    start && !end ? found : found.replace(/[^\n]/g, " "),
  );
