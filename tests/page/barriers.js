// Accessibility checks with axe.
import AxeBuilder from "@axe-core/playwright";

/**
 * Checks every rule, but describes only the violations: describing what passes is slow. Outside its
 * legacy mode axe opens a second page to join the results of frames, which a page without frames does not need.
 * @param {import("@playwright/test").Page} page
 */
export const axe = (page) =>
  new AxeBuilder({ page }).options({ resultTypes: ["violations"] }).setLegacyMode(page.frames().length === 1);

/** @param {import("@playwright/test").Page} page @returns {Promise<string[]>} each in a line */
export async function barriersIn(page) {
  const { violations } = await axe(page).analyze();
  return violations.map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.html).join(" | ")}`);
}
