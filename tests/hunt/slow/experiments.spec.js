// The experiments, as a reader uses them: a setting is changed, the table is read, a point's run is opened.

import { expect, test } from "@playwright/test";
import { readFileSync } from "node:fs";
import { rounded } from "../../../www/extras/experiments/csv.js";
import { playSpot } from "../../../www/extras/experiments/play.js";
import { rules } from "../../../www/extras/experiments/questions/rules.js";
import { initialSettings } from "../../../www/extras/experiments/settings.js";
import { started } from "../../common/modules.js";
import { barriersIn } from "../../common/barriers.js";
import { failOnErrors, openDetails, seek } from "../../common/runs.js";

failOnErrors();

/** The runs of a chart take what they take on a busy machine. */
const PLAYED_MS = 240_000;

/**
 * Opens a question, and waits until all its runs are played.
 * @param {import("@playwright/test").Page} page
 * @param {string} fields
 */
async function openQuestion(page, fields) {
  test.setTimeout(2 * PLAYED_MS);
  await page.goto(`./#/experiments?${fields}`);
  await allPlayed(page);
}

const allPlayed = (/** @type {import("@playwright/test").Page} */ page) =>
  expect(page.locator("#experiment-progress")).toHaveText(/^\d+ runs$/, { timeout: PLAYED_MS });

test("a setting is changed, the table is read, and a number opens its run", async ({ page }) => {
  await openQuestion(page, "question=rules");
  await expect(page).toHaveTitle("What can a CRDT not express? – Synod");
  const table = page.getByRole("region", { name: "The chart as a table" });
  const row = table
    .getByRole("row")
    .filter({ has: page.getByRole("rowheader", { name: "40", exact: true }) });
  await expect(row.getByRole("cell").nth(1)).toHaveText("5");
  await page.getByLabel("Limit").selectOption("name");
  await expect(page).toHaveURL(/question=rules&rule=name/);
  await allPlayed(page);
  await expect(row.getByRole("cell").nth(1)).toHaveText("1");
  const granted = Number(await row.getByRole("cell").first().textContent());
  expect(granted).toBeGreaterThan(1);
  await expect(page.locator("#experiment-findings")).toContainText(`${granted} people own the user name`);
  await expect(page.locator("#experiment-answer")).toContainText(
    `it grants ${granted} of 40 requests, and Raft grants 1.`,
  );
  await expect(page.getByRole("link", { name: "Watch a run" })).toHaveAttribute(
    "href",
    await row.getByRole("link").first().getAttribute("href"),
  );
  await row.getByRole("link").first().click();
  await expect(page).toHaveURL(/#\/crdt\?run=/);
  // It is that very run: as many requests were granted.
  await page.waitForFunction(() => window.synod.simulation?.scenario().protocol === "crdt");
  const done = await page.evaluate(() => {
    const { player, simulation } = window.synod;
    player.pause();
    player.seek(Number(player.scenario.until_ms));
    return simulation.report().history.filter((/** @type {any} */ { result }) => result === "done").length;
  });
  expect(done).toBe(granted);
  await openDetails(page, "Tables");
  await expect(page.getByRole("region", { name: "The copy of each node" })).toContainText(
    `and ${granted - 3} more`,
  );
  // A reader who comes back finds the chart as it was.
  await page.goBack();
  await expect(page.locator("#experiment-progress")).toHaveText(/^\d+ runs$/);
});

test("a chart has no barriers, and each point is a link to its run", async ({ page }) => {
  await openQuestion(page, "question=rules");
  expect(await barriersIn(page)).toEqual([]);
  const point = page.locator("#experiment-chart svg a").last();
  expect(await point.getAttribute("href")).toMatch(/^#\/(crdt|raft)\?run=/);
  await point.click();
  await expect(page).toHaveURL(/#\/(crdt|raft)\?run=/);
});

for (const question of ["rules", "clocks"])
  test(`a class can read the answer and the chart of “${question}” at 1280×720`, async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 720 });
    await openQuestion(page, `question=${question}`);
    for (const part of ["#experiment-answer", "#experiment-chart"])
      await expect(page.locator(part)).toBeInViewport({ ratio: 1 });
    const labels = await page.evaluate(() =>
      [...document.querySelectorAll("#experiment-chart text")].map((text) => ({
        words: text.textContent,
        size: parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a,
        ...text.getBoundingClientRect().toJSON(),
      })),
    );
    expect(Math.min(...labels.map(({ size }) => size))).toBeCloseTo(20, 1);
    const overlap = (a, b) =>
      a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    expect(labels.filter((a) => labels.some((b) => overlap(a, b))).map(({ words }) => words)).toEqual([]);
  });

test("the user chooses another measure, and the link keeps it", async ({ page }) => {
  await openQuestion(page, "question=free&vary=latency");
  await expect(page.locator("#experiment-answer")).toContainText("The median latency goes from");
  await page.getByLabel("Show", { exact: true }).selectOption("Responses per second");
  await expect(page).toHaveURL(/show=answers/);
  await expect(page.locator("#experiment-chart")).toContainText("Responses per second");
  await expect(page.locator("#experiment-answer")).toContainText(
    "The number of responses per second goes from",
  );
});

test("a click on equal points offers the run of each", async ({ page }) => {
  await openQuestion(page, "question=rules");
  await page.getByLabel("Raft: 5 (Requests: 5)").click();
  await page.getByRole("menuitem", { name: "CRDT: 5 (Requests: 5)" }).click();
  await expect(page).toHaveURL(/#\/crdt\?run=/);
});

test("a setting outside its limits names the limit, and the chart stays", async ({ page }) => {
  await openQuestion(page, "question=rules");
  const field = page.getByLabel("Time between requests");
  await field.fill("900");
  await field.press("Enter");
  await expect(page.getByRole("alert").filter({ hasText: "from 0 to 200 ms" })).toBeVisible();
  await expect(page.locator("#experiment-progress")).toHaveText(/^\d+ runs$/);
  await page.goto("./#/experiments?question=rules&pause=-1");
  await expect(page.locator("#notices")).toContainText("from 0 to 200 ms");
  await expect(field).toHaveValue("0");
});

test("a run that cannot be played leaves a gap that says why", async ({ page }) => {
  await openQuestion(page, "question=free&vary=heartbeat");
  const table = page.getByRole("region", { name: "The chart as a table" });
  await expect(table.getByRole("cell", { name: "none" })).toHaveAttribute(
    "title",
    /heartbeat interval of 200/,
  );
  await expect(table.getByRole("link")).toHaveCount(5);
  await expect(page.locator("#experiment-chart svg")).toContainText("×");
});

test("a logarithmic axis has no tick above its chart", async ({ page }) => {
  await openQuestion(page, "question=locks&latency=20");
  const chart = page.locator("#experiment-chart svg");
  const ticks = async () =>
    (await chart.locator("text").allTextContents()).filter((text) => /^[\d,]+$/.test(text));
  await expect.poll(ticks).toContain("1,000");
  expect(await ticks()).not.toContain("2,000");
});

test("a chart is saved as SVG, and its runs as CSV", async ({ page }) => {
  await page.emulateMedia({ colorScheme: "dark" });
  await page.setViewportSize({ width: 390, height: 844 });
  await openQuestion(page, "question=rules");
  const saved = async (/** @type {string} */ name) => {
    const coming = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save" }).click();
    await page.getByRole("menuitem", { name }).click();
    return readFileSync(await (await coming).path(), "utf8");
  };
  const svg = await saved("Chart as SVG");
  expect(svg).toMatch(/^<svg/);
  // Also from a dark telephone, the file has dark ink on white and names its lines.
  for (const part of ['fill="white"', 'color="#1d2230"', ">Raft</text>"]) expect(svg).toContain(part);
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
  expect(svg).not.toContain("var(--");
  const [head, ...runs] = (await saved("Runs as CSV")).trim().split("\r\n");
  expect(head).toBe(
    "series,requests,seed,requests granted,grants that break the limit,median latency (ms),slowest response (ms),error,limit,time between requests (ms),network",
  );
  expect(runs).toHaveLength(2 * 8 * 3);
  // Node comes to the same numbers.
  const modules = { CRDT: await started("crdt"), Raft: await started("raft") };
  const settings = initialSettings(rules.controls);
  for (const run of runs) {
    const [name, x, seed, ...cells] = run.split(",");
    const { Simulation } = modules[/** @type {"CRDT" | "Raft"} */ (name)];
    const spot = { series: name.toLowerCase(), x: Number(x), seed: Number(seed) };
    const figures = playSpot((scenario) => new Simulation(scenario), rules, settings, spot);
    expect(cells).toEqual(
      [
        ...[figures.granted, figures.excess, figures.latency, figures.slowest].map(rounded),
        "",
        "a balance never goes below zero",
        0,
        "works",
      ].map(String),
    );
  }
});

for (const question of ["faults", "rules"])
  test(`the saved chart of “${question}” has room for a wide font`, async ({ page }) => {
    await openQuestion(page, `question=${question}`);
    const coming = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save" }).click();
    await page.getByRole("menuitem", { name: "Chart as SVG" }).click();
    const svg = readFileSync(await (await coming).path(), "utf8");
    await page.goto("about:blank");
    await page.setContent(svg.replace("font-family: sans-serif", "font-family: DejaVu Sans"));
    const cut = await page.evaluate(() => {
      const boxes = [...document.querySelectorAll("svg, rect")].map((it) => it.getBoundingClientRect());
      const isCut = (text) => {
        const { left, right, top, bottom } = text.getBoundingClientRect();
        const [x, y] = [(left + right) / 2, (top + bottom) / 2];
        const around = boxes.filter((it) => it.left < x && x < it.right && it.top < y && y < it.bottom);
        return around.some((it) => left < it.left || right > it.right);
      };
      return [...document.querySelectorAll("text")].filter(isCut).map((it) => it.textContent);
    });
    expect(cut).toEqual([]);
  });

test("a page that nobody sees begins no further run", async ({ page }) => {
  test.setTimeout(2 * PLAYED_MS);
  await page.goto("./#/experiments?question=scaling");
  await expect(page.locator("#experiment-chart svg a").first()).toBeVisible({ timeout: PLAYED_MS });
  const left = await page.evaluate(async () => {
    Object.defineProperty(document, "hidden", { value: true, configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
    const { pool } = window.synod.experiments;
    // Those under way come to their end.
    while (pool.slots.some((/** @type {any} */ { busy }) => busy)) await new Promise(requestAnimationFrame);
    return pool.waiting.length;
  });
  expect(left).toBeGreaterThan(0);
  await page.evaluate(() => {
    Object.defineProperty(document, "hidden", { value: false, configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
  });
  await page.waitForFunction((before) => window.synod.experiments.pool.waiting.length < before, left);
});

test("each question has its page, from the list", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 400 });
  await page.goto("./#/experiments");
  await expect(page.getByRole("listitem").getByRole("link")).toHaveCount(7);
  await expect(page.locator(".experiment-list .sketch:has(path, rect)")).toHaveCount(7);
  await page.getByRole("link", { name: /How does consensus scale/ }).click();
  await expect(page.locator("#experiment-question")).toHaveText("How does consensus scale?");
  // The list was scrolled down to the link.
  await expect(page.locator("#experiment-question")).toBeInViewport();
});

test("a red cell of forgery opens a run that marks its forger", async ({ page }) => {
  await page.goto("./#/experiments?question=faults&fault=forgery");
  const row = page.getByRole("row").filter({ has: page.getByRole("rowheader", { name: "1", exact: true }) });
  await row.getByRole("cell").nth(1).getByRole("link", { name: "✗ unsafe" }).click({ timeout: PLAYED_MS });
  await page.waitForFunction(() => window.synod.simulation?.scenario().protocol === "raft");
  const forgers = page.locator("#stage .art").getByText(/^Forger/);
  await seek(page, 600);
  await expect(forgers).toHaveCount(1);
  await expect(page.locator("#stage [data-node='1']")).toHaveAccessibleName(/^Node 1, .*forges messages$/);
  await expect(page.locator("#watch")).toContainText("Node 1 also sends each of its messages in the names");
  await seek(page, 50);
  await expect(forgers).toHaveCount(0);
});

test("the setting for clients in a partition is offered only with a partition", async ({ page }) => {
  await page.goto("./#/experiments?question=consistency&clients=all");
  const clients = page.getByLabel("Clients in a partition");
  await expect(clients).toHaveValue("all");
  await page.getByLabel("Vary").selectOption("latency");
  await expect(clients).toHaveCount(0);
});
