// The npm package's example of a shared text area, in two tabs.
import { expect, test } from "@playwright/test";
import { readFileSync } from "node:fs";
import { errors, watchErrors } from "../tabs.js";

watchErrors();

/** Does the work of a bundler: it finds the package by its name. */
const { exports } = JSON.parse(readFileSync("package.json", "utf8"));
const IMPORT_MAP = `<script type="importmap">{ "imports": { "synod": "${exports["."].default}" } }</script>`;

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

test("the example syncs a text area between tabs, and keeps the caret", async ({ context }) => {
  const ann = await openExample(context);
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

  // The tabs repair the loss of a message.
  await ann.evaluate(() => {
    const { postMessage } = BroadcastChannel.prototype;
    BroadcastChannel.prototype.postMessage = function (message) {
      if (message.kind !== "changes") postMessage.call(this, message);
    };
  });
  await ann.press("Backspace");
  await expect(bob).toHaveValue("zero and one  two");
});
