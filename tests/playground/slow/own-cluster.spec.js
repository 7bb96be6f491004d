// The page around free play: its route, Undo, reloads, the switches, and a layout that stays still.
import { expect, test } from "@playwright/test";
import { TITLES, hasOwnCluster } from "../../../www/run/catalog/titles.js";
import { button } from "../../common/controls.js";
import { expectFonts } from "../../common/fonts.js";
import {
  chooseMore,
  chooseOnNode,
  chooseProtocol,
  failOnErrors,
  openOwn,
  openRun,
  tryIt,
} from "../../common/runs.js";
import { LAPTOP, PHONE, node, reload, state } from "../../raft/page.js";

failOnErrors();

const SYSTEMS = Object.keys(TITLES).filter(hasOwnCluster);
test.use({ viewport: LAPTOP, reducedMotion: "reduce" });

test("the address follows the run between the own cluster and the ready scenarios", async ({ page }) => {
  await openOwn(page, "raft");
  await chooseOnNode(page, 1, "Crash");
  await chooseProtocol(page, "Paxos");
  await expect(page).toHaveURL(/#\/paxos\?cluster=own$/);
  await page.evaluate(() => (location.hash = "#/raft"));
  await expect(page).toHaveURL(/#\/raft\?lesson=leader-crash$/);
  await page.locator("#scenarios").click();
  await page.locator("#gallery li button").first().click();
  await expect(page).toHaveURL(/#\/raft\?cluster=own$/);
  await expect(node(page, 1)).toHaveAttribute("aria-label", /crashed/);
  await page.evaluate(() => window.synod.load({ protocol: "raft", nodes: 4 }));
  await expect(page).toHaveURL(/#\/raft$/);
  await page.evaluate(() => (location.hash = "#/commit?cluster=own"));
  await expect(page.locator("#notices")).toContainText("Two-phase commit has only ready scenarios");
  await expect(button(page, "Try it yourself")).toHaveAttribute("aria-pressed", "true");
});

test("a changed scenario shows what its script would do, and survives a reload", async ({ page }) => {
  await openRun(page, "raft?lesson=leader-crash");
  await chooseOnNode(page, 1, "Crash");
  await expect(page.locator("#script")).toContainText("It would crash node 3");
  await page.getByLabel("Run the script").check();
  await expect(page.locator("#script")).toContainText("It will crash node 3");
  await page.evaluate(() => window.synod.player.seek(900));
  await expect(node(page, 3)).toHaveAttribute("aria-label", /crashed/);
  const changed = await state(page);
  await reload(page);
  expect(await state(page)).toEqual(changed);
  await button(page, "Back to the steps").click();
  await expect(node(page, 1)).not.toHaveAttribute("aria-label", /crashed/);
});

test("near the simulator's limit the page says so, and offers a fresh start", async ({ page }) => {
  await openOwn(page, "raft");
  await chooseOnNode(page, 1, "Crash");
  // Playing up to the real limit takes minutes.
  await page.evaluate(() => {
    const { sim } = window.synod.player;
    const progress = sim.progress();
    sim.progress = () => ({ ...progress, used: progress.budget * 0.9 });
    window.synod.page.drawPanels();
  });
  const notices = page.locator("#notices");
  await expect(notices).toContainText("close to the simulator’s limit");
  await notices.getByRole("button", { name: "Start again" }).click();
  await expect(node(page, 1)).not.toHaveAttribute("aria-label", /crashed/);
  await expect(notices).not.toContainText("limit");
});

test("each system opens with at most 33 controls besides nodes, clients and messages", async ({ page }) => {
  expect(SYSTEMS).toHaveLength(6);
  const CONTROL =
    ":is(a[href], button, input, select, textarea, summary, [role=button], [role=slider]):visible";
  for (const protocol of SYSTEMS) {
    await openOwn(page, protocol);
    const names = await page
      .locator(`${CONTROL}:not([data-node], [data-client], [data-message])`)
      .evaluateAll((all) => all.map((each) => each.ariaLabel ?? each.textContent.trim()));
    expect.soft(names.length, `${protocol}: ${names.join(", ")}`).toBeLessThanOrEqual(33);
  }
});

for (const size of [LAPTOP, PHONE])
  test(`at ${size.width} px the picture keeps its place and size while the user acts`, async ({ page }) => {
    await page.setViewportSize(size);
    const place = () =>
      page.evaluate(() => {
        window.synod.page.drawPanels();
        const run = document.querySelector(".run-page");
        // A click on a button below the fold has scrolled there.
        run.scrollTo(0, 0);
        const { scrollHeight, clientHeight } = run;
        return {
          ...document.getElementById("stage").getBoundingClientRect().toJSON(),
          scrolls: scrollHeight > clientHeight,
        };
      });
    const openings = [
      () => openOwn(page, "raft"),
      () => openRun(page, "raft?lesson=leader-crash").then(() => tryIt(page)),
    ];
    for (const open of openings) {
      await open();
      await expectFonts(page);
      const first = await place();
      // Five nodes with their rows and a card need more height than a phone has.
      expect(first.scrolls).toBe(size === PHONE && open === openings[1]);
      expect(first.height).toBeGreaterThanOrEqual(460);
      const next = () => page.locator("#transport .next").click();
      const moves = [
        () => button(page, "Write").click(),
        ...[next, next, () => button(page, "Back").click(), () => chooseOnNode(page, 0, "Crash")],
        ...[next, next, next, () => chooseMore(page, "Hold all messages"), next],
      ];
      for (const [k, move] of moves.entries()) {
        await move();
        expect(await place(), `after move ${k + 1}`).toEqual(first);
      }
    }
  });

test.describe("on a touch screen", () => {
  test.use({ hasTouch: true });

  test("the gallery opens without a keyboard", async ({ page }) => {
    await openOwn(page, "raft");
    await page.locator("#scenarios").tap();
    await expect(page.locator("#gallery h1")).toBeFocused();
  });
});
