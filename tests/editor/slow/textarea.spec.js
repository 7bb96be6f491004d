// The npm package's example of a shared text area, in two tabs.
import { expect, test } from "@playwright/test";
import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { errors, watchErrors } from "../tabs.js";

watchErrors();

/** Does the work of a bundler: it finds the package by its name. */
const { exports } = JSON.parse(readFileSync("package.json", "utf8"));
const IMPORT_MAP = `<script type="importmap">{ "imports": { "synod/text": "${exports["./text"].default}" } }</script>`;

async function openExample(context) {
  const page = await context.newPage();
  page.on("pageerror", (error) => errors.push(String(error)));
  const html = readFileSync("examples/textarea.html", "utf8").replace("<title>", `${IMPORT_MAP}<title>`);
  await page.route("**/textarea.html", (route) => route.fulfill({ body: html, contentType: "text/html" }));
  await page.route("**/www/**", (route) =>
    route.fulfill({ path: `.${new URL(route.request().url()).pathname}` }),
  );
  await page.goto("./textarea.html");
  await page.waitForFunction(() => document.querySelector("textarea").oninput);
  return page.getByLabel("Shared text");
}

const select = (area, from, to = from) =>
  area.evaluate((it, range) => it.setSelectionRange(...range), [from, to]);
const selected = (area) => area.evaluate((it) => it.value.slice(it.selectionStart, it.selectionEnd));

test("the example syncs a text area between tabs, and keeps the caret, undo and a composition", async ({
  context,
}) => {
  const loaded = new Set();
  context.on("request", (request) => loaded.add(`.${new URL(request.url()).pathname}`));
  const ann = await openExample(context);
  const files = [...loaded].filter((path) => path.startsWith("./www/"));
  expect(files.filter((path) => path.endsWith(".wasm"))).toEqual(["./www/pkg/text_bg.wasm"]);
  const bytes = files.reduce((sum, path) => sum + gzipSync(readFileSync(path)).length, 0);
  // The published module has about 460 KB. Optimising it for size would save a tenth, and slow typing by a twelfth.
  if (process.env.SYNOD_PROFILE === "published") expect(bytes).toBeLessThanOrEqual(490_000);
  await ann.fill("one 🙂 three");
  const bob = await openExample(context);
  await expect(bob).toHaveValue("one 🙂 three");

  await select(bob, 7, 12);
  await select(ann, 0);
  await ann.pressSequentially("zero ");
  await expect(bob).toHaveValue("zero one 🙂 three");
  expect(await selected(bob)).toBe("three");
  await bob.pressSequentially("two");
  await expect(ann).toHaveValue("zero one 🙂 two");
  await ann.pressSequentially("and ");
  await expect(bob).toHaveValue("zero and one 🙂 two");

  // Only the second half of the surrogate pair changes.
  await select(ann, 13, 15);
  await ann.page().keyboard.insertText("🙃");
  await expect(bob).toHaveValue("zero and one 🙃 two");

  // Undo takes back only a tab's own edits.
  await bob.press("ControlOrMeta+z");
  await expect(ann).toHaveValue("zero and one 🙃 three");
  await bob.press("ControlOrMeta+Shift+z");
  await expect(ann).toHaveValue("zero and one 🙃 two");

  // Another tab's edit arrives during a composition, which is one step of undo.
  const ime = await context.newCDPSession(bob.page());
  const compose = (text) => ime.send("Input.imeSetComposition", { text, selectionStart: 1, selectionEnd: 1 });
  await compose("に");
  await bob.evaluate((it) => {
    new BroadcastChannel("shared-textarea").onmessage = ({ data }) => (it.dataset[data.kind] = "heard");
  });
  await select(ann, 0);
  await ann.press("Delete");
  await expect(bob).toHaveAttribute("data-changes");
  await compose("にほ");
  await ime.send("Input.insertText", { text: "日本" });
  for (const area of [ann, bob]) await expect(area).toHaveValue("ero and one 🙃 two日本");
  await bob.press("ControlOrMeta+z");
  await expect(ann).toHaveValue("ero and one 🙃 two");

  // The tabs repair the loss of a message.
  await ann.evaluate(() => {
    const { postMessage } = BroadcastChannel.prototype;
    BroadcastChannel.prototype.postMessage = function (message) {
      if (message.kind !== "changes") postMessage.call(this, message);
    };
  });
  await ann.press("Delete");
  await expect(bob).toHaveValue("ro and one 🙃 two");
});
