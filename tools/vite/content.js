// A Vite plugin for the files that the page fetches as they are. Some addresses differ from the folders in www.
import { readFileSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { TEACHERS_FOLDER } from "../../www/system/exercise-files.js";
import { filesBelow } from "../../www/system/files.js";
import { protocolsWithLessons, readLessons } from "../lessons.js";
import { searchIndex } from "../search-entries.js";
import { serveFiles } from "./respond.js";
import { checkSyntax } from "./syntax.js";

const CONTENT = "www/content";

/** Scripts that are not bundled: they run before the modules, and also in old browsers. */
const PLAIN_SCRIPTS = { "theme.js": "www/app/theme.js", "old-browser.js": "www/app/old-browser.js" };

/** The page uses these files, but Vite does not see them imported. They include the sources of the worker for learners' code. */
const FETCHED = /^(www|exercises)[\\/](?!.*[\\/]\.).*\.(js|json|py|svg|html)$/;

/** Returns the content of a file, or throws if it has a mistake. @typedef {() => string | Buffer | Promise<string | Buffer>} Reader */

/** @param {() => [string, Reader][]} more other files, by address @returns {import("vite").Plugin} */
export function content(more) {
  const allFiles = (/** @type {(mistake: Error) => void} */ warn) =>
    new Map([...staticFiles(warn), ...more()]);
  /** @type {ReturnType<typeof staticFiles> | undefined} */
  let served;
  return {
    name: "synod:content",
    async buildStart() {
      if (this.environment.mode !== "build") return;
      for (const [fileName, read] of allFiles(({ message }) => this.warn(message)))
        this.emitFile({ type: "asset", fileName, source: await read() });
    },
    configureServer(server) {
      server.watcher.add(resolve(TEACHERS_FOLDER));
      const warn = (/** @type {Error} */ { message }) => server.config.logger.warnOnce(message);
      serveFiles(server, async (path) => (served ??= allFiles(warn)).get(path)?.());
    },
    hotUpdate({ file, modules }) {
      served = undefined;
      if (this.environment.name !== "client" || modules.length > 0 || !FETCHED.test(relative(".", file)))
        return;
      this.environment.hot.send({ type: "full-reload" });
      this.environment.logger.info(`page reload ${relative(".", file)}`, { timestamp: true });
    },
  };
}

/**
 * Returns a function that reads each file, by its address.
 * @param {(mistake: Error) => void} warn
 * @returns {Map<string, Reader>}
 */
function staticFiles(warn) {
  const sources = sourcesByAddress();
  /** @type {Map<string, Reader>} */
  const files = new Map(
    Object.entries(sources).map(([address, path]) => [address, () => readFileSync(path)]),
  );
  for (const [address, path] of Object.entries(PLAIN_SCRIPTS))
    files.set(address, () => {
      const code = readFileSync(path, "utf8");
      checkSyntax(path, code);
      return code;
    });
  // The lists of scenarios warn of the same mistakes.
  files.set("lessons/search.json", () => JSON.stringify(searchIndex(() => {})));
  for (const protocol of protocolsWithLessons()) {
    // One request fetches all ready scenarios of a protocol. Only the index of the search needs their keywords.
    const all = () => readLessons(protocol, warn).map((lesson) => ({ ...lesson, keywords: undefined }));
    files.set(`lessons/${protocol}/all.json`, () => JSON.stringify(all()));
  }
  return files;
}

function sourcesByAddress() {
  /** @type {Record<string, string>} */
  const sources = {
    "icon.svg": "www/app/icon.svg",
    "raft.log": "examples/raft.log",
    "recording.json": "www/content/recording.json",
    "state_printer.go": "examples/state_printer.go",
    "state_printer.py": "examples/state_printer.py",
    "state_printer.rs": "examples/state_printer.rs",
    "sandbox.html": "www/lib/sandbox.html",
  };
  const add = (/** @type {string} */ folder, /** @type {(path: string) => string} */ addressOf) => {
    for (const path of filesBelow(join(CONTENT, folder)))
      sources[addressOf(path)] = join(CONTENT, folder, path);
  };
  add("scenarios", (path) => `lessons/${path}`);
  add("course", (path) => `learn/${path}`);
  add("puzzles", (path) => `learn/puzzles/${path}`);
  // The page fetches a counterexample by the name of its mutant.
  add("counterexamples", (path) => `counterexamples/${path.replace("/mutant-", "/").replaceAll("-", "_")}`);
  return sources;
}
