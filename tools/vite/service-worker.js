// Vite plugins for offline use.
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import sirv from "sirv";
import { target } from "../needs.js";
import { writeServiceWorker } from "../offline.js";
import { lowerPriority, say } from "../run.js";
import { NOTICES } from "./notices.js";
import { serveFiles } from "./respond.js";

/** The development server's scripts work only while it runs. So the browser stores a bundled copy of the page for offline use. */
export const OFFLINE_COPY = { mode: "offline-copy", folder: join(target, "serve", "page") };

/** Writes sw.js when the rest of the page is complete. @param {{ fresh: boolean }} how @returns {import("vite").Plugin} */
export const serviceWorker = ({ fresh }) => ({
  name: "synod:service-worker",
  writeBundle: async ({ dir = "" }) => void (await writeServiceWorker(dir, fresh)),
});

/**
 * Builds the offline copy when a browser asks for the service worker, and serves it at `.offline/` (www/app/offline/worker.js).
 * @param {import("../live-modules.js").LiveModules} modules
 * @returns {import("vite").Plugin}
 */
export function offlineCopy(modules) {
  let isOutdated = true;
  let isBuilt = Promise.resolve(false);
  /** Builds one at a time, and only after a change. */
  const update = () =>
    (isBuilt = isBuilt.then((wasBuilt) => {
      if (!modules.isOptimised) return false;
      if (!isOutdated) return wasBuilt;
      isOutdated = false;
      return buildCopy().then((isGood) => isGood && modules.matchesSources());
    }));
  return {
    name: "synod:offline-copy",
    watchChange: () => void (isOutdated = true),
    configureServer(server) {
      modules.on("optimised", () => (isOutdated = true));
      serveFiles(server, async (path) => {
        if (path !== "sw.js" && path !== NOTICES) return undefined;
        if (await update()) return readFileSync(join(OFFLINE_COPY.folder, path));
        return path === NOTICES
          ? "The notices are written with the optimised build. The terminal shows its state.\n"
          : undefined;
      });
      const files = sirv(OFFLINE_COPY.folder, { dev: true });
      server.middlewares.use("/.offline", files);
      // A page that was opened offline still needs its chunks and workers when the server is back.
      server.middlewares.use((request, response, next) =>
        /^\/\w[\w-]*-\w+\.js$/.test(request.url ?? "") ? files(request, response, next) : next(),
      );
    },
  };
}

/** Runs in a process of its own, at the lowest priority, so that the next edit does not wait for it. @returns {Promise<boolean>} */
function buildCopy() {
  const args = ["node_modules/vite/bin/vite.js", "build", "www", "--mode", OFFLINE_COPY.mode];
  const env = { ...process.env, NODE_ENV: "production" };
  const { promise, resolve } = Promise.withResolvers();
  const { pid } = execFile(process.execPath, args, { env }, (error, _, output) => {
    if (error) say(`The copy for offline use could not be built.\n${output}`);
    resolve(!error);
  });
  if (pid) lowerPriority(pid);
  return promise;
}
