// A student's way through the course and the exercises to the file that is handed in.

import { expect, test } from "@playwright/test";
import { button } from "../../common/controls.js";
import { failOnErrors } from "../../common/runs.js";
import { content, open, type } from "../../workbench/workbench.js";
import { all, backupOf, savedBy, tabOf } from "../kept.js";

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
