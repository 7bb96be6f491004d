// `synod/text` in Node, whose `fetch` reads no files. A top-level `await` here would break `require`.
import { readFile } from "node:fs/promises";
import { init as start } from "./text-browser.js";

export { TabSync, TextReplica } from "./text-browser.js";

/** @type {typeof import("./text.js").init} */
export async function init(source = new URL("../pkg/text_bg.wasm", import.meta.url)) {
  const isFile = typeof source === "string" || source instanceof URL;
  await start(isFile ? await readFile(source) : source);
}
