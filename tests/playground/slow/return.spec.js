// A run stays where the user left it: after Back, after "Show", after a reload, and in a link.
import { expect, test } from "@playwright/test";
import { chooseMore, failOnErrors, openOwn } from "../../common/runs.js";

failOnErrors();

const CRASH = { do: "crash", node: 1 };
const title = (page) => page.locator("#scenarios");

/** The run, the moment and the picture. Null while none is open. */
const shown = (page) =>
  page.evaluate(() => {
    const { player, selection, director } = window.synod?.page?.session ?? {};
    if (!player?.sim) return null;
    const { now, position, scenario, playing } = player;
    const lesson = director.lesson?.name ?? "";
    return { now, position, playing, lesson, script: scenario.script, picture: selection.picture };
  });

const actAt = (page, ms, action) =>
  page.evaluate(
    ([at, what]) => {
      window.synod.page.session.pauseAt(at);
      window.synod.page.session.act(what);
    },
    [ms, action],
  );

async function choose(page, name) {
  await title(page).click();
  await page.getByRole("dialog").getByText(name, { exact: true }).click();
  await expect(title(page)).toHaveText(name);
}

async function openScenario(page) {
  await page.goto("./#/raft?lesson=leader-crash");
  await expect(title(page)).toHaveText("The leader crashes");
}

const OTHER = "A few broken links, no stable leader";

test("Back and Forward return to each run of one protocol as it was", async ({ page }) => {
  await openOwn(page, "raft");
  await actAt(page, 300, CRASH);
  const runs = [await shown(page)];
  await choose(page, "The leader crashes");
  await actAt(page, 650, CRASH);
  await page.getByRole("button", { name: "Logs", exact: true }).click();
  runs.push(await shown(page));
  // The same scenario again, so two entries have one address.
  await choose(page, "The leader crashes");
  await page.evaluate(() => window.synod.page.session.pauseAt(432));
  runs.push(await shown(page));
  await choose(page, OTHER);
  runs.push(await shown(page));
  for (const run of runs.toReversed().slice(1)) {
    await page.goBack();
    await expect.poll(() => shown(page)).toEqual(run);
  }
  for (const run of runs.slice(1)) {
    await page.goForward();
    await expect.poll(() => shown(page)).toEqual(run);
  }
  const names = await page.evaluate(() => window.synod.player.branches.map(({ name }) => name));
  expect(names, "No copies pile up").toEqual([
    "Your own cluster",
    "The leader crashes",
    "You crashed node 1",
    OTHER,
  ]);
});

test("a branch of another scenario has its own name, address and time", async ({ page }) => {
  await openScenario(page);
  await actAt(page, 650, CRASH);
  const changed = await shown(page);
  await choose(page, OTHER);
  await chooseMore(page, "Branches");
  await page.getByRole("button", { name: "Show", exact: true }).last().click();
  await expect(title(page)).toHaveText("The leader crashes");
  await expect(page).toHaveURL(/lesson=leader-crash/);
  expect(await shown(page)).toEqual(changed);
  await page.reload();
  await expect.poll(() => shown(page)).toEqual(changed);
  await page.goBack();
  await expect(title(page)).toHaveText(OTHER);
});

for (const address of ["raft?cluster=own", "raft?lesson=leader-crash"])
  test(`a reload and a link keep the timeline and its clocks: ${address}`, async ({ page, context }) => {
    await page.goto(`./#/${address}`);
    await expect.poll(() => shown(page)).not.toBeNull();
    await page.keyboard.press("t");
    await page.getByLabel("Logical time").selectOption("vector");
    await expect(page).toHaveURL(/clocks=vector/);
    await page.reload();
    await expect(page.getByLabel("Logical time")).toHaveValue("vector");
    await page.getByRole("button", { name: "Share" }).click();
    const other = await context.newPage();
    await other.goto(await page.getByLabel("Link", { exact: true }).inputValue());
    await expect(other.getByLabel("Logical time")).toHaveValue("vector");
  });

test("after a reload, Undo at a fork returns to the parent", async ({ page }) => {
  await openOwn(page, "raft");
  await actAt(page, 200, { do: "pause", node: 2 });
  await page.evaluate(() => window.synod.page.session.seek(600));
  await actAt(page, 300, CRASH);
  await page.reload();
  await page.getByRole("button", { name: "Undo" }).click();
  const branch = () => page.evaluate(() => [window.synod.player.branch.name, window.synod.player.now]);
  await expect.poll(branch).toEqual(["Your own cluster", 300]);
  expect((await shown(page)).script.map((entry) => entry.do)).toEqual(["cut_client", "pause"]);
});

test("a stored cluster is simulated once when it opens", async ({ page, context }) => {
  const END_MS = 20_000;
  await openOwn(page, "raft");
  await page.evaluate(() => window.synod.page.session.setSwitch("traffic", true));
  await actAt(page, END_MS, CRASH);
  await page.goto("./#/work");
  await expect(page.getByText("Your own cluster").filter({ visible: true }).first()).toBeVisible();
  const tab = await context.newPage();
  await tab.goto("./#/raft?cluster=new");
  await tab.waitForFunction(() => window.synod?.player?.sim);
  await tab.evaluate(() => {
    const prototype = Object.getPrototypeOf(window.synod.player.simulation);
    window.simulated = 0;
    for (const name of ["seek_ms", "advance_ms", "step"]) {
      const move = prototype[name];
      prototype[name] = function (...given) {
        const before = this.end_ms;
        const result = move.apply(this, given);
        window.simulated += this.end_ms - before;
        return result;
      };
    }
  });
  await tab.goto("./#/raft?cluster=own");
  await expect(tab.locator("#headline")).toContainText("You crashed node 1");
  expect((await tab.evaluate(() => window.simulated)) / END_MS).toBeCloseTo(1, 1);
});
