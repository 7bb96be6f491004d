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
  "run/": `clients.js frame.js groups.js sites.js stale-read.js source/ catalog/ words/ player/ picture/ controls/ ring/ story/ links/ play/
    session/ spacetime/ stage/ slides/ panels/ scene`,
  "features/editor/": `model/ restore/ storage/ tabs/ shared-text.js relay/ codemirror/ open-text.js panels/ panels/status/
    panels/preview/ panels/files/ panels/texts/ panels/share/ panels/comments/ panels/conflicts/ panels/history/
    panels/inside/ panels/people/ panels/headline/ page/ page.js editor.css`,
  "exercises/": `code/ runtime/ judge/ NAME/ descriptors.js engine.js common/ sandbox/ pictures/ workbench/ grader/ workspace/`,
};

/** The engine behind exercises/engine.js. */
const ENGINE = /^exercises\/(runtime\/|judge\/|NAME\/|descriptors\.js)/;
/** These parts of the exercises need a browser. */
const PAGE = /^exercises\/(sandbox|pictures|workbench)\//;

/** The files above engine.js that may reach past it, and into which parts. */
const PAST_THE_ENTRY = {
  // The workers, and what starts and watches them.
  "exercises/sandbox/nodes-worker.js": ENGINE,
  "exercises/sandbox/tasks.d.ts": ENGINE,
  "exercises/grader/worker.js": ENGINE,
  "exercises/grader/subprocess.js": /runtime\/time-limit/,
  "exercises/grader/watchdog.js": /runtime\/time-limit/,
  // The playground loads these for a run with custom code, and needs no judge for that.
  "exercises/sandbox/": /runtime\//,
  "exercises/pictures/pbft.js": /runtime\/commands/,
  // Only Node can read the runtime's Python from the disk.
  "exercises/workspace/init.js": /runtime\/python-sources/,
};

/** Any other folder in www/exercises is an exercise, so a new one needs no entry here. Its picture is part of the page. */
function placeOf(path) {
  const [, name, rest] = /^exercises\/([^/]+)\/(.*)/.exec(path) ?? [];
  if (!name || partsOf("exercises/").includes(`exercises/${name}/`)) return path;
  return rest === "picture.js" ? `exercises/pictures/${name}.js` : `exercises/NAME/${rest}`;
}

/** What www/exercises demands beyond the order of its parts. */
function keepsEngineApart(from, to) {
  if (ENGINE.test(to) && !ENGINE.test(from) && from !== "exercises/engine.js")
    return PAST_THE_ENTRY[longestStart(from, Object.keys(PAST_THE_ENTRY))]?.test(to) ?? false;
  if (!from.startsWith("exercises/") || PAGE.test(from)) return true;
  // All other parts run in Node. Those that run in a page too must not touch it.
  if (PAGE.test(to) || /^lib\/(dom|dialog|notices|session|work\/)/.test(to)) return false;
  return layerOf(from) !== "exercises/" || !/^(run|protocols)\//.test(to);
}

/**
 * types.d.ts is the interface of a protocol's view, and has a member for each folder of www/run that a protocol can extend.
 * So it belongs to that layer as a whole, and has no place in the order of its folders.
 */
const layerOf = (path) => (/^types(\.|$)/.test(path) ? "run/" : longestStart(path, Object.keys(LAYERS)));

const partsOf = (folder) => ORDERS[folder].split(/\s+/).map((part) => folder + part);
const longestStart = (path, names) =>
  names.filter((name) => path.startsWith(name)).sort((a, b) => b.length - a.length)[0];
const pageOf = (path) => /^(features|extras)\/[^/]+\//.exec(path)?.[0];

function isAllowed(from, to, via) {
  if (!keepsEngineApart(from, to)) return false;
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
    .filter(({ to, via }) => !isAllowed(placeOf(path), placeOf(to), via))
    .map(({ to, via }) => `${path} must not use ${to} (${via})`);

/** The files whose path and text pass a test. */
const filesWhere = (isWrong) =>
  [...SOURCES].filter(([path, text]) => isWrong(path, text)).map(([path]) => path);

test("each file has its place in the layers", () => {
  const lacksPlace = (path) =>
    !layerOf(path) ||
    Object.keys(ORDERS).some((folder) => path.startsWith(folder) && !longestStart(path, partsOf(folder)));
  assert.deepEqual(
    filesWhere((path) => lacksPlace(placeOf(path))),
    [],
    "extend LAYERS or ORDERS",
  );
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
    ["exercises/judge/a.js", 'import mirror from "../mirror/index.js";'],
    ["exercises/judge/a.js", 'import { html } from "../../lib/dom.js";'],
    ["exercises/judge/a.js", 'import { pack } from "../../run/links/share.js";'],
    ["exercises/mirror/index.js", 'import { mirror } from "./picture.js";'],
    ["exercises/grader/a.js", 'import { partsOf } from "../workbench/parts.js";'],
    ["exercises/workbench/a.js", 'import { RULES } from "../judge/judge.js";'],
    ["exercises/sandbox/a.js", '/** @import { Check } from "../judge/format.js" */'],
    ["extras/course/a.js", 'import raft from "../../exercises/raft/index.js";'],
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

test("the map lists the parts of www/exercises in their order", () => {
  const map = readFileSync("docs/internals/architecture.md", "utf8");
  const listed = map
    .split("\n## How an exercise is checked")[1]
    .split("\n## ")[0]
    .matchAll(/^- `(.*?)`/gm);
  assert.deepEqual([...listed].map(([, name]) => `exercises/${name}`).reverse(), partsOf("exercises/"));
});

test("each exercise's descriptor is in the list", () => {
  const listed = dependenciesOf("exercises/descriptors.js", SOURCES.get("exercises/descriptors.js"));
  const isMissing = (path) =>
    placeOf(path) === "exercises/NAME/index.js" && !listed.some(({ to }) => to === path);
  assert.deepEqual(filesWhere(isMissing), []);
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
