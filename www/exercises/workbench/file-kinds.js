// The kinds of files that the exercises open.

/** @type {import("../../lib/files").FileKind[]} */
export const KINDS = [
  {
    what: "an export",
    page: "exercises",
    keys: ["synod_exercises"],
    isKept: true,
    open: async ([file], opening) => (await opening.show("exercises")).files.import(file, opening),
  },
  {
    what: "code",
    page: "exercises",
    is: ({ ending }) => Object.hasOwn(LANGUAGES, ending),
    isKept: true,
    isJoined: true,
    open: async (files, opening) => (await opening.show("exercises")).files.open(files, opening),
  },
];

/** By the end of a file's name. @type {Record<string, import("../engine.js").Language>} */
export const LANGUAGES = {
  py: "python",
  pyw: "python",
  ipynb: "python",
  js: "javascript",
  mjs: "javascript",
};
