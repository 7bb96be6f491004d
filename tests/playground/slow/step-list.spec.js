// The list beside the headline, the side column, and the keys of Present.
import { expect, test } from "@playwright/test";
import { button } from "../../common/controls.js";
import { chooseMore, chooseOnNode, openOwn, openRun } from "../../common/runs.js";

const lines = (page) => page.locator(".step-list li button:visible");

async function replaceLeader(page, width, height) {
  await page.setViewportSize({ width, height });
  await openOwn(page, "raft");
  await expect(lines(page)).toHaveCount(0);
  const before = await page.locator("#stage").boundingBox();
  await chooseOnNode(page, 0, "Crash");
  await page.evaluate(() => window.synod.player.seek(window.synod.player.now + 300));
  await expect(page.locator("#headline")).toHaveText(/leads term 2$/);
  await expect(page.locator("#watch")).toContainText("2 of 3 votes");
  await expect(page.locator("#watch")).toBeInViewport({ ratio: 0.95 });
  expect(await page.locator("#stage").boundingBox()).toEqual(before);
}

test("a line shows its reason and leads back, and “Steps” has the rest", async ({ page }) => {
  await replaceLeader(page, 1280, 720);
  await expect(lines(page)).toHaveText([/You crashed/, /times out/, /is elected/]);
  await lines(page).nth(1).hover();
  await expect(page.locator("#definition")).toContainText("votes for itself");
  await lines(page).nth(2).focus();
  await expect(page.locator("#definition")).toContainText("2 of 3 votes");
  await page.keyboard.press("Enter");
  await expect(page.locator("#headline")).toContainText("is elected");
  await button(page, "Steps").click();
  await expect(lines(page)).toHaveCount(0);
  await expect(page.locator("#side li", { hasText: "is elected" })).toHaveText(
    /is elected leader of term 2\s+\d+ ms\s*$/,
  );
  await page.getByRole("button", { name: /votes for node \d in term 2/ }).click();
  await expect(page.locator("#headline")).toContainText("votes for node");
  await expect(page.locator("#side [aria-current]")).toContainText("votes for node");
  await page.getByRole("button", { name: /is elected/ }).click();
  await expect(page.locator("#headline")).toContainText("is elected");
});

test("the arrow keys choose a tab, and a reload and a link keep it", async ({ page, context }) => {
  const selected = (tab) => tab.getByRole("tab", { selected: true });
  await page.setViewportSize({ width: 1920, height: 1080 });
  await openOwn(page, "raft");
  // The column opens by itself only where the picture keeps its size.
  await expect(button(page, "Steps")).toHaveAttribute("aria-expanded", "false");
  await page.setViewportSize({ width: 2560, height: 1000 });
  await expect(selected(page)).toHaveText("Steps");
  await selected(page).press("ArrowRight");
  await expect(page.getByRole("tab", { name: "Pseudocode" })).toBeFocused();
  await expect(page).toHaveURL(/cluster=own&side=pseudocode$/);
  await page.reload();
  await expect(page.getByRole("tabpanel", { name: "Pseudocode" })).toContainText("Leader");
  const other = await context.newPage();
  await other.goto(await page.evaluate(() => window.synod.link()));
  await expect(selected(other)).toHaveText("Pseudocode");
  await button(page, "Steps").click();
  await page.reload();
  await expect(button(page, "Steps")).toHaveAttribute("aria-expanded", "false");
});

test("a phone shows the deciding step with its reason", async ({ page }) => {
  await replaceLeader(page, 390, 844);
  await expect(page.locator("#watch")).toContainText("is elected");
});

test("on a phone, the steps lie below the picture, and the line about safety stays in sight", async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openOwn(page, "raft");
  await page.evaluate(() => {
    const { player } = window.synod;
    const write = (value) => ({ do: "request", client: 0, node: 0, op: { put: ["x", value] } });
    for (const action of [write(42), { do: "isolate", node: 0 }, write(43), { do: "heal" }]) {
      player.act(action);
      player.seek(player.now + 150);
    }
  });
  await expect(page.locator("#watch")).toContainText("x = 43 is lost");
  await expect(page.locator("#watch")).toBeInViewport({ ratio: 0.95 });
  await button(page, "Steps").click();
  await expect(page.getByRole("tabpanel")).toContainText("is elected leader of term 2");
  await page.locator(".run-page").evaluate((run) => run.scrollTo(0, 0));
  const [picture, side] = await Promise.all(["#stage", "#side"].map((id) => page.locator(id).boundingBox()));
  expect(side.y).toBeGreaterThanOrEqual(picture.y + picture.height);
  const [verdict, bar] = await Promise.all(
    ["#verdict", ".run-foot"].map((id) => page.locator(id).boundingBox()),
  );
  expect(verdict.y + verdict.height).toBeLessThanOrEqual(bar.y);
});

test("the focus stays in the picture when a partition is healed", async ({ page }) => {
  await openOwn(page, "raft");
  await page.evaluate(() => window.synod.player.act({ do: "partition", groups: [[0]] }));
  await button(page, "Heal the partition").focus();
  await page.keyboard.press("Enter");
  await expect(page.locator("#stage [data-node]:focus")).toHaveCount(1);
});

test("a link from a cell's outcome has that headline, and the links of its row", async ({
  page,
  context,
}) => {
  await openRun(page, "kv?situation=split");
  await page.evaluate(() => window.synod.page.session.director.goTo(0));
  const headline = "Both sides confirm, and their copies differ";
  await expect(page.locator("#headline")).toHaveText(headline);
  const other = await context.newPage();
  await other.goto(await page.evaluate(() => window.synod.link()));
  await expect(other.locator("#headline")).toHaveText(headline);
  await expect(other.locator("#situation").getByRole("link", { name: "Raft" })).toBeVisible();
});

test("two branches of one's own cluster have readable names, and a slider of their length", async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openOwn(page, "raft");
  await button(page, "Write").click();
  await chooseMore(page, "Start again");
  await chooseMore(page, "Branches");
  const name = page.getByLabel("Name of the branch").first();
  expect(await name.evaluate((input) => input.scrollWidth - input.clientWidth)).toBe(0);
  await button(page, "Show them side by side").click();
  await expect(page.locator(".comparison input[type=range]")).toHaveAttribute("max", /^1\d{3}$/);
});

test("the list keeps the actions, and a click on a link offers to cut it", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openOwn(page, "raft");
  const [a, b] = await Promise.all(
    [1, 2].map((id) => page.locator(`[data-target="node ${id}"]`).boundingBox()),
  );
  await page.mouse.click((a.x + b.x + a.width) / 2, (a.y + b.y + a.height) / 2);
  await page.getByRole("menuitem", { name: "Cut it only from node 1 to node 2" }).click();
  await button(page, "Write").click();
  await expect(page.locator(".step-list .is-action")).toHaveText([/You cut the link/, /write x = 42/]);
  expect(await page.evaluate(() => window.synod.player.frame().everyCut())).toEqual([[1, 2]]);
});

test("on a phone, a notice leaves the card free, and “Scenarios” is whole", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openOwn(page, "kv");
  await button(page, "Put").click();
  await chooseMore(page, "Start again");
  const [notice, card] = await Promise.all(
    [".notice", '[data-target="client 0"]'].map((each) => page.locator(each).boundingBox()),
  );
  expect(notice.y).toBeGreaterThan(card.y + card.height);
  expect(await page.locator("#scenarios span").evaluate((span) => span.scrollWidth - span.clientWidth)).toBe(
    0,
  );
});

test("while a run plays, a screen reader hears the lines, and not the headline", async ({ page }) => {
  await openOwn(page, "raft");
  await button(page, "Write").click();
  await page.evaluate(() => window.synod.player.play());
  await expect(page.locator("#story > [aria-live=polite]")).toHaveText(/Your x = 42 is confirmed\.$/);
  await expect(page.locator("#story")).toHaveAttribute("aria-live", "off");
});

test("in Present, the arrows go by steps, and the full stop by events", async ({ page }) => {
  await openRun(page, "pbft?lesson=three-phases");
  await page.keyboard.press("f");
  for (const key of ["Right", "Right", "Right", "Left"]) await page.keyboard.press(`Arrow${key}`);
  await expect(page.locator(".step-count")).toHaveText(/^3 of/);
  await page.keyboard.press(".");
  expect(await page.evaluate(() => window.synod.page.session.director.spot)).toMatchObject({
    reached: 2,
    isAtStep: false,
  });
});
