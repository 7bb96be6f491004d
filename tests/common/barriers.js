// Accessibility checks with axe.
import AxeBuilder from "@axe-core/playwright";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";

const require = createRequire(import.meta.url);
const beside = { paths: [require.resolve("@axe-core/playwright")] };
const SOURCE = readFileSync(require.resolve("axe-core/axe.min.js", beside), "utf8");

/**
 * Checks every rule, and returns one line for each violation.
 * @param {import("@playwright/test").Page} page
 * @param {string} [within] a selector, if only a part of the page is checked
 * @returns {Promise<string[]>}
 */
export async function barriersIn(page, within) {
  const hasFrames = page.frames().length > 1;
  // The builder sends its source to the page twice for each check, which takes longer than the check itself.
  if (!hasFrames && !(await page.evaluate(() => "axe" in window))) await page.evaluate(SOURCE);
  const axe = new AxeBuilder({ page, axeSource: hasFrames ? SOURCE : "undefined" })
    // Describing what passes is slow.
    .options({ resultTypes: ["violations"] })
    // Otherwise axe opens a second page to join the results of frames.
    .setLegacyMode(!hasFrames);
  const { violations } = await (within ? axe.include(within) : axe).analyze();
  return violations.map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.html).join(" | ")}`);
}
