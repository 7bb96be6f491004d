// A student's way through the course and the exercises to the file that is handed in.

import { expect, test } from "@playwright/test";
import { readFileSync } from "node:fs";
import { textOf } from "../../../www/exercises/judge/format.js";
import { button } from "../../common/controls.js";
import { failOnErrors } from "../../common/runs.js";
import { content, expectGreen, open, searchTo, type } from "../../workbench/workbench.js";
import { all, backupOf, call, savedBy, tabOf } from "../kept.js";

failOnErrors();

const CLASS = "class PaxosNode:\n    mine = 1\n";
const exportOf = (page) => savedBy(page, () => button(page, "Export").click());
const openFile = (page, text) =>
  page
    .locator(".exercise-bar input[type=file]")
    .setInputFiles({ name: "monday.json", mimeType: "application/json", buffer: Buffer.from(text) });

async function bringBack(page, name) {
  await button(page, "Earlier code").click();
  await page.getByRole("menuitem", { name }).click();
}

test("an older export waits under “Earlier code”, and Reset can be taken back", async ({ page }) => {
  page.on("dialog", (dialog) => void dialog.accept());
  await open(page, "javascript", "echo");
  await type(page, "// Monday");
  const monday = await exportOf(page);
  await type(page, "// Tuesday");
  await openFile(page, monday);
  await expect(page.locator("#notices")).toContainText("the file’s was put aside");
  await expect(content(page)).toHaveText("// Tuesday");
  await bringBack(page, "From monday.json");
  await expect(content(page)).toHaveText("// Monday");
  await type(page, "// Wednesday");
  await button(page, "Reset").click();
  await page.reload();
  await bringBack(page, "Before Reset");
  await expect(content(page)).toHaveText("// Wednesday");
});

test("finished code comes back done after Reset, in any language, and the lecturer sees that", async ({
  page,
}) => {
  page.on("dialog", (dialog) => void dialog.accept());
  await open(page, "javascript", "echo");
  await type(page, textOf(readFileSync("www/content/exercises/echo/solution.js", "utf8"), "solution"));
  await expectGreen(page);
  await button(page, "Reset").click();
  await page.getByLabel("Language").selectOption("python");
  await bringBack(page, "Before Reset, in JavaScript");
  expect(await page.evaluate(() => window.synod.exercises.grader.isMarked)).toBe(true);
  const buffer = Buffer.from(await exportOf(page));
  await page.goto("./#/learn");
  await page
    .locator("#learn input[type=file]")
    .setInputFiles({ name: "ann.json", mimeType: "text/plain", buffer });
  await expect(page.locator(".course-results")).toContainText(/echo in javascript: done, (\d+) of \1 checks/);
});

test("a changed rule outlives its tab, and is work like any other", async ({ context, page }) => {
  await open(page, "javascript", "echo");
  await page.goto("./#/exercises?lesson=echo&change=1");
  await expect(page.getByRole("tabpanel")).toContainText("Nothing is changed yet.");
  expect(await call(page, "changes", "list")).toEqual([]);
  await type(page, "// my change");
  await all(page, "isStored");
  await page.evaluate(() => localStorage.setItem("synod-exercises-language", "python"));
  await page.close();
  const next = await context.newPage();
  await searchTo(next);
  await next.goto("./#/work");
  expect(Object.keys((await backupOf(next)).kinds)).toEqual(["changes"]);
  await next.getByRole("link", { name: /change a rule$/ }).click();
  await expect(content(next)).toHaveText("// my change");
  await button(next, "Put the rule back").click();
  await next.goto("./#/work");
  await next.locator("#work summary").click();
  await next.getByRole("button", { name: /^Bring back/ }).click();
  await expect(content(next)).toHaveText("// my change");
});

test("nobody can type into the editor before its code has come", async ({ page }) => {
  const { promise: asked, resolve } = Promise.withResolvers();
  await page.route("**/echo/exercise.json*", resolve);
  await page.goto("./#/exercises?lesson=echo&language=javascript");
  const route = await asked;
  await expect(content(page)).toHaveCount(0);
  await route.continue();
  await expect(content(page)).toContainText("function");
});

test("Ctrl+S says whether the code is stored", async ({ page }) => {
  await open(page, "javascript", "echo");
  await type(page, "// stored");
  await content(page).press("ControlOrMeta+s");
  await expect(page.locator("#notices")).toContainText("Your code is kept");
  await page.evaluate(() => {
    IDBObjectStore.prototype.put = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await type(page, "// not stored");
  await content(page).press("ControlOrMeta+s");
  await expect(page.locator("#notices")).toContainText("This browser cannot store your code");
});

test("a chapter asks again after its progress is deleted", async ({ page }) => {
  const guess = page.getByRole("button", { name: /^Node 1, which/ });
  await page.goto("./#/learn?chapter=paxos&step=overlap");
  await guess.click();
  await page.goto("./#/work");
  await page.getByRole("button", { name: /^Delete: / }).click();
  await expect(page.getByRole("button", { name: /^Undo: / })).toBeVisible();
  await page.goto("./#/learn?chapter=paxos&step=overlap");
  await expect(guess).toBeVisible();
  await expect(page.locator('[data-step="overlap"]')).not.toContainText("Right.");
});

test("either Export has all work, and the workbench opens all of it", async ({ browser, page }) => {
  await page.goto("./#/learn?chapter=paxos&step=overlap");
  await page.getByRole("button", { name: /^Node 1, which/ }).click();
  await open(page, "javascript", "echo");
  expect(Object.keys(JSON.parse(await exportOf(page)).chapters)).toEqual(["paxos"]);
  await page.goto("./#/exercises?lesson=paxos&style=class");
  await expect(content(page)).toContainText("class PaxosNode");
  await type(page, CLASS);
  await page.getByLabel("Language").selectOption("python");
  await expect(content(page)).not.toContainText("mine");
  await page.goto("./#/learn");
  const file = await exportOf(page);
  // The list leads to the student's code, and not to the starter that was open last.
  await page.goto("./#/exercise-list");
  await page.locator("#exercise-list a[href*='lesson=paxos']").first().click();
  await expect(content(page)).toContainText("mine = 1");

  const other = await (await browser.newContext()).newPage();
  await open(other, "javascript", "echo");
  await openFile(other, file);
  await expect(content(other)).toContainText("mine = 1");
  await expect(other.locator("#notices")).toContainText(/Paxos.*the progress in the course/);
  await other.goto("./#/learn");
  await expect(other.locator("#learn")).toContainText("1 of 4 predictions");
});

test("a key after a backup keeps the style that the backup has brought", async ({ browser, page }) => {
  const lab = await tabOf(await browser.newContext(), "./#/exercises?lesson=paxos&style=class");
  await expect(content(lab)).toContainText("class PaxosNode");
  await type(lab, CLASS);
  const backup = await backupOf(lab);
  await lab.close();
  await page.goto("./#/exercises?lesson=paxos&language=python");
  await expect(content(page)).toContainText("def ");
  await type(page, "# handlers");
  await all(page, "restore", backup, "a.json");
  await type(page, "# more handlers");
  await page.getByLabel("Language").selectOption("class");
  await expect(content(page)).toContainText("mine = 1");
});

test("a backup's code displaces a starter with a hint, and opens in its language", async ({
  browser,
  page,
}) => {
  const lab = await tabOf(await browser.newContext(), "./#/exercises?lesson=echo&language=javascript");
  await expect(content(lab)).toContainText("function");
  await type(lab, "// mine");
  const backup = await backupOf(lab);
  await lab.close();
  await page.goto("./#/exercises?lesson=echo&language=javascript");
  await button(page, /Hint 1/).click();
  await page.evaluate(() => localStorage.setItem("synod-exercises-language", "python"));
  const next = await tabOf(page.context());
  await page.close();
  await all(next, "restore", backup, "a.json");
  await next.goto("./#/exercises?lesson=echo");
  await expect(content(next)).toHaveText("// mine");
  await next.getByLabel("Language").selectOption("python");
  await next.reload();
  await expect(content(next)).toContainText("def ");
});

test("a backup has no key of a playlist's link, and changes nothing beside the original", async ({
  context,
}) => {
  const page = await tabOf(context);
  const items = [{ link: "#/editor?key=ESHwcR4Q0gRs8Yj6UrQ1SILvVvBG", title: "", note: "" }];
  for (const title of ["Monday", "Tuesday"])
    await call(page, "playlists", "replace", "a", { title, items }, "a test");
  const backup = await backupOf(page);
  expect(JSON.stringify(backup)).not.toContain("ESHwcR4Q");
  expect((await all(page, "restore", backup, "a.json")).words).toContain("nothing new");
  expect((await call(page, "playlists", "get", "a")).items).toEqual(items);
});
