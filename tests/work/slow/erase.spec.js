// "Delete everything" leaves nothing: in tabs that are away or slow, and in a browser that cannot list its databases.

import { expect, test } from "@playwright/test";
import { failOnErrors } from "../../common/runs.js";
import { choose, openTab, put, stored } from "../../editor/tabs.js";
import { backupOf, call, deleteEverything, tabOf } from "../kept.js";

failOnErrors();

/** Runs in the page, and counts the records of each database. */
async function recordsIn() {
  const answer = (request) => new Promise((done) => (request.onsuccess = () => done(request.result)));
  const counts = {};
  for (const { name } of await window.listDatabases()) {
    const db = await answer(indexedDB.open(name));
    const stores = [...db.objectStoreNames].map((each) => db.transaction(each).objectStore(each));
    counts[name] = await Promise.all(stores.map((store) => answer(store.count())));
    db.close();
  }
  return counts;
}

test("a browser that cannot list its databases deletes them too, and creates no empty one", async ({
  context,
}) => {
  await context.addInitScript(() => {
    window.listDatabases = indexedDB.databases.bind(indexedDB);
    delete IDBFactory.prototype.databases;
  });
  const page = await openTab(context, "diary");
  await put(page, 0, "My diary.");
  await stored(page);
  await call(page, "code", "put", "echo python", { code: "mine" });
  await deleteEverything(page);
  const counts = await page.evaluate(recordsIn);
  expect(Object.keys(counts).sort()).toEqual(["synod-annotations", "synod-text", "synod-work"]);
  expect(new Set(Object.values(counts).flat())).toEqual(new Set([0]));
});

test("Back does not open the key to sheets", async ({ page }) => {
  await page.goto("./#/quiz?protocol=kv&seed=987654&sheets=1&key=1");
  await expect(page.locator(".quiz-overview")).toContainText("seed 987654");
  await page.evaluate(() => void (location.hash = "#/work"));
  await deleteEverything(page);
  await page.goBack();
  await expect(page.locator("#notices")).toContainText("only in the browser that made them");
});

test("a tab that was on another site drops its session once", async ({ context }) => {
  const away = await tabOf(context);
  const keep = () => away.evaluate(() => void (sessionStorage["synod-private"] = "1"));
  const kept = () => away.waitForFunction(() => window.synod && { value: sessionStorage["synod-private"] });
  await keep();
  await away.goto("./icon.svg");
  await deleteEverything(await tabOf(context));
  await away.goBack();
  expect(await (await kept()).jsonValue()).toEqual({});
  await keep();
  await away.reload();
  expect(await (await kept()).jsonValue()).toEqual({ value: "1" });
});

test("a tab that is slow to start again stores nothing meanwhile", async ({ context }) => {
  const slow = await openTab(context, "diary");
  await put(slow, 0, "My diary.");
  await choose(slow, "Second editor");
  await expect.poll(() => slow.evaluate(() => window.synod.editor.editors.length)).toBe(2);
  // While its reload waits, the tab still runs.
  await slow.evaluate(() => {
    const { view } = window.synod.editor;
    const channel = new BroadcastChannel("test");
    channel.onmessage = () => {
      view.dispatch({ changes: { from: 0, insert: "Late words. " } });
      channel.postMessage("written");
    };
  });
  const { promise: answered, resolve: answer } = Promise.withResolvers();
  await slow.route(/\/$/, (route) => answered.then(() => route.continue()));
  const erasing = await tabOf(context);
  await deleteEverything(erasing);
  await erasing.evaluate(() => {
    const channel = new BroadcastChannel("test");
    channel.postMessage("write");
    return new Promise((done) => (channel.onmessage = () => done(null)));
  });
  const loaded = slow.waitForEvent("load");
  answer();
  await loaded;
  expect(await slow.evaluate(() => Object.keys(localStorage).join())).not.toContain("unstored");
  expect((await backupOf(erasing)).kinds).toEqual({});
});
