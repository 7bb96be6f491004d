// The checker in a real browser, from a pasted history to its verdict.
import { expect, test } from "@playwright/test";
import { failOnErrors } from "../common/runs.js";
import { open, title } from "./page.js";

failOnErrors();

test("what is pasted is judged, and what is wrong with it said", async ({ page }) => {
  await open(page, "overlap");
  await page.locator(".history-form summary").click();
  const field = page.getByLabel("A history", { exact: true });
  await field.fill("INFO jepsen.util - 1 :invoke :write 3\nINFO jepsen.util - 1 :ok :write 3\n");
  await page.getByRole("button", { name: "Check it" }).click();
  await expect(page.locator(".history-verdicts")).toContainText("1 operation by 1 process");
  await expect(title(page)).toBeInViewport();
  await expect(title(page)).toHaveText("Linearizable");
  await field.fill(
    '{"version": 1, "model": "register", "operations": [{"process": 1, "op": "read", "call": 5, "return": 1}]}',
  );
  await page.getByRole("button", { name: "Check it" }).click();
  await expect(title(page)).toHaveText("This history cannot be judged");
  await expect(page.locator("#history-sentence")).toHaveText(
    "operations[0].return: found 1, before its call (line 1), expected 5 or later.",
  );
  await expect(page.locator(".history-formats")).toContainText("Supported formats: a history as JSON");
});
