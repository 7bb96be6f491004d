// What this part's tests of the page share.
import { openLesson } from "../common/runs.js";

/** @type {(page: import("@playwright/test").Page, lesson?: string, ms?: number) => Promise<void>} */
export const open = (page, lesson, ms) => openLesson(page, "kv", lesson, ms);

/**
 * The values of a key at each node.
 * @param {import("@playwright/test").Page} page
 * @param {string} key
 */
export const values = (page, key) =>
  page.evaluate((name) => {
    const { simulation, player } = window.synod;
    const ids = player
      .frame()
      .everyNode()
      .map((/** @type {any} */ node) => node.id);
    return ids.map((/** @type {number} */ id) => {
      const keys = simulation.node(id).view.keys;
      return keys.find((/** @type {any} */ each) => each.key === name)?.values ?? [];
    });
  }, key);

export const themes = [{ theme: "dark" }, { theme: "light" }];

export const RESOLVE = "Resolve with a function…";

/**
 * Opens the dialog on the first scenario's conflict, and runs a resolver.
 * @param {import("@playwright/test").Page} page
 * @param {string} code
 */
export async function resolveWith(page, code) {
  if (!(await page.getByRole("dialog").isVisible()))
    await page.getByRole("button", { name: RESOLVE }).click();
  await page.getByLabel("Your resolver, in JavaScript").fill(code);
  await page.getByRole("button", { name: /Run it/ }).click();
}
