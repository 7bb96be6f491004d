// How fast the editor's page is: a large paste until it shows, and a key until it is painted, with a
// long text and four tabs open. Needs a built dist/ and Chromium.
import { spawn } from "node:child_process";
import { launchChromium } from "../tools/browser.js";

const TABS = 4;
const KEYS = 60;
/** A fast typist. */
const KEY_MS = 120;
const PASTES = 7;

const server = spawn("node", ["tools/serve.js", "dist"], { env: { ...process.env, PORT: "0" } });
const address = await new Promise((resolve) => {
  server.stdout.on("data", (data) => resolve(/http:\S+/.exec(String(data))?.[0]));
});
const browser = await launchChromium();
const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });

/** @param {string} doc */
async function openTab(doc) {
  const page = await context.newPage();
  await page.goto(`${address}#/editor?doc=${doc}`);
  await page.waitForFunction(() => window.synod?.editor?.view);
  return page;
}

/** @param {number[]} values */
function spread(values) {
  const sorted = values.toSorted((a, b) => a - b);
  const at = (/** @type {number} */ share) =>
    sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))];
  return `median ${at(0.5).toFixed(1)} ms, 95th ${at(0.95).toFixed(1)} ms, most ${sorted.at(-1)?.toFixed(1)} ms`;
}

const page = await openTab("paste");
const pastes = [];
for (let k = 0; k < PASTES; k++) {
  const ms = await page.evaluate(async () => {
    // When the frame after the next one begins, the last frame has been painted.
    const painted = () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
    const { view } = window.synod.editor;
    view.focus();
    const data = new DataTransfer();
    data.setData("text/plain", "All that is solid melts into air.\n".repeat(30841));
    const start = performance.now();
    view.contentDOM.dispatchEvent(new ClipboardEvent("paste", { clipboardData: data, bubbles: true }));
    await painted();
    const end = performance.now();
    if (view.state.doc.length < 2 ** 20) throw new Error("the paste did not arrive");
    view.dispatch({ changes: { from: 0, to: view.state.doc.length } });
    await painted();
    return end - start;
  });
  pastes.push(ms);
}
console.log(`1 MiB pasted, until painted (two frames of 16.7 ms included): ${spread(pastes)}`);
await page.close();

const tabs = [];
for (let k = 0; k < TABS; k++) tabs.push(await openTab("keys"));
const [typist] = tabs;
await typist.evaluate(() => {
  const insert = `${"All that is solid. ".repeat(20)}\n\n`.repeat(262);
  window.synod.editor.view.dispatch({ changes: { from: 0, insert } });
});
for (const tab of tabs) await tab.waitForFunction(() => window.synod.editor.view.state.doc.length >= 100_000);
await typist.bringToFront();
await typist.evaluate(() => {
  addEventListener(
    "keydown",
    () => {
      const start = performance.now();
      requestAnimationFrame(() => {
        const { port1, port2 } = new MessageChannel();
        // A message posted inside a frame comes right behind its painting.
        port1.onmessage = () => /** @type {any} */ (window).keys?.push(performance.now() - start);
        port2.postMessage(null);
      });
    },
    true,
  );
});

/** @param {string} what */
async function typeKeys(what) {
  await typist.locator(".cm-content").focus();
  await typist.keyboard.press("ControlOrMeta+End");
  await typist.evaluate(() => new Promise((done) => setTimeout(done, 1000)));
  await typist.evaluate(() => void Object.assign(window, { keys: [] }));
  await typist.keyboard.type("x".repeat(KEYS), { delay: KEY_MS });
  await typist.waitForFunction((count) => /** @type {any} */ (window).keys.length >= count, KEYS);
  const keys = await typist.evaluate(() => /** @type {any} */ (window).keys);
  console.log(`a key until it is painted, 100,000 characters, ${TABS} tabs, ${what}: ${spread(keys)}`);
}

await typeKeys("inside view closed");
await typist.getByRole("button", { name: "Look inside" }).first().click();
await typeKeys("inside view open");

await browser.close();
server.kill();
