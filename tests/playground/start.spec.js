// A visitor's first clicks.
import { expect, test } from "@playwright/test";
import { button } from "../common/controls.js";
import { failOnErrors } from "../common/runs.js";

failOnErrors();

test("from the start page to the table", async ({ page }) => {
  await page.goto("./");

  await test.step("the card in the start page's picture does the first task", async () => {
    await button(page, "Write").click();
    await expect(page.locator(".step-task")).toHaveText("One copy is not enough.");
  });

  await test.step("a narrow window shows one row of the table", async () => {
    await page.getByRole("link", { name: "How do they differ?" }).click();
    await expect(page.getByRole("table")).toHaveClass("ways-whole");
    await page.setViewportSize({ width: 390, height: 844 });
    await button(page, "The network splits").click();
    await expect(page.getByRole("table").locator(".ways-run")).toHaveCount(6);
    await expect(page).toHaveURL(/situation=split$/);
  });
});
