// Registers the kinds of an export in Node, where no shell does, and serves the list of exercises.

import { readFileSync } from "node:fs";
import { keptCode } from "../../www/exercises/workbench/kept-code.js";
import { keptChapters, keptFirstCourse } from "../../www/extras/course/progress.js";
import { addKinds } from "../../www/lib/work/kinds.js";

addKinds({
  code: async () => keptCode,
  chapters: async () => keptChapters,
  "first-course": async () => keptFirstCourse,
});

const { fetch } = globalThis;
globalThis.document ??= { baseURI: "file:///" };
globalThis.fetch = async (url, ...rest) =>
  String(url).endsWith("/exercises/index.json")
    ? new Response(readFileSync("www/content/exercises/index.json"))
    : fetch(url, ...rest);
