// The store when the browser crashes, when its storage fails, beside a tab of 0.1.8, and when the user deletes everything.

import { chromium, expect, test } from "@playwright/test";
import { button } from "../../common/controls.js";
import { openTab, put } from "../../editor/tabs.js";
import config from "../../playwright.config.js";
import { readJson } from "../../released/samples.js";
import { content, open, type } from "../../workbench/workbench.js";
import { all, backupOf, call, deleteEverything, keptOf, savedBy, tabOf } from "../kept.js";

const codeOf = (page) => page.evaluate(() => window.synod.exercises.editor.code);

test("code outlives a browser that is killed", async ({ baseURL }, info) => {
  const profile = info.outputPath("profile");
  const launch = async () => {
    const context = await chromium.launchPersistentContext(profile, {
      ...config.use.launchOptions,
      baseURL,
      serviceWorkers: "block",
    });
    const page = await context.newPage();
    await open(page, "javascript", "echo");
    return { context, page };
  };
  const { context, page } = await launch();
  for (const line of ["// first", "// second"]) {
    await type(page, line);
    // The test only watches the disk, and does not hurry the write.
    await expect.poll(() => page.evaluate(onDisk, "code/echo javascript")).toContain(line);
  }
  const session = await context.browser().newBrowserCDPSession();
  const { processInfo } = await session.send("SystemInfo.getProcessInfo");
  const closed = context.waitForEvent("close");
  for (const { id } of processInfo)
    try {
      process.kill(id, "SIGKILL");
    } catch {
      // It has ended with its parent.
    }
  await closed;
  const again = await launch();
  expect(await codeOf(again.page)).toBe("// second");
  await again.context.close();
});

/** Runs in the page. */
function onDisk(key) {
  return new Promise((resolve) => {
    indexedDB.open("synod-work").onsuccess = ({ target: { result } }) => {
      const request = result.transaction("items").objectStore("items").get(key);
      request.onsuccess = () => resolve(request.result?.json ?? "");
      result.close();
    };
  });
}

test("a full storage is shown until it has room, and loses nothing", async ({ page }) => {
  await open(page, "javascript", "echo");
  const fill = () =>
    page.evaluate(() => {
      const { put } = IDBObjectStore.prototype;
      window.makeRoom = () => (IDBObjectStore.prototype.put = put);
      IDBObjectStore.prototype.put = () => {
        throw new DOMException("full", "QuotaExceededError");
      };
    });
  const warning = page.getByText("storage is full or blocked");
  await fill();
  await type(page, "// one");
  await expect(warning).toBeVisible();
  await page.evaluate(() => void window.makeRoom());
  await type(page, "// two");
  await expect(warning).toBeHidden();
  await fill();
  await type(page, "// three");
  await page.reload();
  await expect(content(page)).toHaveText("// three");
  expect(await call(page, "code", "earlier", "echo javascript")).toEqual([]);
  await expect.poll(() => page.evaluate(() => Object.keys(localStorage).join())).not.toContain("unwritten");
});

test("without any storage, the page works, warns and exports", async ({ page }) => {
  await page.addInitScript(() => {
    for (const name of ["localStorage", "sessionStorage", "indexedDB"])
      Object.defineProperty(window, name, {
        get() {
          throw new DOMException("blocked", "SecurityError");
        },
      });
  });
  await page.goto("./#/exercises?lesson=echo&language=javascript");
  await expect(content(page)).toContainText("function");
  await type(page, "// mine");
  await expect(page.getByText("storage is full or blocked")).toBeVisible();
  expect(await savedBy(page, () => button(page, "Export").click())).toContain("// mine");
  expect(JSON.stringify(await backupOf(page))).toContain("// mine");
});

test("code that is typed before a slow disk has answered replaces nothing for good", async ({ page }) => {
  await open(page, "javascript", "echo");
  await type(page, "// stored");
  await all(page, "isStored");
  await page.addInitScript(() => {
    const { addEventListener } = IDBOpenDBRequest.prototype;
    const answered = new Promise((resolve) => (window.answer = resolve));
    IDBOpenDBRequest.prototype.addEventListener = function (type, listener) {
      addEventListener.call(this, type, type === "success" ? () => answered.then(listener) : listener);
    };
  });
  await page.reload();
  await expect(content(page)).toContainText("function");
  await type(page, "// hasty");
  await page.evaluate(() => window.answer());
  await button(page, "Earlier code").click();
  await page.getByRole("menuitem").click();
  await expect(content(page)).toHaveText("// stored");
});

test("a slow write is no failure, and one that hangs is", async ({ page }) => {
  await page.clock.install();
  await page.goto("./#/work");
  await expect(page.locator("main.work")).toBeVisible();
  const warning = page.getByText("storage is full or blocked");
  const restoreBehindAWriter = (id) =>
    page.evaluate(async (id) => {
      const request = indexedDB.open("synod-work");
      await new Promise((done) => (request.onsuccess = done));
      const items = request.result.transaction("items", "readwrite").objectStore("items");
      const hold = () => window.isBusy && (items.get("").onsuccess = hold);
      window.isBusy = true;
      hold();
      const kinds = { code: [{ id, value: { code: "mine" }, time: 1 }] };
      window.restoring = (await window.synod.kept()).restore({ synod_backup: 1, kinds }, "a");
    }, id);
  const hasArrived = async (id) => (await call(page, "code", "get", id)) !== null;
  for (const [id, ms, left] of [
    ["echo python", 12_000, []],
    ["raft python", 40_000, ["This browser could not store it, so keep the file."]],
  ]) {
    await restoreBehindAWriter(id);
    await expect.poll(() => hasArrived(id)).toBe(true);
    await page.clock.runFor(ms);
    expect(await page.evaluate(() => Object.keys(localStorage).join())).toContain(id);
    expect((await warning.count()) > 0).toBe(left.length > 0);
    await page.evaluate(() => void (window.isBusy = false));
    expect((await page.evaluate(() => window.restoring)).left).toEqual(left);
    await expect.poll(() => page.evaluate(onDisk, `code/${id}`)).toContain("mine");
  }
  await expect(page.locator("#notices")).not.toContainText("storage is full");
});

test("a tab of 0.1.8 keeps its code, and its edits reach the new page", async ({ context, page }) => {
  const { localStorage: items } = readJson("88185d29", "storage.json").exercises;
  const old = await context.newPage();
  await old.goto("./icon.svg");
  await old.evaluate((items) => void Object.assign(localStorage, items), items);
  const oldCode = () => old.evaluate(() => JSON.parse(localStorage["synod.exercises"]).echo.javascript?.code);
  const typeInOld = (code) =>
    old.evaluate((code) => {
      const works = JSON.parse(localStorage["synod.exercises"]);
      works.echo.javascript.code = code;
      localStorage["synod.exercises"] = JSON.stringify(works);
    }, code);
  const released = await oldCode();
  await open(page, "javascript", "echo");
  expect(await codeOf(page)).toBe(released);
  await type(page, "// new page");
  await page.reload();
  await expect(content(page)).toHaveText("// new page");
  expect(await oldCode()).toBe(released);

  await typeInOld("// old tab");
  await expect(content(page)).toHaveText("// old tab");
  await page.goto("./icon.svg");
  await typeInOld("// old tab, later");
  await open(page, "javascript", "echo");
  await expect(content(page)).toHaveText("// old tab, later");
  const earlier = await call(page, "code", "earlier", "echo javascript");
  expect(earlier.map(({ value }) => value.code)).toContain("// new page");

  await call(page, "code", "remove", "echo javascript");
  expect(await oldCode()).toBeUndefined();
  await page.reload();
  expect(await keptOf(page, "code")).toEqual([]);
});

test("deleting everything leaves nothing, also with other tabs open, and spares other sites", async ({
  context,
  page,
}) => {
  await open(page, "javascript", "echo");
  await type(page, "// private");
  const editor = await openTab(context, "private");
  await put(editor, 0, "private words");
  const erasing = await tabOf(context);
  await erasing.evaluate(
    () => void Object.assign(localStorage, { "synod-share/x": "private", other: "theirs" }),
  );
  await deleteEverything(erasing);
  for (const tab of [page, editor, erasing]) {
    await expect(tab).toHaveURL(/#\/$/);
    await expect(tab.locator("#home")).toBeVisible();
    expect(await tab.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toContain("private");
    expect((await backupOf(tab)).kinds).toEqual({});
  }
  expect(await erasing.evaluate(() => localStorage.other)).toBe("theirs");
});

test("a damaged backup is refused, and a damaged part of one is named", async ({ context }) => {
  const page = await tabOf(context);
  await expect(all(page, "restore", { synod_backup: 2, kinds: {} }, "a")).rejects.toThrow("later version");
  await expect(all(page, "restore", { synod_backup: 1, kinds: [] }, "a")).rejects.toThrow("damaged");
  const entry = (id, value) => ({ id, value, time: 1 });
  const kinds = {
    code: [entry("echo python", { code: "mine" }), entry("raft python", {}), null],
    texts: [entry("memo", { file: "AAAA" })],
    shares: [entry("memo", { token: "theirs", former: [] })],
  };
  const { words, left } = await all(page, "restore", { synod_backup: 1, kinds }, "a");
  expect(words).toContain("1 thing");
  expect(left.map((sentence) => sentence.match(/“(.*?)”/)[1])).toEqual([
    "raft python",
    "An entry",
    "memo",
    "shares",
  ]);
});
