// One's own cluster runs by itself, and stands still while the user chooses or aims.
import { expect, test } from "@playwright/test";
import {
  chooseMore,
  chooseOnNode,
  failOnErrors,
  openOwn,
  openRun,
  stopSwitch,
  openPseudocode,
} from "../../common/runs.js";
import { drawn } from "../../editor/tabs.js";

test.use({ viewport: { width: 1280, height: 720 }, reducedMotion: "no-preference" });
failOnErrors();

const button = (page, name) => page.getByRole("button", { name, exact: true });
const now = (page) => page.evaluate(() => window.synod.player.now);
const isPlaying = (page) => page.evaluate(() => window.synod.player.playing);

/** Whether time passes within a few frames. */
async function moves(page) {
  const before = await now(page);
  for (let frame = 0; frame < 3; frame++) await drawn(page);
  return (await now(page)) > before;
}

test("a cluster runs when it opens, and answers two quick writes without another click", async ({ page }) => {
  await openOwn(page, "raft");
  expect(await moves(page)).toBe(true);
  await expect(page.locator("#timeline")).toHaveText(/\d+ ms\s*Speed ×1\s*$/);
  // A screen reader hears the lines of the list, and no heartbeats.
  await expect(page.locator("#story")).toHaveAttribute("aria-live", "off");
  // Both presses fall into one frame.
  await button(page, "Write").evaluate((write) => [1, 2].forEach(() => write.click()));
  await page.keyboard.press("]");
  await expect(page.locator('#story > [aria-live="polite"]')).toContainText("43 is confirmed");
  await expect(page.locator('#stage [data-client="0"]')).toHaveAttribute("aria-label", /42: ok.*43: ok/);
  await button(page, "Pause").click();
  const paused = await now(page);
  await page.reload();
  await expect(button(page, "Play")).toBeVisible();
  expect(await now(page)).toBe(paused);
});

test("with reduced motion, a cluster opens paused", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openOwn(page, "raft");
  expect(await isPlaying(page)).toBe(false);
});

test("time stands still for a menu, a dialog, a line and a pointer on a message, and then goes on", async ({
  page,
}) => {
  await openOwn(page, "raft");
  await chooseOnNode(page, 1, "Pause");
  const stack = page.locator('#stage [aria-label$="messages for node 1"]');
  const aims = {
    menu: [() => page.locator("#more").click(), () => page.keyboard.press("Escape")],
    dialog: [() => chooseMore(page, "Options"), () => page.keyboard.press("Escape")],
    line: [() => page.mouse.move(60, 560).then(() => page.mouse.down()), () => page.mouse.up()],
    message: [() => stack.hover(), () => page.mouse.move(60, 560)],
  };
  for (const [name, [begin, end]] of Object.entries(aims)) {
    await begin();
    expect(await moves(page), name).toBe(false);
    await end();
    expect(await moves(page), name).toBe(true);
  }
  await stack.click();
  await page.getByRole("menuitem", { name: "Heartbeat, from node 0 to node 1" }).first().click();
  await expect(page.getByRole("menuitem", { name: /^Drop/ })).toBeVisible();
});

test("Next glides to a step of a ready scenario, which the address then names", async ({ page }) => {
  await openRun(page, "raft?lesson=leader-crash");
  const glides = await page.evaluate(() => {
    document.querySelector("#transport .next").click();
    return window.synod.page.session.director.guide.isGliding;
  });
  expect(glides).toBe(true);
  await expect(page).toHaveURL(/step=/);
  expect(
    await page.evaluate(() => [window.synod.page.session.director.guide.index, window.synod.player.playing]),
  ).toEqual([1, false]);
});

test("of the stored paces, only “Wait for a key” stops at each step", async ({ page }) => {
  await openOwn(page, "raft");
  for (const [pace, isOn] of [
    ["long", false],
    ["key", true],
  ]) {
    await page.evaluate((value) => localStorage.setItem("synod-pace", value), pace);
    await page.reload();
    await expect(await stopSwitch(page)).toBeChecked({ checked: isOn });
    await page.keyboard.press("Escape");
  }
  await button(page, "Write").click();
  await expect(button(page, "Play")).toBeVisible();
  await expect(page.locator("#headline")).toHaveText("Node 0 has added your x = 42 to its log");
  await openPseudocode(page);
  await expect(page.locator("#side .lit").first()).toBeVisible();
});

test("the layers that were updated in place hold what the frame has painted", async ({ page }) => {
  await openOwn(page, "raft");
  await button(page, "Write").click();
  const { differing, inPlace } = await page.evaluate(async () => {
    const { stage } = window.synod.page.input;
    const fresh = document.createElementNS("http://www.w3.org/2000/svg", "g");
    const found = { differing: [], inPlace: 0 };
    let before = {};
    for (let frame = 0; frame < 60; frame++) {
      await new Promise(requestAnimationFrame);
      for (const { name, layer } of stage.layers) {
        fresh.innerHTML = stage.drawing.markup[name];
        if (fresh.innerHTML !== layer.root.innerHTML) found.differing.push(name);
      }
      const { root, markup } = stage.layers.find(({ name }) => name === "live").layer;
      found.inPlace += root.firstChild === before.first && markup !== before.markup;
      before = { first: root.firstChild, markup };
    }
    return found;
  });
  expect(differing).toEqual([]);
  expect(inPlace).toBeGreaterThan(0);
});

test("a screen reader finds the rows, outside every live region", async ({ page }) => {
  await openOwn(page, "raft");
  await button(page, "Write").click();
  const rows = page.getByRole("list", { name: "The picture as text" });
  await expect(rows).toContainText(/Node 2, Follower, term 1\. .*entry 2: x ?= ?42, term 1, committed/);
  expect(await rows.evaluate((list) => list.closest("[aria-live], [role=status], [inert]"))).toBe(null);
});
