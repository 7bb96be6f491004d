// The replicated text's page, used as a person would: type at two nodes at once, cut one off and bring it
// back, look at deleted letters and version vectors, leave a rule out.
import { expect, test } from "@playwright/test";
import { failOnErrors, openOwn, seek } from "../../common/runs.js";
import { field, open, texts } from "../page.js";

failOnErrors();

/**
 * @param {import("@playwright/test").Page} page
 * @param {string} name
 */
const tab = (page, name) => page.locator(".diagram-tabs").getByRole("button", { name, exact: true }).click();

test("two people type in one place: texts differ, and become one", async ({ page }) => {
  await open(page, "one-place", 640);
  const groups = page.locator(".seq-group");
  await expect(groups).toHaveText(["A", "B", "C"]);
  await expect(page.locator(".seq-text").first()).toHaveAttribute("aria-label", "Node 0: [apple ]");
  await expect(page.locator(".seq-fresh").first()).toBeVisible();
  await seek(page, 1600);
  await expect(groups).toHaveText(["A", "A", "A"]);
  await expect(page.locator("#headline")).toHaveText("All 3 replicas show the same text");
  expect(new Set(await texts(page)).size).toBe(1);
});

/** Lets the messages arrive, and leaves the focus where it is. @param {import("@playwright/test").Page} page */
const settle = (page) => page.evaluate(() => window.synod.player.seek(window.synod.player.now + 2000));

test("a burst of typing is one action, and the caret stays at its letter when edits arrive", async ({
  page,
}) => {
  await openOwn(page, "sequence");
  const { keyboard } = page;
  await field(page, 0).pressSequentially("hellp");
  await keyboard.press("Backspace");
  await keyboard.type("o");
  await expect(page.locator("#headline")).toHaveText("You typed “hello” at node 0");
  await keyboard.press("ControlOrMeta+z");
  await expect(field(page, 0)).toHaveValue("");
  await keyboard.press("ControlOrMeta+Shift+z");
  await expect(field(page, 0)).toHaveValue("hello");
  await settle(page);
  await expect(field(page, 1)).toHaveValue("hello");

  await field(page, 1).press("Home");
  await keyboard.insertText("😀 ");
  await field(page, 0).press("End");
  await keyboard.press("Shift+ArrowLeft");
  await keyboard.press("Shift+ArrowLeft");
  await settle(page);
  await expect(field(page, 0)).toHaveValue("😀 hello");
  await keyboard.type("p");
  const session = await page.context().newCDPSession(page);
  await session.send("Input.imeSetComposition", { text: "ni", selectionStart: 2, selectionEnd: 2 });
  await session.send("Input.insertText", { text: "你" });
  await keyboard.type("!");
  await settle(page);
  await expect(field(page, 2)).toHaveValue("😀 help你!");

  await keyboard.insertText("x".repeat(2000));
  await expect(page.locator("#stage").getByRole("alert")).toContainText("at most 2,000 letters");
  expect(await texts(page)).toEqual(Array(3).fill("😀 help你!"));
});

test("a text that merges have made too long reaches each field, and can be shortened", async ({ page }) => {
  await openOwn(page, "sequence");
  await field(page, 0).fill("a".repeat(1100));
  await field(page, 1).fill("b".repeat(1100));
  await settle(page);
  for (const node of [0, 1, 2]) await expect(field(page, node)).toHaveValue(/^[ab]{2200}$/);
  await field(page, 2).press("ControlOrMeta+End");
  await page.keyboard.press("Backspace");
  await settle(page);
  for (const node of [0, 1, 2]) await expect(field(page, node)).toHaveValue(/^[ab]{2199}$/);
});

test("deleted letters are shown struck, or not at all", async ({ page }) => {
  await open(page, "deletion-meets-insertion", 1400);
  const struck = page.locator(".seq-rows .is-deleted");
  await expect(struck).toHaveText(["on Monday", "on Monday"]);
  const toggle = page.getByRole("button", { name: "Deleted letters", exact: true });
  await toggle.focus();
  await page.keyboard.press("Enter");
  await expect(struck).toHaveCount(0);
  await expect(toggle).toHaveAttribute("aria-pressed", "false");
});

test("version vectors are bars, one for each replica's name", async ({ page }) => {
  await open(page, "disk-loss", 2400);
  await tab(page, "Vectors");
  await expect(page.locator(".kv-vectors svg").first()).toHaveAttribute("aria-label", "1:5 1′:14");
  await expect(page.locator(".kv-vectors .equal")).toHaveCount(2);
});
