// The replicated text in a real browser, from a keystroke to all replicas.
import { expect, test } from "@playwright/test";
import { failOnErrors, seek, tryIt } from "../common/runs.js";
import { field, open, texts } from "./page.js";

failOnErrors();

test("what is typed in a ready scenario comes to all", async ({ page }) => {
  await open(page, "by-comparison-alone", 400);
  await tryIt(page);
  await field(page, 3).pressSequentially("ahead of a ");
  await seek(page, 2500);
  const all = await texts(page);
  expect(new Set(all).size).toBe(1);
  expect(all[0]).toContain("ahead of a ");
  expect(all[0]).toContain("rumour");
});
