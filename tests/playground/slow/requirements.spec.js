// "About this run" leads from each requirement to its step.
import { expect, test } from "@playwright/test";
import { openOwn } from "../../common/runs.js";

test("a requirement opens its step, and links its function", async ({ page }) => {
  await openOwn(page, "raft");
  await page.getByRole("button", { name: "About this run", exact: true }).click();
  const requirement = page.locator("#about li", { hasText: "An entry is committed" });
  await expect(requirement.getByRole("link", { name: "advance_commit" })).toHaveAttribute(
    "href",
    /step=e-committed&side=rust&code=.*commit\.rs%3Aadvance_commit$/,
  );
  await requirement.getByRole("link", { name: "See it in a run" }).click();
  await expect(page.getByRole("heading", { name: /entry 3 reaches a majority first/ })).toBeVisible();
});
