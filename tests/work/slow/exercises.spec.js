// A student's way through the course and the exercises to the file that is handed in.

import { expect, test } from "@playwright/test";
import { button } from "../../common/controls.js";
import { failOnErrors } from "../../common/runs.js";
import { content, open, type } from "../../workbench/workbench.js";
import { all, backupOf, call, savedBy, tabOf } from "../kept.js";

failOnErrors();

const CLASS = "class PaxosNode:\n    mine = 1\n";
const exportOf = (page) => savedBy(page, () => button(page, "Export").click());
const openFile = (page, text) =>
  page
    .locator(".exercise-bar input[type=file]")
    .setInputFiles({ name: "monday.json", mimeType: "application/json", buffer: Buffer.from(text) });

async function bringBack(page, cause) {
  await button(page, "Earlier code").click();
  await page.getByRole("menuitem", { name: `Before ${cause}` }).click();
}

test("Reset and an older export can be taken back", async ({ page }) => {
  page.on("dialog", (dialog) => void dialog.accept());
  await open(page, "javascript", "echo");
  await type(page, "// Monday");
  const monday = await exportOf(page);
  await type(page, "// Tuesday");
  await openFile(page, monday);
  await expect(content(page)).toHaveText("// Monday");
  await bringBack(page, "opening monday.json");
  await expect(content(page)).toHaveText("// Tuesday");
  await type(page, "// Wednesday");
  await button(page, "Reset").click();
  await page.reload();
  await bringBack(page, "Reset");
  await expect(content(page)).toHaveText("// Wednesday");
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
