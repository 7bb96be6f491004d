// Finished work: its mark, a change that begins from it, and its own test lines.
import { expect, test } from "@playwright/test";
import { readFileSync } from "node:fs";
import { textOf } from "../../../www/exercises/judge/format.js";
import { PLAYED, content, expectGreen, graded, open, status, type } from "../workbench.js";

const solutionOf = (file) => textOf(readFileSync(`www/content/exercises/${file}`, "utf8"), "solution");
const mine = `// mine\n${solutionOf("echo/solution.js")}`;
const button = (page, name) => page.getByRole("button", { name, exact: true });
/** Whether a deep check has begun since the page was loaded. */
const hasSearched = (page) => page.evaluate(() => window.synod.exercises.hunter.check !== "");
const stateIn = (page, title) => page.locator(".exercise-list li").filter({ hasText: title }).locator("i");

test("done stays done without a search, until the code changes", async ({ page }) => {
  await open(page, "javascript", "echo");
  await type(page, mine);
  await expectGreen(page);
  const card = await page.locator(".exercise-done").innerText();
  await page.goto("/#/exercise-list");
  await expect(stateIn(page, "Echo")).toHaveText("Done");
  await expect(stateIn(page, "Broadcast")).toHaveText("New");
  await page.goBack();
  await page.reload();
  await graded(page);
  expect([await page.locator(".exercise-done").innerText(), await hasSearched(page)]).toEqual([card, false]);

  await type(page, `${mine}// more`);
  await expectGreen(page);
  expect(await hasSearched(page)).toBe(true);
  await type(page, "// nothing");
  await page.goto("/#/exercise-list");
  await expect(stateIn(page, "Echo")).toHaveText("Begun");
});

test("the list does not say Done once the checks have changed", async ({ page }) => {
  await open(page, "javascript", "echo");
  await type(page, mine);
  await expectGreen(page);
  const file = JSON.parse(readFileSync("www/content/exercises/echo/exercise.json", "utf8"));
  const checks = [...file.checks, { ...file.checks[0], name: "A new check" }];
  await page.route("**/echo/exercise.json*", (route) => route.fulfill({ json: { ...file, checks } }));
  await page.goto("/#/exercise-list");
  await page.reload();
  await expect(stateIn(page, "Echo")).toHaveText("Begun");
});

test("a change begins from finished code, waits for an edit, and leaves that work alone", async ({
  page,
}) => {
  const stored = () => page.evaluate(() => window.synod.exercises.workbench.shelf.works);
  await open(page, "javascript", "echo");
  await type(page, mine);
  await expectGreen(page);
  const own = await stored();
  await page.getByRole("link", { name: "Change a rule" }).click();
  await button(page, "Begin from your own code").click();
  await expect(content(page)).toContainText("// mine");
  await page.reload();
  await graded(page);
  await expect(status(page)).toHaveText("The search starts at your first edit.");
  await expect(page.locator(".exercise-ideas li")).toHaveCount(2);
  expect(await hasSearched(page)).toBe(false);
  await type(page, mine.replace("from: sender", "from: me"));
  await expect(status(page)).toHaveText("The change is unsafe.", PLAYED);
  await expect(page.locator(".exercise-diff .bad")).toHaveText([/from: sender/]);
  await button(page, "Put the rule back").click();
  await button(page, "Begin from Synod's code").click();
  await expect(content(page)).not.toContainText("// mine");
  expect(await stored()).toEqual(own);
});

test("the editor marks the test lines, and a button runs them", async ({ page }) => {
  await open(page, "class", "clocks");
  await type(page, 'class VectorClockStore:\n    pass\nstore = VectorClockStore()\nprint("<b>", 6 * 7)\n');
  await expect(page.locator(".cm-line.skipped")).toHaveText([/^store.*the checks skip/, /^print/], PLAYED);
  await button(page, "Run the test lines").click();
  await expect(page.getByRole("region", { name: "What the test lines print" })).toContainText(
    "<b> 42",
    PLAYED,
  );
  await type(page, "class VectorClockStore:\n    pass\n");
  await expect(button(page, "Run the test lines")).toHaveCount(0, PLAYED);
  await expect(page.getByText("The code has changed since this run.")).toBeVisible();
});
