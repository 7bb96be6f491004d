// What the tests of the pages of runs have in common.
import { expect, test } from "@playwright/test";
import { TITLES } from "../../www/run/catalog/titles.js";

/**
 * Has every test of a file fail on an error that nobody caught on the page.
 * @returns {string[]} the errors of the test under way: one that makes errors on purpose empties it
 */
export function failOnErrors() {
  /** @type {string[]} */
  const errors = [];
  test.beforeEach(async ({ page }) => {
    errors.length = 0;
    page.on("pageerror", (error) => errors.push(String(error)));
  });
  test.afterEach(() => expect(errors).toEqual([]));
  return errors;
}

/**
 * Opens a ready scenario, or the first one, with the panels that an expert keeps open. It pauses at a time, or at the first step.
 * @param {import("@playwright/test").Page} page
 * @param {string} protocol
 * @param {string} [lesson]
 * @param {number} [ms]
 */
export async function openLesson(page, protocol, lesson, ms) {
  await page.goto(`./#/${protocol}${lesson ? `?lesson=${lesson}` : ""}`);
  await page.waitForFunction(
    (name) => window.synod?.player?.info.name === name && window.synod.player.sim,
    protocol,
  );
  await page.evaluate(() => window.synod.player.pause());
  await openPanels(page, "tables", "inspect", "time");
  if (ms !== undefined) await seek(page, ms);
}

/** Opens a route of a run as a newcomer sees it, and waits for its picture. */
export async function openRun(page, route) {
  await page.goto(`./#/${route}`);
  await expect(page.locator("#stage [data-node]").first()).toBeAttached();
}

/** Opens panels by their names in www/run/panels/open-panels.js. */
export const openPanels = (page, ...names) =>
  page.evaluate((all) => all.forEach((name) => window.synod.page.togglePanel(name, true)), names);

/** Chooses an item of the menu "More". */
export async function chooseMore(page, label) {
  await page.locator("#more").click();
  await page.getByRole("menu", { name: "More" }).getByText(label, { exact: true }).click();
}

/** Opens the side column, which must be closed, at its pseudocode. */
export async function openPseudocode(page) {
  await page.locator("#side-button button").click();
  await page.getByRole("tab", { name: "Pseudocode" }).click();
}

/** Chooses a scenario in the gallery. */
export async function chooseLesson(page, name) {
  await page.locator("#scenarios").click();
  await page.locator(`[data-lesson="${name}"]`).first().click();
}

/**
 * @param {import("@playwright/test").Page} page
 * @param {number} ms
 */
export const seek = (page, ms) =>
  page.evaluate((at) => {
    window.synod.player.pause();
    window.synod.player.seek(at);
  }, ms);

/** Opens a ready scenario as if it were the user's own file, so that its headlines come from the trace. It pauses at its opening. */
export async function openWithoutSteps(page, protocol, name) {
  await openLesson(page, protocol, name);
  await page.evaluate(() => {
    const { page: run, player } = window.synod;
    const { scenario } = run.session.director.lesson;
    run.session.open(scenario, { at_ms: scenario.open_ms ?? 0 });
    player.pause();
    run.draw(performance.now());
  });
}

/** Goes to a protocol through the menu above the headline. */
export async function chooseProtocol(page, title) {
  await page.locator("#protocols").click();
  await page.getByRole("menuitem", { name: title, exact: true }).click();
}

/** Opens the user's own cluster, and waits for its picture. */
export async function openOwn(page, protocol) {
  await page.goto(`./#/${protocol}?cluster=own`);
  await expect(page.locator("#protocols")).toHaveText(TITLES[protocol]);
  await expect(page.locator("#scenarios")).toHaveText("Scenarios");
  await expect(page.locator("#stage [data-node]").first()).toBeAttached();
}

/** Shows the controls in the picture of a ready scenario. */
export async function tryIt(page) {
  await page.getByRole("button", { name: /^Try it/ }).click();
  await expect(page.locator("#stage .controls :is(button, textarea)").first()).toBeVisible();
}

/** Chooses an item of a node's menu. */
export async function chooseOnNode(page, id, label) {
  await page.locator(`#stage [data-node="${id}"]`).first().press("Enter");
  const item = (name) => page.getByRole("menuitem", { name, exact: true });
  await expect(page.getByRole("menu")).toBeVisible();
  if ((await item(label).count()) === 0) await item("More").click();
  await item(label).click();
}

/** Opens a tab of the drawer "Details". */
export async function openDetails(page, tab) {
  if (await page.locator("#details").isHidden()) await chooseMore(page, "Details");
  await page.locator("#tabs").getByRole("button", { name: tab }).click();
}

/** Opens the time bar's menu, and returns its switch. */
export async function stopSwitch(page) {
  await page.getByRole("button", { name: "Speed" }).click();
  return page.getByRole("menuitemcheckbox", { name: "Stop at each step" });
}
