// Two ways to do what a step of the course asks for: with a mouse, and with the keyboard alone.
import { expect } from "@playwright/test";

/** @typedef {import("@playwright/test").Page} Page */
/** @typedef {import("@playwright/test").Locator} Locator */
/**
 * @typedef {object} Hand
 * @property {(page: Page, target: Locator) => Promise<void>} press
 * @property {(page: Page, scene: Locator, node: number, entry: string) => Promise<void>} choose from the menu of a node
 * @property {(page: Page, scene: Locator) => Promise<void>} [hurry] lets time go as fast as it can
 */

/** So many stops of the Tab key are tried. */
const STOPS = 120;

/** Goes to something by the Tab key. @param {Page} page @param {Locator} target */
async function tabTo(page, target) {
  await expect(target).toBeVisible();
  // A locator would search the whole page again after each key.
  let found = await target.elementHandle();
  const isThere = async () => {
    const is = await found.evaluate((element) =>
      element.isConnected ? element === document.activeElement : null,
    );
    if (is !== null) return is;
    found = await target.elementHandle();
    return isThere();
  };
  // Within a step of an article, a reader goes back instead of around the whole page.
  const isBehind = await found.evaluate(
    (element) =>
      element.closest("[data-step]")?.contains(document.activeElement) &&
      element.compareDocumentPosition(document.activeElement) & Node.DOCUMENT_POSITION_FOLLOWING,
  );
  for (let stop = 0; stop < STOPS; stop++) {
    if (await isThere()) return;
    await page.keyboard.press(isBehind ? "Shift+Tab" : "Tab");
  }
  throw new Error(`The Tab key does not come to ${target}`);
}

/** @type {Hand} */
export const mouse = {
  press: (_, target) => target.click(),
  choose: async (page, scene, node, entry) => {
    await scene.locator(`[data-node="${node}"]`).click();
    await page.getByRole("menuitem", { name: entry, exact: true }).click();
  },
  hurry: async (page, scene) => {
    await scene.getByRole("button", { name: "Speed" }).click();
    await page.getByRole("menuitemcheckbox", { name: "×16" }).click();
  },
};

/** @type {Hand} */
export const keyboard = {
  press: async (page, target) => {
    await tabTo(page, target);
    await page.keyboard.press("Enter");
  },
  choose: async (page, scene, node, entry) => {
    await tabTo(page, scene.locator('[data-node][tabindex="0"]'));
    const isThere = () =>
      scene.locator(`[data-node="${node}"]`).evaluate((element) => element === document.activeElement);
    while (!(await isThere())) await page.keyboard.press("ArrowRight");
    await page.keyboard.press("Enter");
    const item = page.getByRole("menuitem", { name: entry, exact: true });
    await expect(item).toBeVisible();
    while (!(await item.evaluate((element) => element === document.activeElement)))
      await page.keyboard.press("ArrowDown");
    await page.keyboard.press("Enter");
  },
};
