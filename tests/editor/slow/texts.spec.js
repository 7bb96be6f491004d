// Moving between the texts of one browser.
import { expect, test } from "@playwright/test";
import {
  annAndBob,
  choose,
  converge,
  openTab,
  opened,
  put,
  reload,
  stored,
  textOf,
  turnTo,
  watchErrors,
} from "../tabs.js";

watchErrors();

/** Counts the rows of all databases. Runs in the page. */
async function countRows() {
  const result = (request) => new Promise((done) => (request.onsuccess = () => done(request.result)));
  let rows = 0;
  for (const { name } of await indexedDB.databases()) {
    const db = await result(indexedDB.open(name));
    for (const store of db.objectStoreNames)
      rows += await result(db.transaction(store).objectStore(store).count());
    db.close();
  }
  return rows;
}

test("a missing text says so, and nothing is stored until somebody types", async ({ context }) => {
  const page = await openTab(context, "Contract");
  await expect(page.locator("#editor h1")).toHaveText("“Contract” is still empty in this browser");
  await expect(page.locator("#editor-status")).not.toContainText("Saved");
  await reload(page);
  await expect(page.locator(".docs a")).toHaveCount(1);
  expect(await page.evaluate(countRows)).toBe(0);
  await put(page, 0, "Clause one.");
  await expect(page.locator("#editor h1")).toHaveText("Nobody else is connected");
  await expect.poll(() => page.evaluate(countRows)).toBeGreaterThan(0);
});

test("an added text stays while it is empty, and “Editor” opens the last text", async ({ context }) => {
  const page = await openTab(context, "memo");
  await put(page, 0, "Buy stamps.");
  await page.locator("#editor form:has(button:text-is('Add')) input").fill("later");
  await page.getByRole("button", { name: "Add", exact: true }).click();
  await opened(page, "later");
  await stored(page);
  await turnTo(page, "memo");
  await reload(page);
  await expect(page.locator(".docs a")).toHaveText(["memo", "later"]);
  await page.getByRole("link", { name: "Course", exact: true }).click();
  await page.getByRole("link", { name: "Editor", exact: true }).click();
  await expect(page).toHaveURL(/doc=memo/);
  await page.close();
  const next = await context.newPage();
  await next.goto("./#/editor");
  await opened(next, "memo");
  expect(await textOf(next)).toBe("Buy stamps.");
});

test("a title keeps every character", async ({ context }) => {
  const title = `👩\u200d💻 می\u200cخواهم ${"long ".repeat(20)}end`;
  const page = await openTab(context);
  const shown = () => page.locator(".editor-title").textContent();
  await page.locator("#new-doc").fill(title);
  await page.keyboard.press("Enter");
  await expect.poll(shown).toBe(title);
  await put(page, 0, "Words.");
  await choose(page, "Duplicate");
  await expect.poll(shown).toBe(`${title} (copy)`);
  await stored(page);
  await reload(page);
  await expect.poll(shown).toBe(`${title} (copy)`);
});

for (const [place, hash] of [
  ["text", "#/editor?doc=other"],
  ["page", "#/lab"],
])
  test(`a tab at another ${place} keeps its undo steps, is not editing, and brings no deleted text back`, async ({
    context,
  }) => {
    const [ann, bob] = await annAndBob(context, "plan");
    const leave = async () => {
      await bob.evaluate((to) => (location.hash = to), hash);
      await expect(ann.locator("#editor h1")).toHaveText("Nobody else is connected");
    };
    // The page's timer can fire between a navigation and the opening of its text.
    await bob.evaluate(() => addEventListener("hashchange", () => window.synod.editor.settle()));
    await put(bob, 0, "Bob's. ");
    await leave();
    await put(ann, 0, "Ann's. ");
    await turnTo(bob, "plan");
    await converge([ann, bob], "Ann's. ", "Bob's. ");
    await expect(ann.locator("#editor h1")).toHaveText("You and Bob are editing");
    await bob.getByRole("button", { name: "Undo", exact: true }).click();
    await expect.poll(() => textOf(ann)).toBe("Ann's. ");
    await leave();
    await choose(ann, "Delete this text");
    await ann.getByRole("button", { name: "Delete", exact: true }).click();
    await opened(ann, "notes");
    await turnTo(bob, "plan");
    await expect(bob.locator("#editor h1")).toContainText("is still empty in this browser");
  });
