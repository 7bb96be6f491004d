// Finds controls as a user does, by their labels.

/** @param {import("@playwright/test").Page | import("@playwright/test").Locator} within @param {string} name */
export const button = (within, name) => within.getByRole("button", { name, exact: true });
