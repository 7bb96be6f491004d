// How fast the exercises are: loading Python from the browser's cache, the time from the last key to the first verdicts and to
// all, the time of tools/grade.js, how many messages per second reach nodes in JavaScript, and the steps per second of each
// solution (exercise-steps.mjs). Needs a built dist/ and Chromium.
import { spawn, spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { launchChromium } from "../tools/browser.js";
import { textOf } from "../www/exercises/engine.js";

/** @typedef {import("@playwright/test").Page} Page */

/** How often each figure is measured; the median is reported. `node benches/exercises.mjs 3 raft` measures Raft three times. */
const REPEATS = Number(process.argv[2] ?? 1);
const ONLY = process.argv.slice(3);
/** How many checks count as the first checks of an exercise. */
const FIRST_CHECKS = 3;
const STYLES = [
  { name: "JavaScript", language: "javascript", file: "solution.js", first_ms: 1000 },
  { name: "Python", language: "python", file: "solution.py", first_ms: 2000 },
  { name: "a Python class", language: "python", file: "classes.py", first_ms: 2000 },
];
const GRADING_MS = 20_000;
const PYTHON_LOAD_MS = 5000;
const MESSAGES_PER_SECOND = 100_000;
/** Two nodes exchange this many messages in each round. A round takes one simulated second, to stay below the flood limit. */
const [MESSAGES, ROUNDS] = [800, 500];

/** @type {string[]} */
const exercises = JSON.parse(readFileSync("www/content/exercises/index.json", "utf8"))
  .map((/** @type {{ id: string }} */ { id }) => id)
  .filter((/** @type {string} */ id) => ONLY.length === 0 || ONLY.includes(id));
const pathOf = (/** @type {string} */ id, /** @type {string} */ file) =>
  `www/content/exercises/${id}/${file}`;
const solutionOf = (/** @type {string} */ id, /** @type {string} */ file) =>
  textOf(readFileSync(pathOf(id, file), "utf8"), "solution");

/** @template T @param {() => T | Promise<T>} measure */
async function repeat(measure) {
  const results = [];
  for (let count = 0; count < REPEATS; count++) results.push(await measure());
  return results;
}
const median = (/** @type {number[]} */ values) => values.toSorted((a, b) => a - b)[values.length >> 1];
const seconds = (/** @type {number} */ ms) => `${(ms / 1000).toFixed(2)} s`;
/** @param {number[]} times @param {number} target_ms */
const withTarget = (times, target_ms) =>
  `${seconds(median(times))} (target ${target_ms / 1000} s${median(times) < target_ms ? "" : ", MISSED"})`;

const server = spawn("node", ["tools/serve.js", "dist"], { env: { ...process.env, PORT: "0" } });
const folder = mkdtempSync(join(tmpdir(), "synod-bench-"));
process.on("exit", () => {
  server.kill();
  rmSync(folder, { recursive: true });
});
const address = await new Promise((resolve) => {
  server.stdout.on("data", (data) => resolve(/http:\S+/.exec(String(data))?.[0]));
});
const browser = await launchChromium();

/** Opens the first exercise in a new browser profile that holds the solutions of all. @param {string[]} ids @param {typeof STYLES[number]} style */
async function open(ids, { language, file }) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  const works = Object.fromEntries(
    ids.map((id) => [id, { [language]: { code: solutionOf(id, file), hints: 0, shown: false, passed: [] } }]),
  );
  await page.addInitScript(
    ([language, works]) => {
      if (origin === "null") return; // the sandbox
      localStorage.setItem("synod-exercises-language", language);
      localStorage.setItem("synod.exercises", works);
    },
    [language, JSON.stringify(works)],
  );
  await goTo(page, ids[0], file);
  return page;
}

/** Waits for the first verdict on an exercise's solution. @param {Page} page @param {string} id @param {string} file */
async function goTo(page, id, file) {
  await page.goto(`${address}#/exercises?lesson=${id}`);
  await page.waitForFunction(
    (code) => {
      const grader = window.synod?.exercises?.grader;
      return grader?.given?.code === code && grader.verdicts.length > 0;
    },
    solutionOf(id, file),
    { timeout: 120_000 },
  );
}

/**
 * Types two keys, the second while the checks for the first are running. Returns the milliseconds from the second key until the first
 * checks have ended, and until all quick ones have.
 * @param {Page} page
 */
const typeAndWait = (page) =>
  page.evaluate(async (firstChecks) => {
    const { editor, grader } = window.synod.exercises;
    const { onVerdict } = grader;
    const type = () => editor.view.dispatch({ changes: { from: editor.code.length, insert: "\n" } });
    /** Resolves once the page has drawn a state of the grader that meets the condition. @param {() => boolean} condition */
    const until = (condition) =>
      new Promise((done) => {
        grader.onVerdict = () => {
          onVerdict();
          if (condition()) done(null);
        };
      });
    type();
    await until(() => grader.state === "running");
    await new Promise((done) => setTimeout(done));
    const start = performance.now();
    type();
    await until(() => grader.verdicts.length >= firstChecks || grader.state === "done");
    const first = performance.now() - start;
    if (grader.state !== "done") await until(() => grader.state === "done");
    grader.onVerdict = onVerdict;
    if (grader.verdicts.some((/** @type {{ passed: boolean }} */ { passed }) => !passed))
      throw new Error("The reference solution fails a check.");
    return { first, all: performance.now() - start };
  }, FIRST_CHECKS);

/** Milliseconds from a reload until Python runs. The browser has stored the page and Python before. @param {Page} page */
async function reloadPython(page) {
  await page.reload();
  const ready = await page.waitForFunction(
    () => window.synod?.exercises?.grader.sandbox.hasPython && performance.now(),
    null,
    { timeout: 0 },
  );
  return Number(await ready.jsonValue());
}

/** Delivered messages per second. @param {Page} page */
const messageRate = (page) =>
  page.evaluate(
    async ([messages, rounds]) => {
      const { sandbox } = window.synod.exercises.grader;
      // Each node answers with the number of messages that it has received.
      const code = `
        let received = 0;
        function on_request(client, op) {
          if (op === "start") for (let count = 0; count < ${messages}; count++) send(1, ${rounds});
          reply(client, received);
        }
        function on_message(sender, left) {
          received++;
          if (left > 1) send(sender, left - 1);
        }`;
      const end_ms = 1000 * (rounds + 1);
      const scenario = {
        nodes: 2,
        network: { latency_ms: [1000, 1000] },
        script: [
          { at_ms: 1, node: 0, op: "start" },
          ...[0, 1].map((node) => ({ at_ms: end_ms, node, op: "count" })),
        ],
        until_ms: end_ms + 100,
      };
      const each = (messages * rounds) / 2;
      const exercise = { parts: {}, library: { javascript: "" } };
      const check = { name: "Speed", scenario, expect: { results: [0, each, each] } };
      const start = performance.now();
      const { failure } = await sandbox.ask("check", { exercise, check, language: "javascript", code });
      if (failure) throw new Error(failure.text);
      return (1000 * messages * rounds) / (performance.now() - start);
    },
    [MESSAGES, ROUNDS],
  );

/** Milliseconds that tools/grade.js takes for the reference solutions, from start to exit. @param {string[]} ids @param {typeof STYLES[number]} of */
function gradeFile(ids, { language, file }) {
  const works = Object.fromEntries(ids.map((id) => [id, { [language]: { code: solutionOf(id, file) } }]));
  const path = join(folder, "export.json");
  writeFileSync(path, JSON.stringify({ synod_exercises: 1, works }));
  const start = performance.now();
  const { status, stdout, stderr } = spawnSync("node", ["tools/grade.js", path], { encoding: "utf8" });
  if (status !== 0) throw new Error(stdout + stderr);
  return performance.now() - start;
}

const blank = await open(["own"], STYLES[0]);
const rate = Math.round(median(await repeat(() => messageRate(blank))));
const missed = rate >= MESSAGES_PER_SECOND ? "" : ", MISSED";
console.log(
  `messages delivered to nodes in JavaScript: ${rate} per second (target ${MESSAGES_PER_SECOND}${missed})`,
);
await blank.close();

const python = await open(["own"], STYLES[1]);
await python.waitForFunction(() => navigator.serviceWorker.controller, null, { timeout: 0 });
await reloadPython(python); // the service worker is still storing files
const loads = await repeat(() => reloadPython(python));
console.log(`loading the page and Python from the browser's cache: ${withTarget(loads, PYTHON_LOAD_MS)}`);
await python.close();

for (const style of STYLES) {
  const { name, file, first_ms } = style;
  const ids = exercises.filter((id) => existsSync(pathOf(id, file)));
  if (ids.length === 0) continue;
  const page = await open(ids, style);
  for (const id of ids) {
    if (id !== ids[0]) await goTo(page, id, file);
    const times = await repeat(() => typeAndWait(page));
    const [first, all] = [times.map(({ first }) => first), times.map(({ all }) => all)];
    console.log(
      `${id}, ${name}: first checks ${withTarget(first, first_ms)}, all checks ${withTarget(all, GRADING_MS)}`,
    );
  }
  await page.close();
  const whole = await repeat(() => gradeFile(ids, style));
  console.log(`all exercises in one file, ${name}: tools/grade.js ${seconds(median(whole))}`);
}

await browser.close();
server.kill();
await import("./exercise-steps.mjs");
