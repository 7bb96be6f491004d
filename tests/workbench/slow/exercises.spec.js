// The workbench of the exercises, used as a learner would.
import { expect, test } from "@playwright/test";
import { readFileSync } from "node:fs";
import { textOf } from "../../../www/exercises/judge/format.js";
import { packRun } from "../../../www/run/links/share.js";
import { run } from "../../../www/wasm/nodes.js";
import { startPython } from "../../exercises/run.js";
import { barriersIn } from "../../common/barriers.js";
import { longUnless } from "../../common/long.js";
import {
  PLAYED,
  check,
  choosePart,
  content,
  expectGreen,
  expectPassed,
  open,
  openTab,
  scene,
  type,
} from "../workbench.js";
import { solution, source } from "../page.js";
const pythonSolution = textOf(readFileSync("www/content/exercises/paxos/solution.py", "utf8"), "solution");

/** @typedef {import("@playwright/test").Page} Page */

/** Types each missing part, key by key, over its placeholder in the starter. @param {Page} page */
async function typeMissingParts(page) {
  const { keyboard } = page;
  for (const [part] of source.matchAll(/^ *\/\/ ---- solution\n.*?---- end$/gms)) {
    const placeholder = textOf(part, "starter");
    await choosePart(page, /Part (\d)/.exec(placeholder)[1]);
    await page.locator(".cm-line", { hasText: placeholder.split("\n")[0].trim() }).click();
    // Opens a line above the placeholder, deletes the placeholder, and goes back up.
    for (const key of ["ArrowUp", "End", "Enter", "ArrowDown"]) await keyboard.press(key);
    for (const _ of placeholder.split("\n")) await keyboard.press("ControlOrMeta+Shift+K");
    for (const key of ["ArrowUp", "End"]) await keyboard.press(key);
    // Each statement goes on one line, because Enter would move a closing bracket away.
    await keyboard.type(
      textOf(part, "solution")
        .replace(/^ +/gm, "")
        .replace(/(?<!;)\n/g, " "),
    );
  }
}

test("Paxos is solved by typing its missing parts @long", async ({ page }) => {
  await open(page);
  await typeMissingParts(page);
  await expectGreen(page);
});

test("Paxos is solved, and without its mark the checks run again and are not counted as failed", async ({
  page,
}) => {
  await open(page);
  await expect(check(page, "Promise").getByRole("img")).toHaveAccessibleName("fails");
  await type(page, solution);
  await expectGreen(page);
  await page.evaluate(() => {
    const { shelf, work, hunter } = window.synod.exercises.workbench;
    hunter.pause();
    shelf.keep("paxos", "javascript", { ...work, mark: undefined });
  });
  await page.addInitScript(() => {
    window.said = [];
    new MutationObserver(() => {
      window.said.push(document.querySelector(".exercise-status [role=status]")?.textContent ?? "");
    }).observe(document, { subtree: true, childList: true, characterData: true });
  });
  await page.reload();
  await expectGreen(page);
  const said = await page.evaluate(() => window.said.join("\n"));
  expect(said).toContain("The checks are running.");
  expect(said).not.toContain("Next:");
});

test("the tab Run shows the learner's nodes, paused, beside their code", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page);
  expect((await page.locator(".exercise-task").boundingBox()).width).toBeGreaterThan(380);
  await openTab(page, "Run");
  const picture = scene(page).locator(".scene-stage");
  await expect(page.locator(".exercise-stage")).toContainText("These nodes run your code.", PLAYED);
  await expect(picture.locator("[data-node]")).toHaveCount(3);
  await expect(picture).toContainText("promised");
  for (const part of [picture, scene(page).locator(".transport")])
    await expect(part).toBeInViewport({ ratio: 1 });
  await expect(page.locator(".exercise-stage iframe")).toHaveCount(0);
  await expect(page.locator(".exercise-checks [aria-pressed=true], .cm-line.ran")).toHaveCount(0);
  expect(await barriersIn(page)).toEqual([]);
  await scene(page).getByRole("button", { name: "Play", exact: true }).click();
  await expect(page.locator(".cm-line.ran").first()).toBeVisible();
});

test("an endless loop is stopped with its line, and the code is safe", async ({ page }) => {
  await open(page);
  await type(page, "function on_start() {\n  while (true) {}\n}\n");
  await expect(check(page, "Promise")).toContainText("Endless loop");
  await expect(check(page, "Promise").getByRole("button", { name: "Line 2" })).toBeVisible();
  // One that no counter sees is stopped from outside.
  await type(
    page,
    "function on_start() {\n  [0].forEach(function again() { try { again(); } finally { again(); } });\n}\n",
  );
  await expect(check(page, "Promise")).toContainText("without finishing", { timeout: 90_000 });
  await type(page, solution);
  await expectPassed(page, "Promise");
});

test("code reaches no network, storage, channel or page", async ({ page }) => {
  await open(page);
  const verdict = await page.evaluate(async () => {
    const { sandbox } = /** @type {any} */ (window).synod.exercises.hunter; // a check would refuse this code
    const code = `
      const all = (() => {}).constructor("return globalThis")();
      function on_request(client) {
        const found = ["fetch", "indexedDB", "BroadcastChannel", "XMLHttpRequest", "WebSocket", "caches", "document", "parent"]
          .filter((name) => all[name]);
        reply(client, [found, all.origin]);
      }`;
    const { states } = await sandbox.ask("learn", {
      scenario: {
        protocol: "custom",
        nodes: 1,
        options: { code },
        script: [{ at_ms: 1, do: "request", node: 0, op: "look" }],
      },
      to_ms: 50,
      known: 1,
    });
    return states.map((/** @type {any} */ state) => state.commands).join("\n");
  });
  expect(verdict).toContain('[[],"null"]');
});

test("code runs out of reach of the page also where a service worker does not sandbox its frame", async ({
  page,
}) => {
  await page.addInitScript(() => {
    const forever = new Promise(() => {});
    const serviceWorker = { controller: {}, register: () => forever, ready: forever };
    if (origin !== "null") Object.defineProperty(navigator, "serviceWorker", { value: serviceWorker });
  });
  await open(page);
  await expect(check(page, "Promise").getByRole("img")).toHaveAccessibleName("fails");
  // One frame runs the code, and the other computes the verdicts.
  const frames = page.locator('iframe[title="Where code runs"]');
  expect(await frames.evaluateAll((all) => all.map((it) => it.contentDocument))).toEqual([null, null]);
});

test("code cannot take over its worker, but can add a method to arrays", async ({ page }) => {
  await open(page);
  await type(page, '(() => {}).constructor("return globalThis")().postMessage = null;');
  await expect(check(page, "Promise")).toContainText("runs no code from a string");
  await type(
    page,
    `Array.prototype.first = function () { return this[0]; }; onmessage = [0].first();\n${solution}`,
  );
  await expectPassed(page, "Promise");
});

test("a learner solves Paxos in Python, and is shown the line of an error", async ({ page }) => {
  await open(page, "python");
  await type(page, pythonSolution.replace("promised = ballot", "promised = ballots"));
  await expect(check(page, "Promise")).toContainText("name 'ballots' is not defined");
  const line = pythonSolution.split("\n").findIndex((text) => text.includes("promised = ballot")) + 1;
  await expect(check(page, "Promise").getByRole("button", { name: `Line ${line}` })).toBeVisible();
  await type(page, "def on_start(saved):\n    while True:\n        pass\n");
  await expect(check(page, "Promise")).toContainText("Endless loop");
  await type(page, "def on_start(saved):\n    import js\n");
  await expect(check(page, "Promise")).toContainText("no module named 'js'");
  await type(page, pythonSolution);
  await expectGreen(page);
});

for (const [language, code] of Object.entries({ javascript: solution, python: pythonSolution }))
  test(`${language} that comes with a link is shown first, and runs as it does in Node`, async ({ page }) => {
    await startPython();
    /** @type {any} */
    const scenario = {
      protocol: "custom",
      nodes: 3,
      network: { loss: 0.1, reorder: 0.3 },
      options: { language, code, model: "consensus" },
      script: [0, 1, 2].map((node) => ({ at_ms: 10, do: "request", node, op: { propose: `v${node}` } })),
      until_ms: 1500,
    };
    await page.goto(`/#/custom?run=${await packRun({ scenario, position: 0, now_ms: 0 })}`);
    const dialog = page.getByRole("dialog");
    await expect(dialog).toContainText("on_start");
    await dialog.getByRole("button", { name: "Run the code" }).click();
    await expect(page.locator("#stage")).toBeVisible();
    await page.waitForFunction(() => window.synod.simulation?.scenario().options.code.includes("Paxos"));
    const hash = await page.evaluate(() => {
      const { player, simulation } = window.synod;
      player.pause();
      simulation.seek_ms(1500);
      return simulation.trace_hash();
    });
    expect(hash).toBe(run(scenario).trace_hash);
  });

test("a custom scenario pasted into the Histories page is judged, or refused with a reason", async ({
  page,
}) => {
  await page.goto("/#/histories");
  await page.waitForFunction(() => window.synod?.histories?.judgement);
  await page.locator(".history-form summary").click();
  const paste = async (/** @type {object} */ options) => {
    const script = [0, 1].map((node) => ({ at_ms: 10, do: "request", node, op: { propose: `v${node}` } }));
    await page
      .getByLabel("A history", { exact: true })
      .fill(JSON.stringify({ protocol: "custom", options, script }));
    await page.getByRole("button", { name: "Check it" }).click();
  };
  const shown = page.locator("#histories");
  const code = "function on_request(client, op) { reply(client, op.propose); }";
  await paste({ code, parts: 5 });
  await expect(shown).toContainText("options.parts must be a list");
  await paste({ code, model: "consensus" });
  await page.getByRole("button", { name: "Do not run it" }).click();
  await expect(shown).toContainText("was not started");
  await paste({ code: "missing();", model: "consensus" });
  await page.getByRole("button", { name: "Run the code" }).click();
  await expect(shown).toContainText("missing is not defined");
  await paste({ code, model: "consensus" });
  await page.getByRole("button", { name: "Run the code" }).click();
  await expect(shown).toContainText("2 operations");
  await expect(shown.locator("h1")).toHaveText("Not linearizable");
});

test("a paused run is redrawn when the sandbox responds", async ({ page }) => {
  const code =
    'let life; function on_start(saved) { life = saved ? "restarted life" : "first life"; save(1); }';
  /** @type {Scenario} */
  const scenario = { protocol: "custom", nodes: 1, options: { code } };
  await page.goto(`/#/custom?run=${await packRun({ scenario, position: 0, now_ms: 0 })}`);
  await page.getByRole("button", { name: "Run the code" }).click();
  await expect(page.locator("#stage")).toContainText("first life");
  await page.evaluate(() => {
    const { player } = window.synod;
    player.pause();
    player.seek(100);
    // The sandbox gets its task only after the page has drawn the restart.
    const send = MessagePort.prototype.postMessage;
    MessagePort.prototype.postMessage = function (/** @type {unknown} */ message) {
      MessagePort.prototype.postMessage = send;
      requestAnimationFrame(() => this.postMessage(message));
    };
    player.apply({ do: "crash", node: 0 });
    player.apply({ do: "restart", node: 0 });
  });
  await expect(page.locator("#stage")).toContainText("restarted life");
});

test("an embedded run asks before its code runs, too", async ({ page }) => {
  /** @type {any} */
  const scenario = { protocol: "custom", nodes: 2, options: { code: 'log("it runs");' } };
  await page.goto(`/#/embed?run=${await packRun({ scenario, position: 0, now_ms: 0 })}`);
  await page.getByRole("dialog").getByRole("button", { name: "Do not run it" }).click();
  await expect(page.locator("#notices")).toContainText("The code of this run was not started.");
  await expect(page.locator('iframe[title="Where code runs"]')).toHaveCount(0);
});

/** What would bring a page down, and the message for the learner. */
const BAD = {
  "grows without end": ["let all = []; while (true) all.push(new Array(1e6).fill(0.5));", "could not finish"],
  "calls itself": ["on_request(client);", "call each other too deeply"],
  "floods the network": ["while (true) broadcast(1);", "1000 times"],
  "floods itself": ["send(me, 1);", "without end"],
};
for (const [name, [code, message]] of Object.entries(BAD))
  test(`code that ${name} is stopped`, longUnless(!name.startsWith("floods")), async ({ page }) => {
    await open(page, "javascript", "own");
    await type(page, `function on_request(client) { ${code} }\nfunction on_message() { send(me, 1); }`);
    await expect(page.locator(".first-failure")).toContainText(message);
  });

test("hints come one by one, then the solution; work is exported, reset and imported", async ({ page }) => {
  await open(page);
  await type(page, "function handle_prepare() {\n  // mine\n}\n");
  const help = page.locator(".exercise-help");
  for (const number of [1, 2]) await page.getByRole("button", { name: `Hint ${number} of 2` }).click();
  await expect(help.locator("p")).toHaveCount(2);
  await page.getByRole("button", { name: "Show the solution" }).click();
  const lines = (await help.locator("pre").innerText()).split("\n").map((line) => line.trim());
  expect(lines).toContain("-   // mine");
  expect(lines).toContain("+ function handle_prepare(sender, { ballot }) {");
  expect(lines.join(), "only this part is given away").not.toContain("handle_accept");
  await choosePart(page, 2);
  await expect(help).toHaveText("");

  const saved = page.waitForEvent("download");
  await page.getByRole("button", { name: "Export" }).click();
  const path = await (await saved).path();
  page.on("dialog", (dialog) => void dialog.accept());
  await page.getByRole("button", { name: "Reset", exact: true }).click();
  await expect(content(page)).not.toContainText("mine");
  await expect(page.getByRole("button", { name: "Hint 1 of 2" })).toBeVisible();
  await page.locator(".exercise-bar input[type=file]").setInputFiles(path);
  await expect(content(page)).toContainText("// mine");
});

test("an import names what it took in, and names the rest", async ({ page }) => {
  await open(page);
  const take = (/** @type {any} */ works) =>
    page.locator(".exercise-bar input[type=file]").setInputFiles({
      name: "works.json",
      mimeType: "application/json",
      buffer: Buffer.from(JSON.stringify({ synod_exercises: 1, works })),
    });
  const work = { javascript: { code: "// taken in\n" } };
  await take({ raft: work, rafts: work, clocks: { ruby: { code: "" } }, text: null });
  const notices = page.locator("#notices");
  await expect(notices).toContainText("Opened works.json: “Raft");
  for (const left of ["no exercise “rafts”", "“clocks” is in “ruby”", "no code for “text”"])
    await expect(notices).toContainText(left);
  await take({ paxos: null });
  await expect(notices).toContainText("This file has no work in it.");
});
