// A Vite plugin that compiles Rust when a file is saved, and tells the open pages. www/app/dev.js receives the events.
import { relative, resolve } from "node:path";
import { RUST_SOURCES, isRustSource } from "../live-modules.js";
import { moduleNames } from "../modules.js";

/** @param {import("../live-modules.js").LiveModules} modules @returns {import("vite").Plugin} */
export const rust = (modules) => ({
  name: "synod:rust",
  enforce: "pre",
  transformIndexHtml: () => [
    { tag: "script", attrs: { type: "module", src: "/app/dev.js" }, injectTo: "head" },
  ],
  configureServer({ middlewares, watcher, ws }) {
    // The page must not show newer source beside an older module (www/run/source/source.js).
    middlewares.use("/src", (_, reply, next) =>
      modules.matchesSources() ? next() : reply.writeHead(409).end(),
    );
    watcher.add(RUST_SOURCES.map((path) => resolve(path)));
    watcher.on("all", (_, file) => isRustSource(relative(".", file)) && modules.update());
    // Files that were saved during the first compilation, or before the watcher was ready.
    watcher.on("ready", () => modules.update());
    modules.on("compiled", () => ws.send({ type: "full-reload" }));
    modules.on("optimised", () => ws.send("synod:optimised"));
    ws.on("synod:ask", ({ open }, page) => {
      if (moduleNames.includes(open)) modules.open = open;
      page.send("synod:status", modules.status);
    });
  },
});
