// "Change a rule": the ways into it, its links, and that it leaves the learner's work alone.
import { expect, test } from "@playwright/test";
import { readFileSync } from "node:fs";
import { textOf } from "../../../www/exercises/judge/format.js";
import { pack } from "../../../www/run/links/share.js";
import { openOwn, openRun } from "../../common/runs.js";
import { solution as paxos } from "../page.js";
import {
  PLAYED,
  content,
  expectGreen,
  graded,
  heading,
  headline,
  open,
  searchTo,
  type,
} from "../workbench.js";

const echo = textOf(readFileSync("www/content/exercises/echo/solution.js", "utf8"), "solution");
const button = (page, name) => page.getByRole("button", { name, exact: true });
const difference = (page) => page.getByRole("region", { name: "The change" });
const stored = (page) => page.evaluate(() => window.synod.exercises.workbench.shelf.works);

test("“Break a rule” leads to the working code, where a change gets its failing run", async ({ page }) => {
  await open(page);
  await openRun(page, "locks?lesson=sleeper");
  await button(page, "Break a rule").click();
  await page.getByRole("menuitem", { name: "Change a rule in the code" }).click();
  await expect(heading(page)).toHaveText("Lock manager: change a rule");
  await openOwn(page, "paxos");
  await button(page, "Break a rule").click();
  await page.getByRole("link", { name: "Change a rule in the code" }).click();
  await expect(heading(page)).toHaveText("Paxos: change a rule");
  expect(await page.evaluate(() => window.synod.exercises.editor.code)).toBe(paxos);

  await type(page, paxos.replace("last ? last.value : proposal.value", "proposal.value"));
  await expect(difference(page).locator(".bad")).toHaveText([/last \? last\.value/]);
  await graded(page);
  await expect(page.getByRole("tabpanel")).toContainText(/unsafe/i, PLAYED);
  await page.locator(".first-failure").getByRole("button", { name: "Watch it fail" }).click();
  await page.getByRole("slider", { name: "Steps" }).press("End");
  await expect(headline(page)).toContainText("The check fails here", PLAYED);
  expect(await stored(page)).toEqual({});
});

test("a finished exercise offers a change, which is kept apart and can be shared", async ({
  page,
  browser,
}) => {
  await open(page, "javascript", "echo");
  await type(page, `// mine\n${echo}`);
  await expectGreen(page);
  const own = await stored(page);
  await page.getByRole("link", { name: "Change a rule" }).click();
  await expect(page.getByRole("tabpanel")).toContainText("Nothing is changed yet.");
  await type(page, `// harmless\n${echo}`);
  await expect(page.getByRole("tabpanel")).toContainText(/No harm found in \d+ runs/);
  await expect(page.locator(".exercise-no-harm li")).toHaveText([/gets its own value/, /gets an answer/]);
  await expect(page.locator(".first-failure")).toHaveCount(0);
  await page.reload();
  await button(page, "Share the change").click();
  const link = await page.getByLabel("Link", { exact: true }).inputValue();
  await page.keyboard.press("Escape");
  await button(page, "Put the rule back").click();
  await expect(difference(page)).toHaveCount(0);
  await content(page).press("ControlOrMeta+z");
  await expect(difference(page)).toContainText("+ // harmless");
  expect(await stored(page)).toEqual(own);
  await page.getByRole("link", { name: "your own work" }).click();
  await expect(content(page)).toContainText("// mine");

  const other = await browser.newPage();
  await searchTo(other);
  await other.goto(link);
  await expect(other.locator(".foreign-code")).toContainText("// harmless");
  expect(await other.evaluate(() => window.synod.exercises.grader.given)).toBeNull();
  await button(other, "Run the code").click();
  await expect(difference(other)).toContainText("+ // harmless");
  await expect(other).toHaveURL(/lesson=echo&change=1$/);
  // The link's language is not the receiver's.
  expect(await other.evaluate(() => window.synod.exercises.workbench.preferred)).toBe("python");
  await other.close();
});

test("a learner with a class gets the working class, also after a change of handlers", async ({ page }) => {
  const goTo = (query) => page.evaluate((it) => void (location.hash = `#/exercises?${it}`), query);
  await open(page, "class", "paxos");
  await goTo("lesson=paxos&change=1");
  await expect(heading(page)).toHaveText("Paxos: change a rule");
  await expect(content(page)).toContainText("class PaxosNode");
  await page.evaluate(() => window.synod.exercises.workbench.chooseStyle("python"));
  await page.reload();
  await expect(content(page)).toContainText("majority = len(nodes)");
  await page.getByRole("link", { name: "your own work" }).click();
  await expect(content(page)).toContainText("class PaxosNode");
  await goTo("lesson=paxos&change=1");
  await expect(heading(page)).toHaveText("Paxos: change a rule");
  await expect(content(page)).toContainText("class PaxosNode");
});

test("a change that is damaged or refused opens the learner's own work", async ({ page }) => {
  await open(page, "javascript", "echo");
  await type(page, "// mine");
  await page.goto("/#/exercises?lesson=echo&change=cut");
  await expect(page.locator("#notices")).toContainText("The link is damaged");
  await page.goto(
    `/#/exercises?lesson=echo&change=${await pack({ style: "javascript", code: "// theirs" })}`,
  );
  await button(page, "Do not run it").click();
  await expect(page.locator("#notices")).toContainText("was not started");
  await expect(page).toHaveURL(/lesson=echo$/);
  await expect(content(page)).toHaveText("// mine");
});
