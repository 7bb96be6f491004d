// The page "Your work", as a student uses it.

import { expect, test } from "@playwright/test";
import { button } from "../../common/controls.js";
import { failOnErrors } from "../../common/runs.js";
import { all, backupOf, call, savedBy, tabOf } from "../kept.js";

failOnErrors();

const fileOf = (name, text) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
const exportOf = (code) => JSON.stringify({ synod_exercises: 1, works: { echo: { javascript: { code } } } });
/** The editor stores its sample too. */
const rows = (page) => page.locator("#work li:visible").filter({ hasNotText: "Sample" });
const textOf = (page) => page.evaluate(() => window.synod.editor?.view?.state.sliceDoc());

async function visit(page) {
  await button(page, "Tools").click();
  await page.getByRole("menuitem", { name: "Your work" }).click();
  await expect(page.getByRole("heading", { name: "Your work", exact: true })).toBeVisible();
}

/** Makes a text, and code with an earlier version. */
async function work(page) {
  await page.goto("./#/work");
  const files = ["// first", "// second"].map((code, k) => fileOf(`${k}.json`, exportOf(code)));
  await page.locator("#work input").setInputFiles([...files, fileOf("memo.md", "my private words")]);
  await expect.poll(() => textOf(page)).toBe("my private words");
  await visit(page);
  await expect(rows(page)).toHaveCount(2);
}

test("a deletion is undone with the earlier versions, and otherwise lasts", async ({ page }) => {
  await work(page);
  for (const name of [/^Delete: .*Echo/, "Delete: memo"])
    await page.getByRole("button", { name }).first().click();
  await expect(rows(page)).toHaveText([/Deleted/, /Deleted/]);
  await expect(button(page, "Undo: memo")).toBeFocused();
  await expect(page.locator("#work summary")).toHaveCount(0);
  for (const name of [/^Undo: .*Echo/, "Undo: memo"]) await page.getByRole("button", { name }).click();
  await page.getByRole("link", { name: "memo" }).click();
  await expect.poll(() => textOf(page)).toBe("my private words");

  await visit(page);
  await button(page, "Delete: memo").click();
  await expect(button(page, "Undo: memo")).toBeVisible();
  await page.getByRole("link", { name: "Editor" }).click();
  await expect.poll(() => textOf(page)).toMatch(/^(?!my private)/);
  await visit(page);
  await page.reload();
  await expect(rows(page)).toHaveText([/Echo/]);
  await page.locator("#work summary").click();
  await page.getByRole("button", { name: /^Bring back/ }).click();
  await expect(page.locator("#exercises .cm-content")).toHaveText("// first");
  await page.getByRole("link", { name: "Back up your work" }).click();
  await expect(page).toHaveURL(/#\/work$/);
});

test("a deleted thing that has come back has one row", async ({ page }) => {
  await work(page);
  const playlist = { title: "Monday", items: [] };
  await call(page, "playlists", "put", "a", playlist, false);
  const backup = await backupOf(page);
  for (const name of [/^Delete: .*Echo/, "Delete: memo", "Delete: Monday"])
    await page.getByRole("button", { name }).first().click();
  const undos = page.getByRole("button", { name: /^Undo: / });
  await expect(undos).toHaveCount(3);
  await call(page, "playlists", "put", "b", playlist, false);
  await expect(undos).toHaveCount(2);
  await page.locator("#work input").setInputFiles(fileOf("b.json", JSON.stringify(backup)));
  await expect(undos).toHaveCount(0);
  await expect(rows(page)).toHaveCount(3);
});

test("a backup with only texts asks for persistent storage", async ({ browser, page }) => {
  await work(page);
  const { texts } = (await backupOf(page)).kinds;
  const other = await tabOf(await browser.newContext());
  await other.evaluate(() => void (navigator.storage.persist = async () => (window.hasAsked = true)));
  await all(other, "restore", { synod_backup: 1, kinds: { texts } }, "a.json");
  expect(await other.evaluate(() => window.hasAsked)).toBe(true);
});

test("a backup brings the work back after “Delete everything”, and the export has no text", async ({
  page,
}) => {
  await work(page);
  const handedIn = await savedBy(page, () => button(page, "Hand in").click());
  expect(JSON.parse(handedIn).works.echo.javascript.code).toBe("// second");
  expect(handedIn).not.toContain("memo");
  const backup = await savedBy(page, () => button(page, "Back up everything").click());
  await expect(page.locator("#work")).toContainText("Last backup:");

  await button(page, "Delete everything").click();
  await Promise.all([
    page.waitForEvent("load"),
    button(page.getByRole("dialog"), "Delete everything").click(),
  ]);
  await visit(page);
  await expect(page.locator("#work")).toContainText("This browser has no work yet");

  // The editor would insert any other JSON.
  await page.getByRole("link", { name: "Editor" }).click();
  await page
    .locator("#editor-file")
    .setInputFiles([fileOf("cut.json", backup.slice(0, 50)), fileOf("b.json", backup)]);
  await expect(page.locator("#notices")).toContainText("cut.json was not opened. This backup is damaged");
  await expect(page.locator("#notices")).toContainText("Opened the backup b.json");
  await page.getByRole("link", { name: "memo" }).click();
  await expect.poll(() => textOf(page)).toBe("my private words");
});
