// The editor in two tabs of a real browser.
import { expect, test } from "@playwright/test";
import { converge, openTab, textOf } from "./tabs.js";

test("two tabs type at the same place at once, and no word is torn apart", async ({ context }) => {
  const [ann, bob] = [await openTab(context), await openTab(context)];
  await expect(ann.locator("#editor-status")).toContainText("In sync with 1 other editor");
  await Promise.all([ann.locator(".cm-content").focus(), bob.locator(".cm-content").focus()]);
  await Promise.all([ann.keyboard.type("Hello", { delay: 10 }), bob.keyboard.type("World", { delay: 10 })]);
  await converge([ann, bob], "Hello", "World");
  expect(["HelloWorld", "WorldHello"]).toContain(await textOf(ann));
});
