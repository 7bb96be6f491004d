// PBFT in a real browser, from a lying primary to the next view.
import { expect, test } from "@playwright/test";
import { chooseOnNode, failOnErrors, openOwn } from "../common/runs.js";

failOnErrors();

test("make the primary lie, and see it replaced", async ({ page }) => {
  const node = (id) => page.locator(`#stage [data-node="${id}"]`);
  await openOwn(page, "pbft");
  await expect(node(0)).toHaveAttribute("aria-label", /primary, view 0/);
  await chooseOnNode(page, 0, "Make it lie…");
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Node 1").check();
  await dialog.getByLabel("Node 2").uncheck();
  await dialog.getByRole("button", { name: "Make it lie" }).click();
  await expect(node(0)).toHaveAttribute("aria-label", /liar: two versions/);
  await expect(page.locator("#watch")).toContainText("It will tell nodes 1 and 3 a false number");
  await page.getByRole("button", { name: "Write", exact: true }).click();
  await page.getByRole("button", { name: /^Go to the end/ }).click();
  await expect(page.locator("#headline")).toContainText("You accept the result “ok”");
  await expect(node(1)).toHaveAttribute("aria-label", /primary, view 1/);
  expect(await page.evaluate(() => window.synod.simulation.report().violations)).toEqual([]);
  // It behaves again, and the page says that it once did not.
  await chooseOnNode(page, 0, "Make it honest again");
  await expect(node(0)).toHaveAttribute("aria-label", /has lied/);
});
