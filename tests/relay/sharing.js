// Shares a text as a user does, for the tests of a relay's set-up and for its benchmark.

/** @typedef {import("@playwright/test").Page} Page */

/** @param {Page} page */
export const pressShare = (page) => page.getByRole("button", { name: "Share", exact: true }).click();

/** Presses Share, and includes the history if the dialog asks. @param {Page} page */
export async function shareWithHistory(page) {
  await pressShare(page);
  const history = page.getByRole("button", { name: "Share with the history" });
  await history.or(page.locator("#link-read")).waitFor();
  if (await history.isVisible()) await history.click();
}

/** Shares the open text, and returns the link to edit once the relay has saved the text. @param {Page} page */
export async function shareText(page) {
  await shareWithHistory(page);
  await page.getByRole("dialog").getByText("Saved on the relay").waitFor();
  return page.getByRole("textbox", { name: "Link to edit" }).inputValue();
}
