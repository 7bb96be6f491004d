// The editor and the text library.
import { drop } from "../../tests/common/drop.js";
import { packText } from "../../www/features/editor/storage/files/synod-file.js";
import { TextReplica } from "../../www/package/node.js";
import { openFile, pasteInto, press, save, shows } from "./actions.mjs";

/** @import { Page } from "@playwright/test" */
/** @import { Feature, Input } from "./list.mjs" */

/** @param {number} kb */
function markdown(kb) {
  const block = (/** @type {number} */ k) =>
    [`## Part ${k}`, `- the *first* of ${k}\n- and \`the second\``][k % 10] ??
    `Paragraph ${k} has **some** words. ${"A quorum meets each other quorum. ".repeat(1 + (k % 9))}`;
  return Array.from({ length: 7 * kb }, (_, k) => `${block(k)}\n\n`)
    .join("")
    .slice(0, 1000 * kb);
}

/** One block of Markdown, in lines of 50 characters. @param {number} kb */
const oneList = (kb) =>
  Array.from(
    { length: 20 * kb },
    (_, k) => `- item ${k} has **some** words`.padEnd(49, " and more") + "\n",
  ).join("");

/** Three blocks of Markdown in each 100 characters. @param {number} kb */
const shortBlocks = (kb) =>
  Array.from(
    { length: 10 * kb },
    (_, k) => `## Part ${k}\n\n- one\n\nSome *words*`.padEnd(98, " and more") + "\n\n",
  ).join("");

/** A file with the history of single keys. Every fifth key deletes, and the writer often moves elsewhere. @param {number} keys */
async function typed(keys) {
  const replica = new TextReplica();
  for (let [key, at, length] = [0, 0, 0]; key < keys; key++) {
    if (key % 30 === 0) at = (key * 7919) % (length + 1);
    const deletes = key % 5 === 4;
    if (deletes) replica.delete(--at, 1);
    else replica.insert(at++, "a quorum meets each other one.\n"[key % 31]);
    length += deletes ? -1 : 1;
  }
  const file = await packText({ title: "typed", document: replica.encode(), authors: [], annotations: [] });
  replica.free();
  return new Uint8Array(await file.arrayBuffer());
}

/** @param {Page} page @param {number} length */
const hasLetters = (page, length) =>
  page.waitForFunction((it) => window.synod?.editor?.view?.state.doc.length >= it, length);

/** @param {Page} page @param {Input} input */
async function paste(page, { text }) {
  await hasLetters(page, 0);
  await pasteInto(page, "#editor", text);
  await hasLetters(page, text.length);
}

/**
 * @param {string} action
 * @param {(page: Page, input: Input) => Promise<unknown>} act in an editor that has the text
 * @returns {Feature}
 */
const editing = (action, act) => ({
  name: `${action}, # KB of text`,
  size: 100,
  make: markdown,
  web: { route: "#/editor?doc=long", prepare: paste, act },
});

/** @param {Page} page @param {Input} input */
async function openTyped(page, { file, count }) {
  await hasLetters(page, 0);
  await page.locator("#editor-file").setInputFiles(file);
  await hasLetters(page, 0.6 * count);
}

/**
 * @param {string} action
 * @param {(page: Page, input: Input) => Promise<unknown>} [act] in an editor that has the text. The default is to open it
 * @returns {Feature}
 */
const withHistory = (action, act) => ({
  name: `${action}, a text of # edits`,
  size: 30_000,
  ending: "synod",
  make: typed,
  web: { route: "#/editor?doc=long", ...(act ? { prepare: openTyped, act } : { act: openTyped }) },
});

/** @param {Page} page */
async function showPreview(page) {
  await page.evaluate(() => window.synod.editor.panes.toggle("preview"));
  // A locator would walk all elements at each try, and that time would count as the web app's.
  await page.waitForFunction(() => document.getElementById("editor-preview")?.ariaBusy === "false");
}

/** @type {Feature[]} */
export const TEXTS = [
  {
    name: "a paste of # KB",
    size: 100,
    make: markdown,
    web: { route: "#/editor?doc=long", act: paste },
    call({ text }) {
      const replica = new TextReplica();
      replica.insert(0, text);
      TextReplica.decode(replica.encode()).free();
      replica.free();
    },
  },
  editing("20 keys", async (page) => {
    await page.locator("#editor .cm-content").first().focus();
    await page.keyboard.type("twenty keys in a row");
  }),
  editing("a reload", async (page, { text }) => {
    await page.reload();
    await hasLetters(page, text.length);
  }),
  editing("the preview", showPreview),
  { ...editing("the preview of one list", showPreview), make: oneList },
  { ...editing("the preview of short blocks", showPreview), make: shortBlocks },
  editing("saving a web page", async (page) => {
    await page.locator(".editor-save").first().click();
    await save(page, "Web page");
  }),
  {
    name: "opening a Markdown file of # KB",
    size: 100,
    ending: "md",
    make: markdown,
    web: {
      route: "#/editor?doc=long",
      async act(page, { file, text }) {
        await openFile(page, file);
        await hasLetters(page, text.length);
      },
    },
  },
  withHistory("opening its file"),
  withHistory("a second tab", async (page, { count }) => {
    const tab = await page.context().newPage();
    await tab.goto(page.url());
    await hasLetters(tab, 0.6 * count);
  }),
  withHistory("an earlier version", async (page) => {
    await press(page, "Versions");
    await page.locator(".editor-history input[type=range]").press("ArrowLeft");
    await shows(page, "button", /Restore this version/);
  }),
  withHistory("Look inside", async (page) => {
    await press(page, "Look inside");
    await page.locator(".inside-picture").first().waitFor();
  }),
  withHistory("a backup", async (page) => {
    await page.goto("#/work");
    await save(page, "Back up everything");
  }),
  withHistory("saving and opening a backup", async (page, { file }) => {
    await page.goto("#/work");
    const [download] = await save(page, "Back up everything");
    await download.saveAs(`${file}.json`);
    await drop(page, `${file}.json`);
    await shows(page, "#notices", /nothing new/);
  }),
];
