// Makes links to failing runs, and serves the page that plays them. A link holds its whole run, as the page's links do.
// That is too long for a terminal, so the server also knows a short form of each.
import { createHash } from "node:crypto";
import { existsSync, readdirSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { escape } from "html-escaper";
import { shortened } from "../../lib/format.js";
import { NOTE_MAX } from "../../run/links/greeting.js";
import { routeHash } from "../../run/links/route.js";
import { pack, packRun } from "../../run/links/share.js";
import { wantedPort } from "../../system/listen.js";
import { serveFolder } from "../../system/serve.js";
import { readStored, writeStored } from "./store.js";

/** @import { CodeScenario, Verdict } from "../engine.js" */

/** The run goes on for this long after its failure, in virtual milliseconds. */
const AFTER_MS = 1;
/** Short links to older runs than these end. */
const LINKS_MAX = 200;
const SHORT_PATH = /^\/run\/([0-9a-f]{12})$/;
const UNKNOWN =
  "This server does not know that run. Grade the file again, and serve the page from the file's folder.\n";

/**
 * The part of a link from "#" on. The workbench opens it (workbench/linked-failure.js). A page that lacks the
 * exercise plays only the run: from its start, up to the failure.
 * @param {import("./source.js").Source} source @param {Verdict & { scenario: CodeScenario }} verdict
 * @param {Omit<import("../engine.js").Failure, "places"> & { places?: object[] }} failure
 * @param {string} text that of the failure
 */
export async function routeTo({ exercise, code }, { name, scenario }, failure, text) {
  const { at_ms, harm } = failure;
  const until_ms = Math.min(scenario.until_ms, (harm?.at_ms ?? at_ms) + AFTER_MS);
  const run = await packRun({
    scenario: { ...scenario, until_ms },
    position: 0,
    now_ms: 0,
    ahead_ms: until_ms,
  });
  // The page takes a broken character for a sign of a damaged link.
  const note = shortened(text, NOTE_MAX / 2).replaceAll(/[\p{Cs}\uFFFD]/gu, "?");
  const about = await pack({
    exercise: exercise.id,
    check: name,
    // The nodes' code goes on with the exercise's library.
    code_length: code.length,
    failure,
  });
  return routeHash("custom", { run, failure: about, title: "This run ends where the check fails", note });
}

/** Stores a route, and returns the path of its short link. @param {string} store @param {string} route */
export function shortPathOf(store, route) {
  const id = createHash("sha256").update(route).digest("hex").slice(0, 12);
  writeStored(store, `links/${id}`, route);
  const files = readdirSync(join(store, "links")).map((name) => join(store, "links", name));
  const ageOf = (/** @type {string} */ file) => -(statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0);
  if (files.length > 2 * LINKS_MAX)
    for (const file of files.sort((a, b) => ageOf(a) - ageOf(b)).slice(LINKS_MAX))
      rmSync(file, { force: true });
  return `run/${id}`;
}

/**
 * Serves the page and the short links of a store, on loopback. Returns the address.
 * @param {string} page the folder of the built page @param {string} store @param {AbortSignal} [signal] ends the server
 */
export async function servePage(page, store, signal) {
  const address = await serveFolder(page, {
    signal,
    onMissing: (request, response) => {
      const [, id] = SHORT_PATH.exec(request.url ?? "") ?? [];
      if (!id) return false;
      const route = readStored(store, `links/${id}`);
      // A header such as `Location` has no room for a large run.
      if (route && /^[\w#/?=&%+*.-]+$/.test(route))
        response.writeHead(200, { "content-type": "text/html" }).end(forwarding(route));
      else response.writeHead(404, { "content-type": "text/plain" }).end(UNKNOWN);
      return true;
    },
  });
  try {
    if (existsSync(store)) writeStored(store, "server.json", JSON.stringify({ address, pid: process.pid }));
  } catch {
    // Other commands then name the usual port.
  }
  return address;
}

/** @param {string} route */
const forwarding = (route) =>
  `<!doctype html><meta http-equiv="refresh" content="0; url=/${escape(route)}"><title>Synod</title>\n`;

/** The server that serves a store, or else the address that `synod serve` would take. @param {string} store */
export function serverOf(store) {
  try {
    const { address, pid } = JSON.parse(readStored(store, "server.json") ?? "");
    if (/^http:\/\/127\.0\.0\.1:\d+\/$/.test(address) && pid > 0 && process.kill(pid, 0))
      return { address: String(address), isRunning: true };
  } catch {
    // No server has started, or it has ended.
  }
  return { address: `http://127.0.0.1:${wantedPort() || 8080}/`, isRunning: false };
}
