// What a user does on several pages.

/** @import { Page } from "@playwright/test" */

/** @param {Page} page @param {string} selector @param {RegExp} hasText */
export const shows = (page, selector, hasText) =>
  page.locator(selector, { hasText }).filter({ visible: true }).first().waitFor();

/** @param {Page} page @param {string} hasText */
export const press = (page, hasText) =>
  page.locator("button", { hasText }).filter({ visible: true }).first().click();

/** @param {Page} page @param {string} file */
export const openFile = (page, file) => page.locator("input[type=file]").first().setInputFiles(file);

/** @param {Page} page @param {string} button that saves a file */
export const save = (page, button) => Promise.all([page.waitForEvent("download"), press(page, button)]);

/** Shows the timeline of the whole run, and the vector clock of an event. @param {Page} page */
export async function showClocks(page) {
  await press(page, "Timeline");
  await page.getByLabel("Logical time").selectOption("vector");
  const diagram = page.locator("[role=application]").filter({ visible: true });
  await diagram.press("ArrowLeft");
  await shows(page, ".tip", /Vector/);
  await diagram.press("0");
}

/** @param {Page} page @param {string} selector of an editor @param {string} text replaces its selection */
export const pasteInto = (page, selector, text) =>
  page
    .locator(`${selector} .cm-content`)
    .first()
    .evaluate((content, pasted) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", pasted);
      content.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
    }, text);
