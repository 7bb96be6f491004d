// The lock manager in a real browser, from the first lock to a deadlock's victim.
import { expect, test } from "@playwright/test";
import { failOnErrors, openOwn } from "../common/runs.js";
import { drawn } from "../editor/tabs.js";

failOnErrors();

const PRESSES_MAX = 40;

/** Presses Next until the headline has a text. With reduced motion, each press shows its step in the next frame. */
async function nextUntil(page, text) {
  const headline = page.locator("#headline");
  await drawn(page);
  for (let presses = 0; presses < PRESSES_MAX && (await headline.textContent()) !== text; presses++) {
    await page.locator("#transport .next").click();
    await drawn(page);
  }
  await expect(headline).toHaveText(text);
}

const press = (page, client, name) =>
  page.getByRole("group", { name: client, exact: true }).getByRole("button", { name, exact: true }).click();

test("a deadlock that one makes is drawn, and its victim named", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openOwn(page, "locks");
  await press(page, "You", "Acquire a");
  await nextUntil(page, "You hold lock a with token 1");
  await page.getByRole("button", { name: "Lock b" }).click();
  await page.getByRole("menuitem", { name: "Acquire as client 1" }).click();
  await nextUntil(page, "Client 1 holds lock b with token 2");
  await press(page, "You", "Acquire b");
  await nextUntil(page, "You wait for lock b");
  await page.getByRole("button", { name: "Ask as client 1" }).click();
  await press(page, "Client 1", "Acquire a");
  await nextUntil(page, "Deadlock: the service refuses client 1");
  await expect(page.locator("#stage")).toContainText("Cycle broken");
});
