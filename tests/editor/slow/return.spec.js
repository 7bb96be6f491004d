// Coming back: of tabs that were away, and of past versions.
import { chromium, expect, test } from "@playwright/test";
import {
  annAndBob,
  comment,
  converge,
  inSync,
  openIn,
  openTab,
  put,
  reload,
  replicaText,
  restoreFirst,
  stored,
  textOf,
  toggle,
  watchErrors,
} from "../tabs.js";

/** @typedef {import("@playwright/test").Page} Page */

watchErrors();

test("a tab that goes online again shows what was written by one who has left", async ({ context }) => {
  const [ann, bob] = await annAndBob(context);
  await put(ann, 0, "one. ");
  await converge([ann, bob], "one. ");
  await toggle(ann, "Offline");
  await put(bob, 5, "Bob was here. ");
  await comment(bob, 0, 3, "Only one?");
  await stored(bob);
  await bob.close();
  expect(await textOf(ann)).toBe("one. ");
  await toggle(ann, "Offline");
  await expect.poll(() => textOf(ann)).toBe("one. Bob was here. ");
  expect(await replicaText(ann)).toBe(await textOf(ann));
  await expect(ann.locator(".comments")).toContainText("Only one?");
});

/**
 * Ann leaves the page, Bob writes, and Ann presses Back. Returns whether the browser had cached her page.
 * @param {import("@playwright/test").Browser} browser
 * @param {string | undefined} baseURL
 */
async function leaveAndComeBack(browser, baseURL) {
  const context = await browser.newContext({ baseURL });
  // The browser caches only a page that is not using its database, so Ann must have nothing left to store or list.
  const bob = await openTab(context);
  await put(bob, 0, "one ");
  await bob.evaluate(() => window.synod.editor.text.noteMoment());
  await stored(bob);
  const ann = await openTab(context);
  await expect(ann.locator(".docs a")).toHaveCount(1);
  await stored(ann);
  await ann.evaluate(() => Object.assign(window, { kept: true }));
  await ann.goto("./icon.svg");
  await put(bob, 4, "two ");
  await stored(bob);
  await bob.close();
  await ann.goBack({ waitUntil: "commit" });
  await expect.poll(() => textOf(ann).catch(() => "not back yet")).toBe("one two ");
  return ann.evaluate(() => "kept" in window);
}

test("a tab that comes back by the browser's button shows what was written meanwhile", async ({
  baseURL,
  launchOptions,
}) => {
  // Playwright turns the cache of pages off, and Chromium without windows has none.
  const browser = await chromium.launch({
    ...launchOptions,
    executablePath: launchOptions.executablePath?.replace("-headless-shell", ""),
    ignoreDefaultArgs: ["--disable-back-forward-cache"],
  });
  // The browser decides which pages it caches, and sometimes it declines. The text must be right either way.
  let wasCached = false;
  for (let attempt = 0; attempt < 3 && !wasCached; attempt++)
    wasCached = await leaveAndComeBack(browser, baseURL);
  expect(wasCached, "it is the same page").toBe(true);
  await browser.close();
});

test("a tab that comes into sight again reads what was stored meanwhile", async ({ context }) => {
  const [ann, bob, eve] = [await openTab(context), await openTab(context), await openTab(context)];
  await put(ann, 0, "one ");
  await converge([ann, bob, eve], "one ");
  // Messages do not reach a page that is suspended.
  await ann.evaluate(() => (window.synod.editor.text.wire.delays = () => []));
  await put(bob, 4, "two ");
  await converge([bob, eve], "one two ");
  await stored(bob);
  await bob.close();
  const show = () => ann.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
  await show();
  await expect.poll(() => textOf(ann)).toBe("one two ");
  // What somebody writes offline is not read before its time.
  await toggle(eve, "Offline");
  await put(eve, 8, "three ");
  await stored(eve);
  await show();
  await put(ann, 0, "zero ");
  await stored(ann);
  expect(await textOf(ann)).toBe("zero one two ");
  await toggle(eve, "Offline");
  await show();
  await expect.poll(() => textOf(ann)).toBe("zero one two three ");
});

test("two who restore the same version have it once", async ({ context }) => {
  const [ann, bob] = await annAndBob(context);
  await put(ann, 0, "The first draft.");
  await converge([ann, bob], "The first draft.");
  await put(bob, 0, "nonsense", 16);
  await converge([ann, bob], "nonsense");
  await toggle(ann, "Offline");
  await restoreFirst(ann, "remove");
  await restoreFirst(bob);
  await toggle(ann, "Offline");
  await inSync([ann, bob]);
  expect(await textOf(ann)).toBe("The first draft.");
  for (const tab of [ann, bob]) await expect(tab.locator("#notices")).toContainText("has restored");
  // And it is read back like that.
  await stored(ann);
  await reload(ann);
  expect(await textOf(ann)).toBe("The first draft.");
});

test("a restore stands when an offline tab has restored too and undone it", async ({ context }) => {
  const [ann, bob] = await annAndBob(context);
  await put(ann, 0, "draft");
  await put(ann, 0, "nonsense", 5);
  await converge([ann, bob], "nonsense");
  await toggle(ann, "Offline");
  await restoreFirst(ann);
  await ann.getByRole("button", { name: "Undo" }).click();
  await restoreFirst(bob, "remove");
  await toggle(ann, "Offline");
  await converge([ann, bob], "draft");
  expect(await textOf(ann)).toBe("draft");
});

test("restoring keeps what others wrote meanwhile, and everybody is notified", async ({ context }) => {
  const [ann, bob] = await annAndBob(context);
  await put(ann, 0, "Minutes.");
  await put(ann, 8, " Nonsense.");
  await converge([ann, bob], "Minutes. Nonsense.");
  await ann.getByLabel("Version of the text").fill("1");
  await expect(ann.locator("#editor-past")).toHaveText("Minutes.");
  await put(bob, 18, " A whole paragraph.");
  await expect.poll(() => replicaText(ann)).toContain("A whole paragraph.");
  await ann.getByRole("button", { name: "Restore this version" }).click();
  await converge([ann, bob], "Minutes. A whole paragraph.");
  const nameOf = (/** @type {Page} */ page) => page.getByLabel("Your name").inputValue();
  await expect(ann.locator("#notices")).toContainText(`What ${await nameOf(bob)} wrote in the meantime`);
  await expect(bob.locator("#notices")).toContainText(`${await nameOf(ann)} has restored`);
  // A tab that joins later gets no notice.
  const eve = await openTab(context);
  await expect(eve.locator("#editor-status")).toContainText("In sync with 2 other editors");
  await expect(eve.locator("#notices")).toHaveText("");
  await ann.locator(".cm-content").press("ControlOrMeta+z");
  await converge([ann, bob, eve], "Minutes. Nonsense. A whole paragraph.");
  // Now Bob's text was there before Ann opened the history, so the page asks.
  await restoreFirst(ann);
  await expect(ann.getByRole("dialog")).toContainText("Keep what Bob wrote?");
  await expect(ann.getByRole("button", { name: "Cancel" })).toBeFocused();
  await ann.getByRole("button", { name: "keep their text" }).click();
  await converge([ann, bob], "Minutes. A whole paragraph.");
});

test("without an editor the page says why", async ({ context }) => {
  const page = await context.newPage();
  await page.addInitScript(() => {
    // The rest of the page has a use for it too.
    window.MutationObserver = class extends MutationObserver {
      /** @param {Node} node @param {MutationObserverInit} [options] */
      observe(node, options) {
        if (node instanceof Element && node.matches(".cm-content"))
          throw new TypeError("no MutationObserver");
        super.observe(node, options);
      }
    };
  });
  await page.goto("./#/editor");
  const alert = page.locator("#editor").getByRole("alert");
  await expect(alert).toContainText("The editor could not be opened");
  await expect(alert).toContainText("MutationObserver");
});

test("the page promises to keep a text on the device only if the browser does", async ({
  browser,
  context,
  baseURL,
}) => {
  const page = await openTab(context);
  await put(page, 0, "a");
  await expect(page.locator("#editor-status")).toContainText("Saved in this browser");
  const session = await browser.newBrowserCDPSession();
  const { browserContextIds } = await session.send("Target.getBrowserContexts");
  for (const browserContextId of browserContextIds)
    await session.send("Browser.grantPermissions", {
      permissions: ["durableStorage"],
      origin: baseURL,
      browserContextId,
    });
  const other = await openTab(context, "other");
  await put(other, 0, "a");
  await expect(other.locator("#editor-status")).toContainText("Saved on this device");
});

/** @param {Page} page @param {number} version makes the database again, without what Synod puts into it */
const openDatabase = (page, version) =>
  page.evaluate(
    (number) =>
      new Promise((done) => {
        indexedDB.open("synod-text", number).onsuccess = (event) => {
          /** @type {any} */ (event.target).result.close();
          done(undefined);
        };
      }),
    version,
  );

test("a newer version may take over the storage, and the page says so", async ({ context }) => {
  const page = await openTab(context);
  await put(page, 0, "old ");
  await stored(page);
  const newer = await context.newPage();
  await newer.goto("./icon.svg");
  await openDatabase(newer, 2);
  await put(page, 4, "new");
  await expect(page.locator("#editor-status")).toContainText("a newer version of Synod has changed");
  expect(await textOf(page)).toBe("old new");
});

for (const [name, words, version] of /** @type {const} */ ([
  ["a newer", "a newer version of Synod has changed", 7],
  ["a damaged", "is older than this version of Synod can read, or damaged", 1],
]))
  test(`${name} database is said to be so, and the text is not lost`, async ({ context }) => {
    const page = await context.newPage();
    await page.goto("./icon.svg");
    await openDatabase(page, version);
    await openIn(page);
    await put(page, 0, "typed all the same");
    await expect(page.locator("#editor-status")).toContainText(words);
    expect(await textOf(page)).toBe("typed all the same");
  });
