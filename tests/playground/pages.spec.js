// One visit to the core's other pages, for what pages.test.js cannot see: their routes, links, style sheets and pictures.
import { expect, test } from "@playwright/test";
import { button } from "../common/controls.js";
import { failOnErrors } from "../common/runs.js";

failOnErrors();

test("from the start page to the table, a comparison and a frame", async ({ page }) => {
  await page.goto("./");

  await test.step("the card in the start page's picture does the first task", async () => {
    await button(page, "Write").click();
    await expect(page.locator(".step-task")).toHaveText("One copy is not enough.");
  });

  await test.step("a narrow window shows one row of the table", async () => {
    await page.getByRole("link", { name: "How do they differ?" }).click();
    await expect(page.getByRole("table")).toHaveClass("ways-whole");
    const size = page.viewportSize();
    await page.setViewportSize({ width: 390, height: 844 });
    await button(page, "The network splits").click();
    await expect(page.getByRole("table").locator(".ways-run")).toHaveCount(6);
    await expect(page).toHaveURL(/situation=split$/);
    await page.setViewportSize(size);
  });

  await test.step("both pictures of a comparison mark what differs", async () => {
    await page.goto("./#/compare?protocol=paxos&mutant=half_quorum");
    await expect(page.getByLabel("Time of both runs")).toBeVisible();
    const sides = [0, 1].map((k) => page.locator(".comparison-pair > section").nth(k));
    await page.getByLabel("Time of both runs").press("End");
    for (const side of sides) await expect(side.locator(".differences [data-part]").first()).toBeVisible();
    await page.getByLabel("Time of both runs").press("Home");
    await expect(page.locator(".differences [data-part]")).toHaveCount(0);
  });

  await test.step("a frame has no top bar, and its reader can crash a node", async () => {
    await page.goto("./#/embed?protocol=paxos&lesson=one-proposer");
    const node = page.locator('#embed [data-node="1"]');
    await node.click();
    await page.getByRole("menuitem", { name: "Crash" }).click();
    await expect(node).toHaveClass(/is-crashed/);
    await expect(page.locator(".top")).toBeHidden();
  });
});
