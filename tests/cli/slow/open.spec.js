// The page shows the file that the real `synod open` serves.
import { expect, test } from "@playwright/test";
import { spawn, spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { pathToFileURL } from "node:url";
import { findProgram } from "../../relay/program.js";
import { barriersIn } from "../../common/barriers.js";
import { failOnErrors } from "../../common/runs.js";
import { installed } from "../../common/service-worker.js";

test.use({ serviceWorkers: "allow" });
test.describe.configure({ mode: "default" });
failOnErrors();

/** The path of the program. */
let synod = "";
/** @type {import("node:child_process").ChildProcess[]} */
const started = [];

test.beforeAll(async () => {
  test.setTimeout(0); // Cargo may have to compile.
  synod = await findProgram();
});
test.afterEach(() => started.splice(0).forEach((program) => program.kill()));

/** Writes a file for this test, and returns its path. @param {string} name @param {string | Buffer} content */
function write(name, content) {
  const file = test.info().outputPath(name);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, content);
  return file;
}

/** @param {string} text */
const utf16 = (text) => Buffer.from(`\ufeff${text}`, "utf16le");

/** Starts `synod open`, and returns the address that it prints. @param {string} file @param {string[]} options */
async function open(file, ...options) {
  const args = ["open", file, ...options, "--no-browser", "--port", "0", "--page", "dist"];
  const program = spawn(synod, args, { stdio: ["ignore", "pipe", "inherit"] });
  started.push(program);
  for await (const line of createInterface({ input: program.stdout })) {
    const address = /http:\/\/[^\s\x1b]+/.exec(line);
    if (address) return address[0];
  }
  throw new Error(`synod open has refused ${file}`);
}

test("a long history in a test's folder has the program's verdict, and the service worker leaves it alone", async ({
  page,
}) => {
  // Without its folder this history is not linearizable.
  const lagging = "0 :invoke :add 1\n0 :ok :add 1\n1 :invoke :read nil\n1 :ok :read []\n";
  const history = lagging + "1 :invoke :read nil\n1 :ok :read [1]\n".repeat(10_000);
  const address = await open(dirname(write("g-set/1/history.txt", utf16(history))));
  await page.goto(new URL("/#/histories", address).href);
  await installed(page);
  await page.goto(address);
  for (const next of [() => page.reload(), () => page.getByText("Edit or paste a history").click()]) {
    await expect(page.locator("#histories h1")).toHaveClass("good");
    await expect(page.locator(".history-verdicts")).toContainText("10,002 operations");
    await next();
  }
  await page.getByRole("button", { name: "Check it" }).click();
  await expect(page).not.toHaveURL(/file=/);
  await expect(page.locator("#histories h1")).toHaveClass("good");
  await page.getByRole("textbox", { name: "A history" }).fill(lagging);
  await page.getByRole("button", { name: "Check it" }).click();
  await expect(page.locator("#histories h1")).toHaveClass("bad");
  const stored = await page.evaluate(async () => {
    const all = await Promise.all(
      (await caches.keys()).map(async (name) => (await caches.open(name)).keys()),
    );
    const workers = await navigator.serviceWorker.getRegistrations();
    return [...all.flat().map(({ url }) => url), ...workers.map(({ scope }) => scope)];
  });
  expect(stored.length).toBeGreaterThan(1);
  expect(stored.filter((url) => url.includes(".open"))).toEqual([]);
  await page.goto(address.replace(/\w+$/, "0".repeat(32)));
  await expect(page.locator("#notices")).toContainText("Run that command again");
});

test("the options of the command also hold at another level, and for an edited history", async ({ page }) => {
  // Write skew, on registers that start at 0.
  const history = `process,op,value,result,call,return
Ada,txn,[[:r :x] [:w :y 1]],[[:r :x 0] [:w :y 1]],0,10
Bo,txn,[[:r :y] [:w :x 1]],[[:r :y 0] [:w :x 1]],0,10`;
  await page.goto(await open(write("skew.csv", history), "--initial", "0", "--allow", "G2-item"));
  const verdict = page.locator("#histories h1");
  await expect(page.locator(".history-case")).toContainText("Allowed by your options.");
  await page.getByRole("combobox", { name: "Level" }).selectOption("serializable");
  await expect(verdict).toHaveText("No anomaly found for serializable, except G2-item");
  await page.getByText("Edit or paste a history").click();
  await page.getByRole("textbox", { name: "A history" }).fill(history.replace("Bo", "Cy"));
  await page.getByRole("button", { name: "Check it" }).click();
  await expect(page.locator(".history-case")).toContainText("process Cy");
  await expect(verdict).toHaveClass("good");
});

test("a counterexample and a ready scenario are played", async ({ page }) => {
  const stored = JSON.parse(readFileSync("www/content/scenarios/raft/stale-read.json", "utf8"));
  await page.goto(await open(write("found.json", utf16(JSON.stringify({ ...stored, title: "Mine, é" })))));
  await expect.poll(() => page.evaluate(() => window.synod?.player?.branch?.name)).toBe("Mine, é");
  await page.goto(await open("paxos/duel"));
  await expect
    .poll(() => page.evaluate(() => window.synod?.page?.session.director.lesson?.name))
    .toBe("duel");
});

test("the code of a scenario runs only after the user agrees", async ({ page }) => {
  const code = "function on_request(client, op) { reply(client, op); } // from a file";
  await page.goto(await open(write("own.json", JSON.stringify({ protocol: "custom", options: { code } }))));
  await expect(page.getByRole("dialog")).toContainText("from a file");
  await page.getByRole("button", { name: "Do not run it" }).click();
  await expect(page.locator("#notices")).toContainText("was not started");
  await page.getByRole("button", { name: "Show the code again" }).click();
  await page.getByRole("button", { name: "Run the code" }).click();
  await expect.poll(() => page.evaluate(() => window.synod.simulation?.scenario().options.code)).toBe(code);
});

test("a failed test plays from its folder, and from its report without a server", async ({ page }) => {
  const cwd = dirname(write("node.sh", "read init; echo '<b>broken</b>' >&2; exit 3"));
  spawnSync(synod, ["test", "-w", "echo", "--node-count", "1", "--bin", "sh", join(cwd, "node.sh")], { cwd });
  const folder = join(cwd, "store/latest");
  for (const address of [await open(folder), pathToFileURL(join(folder, "report.html")).href]) {
    await page.goto(address);
    await expect(page.locator("#recording .story h1")).toContainText("n0");
    await expect(page.locator("samp")).toHaveText("<b>broken</b>");
  }
  await expect(page.locator(".test-report").getByRole("img")).toHaveCount(5);
  expect(await barriersIn(page)).toEqual([]);
});

test("the log of a Raft opens at its finding, also in UTF-16", async ({ page }) => {
  await page.goto(await open(write("out.log", utf16(readFileSync("examples/raft.log", "utf8")))));
  await expect(page.locator("#raft-log .story h1")).toContainText("commits entry 2 of term 1");
});

test("the output of several tests opens on their table, and a run's address can be reloaded", async ({
  page,
}) => {
  await page.goto(await open("examples/raft-tests.log"));
  await page.getByRole("table", { name: "Runs" }).getByRole("link").first().click();
  await expect(page.getByRole("link", { name: /^All \d+ runs$/ })).toBeVisible();
  await page.reload();
  await expect(page.locator("#raft-log .story")).toContainText("Node 0 last printed at line 40");
});
