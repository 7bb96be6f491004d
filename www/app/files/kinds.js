// The kinds of files that the core opens. www/app/extras.js registers the others.

import { fileText } from "../../lib/encoding.js";
import { TITLES } from "../../run/catalog/titles.js";
import { routeHash } from "../../run/links/route.js";

/** @type {import("../../lib/files").FileKind["open"]} */
async function openInEditor([file], opening) {
  const { importFile } = await import("../../features/editor/panels/texts/open-file.js");
  return importFile(await opening.show("editor"), file, opening);
}

/** @type {import("../../lib/files").FileKind[]} */
export const CORE_KINDS = [
  {
    what: "a backup",
    page: "work",
    keys: ["synod_backup"],
    isKept: true,
    async open([file], { show, refuse }) {
      const json = await fileText(file)
        .then(JSON.parse)
        .catch(() => Promise.reject(new Error("This backup is damaged or incomplete.")));
      const [{ restore }, page] = await Promise.all([import("../../lib/work/backup.js"), show("work")]);
      const { words, left } = await restore(json, file.name);
      left.forEach(refuse);
      await page.go();
      return words;
    },
  },
  {
    what: "a lesson",
    page: "run",
    keys: ["lesson"],
    isKept: true,
    open: async ([file]) => (await import("../../common/lesson/opening.js")).openLessonFile(file.name, file),
  },
  {
    what: "a scenario",
    page: "run",
    keys: ["protocol"],
    // A scenario without a protocol has that of the page.
    claims: ({ ending }, found) => !found && ending === "json",
    async open([file], { from, show }) {
      const { openOwnScenario, parseScenario } = await import("../../features/playground/opening.js");
      const scenario = await parseScenario(await fileText(file));
      const address = routeHash(Object.hasOwn(TITLES, scenario?.protocol) ? scenario.protocol : "raft");
      await openOwnScenario(
        scenario,
        async () => (await show("run", address)).sessionFor(scenario),
        from === "run",
      );
    },
  },
  {
    what: "a text",
    page: "editor",
    keys: ["synod"],
    is: ({ ending }) => ending === "synod",
    isKept: true,
    open: openInEditor,
  },
  {
    what: "a text",
    page: "editor",
    is: ({ ending }) => ["md", "markdown", "txt"].includes(ending),
    // Code, logs and histories are plain text too. Only a document in one of Synod's formats never becomes a text.
    claims: ({ isText, keys }, found) => !found || (isText && !found.keys?.some((key) => keys.has(key))),
    isKept: true,
    open: openInEditor,
  },
];
