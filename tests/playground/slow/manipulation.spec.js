// The user partitions the cluster and loses messages right in the picture: with a mouse, a finger or the keyboard.
import { expect, test } from "@playwright/test";
import { failOnErrors, openRun } from "../../common/runs.js";

failOnErrors();
test.use({ hasTouch: true, reducedMotion: "reduce" });

const POINTERS = {
  mouse: {
    async drag(page, from, to) {
      await page.mouse.move(from.x, from.y);
      await page.mouse.down();
      await page.mouse.move(to.x, to.y, { steps: 5 });
      await page.mouse.up();
    },
    press: (target) => target.click(),
  },
  finger: {
    async drag(page, from, to) {
      const session = await page.context().newCDPSession(page);
      // A fast finger would start a fling, and the next tap would only stop it.
      let timestamp = Date.now() / 1000 - 3;
      const touch = (type, ...touchPoints) =>
        session.send("Input.dispatchTouchEvent", { type, touchPoints, timestamp: (timestamp += 0.5) });
      await touch("touchStart", from);
      for (const part of [0.2, 0.6, 1])
        await touch("touchMove", { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part });
      await touch("touchEnd");
    },
    press: (target) => target.tap(),
  },
};

const cuts = (page) => page.evaluate(() => window.synod.player.frame().cuts);
const lastAction = (page) => page.evaluate(() => window.synod.player.acted?.action);
async function centreOf(target) {
  const { x, y, width, height } = await target.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

/** Opens a step that labels the votes in flight, and returns the first of them. */
async function openVotes(page) {
  await openRun(page, "commit?lesson=all-agree&step=2");
  return page.locator("#stage [data-message]").first();
}

for (const [name, { drag, press }] of Object.entries(POINTERS)) {
  test(`a ${name} draws a line between nodes to partition them, and heals it at the wall`, async ({
    page,
  }) => {
    await openRun(page, "raft?lesson=leader-crash&at=600");
    const stage = await page.locator("#stage").boundingBox();
    const x = stage.x + 0.4 * stage.width;
    const left = [];
    for (let node = 0; node < 5; node++)
      if ((await centreOf(page.locator(`#stage [data-node="${node}"]`))).x < x) left.push(node);
    await drag(page, { x, y: stage.y + stage.height / 2 }, { x, y: stage.y + stage.height - 4 });
    await expect(page.locator("#headline")).toContainText("You cut off");
    expect((await lastAction(page)).groups).toContainEqual(left);
    expect(await cuts(page)).toBe(2 * left.length * (5 - left.length));
    await press(page.getByRole("group", { name: "Broken links" }).getByRole("button"));
    await expect(page.locator("#headline")).toHaveText("You healed all links");
    expect(await cuts(page)).toBe(0);
  });

  test(`a ${name} loses a message by dragging it off the picture, and only then`, async ({ page }) => {
    const message = await openVotes(page);
    const id = Number(await message.getAttribute("data-message"));
    const from = await centreOf(message);
    await drag(page, from, { x: from.x + 60, y: from.y });
    expect(await lastAction(page)).toBeUndefined();
    await drag(page, from, { x: 4, y: from.y });
    await expect(page.locator("#headline")).toHaveText("You dropped “Yes” to node 0");
    expect(await lastAction(page)).toEqual({ do: "drop", message: id });
  });

  test(`a ${name} finds a message's actions on the message`, async ({ page }) => {
    await press(await openVotes(page));
    await page.getByRole("menuitem", { name: "Duplicate" }).click();
    await expect(page.locator("#headline")).toHaveText("You duplicated “Yes” to node 0");
  });
}

test("the keyboard loses a message, partitions the cluster and heals it at the wall", async ({ page }) => {
  const message = await openVotes(page);
  await page.keyboard.press("g");
  for (const group of ["Clients", "Messages"]) {
    await page.keyboard.press("Tab");
    await expect(page.getByRole("group", { name: group }).getByRole("button").first()).toBeFocused();
  }
  const id = Number(await message.getAttribute("data-message"));
  await page.keyboard.press("Delete");
  expect(await lastAction(page)).toEqual({ do: "drop", message: id });

  await page.keyboard.press("c");
  await page
    .getByRole("group", { name: "Nodes on one side" })
    .getByRole("checkbox", { name: "1" })
    .press("Space");
  await page.getByRole("button", { name: /^Cut 1 from/ }).press("Enter");
  await page.keyboard.press("Escape");
  await page.keyboard.press("g");
  await page.keyboard.press("Shift+Tab");
  expect(await cuts(page)).toBe(6);
  await page.keyboard.press("Enter");
  expect(await cuts(page)).toBe(0);
});
