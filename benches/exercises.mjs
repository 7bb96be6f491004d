// How soon the exercises answer: from the last key to the first verdict and to the last one, and how many messages a second
// reach nodes written in JavaScript. Needs a built dist/ and Chromium ($CHROMIUM).
import { chromium } from "@playwright/test";
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { textOf } from "../www/exercises/format.js";

/** How often each is measured: `node benches/exercises.mjs 1` is quick. The best is reported, since other work only adds to it. */
const KEYS = Number(process.argv[2] ?? 7);
/** So many balls are passed to and fro so often, once a second: more would count as a flood. */
const [BALLS, PASSES] = [800, 500];

const server = spawn("node", ["tools/serve.js", "dist"], { env: { ...process.env, PORT: "0" } });
const address = await new Promise((resolve) => {
  server.stdout.on("data", (data) => resolve(/http:\S+/.exec(String(data))?.[0]));
});
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM || "/usr/bin/chromium",
  args: ["--no-sandbox", "--disable-gpu"],
});

/** Opens an exercise with that work in it, in a browser that has never been here. @param {string} id @param {string} language @param {string} code */
async function open(id, language, code) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  const works = { [id]: { [language]: { code, hints: 0, shown: false, passed: [] } } };
  await page.addInitScript(
    ([language, works]) => {
      if (origin === "null") return; // the frame of the code
      localStorage.setItem("synod-exercises-language", language);
      localStorage.setItem("synod.exercises", works);
    },
    [language, JSON.stringify(works)],
  );
  await page.goto(`${address}#/exercises?lesson=${id}`);
  await page.waitForFunction(() => window.synod?.exercises?.grader.state === "done", null, { timeout: 0 });
  return page;
}

/** Types a key, and gives the milliseconds until the first and the last check have ended. @param {import("@playwright/test").Page} page */
const typeKey = (page) =>
  page.evaluate(
    () =>
      new Promise((done) => {
        const { editor, grader } = window.synod.exercises;
        const tell = grader.onVerdict;
        const start = performance.now();
        let first = 0;
        grader.onVerdict = () => {
          tell();
          if (grader.verdicts.length > 0) first ||= performance.now() - start;
          if (grader.state !== "done") return;
          grader.onVerdict = tell;
          done([
            first,
            performance.now() - start,
            grader.verdicts.every((/** @type {any} */ it) => it.passed),
          ]);
        };
        editor.view.dispatch({ changes: { from: editor.view.state.doc.length, insert: "\n" } });
      }),
  );

const page = await open("own", "javascript", "");
/** @type {number[]} */
const rates = [];
for (let k = 0; k < KEYS; k++)
  rates.push(
    await page.evaluate(
      async ([balls, passes]) => {
        const { sandbox } = window.synod.exercises.grader;
        const code = `
          function on_request(client) {
            for (let ball = 0; ball < ${balls}; ball++) send(1, ${passes});
            reply(client, "go");
          }
          function on_message(sender, left) {
            if (left > 1) send(sender, left - 1);
          }`;
        const scenario = {
          nodes: 2,
          network: { latency_ms: [1000, 1000] },
          script: [{ at_ms: 1, node: 0, op: "go" }],
          until_ms: 1000 * (passes + 2),
        };
        const exercise = { parts: {}, library: { javascript: "" } };
        const check = { name: "Speed", scenario, expect: { answered: true } };
        const start = performance.now();
        const { passed } = await sandbox.ask("check", { exercise, check, language: "javascript", code });
        if (!passed) throw new Error("the balls are lost");
        return (1000 * balls * passes) / (performance.now() - start);
      },
      [BALLS, PASSES],
    ),
  );
console.log(`messages delivered to nodes in JavaScript: ${Math.round(Math.max(...rates))} a second`);
await page.close();

for (const { id } of JSON.parse(readFileSync("exercises/index.json", "utf8")))
  for (const [language, ending] of [
    ["javascript", "js"],
    ["python", "py"],
  ]) {
    const code = textOf(readFileSync(`exercises/${id}/solution.${ending}`, "utf8"), "solution");
    const page = await open(id, language, code);
    /** @type {any[]} */
    const times = [];
    for (let key = 0; key < KEYS; key++) times.push(await typeKey(page));
    const of = (/** @type {number} */ place) => Math.round(Math.min(...times.map((time) => time[place])));
    const all = times.every(([, , passed]) => passed) ? "" : " (NOT ALL PASS)";
    console.log(`${id}, ${language}: first verdict after ${of(0)} ms, all after ${of(1)} ms${all}`);
    await page.close();
  }

await browser.close();
server.kill();
