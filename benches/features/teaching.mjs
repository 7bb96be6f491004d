// What students and lecturers use: positions, quizzes, the search, exercises, and their stored work.
import { execFile } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { promisify } from "node:util";
import { textOf } from "../../www/exercises/engine.js";
import { analyse } from "../../www/package/node.js";
import { packRun } from "../../www/run/links/share.js";
import { openFile, pasteInto, save, shows } from "./actions.mjs";

/** @import { Page } from "@playwright/test" */
/** @import { Feature, Input } from "./list.mjs" */

/** @param {string} path from the checkout's root */
const inCheckout = (path) => new URL(`../../${path}`, import.meta.url).pathname;

/** @param {string} exercise */
const solutionOf = (exercise) =>
  textOf(readFileSync(inCheckout(`www/content/exercises/${exercise}/solution.js`), "utf8"), "solution");

/** Five logs of different lengths, with a new term every four entries. @param {number} entries */
function position(entries) {
  const terms = Array.from({ length: entries }, (_, k) => 1 + (k >> 2));
  return [1, 1, 1, 0.5, 0.5]
    .map((share, node) => `S${node + 1}: ${terms.slice(0, share * entries).join(" ")}\n`)
    .join("");
}

/** A backup with lessons. @param {number} count */
async function backup(count) {
  const lessonOf = async (/** @type {number} */ seed) => {
    const packed = await packRun({ scenario: { protocol: "raft", seed }, position: 0, now_ms: 0 });
    return {
      id: `l${seed}`,
      time: 1e12 + seed,
      value: { protocol: "raft", title: `Lesson ${seed}`, packed },
    };
  };
  const lessons = await Promise.all(Array.from({ length: count }, (_, k) => lessonOf(k)));
  return Buffer.from(JSON.stringify({ synod_backup: 1, kinds: { lessons } }));
}

/** @param {Page} page @param {Input} input */
async function restore(page, { file, count }) {
  await openFile(page, file);
  await shows(page, "#notices", /Opened the backup/);
  await page
    .locator("#work li")
    .nth(count - 1)
    .waitFor();
}

/** @param {string} name @param {Omit<import("./web.mjs").WebAction, "route">} action @returns {Feature} */
const ownWork = (name, action) => ({
  name,
  size: 100,
  ending: "json",
  make: backup,
  web: { route: "#/work", ...action },
});

/** @type {Feature[]} */
export const TEACHING = [
  {
    name: "a position with # entries",
    size: 2,
    make: position,
    web: {
      route: "#/position?protocol=paxos",
      async act(page, { text }) {
        await page.goto(`#/position?protocol=raft&text=${encodeURIComponent(text)}`);
        await page.waitForFunction(() => window.synod.position.protocol === "raft");
        await page.locator(".answer-card button[aria-disabled=false]").first().waitFor();
      },
    },
    args: ({ file }) => ["analyse", "raft", file],
    call: ({ text }) => analyse("raft", text),
  },
  {
    name: "# sheets of a quiz",
    size: 6,
    web: {
      route: "#/quiz?protocol=raft&seed=11",
      async act(page, { count }) {
        await page.goto(`#/quiz?protocol=raft&seed=11&sheets=${count}`);
        await page
          .locator(".quiz-pile > *")
          .nth(count - 1)
          .waitFor();
      },
    },
  },
  {
    name: "a search for # words",
    size: 3,
    make: (count) =>
      "why does a leader lose its quorum after a partition when two nodes crash and the client retries a write with an old term while the folower still has a stale log"
        .split(" ", count + 3)
        .slice(3)
        .join(" "),
    web: {
      route: "#/",
      async act(page, { text }) {
        await page.getByRole("button", { name: "Search Synod" }).click();
        await page.locator("#question").fill(text);
        await page.locator(".hits li").first().waitFor();
      },
    },
  },
  {
    name: "the checks of the exercise Paxos, # % of their search",
    size: 1,
    make: () => solutionOf("paxos"),
    web: {
      route: "#/",
      async prepare(page, { count }) {
        await page.evaluate((synodSearchDepth) => {
          Object.assign(window, { synodSearchDepth });
          localStorage.setItem("synod-exercises-language", "javascript");
        }, count / 100);
        await page.goto("#/exercises?lesson=paxos");
        await page.waitForFunction(() => window.synod.exercises?.grader.state === "done");
      },
      async act(page, { text }) {
        await page.locator(".exercise-editor .cm-content").press("ControlOrMeta+a");
        await pasteInto(page, ".exercise-editor", text);
        await shows(page, ".exercise-status", /All checks pass/);
      },
    },
  },
  {
    name: "grading a class of #",
    size: 1,
    async call({ count, file }) {
      const folder = `${file}-class-${count}`;
      for (let student = 0; student < count; student++) {
        mkdirSync(`${folder}/${student}`, { recursive: true });
        writeFileSync(`${folder}/${student}/echo.js`, `${solutionOf("echo")}// ${student}\n`);
      }
      await promisify(execFile)(process.execPath, [inCheckout("www/package/synod.js"), "grade", folder]);
    },
  },
  ownWork("restoring a backup of # lessons", { act: restore }),
  ownWork("Your work with # lessons, and their backup", {
    prepare: restore,
    async act(page, { count }) {
      await page.reload();
      await page
        .locator("#work li")
        .nth(count - 1)
        .waitFor();
      await save(page, "Back up everything");
    },
  }),
];
