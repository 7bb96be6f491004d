// The playground's keys, menus and dialogs do what they say. The effects are asked of the simulator.
// The steps of a test share one page, because opening it takes most of the time. laws.test.js has the laws behind them.
import { expect, test } from "@playwright/test";
import { unpackRun } from "../../www/run/links/share.js";
import { button } from "../common/controls.js";
import { chooseMore, chooseOnNode, failOnErrors, openOwn, openRun, seek } from "../common/runs.js";
import { cuts, futureAt, momentAt } from "./page.js";

failOnErrors();

const PROPOSAL = { do: "request", node: 0, op: { propose: "Q" } };
const act = (page, action) => page.evaluate((each) => void window.synod.player.act(each), action);
const fieldsIn = (link) => new URLSearchParams(link.slice(link.indexOf("?")));
const dialogIn = (page) => page.getByRole("dialog");

/** Presses a key, and returns the moment. */
async function press(page, key) {
  await page.keyboard.press(key);
  return momentAt(page);
}

async function reload(page) {
  await page.reload();
  await expect(page.locator("#stage [data-node]").first()).toBeAttached();
}

/** Opens a link in the same tab, after the run has been moved away. */
async function expectLinkGives(page, link, moment) {
  await seek(page, 0);
  await page.goto("./#/six-ways");
  await page.goto(link);
  await expect.poll(() => momentAt(page)).toEqual(moment);
}

test("a ready scenario: its keys, its address, a reload and its short link", async ({ page }) => {
  await openRun(page, "paxos?lesson=one-proposer");
  const second = await press(page, "ArrowDown");

  await test.step("the keys move by steps and events, to the start and to the end", async () => {
    const third = await press(page, "ArrowDown");
    expect(third.position).toBeGreaterThan(second.position);
    expect((await press(page, "ArrowLeft")).position).toBeLessThan(third.position);
    expect(await press(page, "ArrowRight")).toEqual(third);
    expect((await press(page, "Home")).now).toBe(0);
    expect((await press(page, "End")).now).toBeGreaterThanOrEqual(third.now);
    await page.locator('[data-step="3"]').click();
    await button(page, "Back").click();
    expect(await momentAt(page)).toEqual(second);
    await expect(page).toHaveURL(/step=promises$/);
  });

  await test.step("a change survives a reload, and the steps go on where they were left", async () => {
    await chooseOnNode(page, 1, "Crash");
    const changed = await momentAt(page);
    expect(await press(page, "Control+z")).toEqual(second);
    expect(await press(page, "Control+Shift+z")).toEqual(changed);
    await reload(page);
    expect(await momentAt(page)).toEqual(changed);
    await button(page, "Back to the steps").click();
    expect(await momentAt(page)).toEqual(second);
  });

  await test.step("Share has a short link, which gives the same moment", async () => {
    await seek(page, second.now + 1);
    const moment = await momentAt(page);
    await button(page, "Share").click();
    const link = await page.locator("#share-link").inputValue();
    expect(link).toMatch(/lesson=one-proposer&at=/);
    await expectLinkGives(page, link, moment);
  });

  await test.step("after the recap, Next breaks a rule, and V goes to the violation", async () => {
    await page.goto("./#/paxos?lesson=one-proposer&step=recap");
    await page.locator("#transport").getByRole("button", { name: "Break a rule" }).click();
    await expect(page).toHaveURL(/rule=1$/);
    await seek(page, 100);
    await expect(page.locator("#verdict")).toHaveText(/^\s*✕ (?!Later)/);
    await page.keyboard.press("Home");
    await expect(page.locator("#verdict")).toHaveText(/^\s*✕ Later in this run/);
    const { now } = await press(page, "v");
    expect(now).toBe(await page.evaluate(() => window.synod.player.violations[0].at_ms));
  });
});

test("one's own cluster: links, size, rules and options", async ({ page }) => {
  await openOwn(page, "paxos");
  const dialog = dialogIn(page);

  await test.step("the ticks of Links are the simulator's cuts, after each change", async () => {
    const tick = (name) => dialog.getByRole("checkbox", { name, exact: true });
    const check = async (...expected) => {
      expect(await cuts(page)).toEqual(expected);
      for (const ends of ["01", "10", "02", "20"])
        await expect(tick([...ends].join(" → "))).toBeChecked({ checked: expected.includes(ends) });
    };
    await page.keyboard.press("c");
    await tick("0 → 2").check();
    await tick("1 → 0").check();
    await check("02", "10");
    await tick("0 → 2").uncheck();
    await button(dialog, "Cut between 0 and 1").click();
    await check("01", "10");
    await button(dialog, "Heal all links").click();
    await tick("2").check();
    await button(dialog, "Cut 2 from 0 and 1").click();
    await check("02", "12", "20", "21");
    for (const node of [0, 2, 0]) await tick(`node ${node}`).click();
    await expect(tick("node 0")).not.toBeChecked();
    expect(await page.evaluate(() => window.synod.player.clients[0].cut_from)).toEqual([2]);
    await page.keyboard.press("Escape");
    await page.keyboard.press("h");
    expect(await cuts(page)).toEqual([]);
  });

  await test.step("the menus of size and of rules replay the user's actions", async () => {
    await act(page, PROPOSAL);
    const { options, entries } = await futureAt(page);
    await page.locator("#size").click();
    await page.getByRole("menu").getByText("5 nodes").click();
    await expect(page.locator("#size")).toHaveText("5 nodes");
    const { nodes, entries: replayed } = await futureAt(page);
    expect([nodes, replayed.length]).toEqual([5, entries.length]);
    await page.locator("#break").click();
    await dialog.locator(`li:has([href$="half_quorum"]) button`).click();
    await expect(page.locator("#verdict")).toContainText("Deliberate bug");
    expect(await futureAt(page)).toMatchObject({ options: { mutant: "half_quorum" }, entries: replayed });
    await page.locator("#break").click();
    await expect(dialog.getByRole("button", { pressed: true })).toHaveCount(1);
    await dialog.getByRole("button", { name: /^Put the rule back/ }).click();
    expect((await futureAt(page)).options).toEqual(options);
  });

  await test.step("Options says why it refuses a value, and runs with another", async () => {
    await page.keyboard.press("o");
    await page.locator("#option-nodes").fill("0");
    await page.keyboard.press("Enter");
    await expect(dialog.getByRole("alert")).toContainText("found 0");
    await page.locator("#option-nodes").fill("4");
    await page.keyboard.press("Enter");
    await expect(page.locator("#size")).toHaveText("4 nodes");
  });
});

test("one's own cluster: branches and Share", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await openOwn(page, "paxos");
  const dialog = dialogIn(page);
  const crashed = ({ script }) => script.flatMap((entry) => (entry.do === "crash" ? entry.node : []));
  for (const node of [1, 2]) {
    await seek(page, 5 - node);
    await act(page, [{ do: "crash", node }, PROPOSAL]);
    await seek(page, 30);
  }

  await test.step("Side by side opens both futures, and Branches shows and deletes the chosen one", async () => {
    await chooseMore(page, "Branches");
    await button(dialog, "Show them side by side").click();
    await expect(page).toHaveURL(/#\/compare/);
    const runs = await Promise.all(
      ["left", "right"].map((side) => unpackRun(fieldsIn(page.url()).get(side))),
    );
    expect(runs.map(({ scenario }) => crashed(scenario))).toEqual([[1], [2]]);
    await page.goBack();
    await chooseMore(page, "Branches");
    await button(dialog, "Show").click();
    await page.keyboard.press("b");
    await button(dialog, "Delete").click();
    const left = () => page.evaluate(() => window.synod.player.branches.map(({ scenario }) => scenario));
    expect((await left()).map(crashed)).toEqual([[1]]);
    await button(dialog, "Undo").click();
    expect((await left()).map(crashed)).toEqual([[1], [2]]);
    await button(dialog, "Delete").click();
    await page.keyboard.press("Escape");
  });

  await test.step("Share gives a link and a frame of this moment with the typed words", async () => {
    const copy = async (label) => {
      await button(dialog, label).click();
      await expect(button(dialog, label)).toHaveCount(0);
      return page.evaluate(() => navigator.clipboard.readText());
    };
    const words = { title: "Week 3 & 4", note: "Who wins?" };
    await button(page, "Share").click();
    await dialog.getByLabel("Title (optional)").fill(words.title);
    await dialog.getByLabel("Note (optional)").fill(words.note);
    const link = await copy("Copy the link");
    const frame = (await copy("Copy as iframe")).match(/src="(.*?)"/)[1].replaceAll("&amp;", "&");
    expect(frame).toMatch(/#\/embed\?/);
    for (const address of [link, frame])
      expect(Object.fromEntries(fieldsIn(address))).toMatchObject({
        ...words,
        run: fieldsIn(link).get("run"),
      });
    await expectLinkGives(page, link, await momentAt(page));
    await expect(dialog).toContainText(words.note);
    await page.keyboard.press("Escape");
  });

  await test.step("pasted JSON runs, and a switch pauses and resumes its automatic clients", async () => {
    await button(page, "Share").click();
    await button(dialog, "Paste or edit JSON").click();
    await page.locator("#paste").fill('{ "protocol": "paxos", "nodes": 7, "clients": { "count": 2 } }');
    await button(dialog, "Run it").click();
    await expect(page.locator("#stage [data-node]")).toHaveCount(7);
    await seek(page, 1);
    await act(page, { do: "pause", node: 1 });
    for (const isOn of [false, true]) {
      await page.getByLabel("Run the clients").setChecked(isOn);
      const clients = await page.evaluate(() => window.synod.player.clients);
      expect(clients.map(({ is_paused }) => is_paused)).toEqual([!isOn, !isOn]);
    }
  });
});

test("one's own cluster: switches, the list, a form and the inspector", async ({ page }) => {
  await openOwn(page, "raft");

  await test.step("each switch turns on what it names, and Start again gives a new cluster", async () => {
    for (const label of ["Traffic", "Random faults", "Hold all messages"]) {
      await chooseMore(page, label);
      await expect(page.locator("#switches")).toHaveText(`${label} ✕`);
      await page.locator("#switches button").click();
      await expect(page.locator("#switches")).toHaveText("");
    }
    await page.keyboard.press("m");
    await expect(page.locator("#switches")).toContainText("Hold all messages");
    await chooseMore(page, "Start again");
    expect((await futureAt(page)).entries.join()).not.toContain("manual");
  });

  await test.step("a line of the list leads to its step", async () => {
    await button(page, "Write").click();
    const written = await momentAt(page);
    await seek(page, written.now + 50);
    await page
      .locator(".step-list")
      .getByRole("button", { name: /^You .*x = 42/ })
      .click();
    expect(await momentAt(page)).toEqual(written);
  });

  await test.step("the dialog of a request says why it refuses a value, and sends another", async () => {
    await page.locator('#stage [data-client="0"]').first().press("Enter");
    await page.getByRole("menuitem", { name: "Another request…" }).click();
    const value = dialogIn(page).getByLabel("Value");
    await value.fill("9".repeat(30));
    await value.press("Enter");
    await expect(dialogIn(page).getByRole("alert")).toContainText("at most");
    await value.fill("77");
    await value.press("Enter");
    await seek(page, (await momentAt(page)).now + 100);
    await expect(page.locator("#story")).toContainText("x = 77");
  });

  await test.step("time stands still during a menu and a press, and the inspector shows its node", async () => {
    const passes = () =>
      page.evaluate(async () => {
        const { now } = window.synod.player;
        for (let k = 0; k < 3; k++) await new Promise(requestAnimationFrame);
        return window.synod.player.now > now;
      });
    await page.locator('#stage [data-node="2"]').first().press("Enter");
    await page.evaluate(() => window.synod.player.play());
    expect(await passes()).toBe(false);
    await page.getByRole("menuitem", { name: "Inspect" }).click();
    expect(await passes()).toBe(true);
    await expect(page.locator("#inspector")).toHaveText(/^\s*Node 2\b/);
    await page.locator("#stage").hover({ position: { x: 2, y: 2 } });
    await page.mouse.down();
    expect(await passes()).toBe(false);
    await page.mouse.up();
    expect(await passes()).toBe(true);
    await page.locator("#transport .play").click();
  });
});
