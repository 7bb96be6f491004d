// The layers of www depend on each other in one direction. Types and style sheets count too. layers.rs checks the Rust code.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { GLOBALS, SOURCES, codeOf, dependenciesOf } from "./dependencies.js";

/** What each layer may use. A file is in the layer with the longest name that its path starts with. */
const LAYERS = {
  "lib/": [],
  "wasm/": ["lib/", "pkg/"],
  "run/": ["wasm/", "lib/", "content/"],
  "common/": ["run/", "wasm/", "lib/", "content/"],
  "protocols/": ["common/", "run/", "wasm/", "lib/"],
  "exercises/": ["protocols/", "run/", "wasm/", "lib/"],
  "features/": ["protocols/", "common/", "run/", "wasm/", "lib/", "content/"],
  "extras/": ["exercises/", "protocols/", "common/", "run/", "wasm/", "lib/"],
  // The core reaches the side pages and the exercises through this one file.
  "app/": ["app/extras.js", "features/", "protocols/", "common/", "run/", "wasm/", "lib/"],
  "app/extras.js": ["app/", "extras/", "exercises/", "common/", "run/", "wasm/", "lib/"],
  // These run in Node. No file of the page imports them.
  "system/": ["lib/"],
  "exercises/grader/": ["system/", "exercises/", "wasm/", "lib/", "pkg/"],
  "exercises/workspace/": ["exercises/grader/", "system/", "exercises/", "run/", "wasm/", "lib/"],
  "package/": ["exercises/workspace/", "exercises/grader/", "system/", "wasm/", "lib/", "pkg/"],
  "vite.config.js": ["../tools/", "system/"],
  // Every file sees these types, so no page may be among them.
  "globals.d.ts": ["run/", "wasm/", "lib/"],
  "pkg/": [],
  "content/": [],
  "../tools/": [],
};

/** The parts of a folder, lowest first. Each may use those before it. */
const ORDERS = {
  "run/": `clients.js frame.js groups.js stale-read.js source/ catalog/ words/ player/ picture/ controls/ ring/ story/ links/ play/
    session/ spacetime/ stage/ slides/ panels/ scene`,
  "features/editor/": `model/ restore/ storage/ tabs/ shared-text.js relay/ codemirror/ open-text.js panels/ panels/status/
    panels/preview/ panels/files/ panels/texts/ panels/share/ panels/comments/ panels/conflicts/ panels/history/
    panels/inside/ panels/people/ panels/headline/ page/ page.js editor.css`,
};

/**
 * types.d.ts is the interface of a protocol's view, and has a member for each folder of www/run that a protocol can extend.
 * So it belongs to that layer as a whole, and has no place in the order of its folders.
 */
const layerOf = (path) => (/^types(\.|$)/.test(path) ? "run/" : longestStart(path, Object.keys(LAYERS)));

const partsOf = (folder) => ORDERS[folder].split(/\s+/).map((part) => folder + part);
const longestStart = (path, names) =>
  names.filter((name) => path.startsWith(name)).sort((a, b) => b.length - a.length)[0];
const pageOf = (path) => /^(features|extras)\/[^/]+\//.exec(path)?.[0];

function isAllowed(from, { to, via }) {
  const [own, other] = [from, to].map(layerOf);
  // Rust generates these types.
  if (other === "pkg/" && via !== "code" && own !== "lib/") return true;
  if (own !== other) return LAYERS[own].includes(other);
  if (pageOf(from) !== pageOf(to) && pageOf(from) && pageOf(to)) return false;
  const folder = longestStart(from, Object.keys(ORDERS));
  if (!folder || !to.startsWith(folder)) return true;
  const rank = (path) => partsOf(folder).indexOf(longestStart(path, partsOf(folder)));
  return rank(to) <= rank(from);
}

const upward = (path, text) =>
  dependenciesOf(path, text)
    .filter((dependency) => !isAllowed(path, dependency))
    .map(({ to, via }) => `${path} must not use ${to} (${via})`);

/** The files whose path and text pass a test. */
const filesWhere = (isWrong) =>
  [...SOURCES].filter(([path, text]) => isWrong(path, text)).map(([path]) => path);

test("each file has its place in the layers", () => {
  const lacksPlace = (path) =>
    !layerOf(path) ||
    Object.keys(ORDERS).some((folder) => path.startsWith(folder) && !longestStart(path, partsOf(folder)));
  assert.deepEqual(filesWhere(lacksPlace), [], "extend LAYERS or ORDERS");
});

test("no file depends on a higher layer, or on another page", () => {
  assert.deepEqual([...new Set([...SOURCES].flatMap(([path, text]) => upward(path, text)))], []);
});

test("each way to depend on a file is seen", () => {
  for (const [path, text] of [
    ["run/player/a.js", 'import { Stage } from "../stage/stage.js";'],
    ["run/a.js", 'await import("../common/a.js");'],
    ["run/a.js", 'new Worker(new URL("../common/a.js", import.meta.url));'],
    ["common/a.js", '/** @import { Page } from "../features/lab/page.js" */'],
    ["features/lab/a.js", '/** @param {import("../editor/page.js").Page} page */'],
    ["features/editor/model/a.d.ts", 'import type { SharedText } from "../shared-text.js";'],
    ["lib/a.js", "/** @param {{ players: Player[] }} options */"],
    ["run/player/a.d.ts", "export type Draw = (...all: Drawing[]) => void;"],
    ["app/a.css", '@import "../extras/hunt/hunt.css";'],
    ["features/lab/a.js", 'import "../../extras/hunt/hunt.css";'],
    ["globals.d.ts", 'type Page = import("./features/lab/page.js").Page;'],
  ])
    assert.equal(upward(path, text).length, 1, text);
  assert.deepEqual(
    upward("lib/a.js", "/** A Player. @typedef {{ x: number }} Point */ /** @type {Point} */"),
    [],
  );
});

test("each global type stands in globals.d.ts, as another name for an imported type", () => {
  const declared = [...SOURCES.get("globals.d.ts").matchAll(/^(?:type|interface) (\w+)/gm)];
  assert.deepEqual(
    declared.map(([, name]) => name).filter((name) => !GLOBALS.has(name)),
    ["Window"],
  );
  // A file of types without an import or an export is global as a whole.
  const isGlobal = (path, text) =>
    path.endsWith(".ts") && (!/^(import|export) /m.test(text) || text.includes("declare global"));
  assert.deepEqual(filesWhere(isGlobal), ["globals.d.ts"]);
});

test("only scripts read window.synod, so no page reaches another through it", () => {
  const reads = (text) =>
    /[\w)?]\.synod\b(?![-\w])|[\w.]\[["']synod["']\]|[{,] synod\b[^=\n]*\} =/.test(codeOf(text));
  for (const text of [
    "window.synod[name]",
    "frame.contentWindow?.synod",
    'top["synod"]',
    "const { synod } = self;",
  ])
    assert.ok(reads(text), text);
  assert.deepEqual(filesWhere((path, text) => path.endsWith(".js") && reads(text)).sort(), [
    "app/dev.js", // The development server adds this script to the page.
    "features/editor/storage/files/synod-file.js", // Its files have a field of that name.
  ]);
});

test("window.synod has the members that the manual shows", () => {
  const face = /^function faceOf[^]*?^\}/m.exec(SOURCES.get("app/main.js"))[0];
  const members = [...face.split("\n  return {")[1].matchAll(/^ {4}(?:get )?([a-z]\w*)[(:,]/gm)];
  const manual = readFileSync("docs/reference/links.md", "utf8").split("\n## Scripts")[1];
  const shown = [...manual.matchAll(/^\| `(\w+)(?:\(\w*\))?` \|/gm)];
  assert.deepEqual(members.map(([, name]) => name).sort(), [...shown.map(([, name]) => name), "kept"].sort());
});

test("each style sheet is imported", () => {
  const imported = new Set([...SOURCES].flatMap((file) => dependenciesOf(...file).map(({ to }) => to)));
  assert.deepEqual(
    filesWhere((path) => path.endsWith(".css") && !imported.has(path)),
    ["app/style.css"],
  );
});

test("the map lists the folders of www/run in their order", () => {
  const map = readFileSync("docs/internals/architecture.md", "utf8");
  const listed = map
    .slice(map.indexOf("\n## Layers"), map.indexOf("\n## Rules"))
    .matchAll(/^\| `(\w+)` \|/gm);
  const folders = partsOf("run/").filter((part) => !part.endsWith(".js"));
  assert.deepEqual(
    [...listed].map(([, name]) => name).reverse(),
    folders.map((part) => part.split("/")[1]),
  );
});

const isInEditor = (path) => path.startsWith("features/editor/");

test("the editor's folders up to relay/ do not use the DOM, so their tests run in Node", () => {
  const parts = partsOf("features/editor/");
  const headless = parts.slice(0, parts.indexOf("features/editor/codemirror/"));
  const DOM =
    /@codemirror\/(view|merge)|lit-html|lib\/(dom|dialog|notices|frames)\.js|\.document\?|document\.(hidden|body|querySelector|getElementById|createElement|addEventListener)/;
  assert.deepEqual(
    filesWhere((path, text) => longestStart(path, headless) && DOM.test(codeOf(text))),
    [],
  );
});

test("only a shared text assigns its own fields", () => {
  const ASSIGNMENT = /\b(text|shared)\.\w+( ([-+]|\?\?|\|\||&&)?= |\+\+|--)/;
  assert.deepEqual(
    filesWhere((path, text) => isInEditor(path) && ASSIGNMENT.test(codeOf(text))),
    [],
  );
});
