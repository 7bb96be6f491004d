// What this part's tests of the page share.

/**
 * @param {import("@playwright/test").Page} page
 * @param {string} example
 */
export async function open(page, example) {
  await page.goto(`./#/histories?lesson=${example}`);
  await page.waitForFunction((name) => window.synod?.histories?.example === name, example);
}

export const title = (/** @type {import("@playwright/test").Page} */ page) => page.locator("#histories h1");
export const said = (/** @type {import("@playwright/test").Page} */ page) => page.locator("#history-said");
