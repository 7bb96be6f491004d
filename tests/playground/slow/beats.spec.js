// In a run without named steps, playback passes the stops, and keys go from one to the next.
import { expect, test } from "@playwright/test";
import {
  openLesson,
  openOwn,
  openWithoutSteps,
  seek,
  stopSwitch,
  openPseudocode,
} from "../../common/runs.js";
import { drawn } from "../../editor/tabs.js";

/** Plays a ready scenario without its steps. */
async function open(page, protocol, lesson) {
  await openWithoutSteps(page, protocol, lesson);
  await page.evaluate(() => window.synod.player.play());
}
const now = (/** @type {import("@playwright/test").Page} */ page) =>
  page.evaluate(() => window.synod.player.now);

test("a scenario opens with its lead-in, also after one that opens alike", async ({ page }) => {
  await open(page, "raft");
  const passed = await page.evaluate(() => {
    const { page: run, player } = window.synod;
    return run.session.lessons.flatMap(
      (/** @type {{ name: string, scenario: Scenario }} */ { name, scenario }) => {
        run.session.open(scenario, { at_ms: scenario.open_ms ?? 0 });
        player.play();
        run.draw(performance.now());
        const isRead = document.querySelector("#watch")?.textContent === scenario.watch;
        return isRead && player.now === (scenario.open_ms ?? 0) ? [] : [name];
      },
    );
  });
  expect(passed).toEqual([]);
});

test("“Stop at each step” pauses playback until a key is pressed, and is remembered", async ({ page }) => {
  await openWithoutSteps(page, "paxos", "one-proposer");
  await (await stopSwitch(page)).click();
  for (let presses = 0; presses < 2; presses++) {
    const before = await page.evaluate(() => window.synod.player.position);
    await page.locator("#headline").click();
    await page.keyboard.press("Space");
    await page.waitForFunction(
      (from) => !window.synod.player.playing && window.synod.player.position > from,
      before,
    );
    expect(await page.evaluate(() => window.synod.page.session.director.free.stop !== undefined)).toBe(true);
  }
  await page.reload();
  await expect(await stopSwitch(page)).toBeChecked();
});

test("a clicker's keys go from headline to headline", async ({ page }) => {
  await open(page, "paxos", "one-proposer");
  const headline = page.locator("#headline");
  await page.evaluate(() => window.synod.player.pause());
  await page.locator("#faces").getByRole("button", { name: "Ballots" }).click();
  await page.keyboard.press("Home");
  const seen = [];
  for (const key of ["PageDown", "ArrowDown", "PageDown", "PageUp"]) {
    await page.keyboard.press(key);
    await drawn(page);
    seen.push(await headline.textContent());
  }
  expect(new Set(seen).size).toBe(3);
  expect(seen[3]).toBe(seen[1]);
  expect(await page.evaluate(() => window.synod.player.playing)).toBe(false);
});

test("a clicker tells how PBFT changes its view, and the inspector goes along", async ({ page }) => {
  await open(page, "pbft", "silent-primary");
  await page.evaluate(() => window.synod.player.pause());
  const headline = () => page.evaluate(() => window.synod.page.session.caption.headline);
  const seen = [];
  while (seen.length < 12 && !seen.at(-1)?.includes("primary of view 1")) {
    await page.keyboard.press("PageDown");
    seen.push(await headline());
  }
  expect(seen[0]).toBe("Node 0 misbehaves: it sends nothing");
  expect(seen.at(-2)).toContain("ask for view 1");
  await expect(page.locator("#inspector h2").first()).toHaveText("Node 1");
});

test("Next goes to the next stop, which the time bar marks and the pseudocode explains", async ({ page }) => {
  await openOwn(page, "raft");
  await page.getByRole("button", { name: "Write", exact: true }).click();
  await expect(page.locator("#headline")).toHaveText("You asked to write x = 42");
  await page.locator("#transport .next").click();
  await openPseudocode(page);
  await expect(page.locator(".pseudocode:has(.lit)").last()).toContainText("Leader");
  expect(await page.evaluate(() => window.synod.player.playing)).toBe(false);
  const x = await page.evaluate(() => window.synod.page.timeBar.timeline.dots.at(-2).x);
  await page.locator("#timeline canvas").click({ position: { x, y: 22 } });
  await expect(page.locator("#headline")).toHaveText("You asked to write x = 42");
});

test("the space bar plays and pauses after a click, and presses a button that was reached by Tab", async ({
  page,
}) => {
  await open(page, "raft");
  const playing = () => page.evaluate(() => window.synod.player.playing);
  await page.evaluate(() => window.synod.player.pause());
  const help = page.getByRole("button", { name: "Help" });
  await page.locator("#faces").getByRole("button", { name: "Timeline" }).click();
  await page.keyboard.press("Space");
  expect(await playing()).toBe(true);
  await expect(page.locator("body")).toHaveAttribute("data-face", "time");
  await page.evaluate(() => window.synod.player.pause());
  await page.getByRole("button", { name: "Share" }).focus();
  await page.keyboard.press("Tab");
  await expect(help).toBeFocused();
  await page.keyboard.press("Space");
  await expect(page.getByRole("heading", { name: "How to read and use this page" })).toBeVisible();
  expect(await playing()).toBe(false);
});

test("playback stops at a violation, and goes on on request", async ({ page }) => {
  await open(page, "paxos", "shared-ballots");
  await page.waitForFunction(() => !window.synod.player.playing);
  const [stopped, first] = await page.evaluate(() => {
    const { player } = window.synod;
    return [player.now, player.violations[0].at_ms];
  });
  expect(stopped).toBeCloseTo(first, 2);
  await expect(page.locator("#headline")).toHaveText("One ballot has two values");
  await expect(page.locator("#recap")).toContainText(/Deliberate bug|stopped at the violation/);
  await page.getByRole("button", { name: "Continue" }).click();
  await expect.poll(() => now(page)).toBeGreaterThan(stopped);
});

test("playback stops at a stale read also if the end comes before the next check", async ({ page }) => {
  await open(page, "raft", "stale-read");
  await page.evaluate(() => {
    const { player } = window.synod;
    player.judgeAt = Infinity;
    player.setSpeed(10);
    player.play();
  });
  await expect(page.locator("#headline")).toHaveText(/^Stale read/);
});

test("the clock speeds up during a long wait, and shows its factor", async ({ page }) => {
  await open(page, "raft", "quiet-election");
  await expect(page.locator("#timeline")).toContainText(/×[2-9]/);
});

test("a run that is played past its steps ends with its recap and one thing to try", async ({ page }) => {
  await openLesson(page, "paxos", "one-proposer");
  await page.keyboard.press("End");
  await page.evaluate(() => {
    const { player } = window.synod;
    player.seek(player.until);
  });
  const recap = page.locator("#recap");
  await expect(recap).toContainText(await page.evaluate(() => window.synod.page.session.director.recap));
  // Who steps past the last event stays there.
  const before = await now(page);
  await page.keyboard.press("ArrowRight");
  expect(await now(page)).toBe(before);
  await recap.getByRole("button", { name: /Leave it out/ }).click();
  await page.waitForFunction(() => window.synod.page.session.director.rule === 0);
  await page.getByRole("button", { name: "About this run", exact: true }).click();
  await expect(page.locator("#about .rules .out")).toBeVisible();
  await page
    .locator("#about")
    .getByRole("button", { name: /Put it back/ })
    .click();
  await page.waitForFunction(() => window.synod.page.session.director.rule === -1);
});

test("the space bar plays and pauses whatever was clicked before", async ({ page }) => {
  await open(page, "raft");
  const playing = () => page.evaluate(() => window.synod.player.playing);
  const clicks = [
    page.locator("#faces").getByRole("button", { name: "Logs" }),
    page.locator("#inspector .rowbutton").first(),
    page.getByRole("button", { name: "Next step" }),
    page.locator("#theme"),
    page.locator("#headline"),
    page.getByRole("button", { name: "Try it yourself" }),
  ];
  for (const target of clicks) {
    await target.click();
    await page.evaluate(() => window.synod.player.pause());
    await page.keyboard.press("Space");
    expect(await playing(), String(target)).toBe(true);
    await page.keyboard.press("Space");
    expect(await playing(), String(target)).toBe(false);
  }
  // A list keeps the focus after a choice with the mouse.
  await page.getByLabel("Whom to ask").focus();
  await page.keyboard.press("Space");
  expect(await playing()).toBe(true);
  await page.keyboard.press("Space");
  // In a field it is a space.
  const key = page.locator("#stage .controls input").first();
  await key.click();
  await page.keyboard.press("Space");
  await expect(key).toHaveValue(" ");
  expect(await playing()).toBe(false);
});

test("the space bar plays after a click on a node, in a diagram or in a dialog", async ({ page }) => {
  await openLesson(page, "locks", "deadlock", 600);
  const actions = {
    client: () => page.locator("#stage [data-client]").first().click(),
    node: async () => {
      await page.locator('#stage [data-node="1"]').click();
      await page.getByRole("menuitem", { name: "Crash", exact: true }).click();
    },
    dialog: async () => {
      await page.getByRole("button", { name: "Help" }).click();
      await expect(page.getByRole("dialog")).toBeVisible();
      await page.keyboard.press("Tab");
      await page.keyboard.press("Escape");
    },
  };
  for (const [name, act] of Object.entries(actions)) {
    await act();
    await page.keyboard.press("Space");
    expect.soft(await page.evaluate(() => window.synod.player.playing), name).toBe(true);
    await page.keyboard.press("Escape");
    await page.evaluate(() => window.synod.player.pause());
  }
});

test("the inspector leaves a node that the user has chosen and crashed", async ({ page }) => {
  await openLesson(page, "raft", "leader-crash", 600);
  await page.locator('#stage [data-node="3"]').click();
  await page.getByRole("menuitem", { name: "Crash", exact: true }).click();
  await expect(page.locator("#headline")).toHaveText("You crashed node 3");
  await page.keyboard.press("PageDown");
  await expect(page.locator("#headline")).toContainText("asks for votes");
  await expect(page.locator("#inspector h2").first()).not.toHaveText("Node 3");
  // A node that is chosen while it is down stays.
  await page.locator('#stage [data-node="3"]').click();
  await page.keyboard.press("Escape");
  await page.keyboard.press("PageDown");
  await expect(page.locator("#headline")).toContainText("votes for");
  await expect(page.locator("#inspector h2").first()).toHaveText("Node 3");
});

test("a jump while playback has stopped at a step shows the headline of the new moment", async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem("synod-pace", "key"));
  await page.goto("./#/raft?counterexample=old_term_commit");
  await page.waitForFunction(
    () =>
      window.synod?.player?.sim &&
      !window.synod.player.playing &&
      window.synod.page.session.director.free.stop !== undefined,
  );
  await page.evaluate(() => window.synod.player.seek(1300));
  await expect(page.locator("#headline")).toContainText("Earlier in this run: a leader lacks");
});

test("the clicker and the arrow keys work after a click in a diagram, a list or the timeline", async ({
  page,
}) => {
  await openWithoutSteps(page, "raft", "leader-crash");
  await seek(page, 400);
  const position = () => page.evaluate(() => window.synod.player.position);
  await page.locator("#faces").getByRole("button", { name: "Timeline" }).click();
  for (const place of ["#spacetime-diagram", "#timeline"]) {
    await page.locator(place).click({ position: { x: 90, y: 12 } });
    await drawn(page);
    const headline = await page.locator("#headline").innerText();
    const before = await position();
    await page.keyboard.press("PageDown");
    await expect.poll(position, place).toBeGreaterThan(before);
    await expect(page.locator("#headline"), place).not.toHaveText(headline);
  }
});
