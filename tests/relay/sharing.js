// Shares a text as a user does, for the tests of a relay's set-up and for its benchmark.

/** @typedef {import("@playwright/test").Page} Page */

/** @param {Page} page */
export const pressShare = (page) => page.getByRole("button", { name: "Share", exact: true }).click();

/** Shares the open text, and returns the link to edit once the relay has saved the text. @param {Page} page */
export async function shareText(page) {
  await pressShare(page);
  await page.getByRole("dialog").getByText("Saved on the relay").waitFor();
  return page.getByRole("textbox", { name: "Link to edit" }).inputValue();
}
