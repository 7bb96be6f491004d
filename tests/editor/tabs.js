// Tabs of the editor, for the tests: opened, written in and compared.
import { expect, test } from "@playwright/test";

/** @typedef {import("@playwright/test").Page} Page */

/** A channel that loses a third of all messages takes a few rounds of questions. */
const CONVERGE_MS = 60_000;

/** What went wrong in a page of the running test. @type {string[]} */
export let errors = [];

/** Fails each test of the file in which a page throws. */
export function watchErrors() {
  test.beforeEach(() => {
    errors = [];
  });
  test.afterEach(() => expect(errors).toEqual([]));
}

/**
 * @param {import("@playwright/test").BrowserContext} context
 * @param {string} [doc]
 */
export async function openTab(context, doc = "notes") {
  const page = await context.newPage();
  await openIn(page, doc);
  return page;
}

/**
 * @param {Page} page
 * @param {string} [doc]
 */
export async function openIn(page, doc = "notes") {
  page.on("pageerror", (error) => errors.push(String(error)));
  await page.goto(`./#/editor?doc=${doc}`);
  await opened(page, decodeURIComponent(doc));
}

/**
 * Waits for the editor of this text. Just after the address has changed, the page still shows the previous one.
 * @param {Page} page
 * @param {string} doc
 */
export const opened = (page, doc) =>
  page.waitForFunction((name) => window.synod?.editor?.doc === name && !!window.synod.editor.view, doc);

/** Reloads the page and waits for its editor. @param {Page} page */
export async function reload(page) {
  const doc = await page.evaluate(() => window.synod.editor.doc);
  await page.reload();
  await opened(page, doc);
}

/** Waits until the tab has stored its edits. The status line cannot show that: it is one frame late. @param {Page} page */
export const stored = (page) =>
  expect
    .poll(() =>
      page.evaluate(async () => {
        const { text } = window.synod.editor;
        await Promise.all([text.shelf.work, text.annotations.work]);
        return text.keeping.state;
      }),
    )
    .toBe("kept");

/** Waits until the page is drawn and the editor has measured it. @param {Page} page */
export const drawn = (page) =>
  page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));

/** @param {Page} page */
export const textOf = (page) => page.evaluate(() => window.synod.editor.view.state.sliceDoc());
/** @param {Page} page what the replica holds: the editor must always show just that */
export const replicaText = (page) => page.evaluate(() => window.synod.editor.text.replica.text());

/**
 * @param {Page} page
 * @param {number} at
 * @param {string} text
 * @param {number} [deleted]
 */
export const put = (page, at, text, deleted = 0) =>
  page.evaluate(([from, gone, insert]) => {
    const { view } = window.synod.editor;
    view.dispatch({ changes: { from, to: from + gone, insert } });
  }, /** @type {const} */ ([at, deleted, text]));

/**
 * Puts the cursor or a selection into the editor, and the focus with it.
 * @param {Page} page
 * @param {number} anchor
 * @param {number} [head]
 */
export const select = (page, anchor, head = anchor) =>
  page.evaluate(([from, to]) => {
    const { view } = window.synod.editor;
    view.focus();
    view.dispatch({ selection: { anchor: from, head: to } });
  }, /** @type {const} */ ([anchor, head]));

/** @param {Page} page @returns {Promise<[number, number]>} */
export const selectionOf = (page) =>
  page.evaluate(() => {
    const { anchor, head } = window.synod.editor.view.state.selection.main;
    return [anchor, head];
  });

/**
 * Waits until all tabs show the same text, and that text holds all these words.
 * @param {Page[]} tabs
 * @param {string[]} words
 */
export async function converge(tabs, ...words) {
  await expect
    .poll(
      async () => {
        const texts = await Promise.all(tabs.map(textOf));
        return new Set(texts).size === 1 && words.every((word) => texts[0].includes(word));
      },
      { timeout: CONVERGE_MS },
    )
    .toBe(true);
  for (const tab of tabs) expect(await replicaText(tab)).toBe(await textOf(tab));
}

/**
 * @param {Page} page
 * @param {"Offline" | "Hostile channel"} which
 */
export const toggle = (page, which) => page.locator("#editor").getByLabel(which).click();

const VIEW_ITEMS = ["Find and replace", "Who wrote what", "Preview", "Second editor"];

/** Chooses an item of the editor's menus. @param {Page} page @param {string} label */
export async function choose(page, label) {
  const name = VIEW_ITEMS.includes(label) ? "View" : "File";
  await page.locator("#editor-bar").getByRole("button", { name, exact: true }).click();
  await page.getByRole("menu", { name }).getByText(label, { exact: true }).click();
}

/** @param {Page} page @param {string} doc goes to another text in the same page */
export async function turnTo(page, doc) {
  await page.evaluate((name) => (location.hash = `#/editor?doc=${name}`), doc);
  await opened(page, doc);
}

/** @param {Page} page @param {string} name */
export async function callOneself(page, name) {
  await page.getByLabel("Your name").fill(name);
  await page.getByLabel("Your name").press("Enter");
}

/** Restores the first version. @param {Page} page @param {"keep" | "remove"} [answer] to the question about others' text */
export async function restoreFirst(page, answer) {
  await page.bringToFront();
  await expect(page.getByLabel("Version of the text")).toBeEnabled();
  await page.getByLabel("Version of the text").press("Home");
  await page.getByLabel("Version of the text").press("ArrowRight");
  await page.getByRole("button", { name: "Restore this version" }).click();
  if (answer) await page.getByRole("button", { name: `${answer} their text` }).click();
}

/** Two tabs with different names that know of each other. @param {import("@playwright/test").BrowserContext} context @param {string} [doc] */
export async function annAndBob(context, doc) {
  const [ann, bob] = [await openTab(context, doc), await openTab(context, doc)];
  await ann.evaluate(() => window.synod.editor.text.rename("Ann"));
  await bob.evaluate(() => window.synod.editor.text.rename("Bob"));
  const others = (/** @type {Page} */ tab) => tab.evaluate(() => window.synod.editor.text.others);
  await expect.poll(() => Promise.all([ann, bob].map(others))).toEqual([["Bob"], ["Ann"]]);
  return [ann, bob];
}

/** Comments on a passage. @param {Page} page @param {number} from @param {number} to @param {string} words */
export async function comment(page, from, to, words) {
  await select(page, from, to);
  await page.getByRole("button", { name: "Comment", exact: true }).click();
  await page.getByLabel("Your comment").fill(words);
  await page.getByRole("button", { name: "Save the comment" }).click();
}

/** Waits until all tabs have the same operations. Equal texts do not prove that. @param {Page[]} tabs */
export async function inSync(tabs) {
  const versionOf = (/** @type {Page} */ tab) =>
    tab.evaluate(() => window.synod.editor.text.replica.version().join());
  await expect.poll(async () => new Set(await Promise.all(tabs.map(versionOf))).size).toBe(1);
}

/** Drops a text file at the end of an element. */
export function dropFile(place, words) {
  return place.evaluate((target, words) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([words], "dropped.md"));
    const { right: clientX, bottom: clientY } = target.getBoundingClientRect();
    const event = { dataTransfer, clientX, clientY, bubbles: true, cancelable: true };
    target.dispatchEvent(new DragEvent("drop", event));
  }, words);
}
