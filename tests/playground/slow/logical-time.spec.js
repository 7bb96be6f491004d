// Logical clocks in the timelines of the playground, a frame, the course, a recording and its report.
import { expect, test } from "@playwright/test";
import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { failOnErrors } from "../../common/runs.js";
import { sample } from "../../harness/recordings.js";

failOnErrors();

const verdictIn = (host) => host.locator(".spacetime-order");

async function pressIn(diagram, ...keys) {
  await diagram.getByRole("application").focus();
  for (const key of keys) await diagram.page().keyboard.press(key);
}

/** The place of an event in the course's run, which lasts 74 ms. */
async function placeOf(figure, node, ms) {
  const { width, height } = await figure.getByRole("application").boundingBox();
  const left = width < 500 ? 46 : 72;
  return { x: left + ((width - left) * (ms / 74 + 0.07)) / 1.14, y: 26 + ((height - 26) * (node + 0.5)) / 3 };
}

test("the keys choose two events in the playground, and clocks are computed only while they are on", async ({
  page,
}) => {
  await page.goto("./#/raft?lesson=leader-crash&view=time&step=4");
  const diagram = page.locator("#spacetime-diagram");
  await expect(diagram.getByLabel("Logical time")).toHaveValue("");
  await page.evaluate(() => {
    const prototype = Object.getPrototypeOf(window.synod.player.simulation);
    const { stamps } = prototype;
    window.asked = 0;
    prototype.stamps = function (...values) {
      window.asked++;
      return stamps.apply(this, values);
    };
  });
  await pressIn(diagram, "ArrowLeft");
  await expect(diagram.locator(".tip")).toBeVisible();
  expect(await page.evaluate(() => window.asked)).toBe(0);

  await diagram.getByLabel("Logical time").selectOption("vector");
  await expect(diagram.locator(".tip")).toContainText(/Vector \(\d+(, \d+){7}\)/);
  await pressIn(diagram, "Enter", "Home", "Enter");
  await expect(verdictIn(diagram)).toContainText("B happened before A. B comes earlier at node");
  await pressIn(diagram, "Escape");
  await expect(verdictIn(diagram)).toContainText("Choose two events");
  await diagram.getByLabel("Logical time").selectOption("");
  await expect(verdictIn(diagram)).toBeEmpty();
});

for (const [way, use] of [
  ["click", {}],
  ["tap", { hasTouch: true, viewport: { width: 390, height: 844 } }],
])
  test.describe(() => {
    test.use(use);
    test(`the course asks before it compares, and then a ${way} chooses events`, async ({ page }) => {
      await page.goto("./#/learn?chapter=always-open&step=happened-before");
      const figure = page.locator("[data-step=happened-before] .figure");
      const choose = async (node, ms) =>
        figure.getByRole("application")[way]({ position: await placeOf(figure, node, ms) });
      await choose(0, 10);
      await expect(verdictIn(figure)).toHaveText(
        "A vector has a counter for each node and client, from top to bottom.",
      );
      await figure.getByRole("button", { name: "They are concurrent" }).click();
      await expect(verdictIn(figure)).toContainText("ahead for node 2 (2 > 0), and B’s for node 0 (3 > 0)");
      await choose(1, 30);
      await expect(verdictIn(figure)).toContainText("A is chosen");
      await choose(0, 50);
      await expect(verdictIn(figure)).toHaveText(
        "A happened before B. A chain of 1 message proves it: node 1 → node 0.",
      );
    });
  });

test("a question in the course does not show the event that it asks about", async ({ page }) => {
  await page.goto("./#/learn?chapter=always-open&step=lamport-number");
  const figure = page.locator("[data-step=lamport-number] .figure");
  await expect(figure.getByLabel("Logical time")).toHaveValue("lamport");
  await pressIn(figure, "Shift+ArrowDown", "Shift+ArrowDown", "End", "ArrowRight");
  await expect(figure.locator(".tip")).toContainText("Lamport number 2");
  await figure.getByRole("button", { name: "5", exact: true }).click();
  await expect(figure.locator(".figure-count")).toHaveText("2 of 2");
  await pressIn(figure, "ArrowRight");
  await expect(figure.locator(".tip")).toContainText("Lamport number 5");
});

test("the exercise on vector clocks leads to a run that the reader delivers", async ({ page }) => {
  await page.goto("./#/exercises?lesson=clocks&part=1");
  await page.getByRole("link", { name: "Time without clocks" }).first().click();
  const figure = page.locator("[data-step=logical-time] .figure");
  for (const route of ["2 to node 1", "1 to node 2", "2 to node 1", "2 to node 0"])
    await figure
      .getByRole("button", { name: `from node ${route}`, disabled: false })
      .last()
      .click();
  await expect(figure).toContainText("You did it.");
  await expect(figure.locator(".note")).toBeEmpty();
});

test("the player of a test's report has clocks, without any request", async ({ page }) => {
  const [, policy] = /POLICY: &str = "([^"]*)"/.exec(
    readFileSync("crates/harness/src/report/html.rs", "utf8"),
  );
  const body = `<meta charset="utf-8"><div id="recording" class="recording-page" hidden></div>
    <script type="text/plain" id="recording-file">${gzipSync(JSON.stringify(sample())).toString("base64")}</script>
    ${await (await page.request.get("report-player.txt")).text()}`;
  const headers = { "content-security-policy": policy.replace(/\\\s+/g, "") };
  await page.route("**/report.html", (route) => route.fulfill({ body, headers, contentType: "text/html" }));
  await page.goto("report.html");
  await page.getByRole("button", { name: "Timeline" }).click();
  await page.getByLabel("Logical time").selectOption("vector");
  await pressIn(page.locator("#recording"), "End");
  await expect(page.locator(".tip")).toContainText("n2 gets “gossip 7” from n1. Vector (1, 1, 0, 1, 0)");
});
