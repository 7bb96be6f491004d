// The playground shows no green verdict for a run in which a check could not be made.
import { expect, test } from "@playwright/test";
import { pack } from "../../../www/run/links/share.js";
import { failOnErrors, seek } from "../../common/runs.js";

failOnErrors();

test("a run whose checks have ended early is undecided", async ({ page }) => {
  // The context names writes that never happened, so the monitor cannot follow this key.
  const op = { put: ["x", 3, { key: "x", clock: { 0: 30 } }] };
  const script = [{ at_ms: 100, do: "request", node: 2, op }];
  const scenario = { version: 4, protocol: "kv", nodes: 3, until_ms: 600, script };
  await page.goto(`./#/kv?run=${await pack({ link: 1, scenario, position: 0, now_ms: 0 })}`);
  await expect(page.locator(".verdict .good")).toBeVisible();
  await seek(page, 600);
  await expect(page.locator(".verdict .undecided")).toContainText("the key x ended early");
  await expect(page.locator(".verdict .good")).toHaveCount(0);
});
