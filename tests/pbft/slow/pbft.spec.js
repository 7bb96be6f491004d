// PBFT on the page, used as a person would, in a real browser.
import { expect, test } from "@playwright/test";
import { chooseOnNode, failOnErrors, openLesson, openOwn, seek } from "../../common/runs.js";

failOnErrors();

/** @type {(page: import("@playwright/test").Page, lesson?: string, ms?: number) => Promise<void>} */
const open = (page, lesson, ms) => openLesson(page, "pbft", lesson, ms);

test("make the primary lie, and see it replaced @journey", async ({ page }) => {
  const node = (id) => page.locator(`#stage [data-node="${id}"]`);
  await openOwn(page, "pbft");
  await expect(node(0)).toHaveAttribute("aria-label", /primary, view 0/);
  await chooseOnNode(page, 0, "Make it lie…");
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Node 1").check();
  await dialog.getByLabel("Node 2").uncheck();
  await dialog.getByRole("button", { name: "Make it lie" }).click();
  await expect(node(0)).toHaveAttribute("aria-label", /liar: two versions/);
  await expect(page.locator("#watch")).toContainText("It will tell nodes 1 and 3 a false number");
  await page.getByRole("button", { name: "Write", exact: true }).click();
  await page.getByRole("button", { name: /^Go to the end/ }).click();
  await expect(page.locator("#headline")).toContainText("You accept the result “ok”");
  await expect(node(1)).toHaveAttribute("aria-label", /primary, view 1/);
  expect(await page.evaluate(() => window.synod.simulation.report().violations)).toEqual([]);
  // It behaves again, and the page says that it once did not.
  await chooseOnNode(page, 0, "Make it honest again");
  await expect(node(0)).toHaveAttribute("aria-label", /has lied/);
});

test("a message tells whether its signature holds", async ({ page }) => {
  await open(page, "impersonation", 117);
  const seals = await page.evaluate(() => {
    const { page, player } = window.synod;
    const frame = player.frame();
    /** @type {[string, boolean][]} */
    const found = [];
    for (let k = 0; k < frame.flights; k++) {
      const message = player.simulation.message(frame.flight(k).id);
      const seal = page.view.seal(message);
      if (seal) found.push([seal.text, seal.good]);
      if (seal && !seal.good) page.inspectMessage(message.id);
    }
    page.seen = -1;
    return found;
  });
  expect(seals.some(([, good]) => good)).toBe(true);
  expect(seals.some(([text, good]) => !good && /in the name of node/.test(text))).toBe(true);
  await expect(page.locator("#inspector")).toContainText("The signature is not valid");
});

test("the tables show the votes for each number, and the change of a view", async ({ page }) => {
  const rowOf = (table, node) => page.getByRole("region", { name: table }).locator("tbody tr").nth(node);
  await open(page, "silent-primary", 706);
  await expect(rowOf("Logs of the replicas", 1)).toContainText(/wants 1, has \d of 3 view changes/);
  await seek(page, 1500);
  await expect(rowOf("Logs of the replicas", 1)).toContainText("1 to 2 executed");
  await expect(rowOf("Votes for number 2", 1)).toContainText(/executed\s*1, 2 and 3\s*1, 2 and 3/);
  await page.getByRole("button", { name: "The number before" }).click();
  await expect(rowOf("Votes for number 1", 1)).toContainText("put x 1");
});

test("a replica that has left its view alone says why", async ({ page }) => {
  await open(page, "twins", 600);
  // As in playback, the picture keeps the number of the last step, at which both are stuck.
  await expect(page.locator("#stage")).toContainText("Number 1");
  await expect(page.locator("#headline")).toContainText("Nodes 0 and 1 are behind");
  // Why it left is what it says of that, and not what touched it last.
  await page.evaluate(() => window.synod.page.inspectNode(1));
  await expect(page.locator("#inspector")).toContainText("Why has it left its view?");
  await expect(page.locator("#inspector")).toContainText(
    /At [\d.]+ ms node 1 leaves its view and asks for view 1\./,
  );
});
