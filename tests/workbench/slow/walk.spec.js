// The walk through a failing step, and the prints beside the run.
import { expect, test } from "@playwright/test";
import { readFileSync } from "node:fs";
import { textOf } from "../../../www/exercises/judge/format.js";
import { PLAYED, content, headline, open, scene, showCheck, type } from "../workbench.js";

const SOLUTION = textOf(readFileSync("www/content/exercises/paxos/solution.js", "utf8"), "solution");
const REFUSAL = /(function handle_prepare.*\n)\s*if \(ballot < promised\)\s*return .*/;

test("one walks through the failing step, and a print leads to its own", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page);
  const code = SOLUTION.replace(REFUSAL, '$1  log("<b>asked</b> for", ballot);');
  await type(page, code.replace("highest = promised;", '$&\n  log("starts");'));
  const failing = await showCheck(page, "Any requests");
  await failing.getByRole("button", { name: "Watch it fail" }).click();
  await expect(headline(page)).toContainText("Broken rule", PLAYED);
  await expect(page.locator(".cm-line:is(.wrong, .noticed)")).toBeVisible();

  const opener = page.getByRole("button", { name: "Walk through the lines" });
  await opener.click();
  const walk = page.getByRole("region", { name: "Walk through the lines" });
  const marked = page.locator(".cm-line.walked");
  await expect(page.locator(".cm-line.walked:is(.wrong, .noticed)")).toBeInViewport();
  await expect(walk).toContainText("on_message › handle_prepare");
  await page.keyboard.press("Home");
  await expect(marked).toContainText("highest =");
  for (const key of ["ArrowRight", "ArrowRight"]) await page.keyboard.press(key);
  await walk.getByRole("button", { name: "Next line" }).click();
  await expect(marked).toContainText("promised = ballot");
  await expect(walk.getByRole("region", { name: "Fields" }).locator(".new")).toHaveText(
    /promised: \d+ →\s+\d+/,
  );
  await expect(walk.getByRole("region", { name: "Local variables" })).toContainText(/ballot =\s+\d+/);

  const prints = page.getByRole("list", { name: "Your prints" });
  await expect(prints.locator("[aria-current]")).toContainText("<b>asked</b> for");
  for (const part of [prints, walk, scene(page).locator(".scene-stage")])
    await expect(part).toBeInViewport({ ratio: 0.99 });
  await prints.getByRole("button").first().click();
  await expect(prints.getByRole("button").first()).toHaveAttribute("aria-current", "step");
  await expect(marked).toContainText('log("starts")');
  await expect(headline(page)).not.toContainText("Broken rule");

  const toFailure = page.getByRole("button", { name: "Go to the failure" });
  await toFailure.click();
  await expect(page.locator(".cm-line.walked:is(.wrong, .noticed)")).toBeInViewport();
  await expect(toFailure).toBeDisabled();

  // The lines of the run are no longer those of the editor.
  await content(page).press("Enter");
  await expect(marked).toHaveCount(0);
  await walk.press("Escape");
  await expect(walk).toHaveCount(0);
  await expect(opener).toBeFocused();
});
