// From a change of settings to a link that shows what it costs.
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "@playwright/test";
import { figureRows } from "../../../www/features/compare/figures.js";
import { packRun, unpackRun } from "../../../www/run/links/share.js";
import { barriersIn } from "../../common/barriers.js";
import { chooseMore, failOnErrors, openOwn } from "../../common/runs.js";
import { findProgram } from "../../relay/program.js";

failOnErrors();

test.beforeAll(async () => {
  test.setTimeout(0);
  await findProgram();
});

const button = (page, name) => page.getByRole("button", { name, exact: true });
const setups = (page) => page.locator(".comparison-pair header b");
const seek = (page, ms) => page.evaluate((to) => window.synod.page.session.pauseAt(to), ms);
const times = (page) => page.evaluate(() => window.synod.compare.pair.players.map(({ now }) => now));

async function chooseSize(page, name) {
  await page.locator("#size").click();
  await page.getByRole("menu").getByText(name, { exact: true }).click();
}

async function changeOptions(page, change) {
  await chooseMore(page, "Options");
  await change(page.getByRole("dialog"));
  await button(page, "Run with these options").click();
}

/** Opens the comparison, and checks its table against the CLI. Returns the link's scenarios, and their figures. */
async function compare(page) {
  await button(page, "Compare before and after").click();
  // Any further rows say what has gone wrong.
  const rows = page.locator(".comparison-figures tbody tr:nth-child(-n + 4)");
  await expect(rows).toHaveCount(4);
  const fields = new URLSearchParams(page.url().split("?")[1]);
  const runs = await Promise.all(["left", "right"].map((side) => unpackRun(fields.get(side))));
  const scenarios = runs.map(({ scenario }) => scenario);
  expect(scenarios[0].until_ms).toBe(scenarios[1].until_ms);
  const [program, file] = [await findProgram(), test.info().outputPath("run.json")];
  const figures = scenarios.map((scenario) => {
    writeFileSync(file, JSON.stringify(scenario));
    const stdout = execFileSync(program, ["run", "--json", file], { encoding: "utf8", maxBuffer: 2 ** 28 });
    return JSON.parse(stdout).availability;
  });
  const cells = await rows.evaluateAll((all) => all.map((row) => [...row.cells].map((it) => it.innerText)));
  expect(cells.map((row) => row.map((words) => words.replace(/\s/g, " ")))).toEqual(figureRows(figures));
  return { scenarios, figures };
}

test("the partial partition with and without pre-vote and check quorum", async ({ page }) => {
  await page.goto("./#/raft?lesson=partial-partition&step=recap");
  await changeOptions(page, async (dialog) => {
    await dialog.getByLabel("Pre-vote").check();
    await dialog.getByLabel("Check quorum").check();
  });
  expect(await page.evaluate(() => window.synod.player.remainingScript.isOn), "Run the script").toBe(true);
  const { figures } = await compare(page);
  await expect(setups(page)).toHaveText([
    /Pre-vote: off.*Check quorum: off/,
    /Pre-vote: on.*Check quorum: on/,
  ]);
  expect(figures.map(({ answered }) => answered)).toEqual([43, 71]);
  expect(await barriersIn(page)).toEqual([]);

  const dot = page.locator(".comparison-chart circle", { hasText: /took 398\sms/ });
  const at_ms = (parseFloat(await dot.getAttribute("cx")) * 3500) / 100;
  await dot.click({ force: true });
  for (const now of await times(page)) expect(now).toBeCloseTo(at_ms, 2);
  const there = await times(page);
  await page.reload();
  await expect(page.locator(".comparison-figures")).toBeVisible();
  expect(await times(page)).toEqual(there);
});

test("“Try the fix” ends a scenario, and its recap offers no other rule", async ({ page }) => {
  await page.goto("./#/raft?lesson=partial-partition&step=recap");
  await expect(button(page, "Next scenario")).toBeVisible();
  await expect(button(page, "Break a rule")).toHaveCount(0);
  await page.getByRole("button", { name: "Try the fix" }).click();
  await expect(setups(page)).toHaveText(["Pre-vote: off", "Pre-vote: on"]);
  await expect(page.getByRole("columnheader")).toHaveText([/^In 3.5/, "Before", "After"]);
  const cells = page.getByRole("row", { name: /^Requests answered/ }).getByRole("cell");
  await expect(cells).toHaveText(["43", "71"]);
  // The last request of the healthy run is only on its way.
  await expect(page.locator(".comparison-chart").last().locator(".unanswered")).toHaveCount(0);
});

test("on a phone, the menu has the tools that would take a further row", async ({ page }) => {
  await page.goto("./#/raft?lesson=partial-partition&step=recap");
  await page.getByRole("button", { name: "Try the fix" }).click();
  await expect(button(page, "Copy the link")).toBeVisible();
  await page.setViewportSize({ width: 390, height: 844 });
  expect((await page.locator(".comparison-tools").boundingBox()).height).toBeLessThan(50);
  await button(page, "More").click();
  await expect(page.getByRole("menuitem", { name: "Copy the link" })).toBeVisible();
});

test("the table names the violation that a fix prevents", async ({ page }) => {
  await page.goto("./#/raft?lesson=stale-read&step=recap");
  await page.getByRole("button", { name: "Try the fix" }).click();
  const cells = page.getByRole("row", { name: /^First violation/ }).getByRole("cell");
  await expect(cells).toHaveText(["linearizability", "none"]);
});

test("five nodes in two and in three sites, when one site fails", async ({ page }) => {
  await openOwn(page, "raft");
  await chooseSize(page, "5 nodes");
  await chooseSize(page, "Two sites");
  await chooseMore(page, "Traffic");
  await seek(page, 1500);
  await button(page, "Site East").click();
  await page.getByRole("menuitem", { name: /^Crash/ }).click();
  await seek(page, 5000);
  await chooseSize(page, "Three sites");
  const { scenarios, figures } = await compare(page);
  await expect(setups(page)).toHaveText([/^Sites: 2 \(3 \+ 2 nodes/, /^Sites: 3 \(2 \+ 2 \+ 1 nodes/]);
  const crashes = scenarios.map(({ script }) => script.filter((entry) => entry.do === "crash"));
  expect(crashes.map((all) => all.map(({ at_ms }) => at_ms))).toEqual([
    Array(3).fill(1500),
    Array(2).fill(1500),
  ]);
  expect(figures.map(({ outage }) => outage.length_ms > 3000)).toEqual([true, false]);
});

test("the store with W = 1 and W = 3 across sites, with traffic to the end of both", async ({ page }) => {
  await openOwn(page, "kv");
  await chooseSize(page, "Three sites");
  const setW = (w) => changeOptions(page, (dialog) => dialog.locator("#option-w").fill(w));
  await setW("1");
  await chooseMore(page, "Traffic");
  await setW("3");
  // The first run has planned its traffic for only 24 s.
  await seek(page, 30_000);
  const { scenarios, figures } = await compare(page);
  const [left, right] = scenarios.map(({ script }) => script.filter(({ at_ms }) => at_ms < 30_000));
  expect(left).toEqual(right);
  expect(figures[0].latency_ms.p90).toBeLessThan(figures[1].latency_ms.p90);
});

test("traffic and faults that come after the change are in both runs", async ({ page }) => {
  await openOwn(page, "raft");
  await chooseSize(page, "5 nodes");
  await chooseSize(page, "Two sites");
  await chooseSize(page, "Three sites");
  await button(page, "Compare before and after").click();
  await expect(page.locator(".comparison-figures")).toContainText("No client has asked anything");
  await page.goBack();
  await chooseMore(page, "Traffic");
  await seek(page, 1500);
  await button(page, "Site East").click();
  await page.getByRole("menuitem", { name: /^Crash/ }).click();
  await seek(page, 5000);
  const { scenarios, figures } = await compare(page);
  await expect(setups(page)).toHaveText([/^Sites: 2 [^;]*$/, /^Sites: 3 [^;]*$/]);
  const [left, right] = scenarios.map(({ script }) => script.filter((entry) => entry.do === "request"));
  expect(left).toEqual(right);
  await expect(page.locator(".comparison-chart .deed")).toHaveText(Array(2).fill("crashed the site East"));
  expect(figures.map(({ outage }) => outage.length_ms > 3000)).toEqual([true, false]);
});

test("a saved cluster with traffic and a partition has a verdict on all that was seen", async ({ page }) => {
  await openOwn(page, "raft");
  await chooseSize(page, "Three sites");
  await chooseMore(page, "Traffic");
  await seek(page, 500);
  await button(page, "Site East").click();
  await page.getByRole("menuitem", { name: /^Cut/ }).click();
  await seek(page, 12_000);
  await button(page, "Share").click();
  const saved = page.waitForEvent("download");
  await button(page, "Save as a file").click();
  const file = await (await saved).path();
  expect(JSON.parse(readFileSync(file)).until_ms).toBe(12_000);
  const report = execFileSync(await findProgram(), ["run", "--json", file], { maxBuffer: 2 ** 28 });
  expect(JSON.parse(report)).toMatchObject({ verdict: "ok", notes: [] });
  await expect(page.locator("#verdict")).not.toContainText("on this run");
});

test("runs that part after a minute are compared there", async ({ page }) => {
  const scenario = { protocol: "paxos", nodes: 3, options: { mode: "single" }, until_ms: 100_000 };
  const [left, right] = await Promise.all(
    [[], [{ at_ms: 90_000, do: "crash", node: 1 }]].map((script) =>
      packRun({ scenario: { ...scenario, script }, position: 0, now_ms: 0 }),
    ),
  );
  await page.goto(`./#/compare?left=${left}&right=${right}&at=90001`);
  await expect(page.locator("#compare .differences [data-part='node 1']")).toHaveCount(2);
  expect(await page.evaluate(() => window.synod.compare.pair.parting.at_ms)).toBe(90_000);
});
