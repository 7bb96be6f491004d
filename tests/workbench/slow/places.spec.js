// The places to look at, in the page.
import { expect, test } from "@playwright/test";
import { readFileSync } from "node:fs";
import { textOf } from "../../../www/exercises/judge/format.js";
import { PLAYED, graded, open, type } from "../workbench.js";

const SOLUTION = textOf(readFileSync("www/content/exercises/paxos/solution.js", "utf8"), "solution");

test("a line that only shows a failure is not red, and a place leads to its step", async ({ page }) => {
  await open(page);
  await type(page, SOLUTION.replace(/return \(Math\.floor\(highest.*/, "return me;"));
  await graded(page);
  const places = page.locator(".first-failure .exercise-places").getByRole("button");
  await expect(places).toHaveCount(3, PLAYED);
  await expect(page.locator(".first-failure")).toContainText("Noticed at line");
  await expect(page.locator(".cm-lintRange-error")).toHaveCount(0);
  const [, line] = /line (\d+):/.exec(await page.locator(".exercise-places p").last().innerText());
  await places.last().click();
  const ran = () => page.evaluate(() => window.synod.exercises.stage.linesThatRan);
  await expect.poll(ran, PLAYED).toContain(Number(line));
});
