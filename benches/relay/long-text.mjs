// Shares the recording automerge-paper with its whole history, and opens its link in Chromium.
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { startRelay } from "../../tests/relay/program.js";
import { shareText } from "../../tests/relay/sharing.js";
import { withBrowser } from "../../tools/browser.js";
import { pathOf } from "../../tools/public-data.js";
import { TextReplica, initSync } from "../../www/pkg/text.js";
import { spread } from "./load.mjs";

/** @typedef {import("@playwright/test").Browser} Browser */

const TRACE = pathOf("traces/automerge-paper.json.gz");

/** Returns null without the recording. @param {{ repeats: number }} how */
export async function openLongText({ repeats }) {
  if (!existsSync(TRACE)) return null;
  const { edits, changes, expected } = replay();
  const relay = await startRelay({ page: "dist" });
  /** @type {number[]} */
  const times = [];
  await withBrowser(async (browser) => {
    const link = await share(browser, relay.address, changes);
    // The text must come from the database.
    await relay.restart();
    while (times.length < repeats) times.push(await open(browser, link, expected));
  }).finally(() => relay.stop());
  return { edits, ms: spread(times) };
}

function replay() {
  /** @type {{ endContent: string, txns: { patches: [number, number, string][] }[] }} */
  const { endContent, txns } = JSON.parse(gunzipSync(readFileSync(TRACE)).toString());
  const patches = txns.flatMap(({ patches }) => patches);
  initSync({ module: readFileSync("www/pkg/text_bg.wasm") });
  const replica = new TextReplica("00000000000000a1");
  for (const patch of patches) replica.replace(...patch);
  const expected = { text: endContent, operations: replica.historyLength };
  return { edits: patches.length, changes: replica.takeChanges(), expected };
}

/** @param {Browser} browser @param {string} address @param {Uint8Array} changes */
async function share(browser, address, changes) {
  const page = await browser.newPage();
  await page.goto(`${address}#/editor?doc=paper`);
  await page.locator(".cm-content").waitFor();
  await page.evaluate((bytes) => window.synod.editor.text.takeIn(bytes), changes);
  return shareText(page).finally(() => page.close());
}

/**
 * Returns the time from the navigation until the text is painted. The profile is new, so the page loads too.
 * @param {Browser} browser
 * @param {string} link
 * @param {{ text: string, operations: number }} expected
 */
async function open(browser, link, expected) {
  const page = await browser.newPage();
  await page.goto(link, { waitUntil: "commit" });
  await page.waitForFunction(
    (length) => window.synod?.editor?.view?.state.doc.length === length,
    expected.text.length,
  );
  const { ms, ...shown } = await page.evaluate(async () => {
    await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
    const { view, text } = window.synod.editor;
    return { ms: performance.now(), text: view.state.doc.toString(), operations: text.replica.historyLength };
  });
  assert.deepEqual(shown, expected);
  await page.close();
  return ms;
}
