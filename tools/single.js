// `./build.sh single`: the finished page as one HTML file that opens by a double click. Browsers do not let a file fetch
// other files, so it embeds them all. An import map provides the modules, and a replacement for `fetch` provides the rest.
import { readFileSync, writeFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { gzipSync } from "node:zlib";
import { escape } from "html-escaper";
import { filesBelow } from "../www/system/files.js";
import { bundle } from "./bundle.js";
import { MARK } from "./offline.js";
import { NOTICES } from "./vite/notices.js";

/** The made-up base address of the embedded files. No request goes there. */
const PLACE = "https://synod.invalid/";
/** Files that are inlined, or that only a served page needs. */
const ASIDE =
  /\.map$|^(NOTICES|report-player)\.txt$|^(sw|theme|old-browser)\.js$|^(index|synod)\.html$|^style\.css$|^icon\.svg$/;
/** This worker is bundled already, and the page reads it as text. */
const WHOLE = "nodes-worker.js";
/** The name of the script that `bundleWorker` generates. */
const ENTRY = "\0worker";
/** The page's own code. The scripts of the exercises are read as text and must not change. */
const MODULE = /^(?!exercises\/).*\.js$/;

/** `unsafe-eval` is for the frame of the exercises (www/exercises/sandbox/sandbox.js), where this policy holds too. */
const POLICY =
  "default-src 'none'; script-src 'unsafe-inline' 'unsafe-eval' blob:; style-src 'unsafe-inline';" +
  " connect-src blob:; img-src data: blob:; worker-src blob:; frame-src 'self' blob:; base-uri 'none'; form-action 'none'";

/**
 * @param {string} folder the page that `./build.sh build` made
 * @param {string} out the file to make
 */
export async function makeSingle(folder, out) {
  /** @type {Record<string, string>} */
  const files = {};
  const modules = filesBelow(folder).filter((path) => !ASIDE.test(path));
  for (const path of modules) {
    const bytes = readFileSync(join(folder, path));
    if (path === WHOLE) files[path] = packed(bytes);
    else if (path.endsWith("-worker.js")) files[path] = packed(await bundleWorker(path, folder, modules));
    else files[path] = packed(MODULE.test(path) ? placed(path, bytes.toString(), modules) : bytes);
  }
  const read = (/** @type {string} */ path) => readFileSync(join(folder, path), "utf8");
  const loader = await bundle("www/app/single/loader.js", "iife");
  const notices = escape(read(NOTICES));
  const icon = `data:image/svg+xml;base64,${Buffer.from(read("icon.svg")).toString("base64")}`;
  const page = read("index.html")
    .replace(MARK, "") // A service worker on this machine must not take this file for its own page.
    .replace(/(http-equiv="Content-Security-Policy"\s+content=)"[^"]*"/, (_, start) => `${start}"${POLICY}"`)
    .replace(/<link rel="icon"[^>]*>/, () => `<link rel="icon" href="${icon}" />`)
    .replace(/<link rel="stylesheet"[^>]*>/, () => `<style>${read("style.css")}</style>`)
    .replaceAll(/<script src="([\w-]+\.js)" *><\/script>/g, (_, path) => `<script>${read(path)}</script>`)
    .replace(
      /<script type="module"[^>]*><\/script>/,
      () =>
        `<template id="licences">${notices}</template>\n` +
        `<script type="application/json" id="files">${JSON.stringify(files)}</script>\n` +
        `<script>${loader.replaceAll("</script", "<\\/script")}</script>`,
    );
  writeFileSync(out, page);
}

/** @param {string | Buffer} content */
const packed = (content) => gzipSync(content, { level: 9 }).toString("base64");

/**
 * A module whose imports and own address are under PLACE.
 * @param {string} path
 * @param {string} code
 * @param {string[]} modules all files of the page; other strings that look like addresses stay unchanged
 */
function placed(path, code, modules) {
  const own = code.replaceAll("import.meta.url", JSON.stringify(PLACE + path));
  return own.replaceAll(/(["'`])(\.\.?\/[\w./-]+\.js)\1/g, (all, quote, to) => {
    const address = String(new URL(to, PLACE + path));
    return modules.includes(address.slice(PLACE.length)) ? quote + address + quote : all;
  });
}

/**
 * Import maps do not reach workers, and WebKit lets a worker of a file import nothing. So each worker is one script,
 * with the JavaScript of all wasm modules in it.
 * @param {string} path
 * @param {string} folder the finished page
 * @param {string[]} modules all files of the page
 */
async function bundleWorker(path, folder, modules) {
  const imports = modules
    .filter((file) => /^pkg\/[^/]+\.js$/.test(file))
    .map((file) => `"${basename(file)}": () => import(${JSON.stringify(resolve(folder, file))})`);
  const contents = `
    import ${JSON.stringify(resolve(folder, path))};
    const bundled = { ${imports.join(", ")} };
    self.importBundled = async (address) => bundled[new URL(address).pathname.split("/").at(-1)]();`;
  /** @type {import("rolldown").Plugin} */
  const entry = {
    name: "synod:worker-entry",
    resolveId: (id) => (id === ENTRY ? id : null),
    load: (id) => (id === ENTRY ? contents : null),
  };
  // The modules find their wasm files by this address.
  const define = { "import.meta.url": JSON.stringify(`${PLACE}pkg/`) };
  const code = await bundle(ENTRY, "iife", { define, plugins: [entry] });
  // The bundler leaves an import of a computed address as it is. www/wasm/simulator.js has one.
  return code.replaceAll(/\bimport\(/g, "importBundled(");
}
