// The page "Check your Raft", and the report of `synod check --html`.
import { expect, test } from "@playwright/test";
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { barriersIn } from "../../common/barriers.js";
import { drop } from "../../common/drop.js";
import { failOnErrors } from "../../common/runs.js";
import { findProgram } from "../../relay/program.js";

failOnErrors();

const EXAMPLE = readFileSync("examples/raft.log", "utf8");
const FINDING = "Node 0 leads term 3, and commits entry 2 of term 1 by counting copies";
const headlineIn = (page) => page.locator(".recording-page .story h1:visible");
const press = (page, name) => page.getByRole("button", { name, exact: true }).click();
const linesOf = (node) =>
  EXAMPLE.split("\n")
    .filter((line) => line.includes(`"node":${node}`))
    .join("\n");
const fileOf = (name, text) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) });

async function openFiles(page, files) {
  await page.goto("/#/raft-log");
  await page.getByRole("textbox", { name: "Your log" }).waitFor();
  await page.locator("#raft-log input[type=file]").setInputFiles(files);
}

async function paste(page, text) {
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.evaluate((text) => navigator.clipboard.writeText(text), text);
  await page.keyboard.press("ControlOrMeta+v");
}

/** The output of a test in which node 2 gets an entry or not. */
function outputOf(name, ending, run) {
  const state = (node, role, term, log, commit = 0) =>
    JSON.stringify({ node, nodes: 3, boot: `${run}`, term, role, vote: term ? 0 : null, commit, log });
  const followers = ending === "stalls" ? [1] : [1, 2];
  return [
    `=== RUN   ${name}`,
    ...[0, 1, 2].map((node) => state(node, "follower", 0, [])),
    state(0, "candidate", 1, []),
    ...[1, 2].map((node) => state(node, "follower", 1, [])),
    state(0, "leader", 1, [1]),
    ...followers.map((node) => state(node, "follower", 1, [1])),
    state(0, "leader", 1, [1], 1),
    ...(ending === "breaks" ? [state(1, "follower", 0, [1])] : []),
    ...(ending === "stalls" ? ["    config.go:600: one(7) failed to reach agreement"] : []),
    `--- ${ending === "stalls" ? "FAIL" : "PASS"}: ${name} (1.00s)\n`,
  ].join("\n");
}

test("Raft's home leads to the page, whose example opens at its finding", async ({ page }) => {
  await page.goto("/#/six-ways");
  await page.locator('#six-ways a[href="#/raft-log"]').dispatchEvent("click");
  for (const name of ["state_printer.go", "state_printer.py", "state_printer.rs"]) {
    const [download] = await Promise.all([page.waitForEvent("download"), press(page, `Download ${name}`)]);
    expect(download.suggestedFilename()).toBe(name);
    expect(readFileSync(await download.path(), "utf8")).toBe(readFileSync(`examples/${name}`, "utf8"));
  }
  await page.getByRole("link", { name: "See an example with a bug" }).click();
  await expect(headlineIn(page)).toHaveText(FINDING);
  await expect(page.locator("[aria-current=true] code")).toHaveText(EXAMPLE.split("\n")[28]);
  await expect(page.getByRole("button", { name: /^(Follow|Timeline)$/ })).toHaveCount(0);
  await page.getByRole("button", { name: "Back", exact: true }).click();
  await expect(headlineIn(page)).toHaveText("Node 1 adds entry 2");
  await page.goBack();
  await expect(page.getByRole("heading", { name: "Check your Raft" })).toBeVisible();
});

test("a pasted log and several files are checked without a request, and their text stays text", async ({
  page,
}) => {
  await page.goto("/#/raft-log");
  const posted = [];
  page.on("request", (request) => request.method() !== "GET" && posted.push(request.url()));
  await page.getByRole("textbox", { name: "Your log" }).fill(EXAMPLE + EXAMPLE);
  await page.getByRole("button", { name: "Check", exact: true }).click();
  await expect(page.locator("#raft-log [role=alert]")).toContainText("one test at a time");

  const marked = EXAMPLE.replaceAll(/(?<="(node|vote)":)0/g, '"<img src=x>"').replace(
    "applies",
    "<img src=y>",
  );
  await press(page, "Clear");
  await paste(page, marked);
  await press(page, "Check");
  await expect(headlineIn(page)).toHaveText(FINDING.replace("0", "<img src=x>"));
  await expect(page.locator("[aria-current=true] + li samp")).toHaveText("node 0 <img src=y> x=2");
  await page.getByRole("button", { name: "Details" }).click();
  await expect(page.getByRole("group", { name: "Details" })).toContainText("state-machine-safety");
  await expect(page.locator("#raft-log :is(img, image)")).toHaveCount(0);
  expect(await barriersIn(page)).toEqual([]);

  const files = [0, 1, 2].map((node) => fileOf(`n${node}.log`, linesOf(node)));
  await page.locator("#raft-log input[type=file]").setInputFiles([...files, fileOf("client.log", "put x")]);
  await expect(page.getByRole("list", { name: "Notes on the verdict" })).toContainText(
    /Left out.*client\.log/,
  );
  await expect(page.locator("#raft-log .story p")).toContainText("At n0.log:10.");
  expect(posted).toEqual([]);
});

test("a log is pasted node by node, mended by a paste, and found again", async ({ page }) => {
  await page.goto("/#/raft-log");
  const field = page.getByRole("textbox", { name: "Your log" });
  await field.waitFor();
  await paste(page, linesOf(0).replace('"candidate"', '"cand"'));
  await paste(page, `${linesOf(1)}\n${"a long text is not shown\n".repeat(5000)}`);
  await paste(page, linesOf(2));
  await expect(page.getByRole("textbox", { name: "Log 2" })).toHaveAttribute("placeholder", /^5,0\d\d lines/);
  await press(page, "Check");
  await expect(page.locator("#raft-log .recording-start [role=alert]")).toContainText("cand");
  await field.evaluate((it) => {
    it.focus();
    it.setSelectionRange(it.value.indexOf('cand"'), it.value.indexOf('cand"') + 4);
  });
  await paste(page, "candidate");
  await press(page, "Check");
  await expect(headlineIn(page)).toHaveText(FINDING);
  await press(page, "Instructions");
  await expect(field).toHaveValue(linesOf(0));
  await page.getByRole("link", { name: "Back to the last result" }).click();
  await expect(headlineIn(page)).toHaveText(FINDING);
  await page.goto("/#/raft-log");
  await expect(field).toBeVisible();
});

test("a paste after a check replaces the old log, unless it is from another node", async ({ page }) => {
  const fields = page.locator("#raft-log textarea");
  const outputs = (ending) => outputOf("TestA", "passes", 1) + outputOf("TestB", ending, 2);
  await page.goto("/#/raft-log");
  await fields.fill(outputs("breaks"));
  await press(page, "Check");
  await expect(page.getByRole("row").first()).toContainText(/The pasted text:24\s.*term-falls/s);
  await press(page, "Instructions");
  await fields.last().focus();
  await paste(page, outputs("passes"));
  await expect(fields.first()).toHaveValue(outputs("passes"));
  await press(page, "Check");
  await expect(page.getByRole("heading", { name: "2 runs: 2 are clean" })).toBeVisible();

  // A text without states is refused, and is then replaced too.
  await paste(page, "build failed");
  await press(page, "Check");
  await expect(page.locator("#raft-log .recording-start [role=alert]")).toContainText("no state line");
  await paste(page, linesOf(0));
  await expect(fields.first()).toHaveValue(linesOf(0));
  await press(page, "Check");
  await expect(headlineIn(page)).toBeVisible();
  await paste(page, linesOf(1));
  await expect(fields.first()).toHaveValue(linesOf(0));
  await expect(fields.nth(1)).toHaveValue(linesOf(1));
});

test("200 runs open on their table, with the bad ones first, and a failed test is not green", async ({
  page,
}) => {
  const endingOf = (run) => (run === 150 ? "breaks" : run % 50 === 7 ? "stalls" : "passes");
  const outputs = Array.from({ length: 200 }, (_, run) => outputOf(`Test<b>${run}`, endingOf(run), run));
  await openFiles(page, [fileOf("out.log", outputs.join(""))]);
  const rows = page.getByRole("table", { name: "Runs" }).getByRole("row");
  await expect(rows).toHaveCount(197);
  await expect(rows.nth(0)).toContainText(/Breaks a rule\s+Test<b>150.*term-falls/s);
  await expect(rows.nth(1)).toContainText(/Test failed\s+×4.*failed to reach agreement/s);
  await rows.nth(1).getByText("3 more runs like this").click();
  await rows.nth(1).getByRole("link", { name: "Test<b>57" }).click();
  await expect(headlineIn(page)).toContainText("Node 2");
  await expect(page.locator("#raft-log .recording-head")).toContainText(
    /Test<b>57.*Test failed.*failed to reach/s,
  );
  await expect(page.locator("#raft-log .story")).toBeInViewport({ ratio: 1 });
  await page.getByRole("link", { name: "Next run" }).click();
  await expect(page.locator("#raft-log .recording-head")).toContainText("Test<b>107");
  await page.getByRole("link", { name: "All 200 runs" }).click();
  await expect(rows.first()).toBeVisible();
  await page.reload();
  await expect(rows).toHaveCount(197);
});

test("a reload keeps a pasted log and its result, until Clear or Delete everything", async ({ page }) => {
  const field = page.getByRole("textbox", { name: "Your log" });
  const stored = () =>
    page.evaluate(async () => {
      const answer = (request) =>
        new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
      const db = await answer(indexedDB.open("synod-raft-log"));
      return answer(db.transaction("bundles").objectStore("bundles").count()).finally(() => db.close());
    });
  const check = async () => {
    await field.fill(EXAMPLE);
    await page.reload();
    await press(page, "Check");
    await expect(headlineIn(page)).toHaveText(FINDING);
  };
  await page.goto("/#/raft-log");
  await check();
  await page.reload();
  await expect(headlineIn(page)).toHaveText(FINDING);
  await press(page, "Instructions");
  await page.reload();
  await page.getByRole("link", { name: "Back to the last result" }).click();
  await expect(headlineIn(page)).toHaveText(FINDING);
  await press(page, "Instructions");
  await press(page, "Clear");
  await expect.poll(stored).toBe(0);
  await check();
  expect(await stored()).toBe(1);
  await page.goto("/#/work");
  await press(page, "Delete everything");
  await Promise.all([
    page.waitForEvent("load"),
    page.getByRole("dialog").getByRole("button", { name: "Delete everything" }).click(),
  ]);
  await page.goto("/#/raft-log?view=runs");
  await expect(field).toHaveValue("");
  expect(await stored()).toBe(0);
});

test("a folder of 1,200 runs takes the last result out of sight, and its table grows on demand", async ({
  page,
}, info) => {
  const folder = info.outputPath("runs");
  mkdirSync(folder);
  for (let run = 0; run < 1200; run++)
    writeFileSync(`${folder}/${run}.log`, outputOf(`Test${run}`, run % 4 ? "passes" : "breaks", run));
  await page.goto("/#/raft-log?example=figure-8");
  await expect(headlineIn(page)).toHaveText(FINDING);
  await page.evaluate(() => {
    const status = document.querySelector("#raft-log .recording-start [role=status]");
    window.said = [];
    const note = () => status.checkVisibility() && window.said.push(status.textContent);
    new MutationObserver(note).observe(status, { subtree: true, characterData: true, childList: true });
  });
  await drop(page, folder);
  const rows = page.getByRole("table", { name: "Runs" }).getByRole("row");
  await expect(rows).toHaveCount(200, { timeout: 60_000 });
  expect(await page.evaluate(() => window.said)).toContain("Reading the folder…");
  await press(page, "Show more");
  await expect(rows).toHaveCount(400);
  await rows.first().getByText("299 more runs like this").click();
  await rows.first().getByRole("button", { name: "Show more" }).click();
  await expect(rows.first().getByRole("link")).toHaveCount(300);
});

test("a finding names its place in the code, which filters the lines", async ({ page }) => {
  const at = (line) => (line.includes('"leader"') ? "lead <b>.go:7" : "follow raft.go:9");
  const log = EXAMPLE.replaceAll(/^.*"node".*$/gm, (line) => line.replace(/\}$/, `,"at":"${at(line)}"}`));
  await openFiles(page, [fileOf("out.log", log)]);
  await page.locator("#raft-log .story").getByRole("button", { name: "lead <b>.go:7" }).click();
  await expect(page.getByRole("combobox", { name: "Place in the code" })).toHaveValue("lead <b>.go:7");
  const events = page.getByRole("list", { name: "Events" }).getByRole("listitem");
  await expect(events).toHaveCount(log.match(/lead <b>/g).length);
  await expect(events.filter({ hasNotText: "lead <b>.go:7" })).toHaveCount(0);
  expect(await barriersIn(page)).toEqual([]);
});

test("the lanes of 13,000 lines are zoomed, and follow the current line", async ({ page }) => {
  const state = (node, term) =>
    JSON.stringify({ node, term, role: "candidate", vote: node, commit: 0, log: [] });
  const lines = Array.from({ length: 13_000 }, (_, k) => state(k % 3, k + 1));
  await openFiles(page, [fileOf("out.log", lines.join("\n"))]);
  const lanes = page.getByRole("slider", { name: /one lane for each node/ });
  const firstTick = lanes.locator(".tick text").first();
  await expect(firstTick).toHaveText("line 1");
  await press(page, "Now");
  await expect(firstTick).toHaveText(/^line 1[23],?\d{3}$/);
  await lanes.press("+");
  await expect(firstTick).toHaveText(/^line (129[5-9]\d|13000)$/);
  await lanes.click({ position: { x: 200, y: 15 } });
  await expect(lanes).toHaveAttribute("aria-valuetext", /^line 129[5-9]\d$/);
  await lanes.press("Home");
  await expect(firstTick).toHaveText("line 1");
  await press(page, "Whole");
  await lanes.hover();
  await page.mouse.wheel(0, -1000);
  await expect(firstTick).toHaveText(/^line [5-7]\d{3}$/);
});

test("a table of logs that scrolls cuts no role and no term", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("/#/raft-log?example=figure-8");
  const table = page.getByRole("group", { name: "Nodes and their logs" });
  const cut = () =>
    table.evaluate((it) => {
      const cells = [...it.querySelectorAll("tr")[1].cells].slice(0, 5);
      const boxes = cells
        .filter((cell) => cell.checkVisibility({ opacityProperty: true }))
        .map((cell) => cell.getBoundingClientRect());
      return boxes.filter((box, k) => k > 0 && box.left < boxes[k - 1].right - 3).length;
    });
  for (const left of [20, 60, 1000]) {
    await table.evaluate((it, left) => it.scrollTo(left, 0), left);
    await expect.poll(cut).toBe(0);
  }
});

test("a click on a lane or an entry goes there, and the lines are searched and filtered", async ({
  page,
}) => {
  await page.goto("/#/raft-log?example=figure-8");
  await expect(headlineIn(page)).toHaveText(FINDING);
  await expect(page.locator("#raft-log .stage")).toBeHidden();
  await expect(page.locator(".raft-cell.wrong")).toHaveText(/1\s+x=2/);
  await expect(page.locator(".raft-logs")).toContainText("The logs part at entry 2.");
  const lanes = page.getByRole("slider", { name: /one lane for each node/ });
  const before = await lanes.boundingBox();
  const { x, y } = await lanes.locator(".leader rect").last().boundingBox();
  await page.locator(".raft-cell", { hasText: "x=3" }).click();
  await expect(headlineIn(page)).toHaveText("Node 2 adds entry 2");
  expect(await lanes.boundingBox()).toEqual(before);
  await page.mouse.click(x - 2, y + 10);
  await expect(headlineIn(page)).toContainText("Node 2 leads term 4");
  await lanes.press("End");
  await lanes.press("ArrowLeft");
  await expect(lanes).toHaveAttribute("aria-valuetext", /^line 3\d$/);

  const events = page.getByRole("list", { name: "Events" }).getByRole("listitem");
  await page.getByRole("searchbox").fill("APPLIES x=2");
  await expect(events).toHaveText([/30\s+node 0 applies x=2/]);
  await page.getByRole("searchbox").press("Enter");
  await expect(lanes).toHaveAttribute("aria-valuetext", "line 30");
  await page.getByRole("searchbox").fill("");
  await press(page, "Node 1");
  await expect(page.getByRole("combobox", { name: "Node" })).toHaveValue("1");
  await expect(events.filter({ hasNotText: /node 1/i })).toHaveCount(0);
  await expect(events.first()).toBeVisible();
});

test("a run without a finding opens with its notes, which do not repeat the headline", async ({ page }) => {
  const cleared =
    '{"node":1,"nodes":3,"boot":"1","term":1,"role":"follower","vote":null,"commit":0,"log":[1]}';
  await openFiles(page, [
    fileOf("out.log", outputOf("TestVote", "passes", 1).replace("--- PASS", `${cleared}\n$&`)),
  ]);
  await expect(headlineIn(page)).toContainText("No rule of Raft is broken");
  await expect(page.locator("#raft-log .recording-head")).toContainText(
    /TestVote: Clean.*Note: Node 1 .*vote/s,
  );
  const noted = outputOf("TestVote", "passes", 1).replace("--- PASS", `${cleared}\n$&`);
  await openFiles(page, [fileOf("out.log", noted + outputOf("TestOther", "passes", 2))]);
  await expect(page.getByRole("row", { name: /TestVote/ })).toContainText(/Clean.*Note: Node 1 .*vote/s);
});

test("the report of a log plays it", async ({ page }, info) => {
  const file = info.outputPath("report.html");
  expect(spawnSync(await findProgram(), ["check", "examples/raft.log", "--html", file]).status).toBe(1);
  await page.goto(pathToFileURL(file).href);
  await expect(headlineIn(page)).toHaveText(FINDING);
  await expect(page.getByRole("region", { name: "Report" })).toContainText("raft.log:29: commits-old-term");
});
