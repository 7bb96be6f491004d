// What the editor keeps on the device, and what it does where it cannot.
import { expect, test } from "@playwright/test";
import {
  comment,
  converge,
  openIn,
  openTab,
  opened,
  put,
  reload,
  stored,
  textOf,
  toggle,
  turnTo,
  watchErrors,
} from "../tabs.js";

/** @typedef {import("@playwright/test").Page} Page */

watchErrors();

test("a tab is killed while it types, and opened again", async ({ context }) => {
  const [ann, bob] = [await openTab(context), await openTab(context)];
  await toggle(ann, "Offline"); // so that nobody else has what it wrote
  await ann.locator(".cm-content").focus();
  await ann.keyboard.type("written before the end");
  await stored(ann);
  const session = await context.newCDPSession(ann);
  session.send("Page.crash").catch(() => {});
  await ann.waitForEvent("crash");
  await ann.close();
  const again = await openTab(context);
  await converge([again, bob], "written before the end");
});

test("what was typed just before the tab closes is there when the text opens again", async ({ context }) => {
  const page = await openTab(context, "hasty");
  await put(page, 0, "stored ");
  await stored(page);
  // Another writing takes the database's time until the page is gone.
  await page.evaluate(async () => {
    const { shelf } = window.synod.editor.text;
    const tx = (await shelf.db).transaction(["documents", "pieces", "covered"], "readwrite");
    const goOn = () =>
      void tx
        .objectStore("pieces")
        .count()
        .then(goOn, () => {});
    goOn();
  });
  await put(page, 7, "and typed");
  await page.close({ runBeforeUnload: true });
  if (!page.isClosed()) await page.waitForEvent("close");
  const again = await openTab(context, "hasty");
  await expect.poll(() => textOf(again)).toBe("stored and typed");
  const moments = await again.evaluate(() => window.synod.editor.text.annotations.under("moments/")[0][1]);
  expect(moments, "each edit has its time").toHaveLength(2);
  // Once it is stored with the text, the rest is removed.
  const left = () => Object.keys(localStorage).filter((key) => key.startsWith("synod-unstored"));
  await expect.poll(() => again.evaluate(left)).toEqual([]);
});

test("without storage the editor goes on, and says so", async ({ context }) => {
  const page = await context.newPage();
  await page.addInitScript(() => {
    IDBFactory.prototype.open = () => {
      throw new DOMException("blocked", "SecurityError");
    };
  });
  await openIn(page);
  await page.locator(".cm-content").focus();
  await page.keyboard.type("unkept");
  await expect(page.locator("#editor-status")).toContainText("Not saved: this browser does not let the page");
  expect(await textOf(page)).toBe("unkept");
});

test("full storage is said, and what waited is kept once there is room", async ({ context }) => {
  const page = await openTab(context);
  await page.evaluate(() => {
    const add = IDBObjectStore.prototype.add;
    IDBObjectStore.prototype.add = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
    Object.assign(window, { makeRoom: () => (IDBObjectStore.prototype.add = add) });
  });
  await put(page, 0, "first ");
  await expect(page.locator("#editor-status")).toContainText("Not saved: this browser's storage is full");
  await page.evaluate(() => /** @type {any} */ (window).makeRoom());
  await put(page, 6, "second");
  await stored(page);
  await reload(page);
  expect(await textOf(page)).toBe("first second");
  await stored(page);
  await page.evaluate(() => {
    IDBObjectStore.prototype.put = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await comment(page, 0, 5, "A comment needs room too.");
  await expect(page.locator("#editor-status")).toContainText("Not saved: this browser's storage is full");
});

test("many pieces on the shelf are put together, and none is lost", async ({ context }) => {
  const page = await openTab(context);
  const most = await page.evaluate(async () => {
    const { view, text } = window.synod.editor;
    let pieces = 0;
    for (let k = 0; k < 450; k++) {
      view.dispatch({ changes: { from: 0, insert: "x" }, userEvent: "input.type" });
      await text.shelf.work;
      pieces = Math.max(pieces, text.shelf.pieces);
    }
    return pieces;
  });
  expect(most).toBe(400);
  expect(await page.evaluate(() => window.synod.editor.text.shelf.pieces)).toBeLessThan(100);
  await reload(page);
  expect(await textOf(page)).toBe("x".repeat(450));
});

test("what one tab cannot keep, another does", async ({ context }) => {
  const [ann, bob] = [await openTab(context), await openTab(context)];
  await expect(ann.locator("#editor-status")).toContainText("In sync with 1 other editor");
  await ann.evaluate(() => {
    IDBObjectStore.prototype.add = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  // Bob starts to store only after Ann has seen her failure.
  await bob.evaluate(() => void (window.synod.editor.text.keep = () => {}));
  await put(ann, 0, "by Ann, ");
  await converge([ann, bob], "by Ann, ");
  await expect(ann.locator("#editor-status")).toContainText("Not saved");
  await bob.evaluate(() => delete window.synod.editor.text.keep);
  await put(bob, 8, "by Bob");
  await stored(bob);
  await ann.close();
  await bob.close();
  const again = await openTab(context);
  expect(await textOf(again)).toBe("by Ann, by Bob");
});

test("storage that never answers does not keep the editor from opening", async ({ context }) => {
  const page = await context.newPage();
  await page.addInitScript(() => {
    const pending = () => /** @type {any} */ (Object.assign(new EventTarget(), { readyState: "pending" }));
    IDBFactory.prototype.open = pending;
  });
  await openIn(page);
  await page.locator(".cm-content").focus();
  await page.keyboard.type("typed");
  await expect(page.locator("#editor-status")).toContainText("storage does not answer");
});

test("what was typed just before a text is left is there on coming back", async ({ context }) => {
  const page = await openTab(context, "one");
  await page.evaluate(() => {
    window.synod.editor.view.dispatch({ changes: { from: 0, insert: "letter by letter ".repeat(60_000) } });
    window.synod.editor.view.dispatch({ changes: { from: 0, insert: "Just in time. " } });
    location.hash = "#/editor?doc=two";
  });
  await opened(page, "two");
  await turnTo(page, "one");
  const length = 14 + 17 * 60_000;
  expect((await textOf(page)).length).toBe(length);
  await stored(page);
  await page.close();
  const again = await openTab(context, "one");
  expect((await textOf(again)).length).toBe(length);
});

test("what cannot be kept stays in the page while other texts are read", async ({ context }) => {
  const page = await context.newPage();
  await page.addInitScript(() => {
    IDBFactory.prototype.open = () => {
      throw new DOMException("blocked", "SecurityError");
    };
  });
  await openIn(page, "one");
  await put(page, 0, "precious");
  await turnTo(page, "two");
  await turnTo(page, "one");
  expect(await textOf(page)).toBe("precious");
  // The page asks before it closes.
  await page.locator(".cm-content").click();
  const asked = page.waitForEvent("dialog");
  void page.close({ runBeforeUnload: true });
  await (await asked).accept();
});

test("what was kept is read once storage answers, and only then is anything kept", async ({ context }) => {
  const page = await openTab(context);
  await put(page, 0, "old words");
  await stored(page);
  await page.close();
  const later = await context.newPage();
  await later.addInitScript(() => {
    const open = IDBFactory.prototype.open;
    Object.assign(window, { storage: false });
    IDBFactory.prototype.open = function (...how) {
      if (!(/** @type {any} */ (window).storage)) throw new DOMException("not yet", "UnknownError");
      return open.apply(this, how);
    };
  });
  await openIn(later);
  await put(later, 0, "new");
  await expect(later.locator("#editor-status")).toContainText("Not saved");
  expect(await textOf(later)).toBe("new");
  await later.evaluate(() => Object.assign(window, { storage: true }));
  await expect(later.locator("#editor-status")).toContainText("Saved in this browser");
  expect(await textOf(later)).toContain("old words");
});

test("what was written offline still waits after the page was loaded again", async ({ context }) => {
  const [ann, bob] = [await openTab(context), await openTab(context)];
  await put(bob, 0, "Bob's. ");
  await converge([ann, bob], "Bob's.");
  await toggle(ann, "Offline");
  await put(ann, 0, "0123456789");
  await expect(ann.locator("#editor-status")).toContainText("Offline, 10 operations ahead");
  await stored(ann);
  await reload(ann);
  await expect(ann.locator("#editor-status")).toContainText("Offline, 10 operations ahead");
  await put(ann, 0, "+");
  await expect(ann.locator("#editor-status")).toContainText("Offline, 11 operations ahead");
});

test("a text outlives the clearing of the site's data while it is open", async ({ context, baseURL }) => {
  const page = await openTab(context);
  await put(page, 0, "before ");
  await stored(page);
  const session = await context.newCDPSession(page);
  await session.send("Storage.clearDataForOrigin", {
    origin: new URL(baseURL ?? "").origin,
    storageTypes: "all",
  });
  await put(page, 7, "after ");
  await stored(page);
  await reload(page);
  expect(await textOf(page)).toBe("before after ");
});
