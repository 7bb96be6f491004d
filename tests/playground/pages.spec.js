// The core's other pages: the table, the comparison, the frame and the lab. Each is held against a source that
// it does not read itself: the table's data, the playground at the same address, or a plain string.
import { expect, test } from "@playwright/test";
import { readFileSync } from "node:fs";
import { SYSTEMS } from "../../www/run/catalog/titles.js";
import { parseRoute } from "../../www/run/links/route.js";
import { packRun } from "../../www/run/links/share.js";
import { button } from "../common/controls.js";
import { lessonsOf } from "../common/lessons.js";
import { failOnErrors } from "../common/runs.js";
import { momentAt } from "./page.js";

failOnErrors();

const LESSON = "lesson=one-proposer";
const content = (name) => JSON.parse(readFileSync(`www/content/${name}.json`));

/** Goes to a route. The page has opened it when its picture shows another moment than before. */
async function go(page, route, holder) {
  const moment = () => momentAt(page, holder).catch(() => null);
  const before = await moment();
  await page.goto(`./#/${route}`);
  await expect.poll(async () => (await moment()) ?? before).not.toEqual(before);
}

/** The moment and the headline that the playground shows at a route. */
async function seenInPlayground(page, route) {
  await go(page, route);
  return { moment: await momentAt(page), headline: await page.locator("#headline").textContent() };
}

async function choose(page, menu, label) {
  await menu.click();
  await page.getByRole("menu").getByText(label).click();
}

test("table: each cell has its result and leads to its run, and each link to its place", async ({ page }) => {
  const [{ situations }, { cells, messages }] = [content("six-ways/table"), content("six-ways/results")];
  const cellsIn = (locator) =>
    locator
      .locator("td")
      .evaluateAll((all) =>
        all.map((cell) => [
          cell.querySelector("b").textContent.trim(),
          cell.querySelector("a.ways-run")?.hash,
        ]),
      );
  const [whole, narrow] = [0, 1].map((k) => page.locator(".ways table").nth(k));
  for (const { name, title, cells: written } of situations.toReversed()) {
    await page.goto(`./#/six-ways?situation=${name}`);
    await expect(page.locator(".ways [aria-pressed=true]")).toHaveText(title);
    const expected = SYSTEMS.map((system) => {
      const { outcome, until_ms } = { ...written[system], ...cells[name][system] };
      return [outcome, until_ms && `#/${system}?situation=${name}`];
    });
    const row = whole.locator("tr", { has: page.locator(`[data-place="${name}"]`) });
    expect([await cellsIn(row), await cellsIn(narrow)]).toEqual([expected, expected]);
  }
  await page.locator(".ways button", { hasText: /^\s*The price/ }).dispatchEvent("click");
  const prices = await narrow.locator("td small:first-of-type").allTextContents();
  expect(prices.map((text) => parseInt(text))).toEqual(SYSTEMS.map((system) => messages[system]));

  const links = await page
    .locator(".ways a")
    .evaluateAll((all) => all.map((a) => [a.hash, a.textContent.trim()]));
  const routes = [...new Map(links)].map(([hash, words]) => ({ ...parseRoute(hash), hash, words }));
  const places = routes.filter((route) => route.page === "six-ways");
  const lessons = routes.filter((route) => SYSTEMS.includes(route.page) && route.lesson);
  expect(Math.min(places.length - SYSTEMS.length + 1, lessons.length)).toBeGreaterThan(0);
  for (const { page: system, lesson } of lessons)
    expect(lessonsOf(system).map(({ name }) => name)).toContain(lesson);
  for (const { hash, words } of places) {
    await page.goto(`./${hash}`);
    await expect(page.locator("[data-place]:focus > :first-child")).toContainText(words);
  }
  await expect(page.locator(".notice")).toHaveCount(0);
  for (const field of ["situation", "system"]) {
    await page.goto(`./#/six-ways?${field}=${field}s`);
    await expect(page.locator("#notices")).toContainText(`no ${field} “${field}s”`);
  }
});

test("frame: it shows what the playground shows at the same address, and leads back there", async ({
  page,
}) => {
  const [frame, SCENE] = [page.locator("#embed"), ".embed.scene"];
  const seen = {};
  for (const place of ["at=25", "rule=1&step=2", "step=3", "step=2"])
    seen[place] = await seenInPlayground(page, `paxos?${LESSON}&${place}`);
  const check = async (place) => {
    await expect(frame.locator(".scene-headline")).toHaveText(seen[place].headline);
    expect(await momentAt(page, SCENE), place).toEqual(seen[place].moment);
  };
  const openWhole = () =>
    page.evaluate(
      () =>
        new Promise((done) => {
          window.open = (href) => done(href.slice(href.indexOf("#/") + 2));
          document.querySelector("#embed .scene-more").click();
        }),
    );
  for (const place of ["at=25", "rule=1&step=2", "step=2"]) {
    await go(page, `embed?protocol=paxos&${LESSON}&${place}&title=Week&note=Look`, SCENE);
    await check(place);
  }
  await expect(page.locator(".top")).toBeHidden();
  await expect(frame).toContainText(/Week\s*Look/);
  await frame.locator(".next").click();
  await check("step=3");
  expect(await openWhole()).toBe(`paxos?${LESSON}&step=propose`);
  await button(frame, "Back").click();
  await check("step=2");

  await frame.locator('[data-node="1"]').click();
  await page.getByRole("menuitem", { name: "Crash" }).click();
  await expect(frame.locator('[data-node="1"]')).toHaveClass(/is-crashed/);
  await expect.poll(async () => (await momentAt(page, SCENE)).now).toBeGreaterThan(seen["step=2"].moment.now);
  const [changed, moment] = [await openWhole(), await momentAt(page, SCENE)];
  expect((await seenInPlayground(page, changed)).moment, "The link has the reader's fault").toEqual(moment);
  await go(page, `embed?protocol=paxos&${LESSON}&view=time`, SCENE);
  expect(await openWhole()).toMatch(/view=time/);
  await go(page, changed.replace("paxos", "embed"), SCENE);
  expect(await momentAt(page, SCENE), "A frame opens a whole run").toEqual(moment);
  await page.goto("./#/embed?protocol=paxos&lesson=none");
  await expect(page.getByText("no scenario “none”")).toBeVisible();
});

const SIDES = [0, 1].map((side) => `.compare.sides[${side}].scene`);
const momentsOf = (page) => Promise.all(SIDES.map((side) => momentAt(page, side)));
const setTime = (page, ms) => page.getByLabel("Time of both runs").fill(String(ms));

test("comparison: both runs keep one clock, each is the playground's run, and the address follows", async ({
  page,
}) => {
  const { name, rules } = lessonsOf("paxos").find(({ rules }) => rules.length > 1);
  const optionsOf = (holder) => page.evaluate(`window.synod${holder}.player.scenario.options`);
  for (let rule = 1; rule <= rules.length; rule++) {
    const fields = `lesson=${name}&rule=${rule}&at=45`;
    await page.goto(`./#/paxos?${fields}`);
    await page.waitForFunction(
      (k) => window.synod.page?.session.director.rule === k && window.synod.player.now === 45,
      rule - 1,
    );
    const expected = [await optionsOf(""), await momentAt(page)];
    await page.goto(`./#/compare?protocol=paxos&${fields}`);
    await expect(async () =>
      expect([await optionsOf(SIDES[1]), await momentAt(page, SIDES[1])]).toEqual(expected),
    ).toPass();
    expect(await optionsOf(SIDES[0])).not.toEqual(expected[0]);
  }

  await page.goto(`./#/compare?protocol=paxos&${LESSON}&rule=1`);
  const count = page.locator(".comparison-count");
  await page.waitForFunction(() => window.synod.compare.pair?.directors[0].lesson?.name === "one-proposer");
  const seen = [];
  for (const k of [2, 3]) {
    await page.locator(".comparison .next").click();
    await expect(count).toContainText(`${k} of`);
    seen.push(await momentsOf(page));
    expect(seen.at(-1)[0].now).toBe(seen.at(-1)[1].now);
  }
  await button(page, "Back").click();
  expect(await momentsOf(page), "Back retraces Next").toEqual(seen[0]);
  const address = page.url();
  await setTime(page, 45);
  await expect(page).toHaveURL(/at=45$/);
  await page.goto(address);
  await expect.poll(() => momentsOf(page), "The address names the step").toEqual(seen[0]);
  await page.goto(`./#/compare?protocol=paxos&lesson=${name}&rule=9`);
  await expect(page.getByText("no rule “9”")).toBeVisible();
});

test("comparison: the marks and the details name what differs, and only that", async ({ page }) => {
  const write = (at_ms, value) => ({ at_ms, do: "request", client: 0, node: 0, op: { put: ["x", value] } });
  const runOf = (value, ...more) => {
    const script = [{ at_ms: 0, do: "timeout", node: 0, timer: "election" }, write(50, value), ...more];
    const network = { latency_ms: [10, 10] };
    const scenario = { protocol: "raft", nodes: 3, network, clients: { count: 0 }, until_ms: 1, script };
    return packRun({ scenario, position: 0, now_ms: 0 });
  };
  const [left, right] = [await runOf(1), await runOf(2, { at_ms: 150, do: "crash", node: 2 }, write(160, 3))];
  await page.goto(`./#/compare?left=${left}&right=${right}&view=logs&at=49`);
  const marks = page.locator(".comparison-pair > section").first().locator(".differences [data-part]");
  const marked = () => marks.evaluateAll((all) => all.map(({ dataset }) => dataset.part).sort());
  const logs = [0, 1, 2].map((id) => `node ${id} log`);
  // At 61 ms, only the leader has the value.
  for (const [ms, parts] of [
    [61, logs.slice(0, 1)],
    [49, []],
    [140, logs],
    [151, [...logs, "node 2"].sort()],
  ]) {
    await setTime(page, ms);
    await expect.poll(marked, `At ${ms} ms`).toEqual(parts);
  }
  await choose(page, button(page, "More"), /^Differences/);
  const details = page.getByRole("dialog");
  await expect(details).toContainText(
    /diverged at 50.0\sms.*first run:[^.]*put x 1.*second run:[^.]*put x 2/s,
  );
  await expect(details.locator("tbody").first()).toHaveText(/^\s*Node 2\s*follower[^N]*crashed\s*$/);
  await page.keyboard.press("Escape");
  await setTime(page, 171);
  await expect.poll(marked, "Its card has the same words, but its log is longer").toContain("node 0");

  const times = async () => (await momentsOf(page)).map(({ now }) => now);
  const expectMoved = async () => {
    const [first, second] = await times();
    expect([first > 50, second]).toEqual([true, first]);
  };
  await choose(page, button(page, "More"), /first difference/);
  expect(await times()).toEqual([50, 50]);
  await page.locator(".comparison .next").click();
  await expectMoved();
  await button(page, "Back").click();
  expect(await times()).toEqual([50, 50]);
  await button(page, "Play").click();
  await expect.poll(async () => (await times())[0]).toBeGreaterThan(50);
  await button(page, "Pause").click();
  await expectMoved();
});

test("lab: each algorithm tears the words that it is known to tear, and replicas agree after any delivery", async ({
  page,
}) => {
  await page.goto("./#/lab");
  const [a, b] = ["A", "B"].map((site) => page.getByLabel(`Replica ${site}`));
  const expectTexts = (...texts) => Promise.all([a, b].map((each, k) => expect(each).toHaveValue(texts[k])));
  // Whether two words stay whole if they are typed forwards, and backwards.
  const known = { Logoot: [false, false], LSEQ: [false, false], RGA: [true, false], FugueMax: [true, true] };
  await choose(page, page.locator("#lab-algorithm"), /^RGA/);
  for (const [k, example] of [/^Two.*same place/, /^Two.*backwards/].entries()) {
    await choose(page, page.locator("#lab-example"), example);
    await expect(page.locator("#lab h1")).toContainText(known.RGA[k] ? "whole" : "mixes");
    for (const [algorithm, keeps] of Object.entries(known)) {
      const row = await page.locator(".lab-table tr", { hasText: algorithm }).textContent();
      expect([/Hello/.test(row) && /World/.test(row), /whole/.test(row)], row).toEqual([keeps[k], keeps[k]]);
      if (algorithm === "RGA") expect(row).toContain(await b.inputValue());
    }
  }
  await choose(page, page.locator("#lab-example"), /^Start empty$/);
  await a.fill("a🙂 b");
  await page.getByLabel("Network on").uncheck();
  await a.fill("a🙂 new b");
  await b.fill("🙂 b");
  await page.getByRole("button", { name: /^B to A/ }).click();
  await expectTexts("🙂 new b", "🙂 b");
  await page.getByRole("button", { name: /^Deliver all twice/ }).click();
  await expectTexts("🙂 new b", "🙂 new b");
  await b.fill("end");
  await page.getByLabel("Network on").check();
  await expectTexts("end", "end");
});
