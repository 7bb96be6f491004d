// Other people's systems: their histories, the logs of their Raft, and their tests.
import { mkdirSync, writeFileSync } from "node:fs";
import { drop } from "../../tests/common/drop.js";
import { treeBroadcast } from "../../tests/harness/recordings.js";
import { check } from "../../www/package/node.js";
import { registers, transactions } from "../histories/made.mjs";
import { states } from "../histories/raft.mjs";
import { openFile, press, showClocks, shows } from "./actions.mjs";

/** @import { Page } from "@playwright/test" */
/** @import { Feature, Input } from "./list.mjs" */

/** @param {RegExp} headline @returns {(page: Page, input: Input) => Promise<void>} */
const opensAs =
  (headline) =>
  async (page, { file }) => {
    await openFile(page, file);
    // The page of histories starts with an example.
    if (page.url().includes("histories")) await shows(page, ".history-verdicts", /input\./);
    await shows(page, "h1", headline);
  };

/** @param {string} name @param {(count: number) => Iterable<string>} lines @param {RegExp} verdict @returns {Feature} */
const historyOf = (name, lines, verdict) => ({
  name,
  size: 10_000,
  ending: "edn",
  make: (count) => [...lines(count)].join(""),
  web: { route: "#/histories", act: opensAs(verdict) },
  args: ({ file }) => ["check", file],
  call: ({ text }) => check(text),
});

/** Five clients take turns. So the drawing has all operations in sight. @param {number} count @param {number} [perKey] */
function turns(count, perKey = count) {
  const line = (/** @type {number} */ k) => {
    const operation = k % 2 ? { op: "read", result: k - 1 } : { op: "write", value: k };
    return `${JSON.stringify({ process: k % 5, key: `k${Math.floor(k / perKey)}`, ...operation, call: 10 * k, return: 10 * k + 25 })}\n`;
  };
  return Array.from({ length: count }, (_, k) => line(k));
}

/** Each value takes 50 messages among 25 nodes. @param {number} messages */
const recording = (messages) =>
  JSON.stringify({ synod_recording: 1, whole: treeBroadcast(25, messages / 50), shrunk: null });

/** @param {number} count */
function stateLines(count) {
  const lines = states("changes");
  return Array.from({ length: count }, () => `${lines.next().value}\n`).join("");
}

/**
 * Writes the output of passing Go tests, each into a file of its own, and returns their folder.
 * @param {Input} input
 */
function folderOfTests({ file, count }) {
  const folder = `${file}-tests-${count}`;
  const lines = stateLines(100);
  mkdirSync(folder, { recursive: true });
  for (let k = 0; k < count; k++)
    writeFileSync(`${folder}/${k}.log`, `=== RUN   Test${k}\n${lines}--- PASS: Test${k} (1.00s)\nPASS\n`);
  return folder;
}

/** @type {Feature} */
const raftLog = {
  name: "a Raft's log of # lines",
  size: 10_000,
  ending: "log",
  make: stateLines,
  web: { route: "#/raft-log", act: opensAs(/No rule of Raft is broken/) },
  args: ({ file }) => ["check", file],
};

/** @returns {Feature} */
function raftTests() {
  let folder = "";
  return {
    name: "a folder of # Raft tests",
    size: 1000,
    web: {
      route: "#/raft-log",
      prepare: async (_, input) => (folder = folderOfTests(input)),
      async act(page) {
        await drop(page, folder);
        await shows(page, "h1", /\d runs/);
      },
    },
    args: (input) => ["check", folderOfTests(input)],
  };
}

/** @type {Feature[]} */
export const CHECKS = [
  historyOf("a history of # operations", (count) => registers(count, count), /^Linearizable/),
  historyOf("# transactions", (count) => transactions(count, "serializable"), /^Strict.serializable/i),
  raftLog,
  {
    ...raftLog,
    name: "zooming the lanes of # lines",
    args: undefined,
    web: {
      route: "#/raft-log",
      prepare: opensAs(/No rule of Raft is broken/),
      async act(page) {
        for (const name of ["Zoom in", "Zoom in", "Whole"])
          await page.getByRole("group", { name: "Zoom of the lanes" }).getByRole("button", { name }).click();
      },
    },
  },
  raftTests(),
  {
    ...historyOf("a history with # keys", (keys) => turns(10 * keys, 10), /^Linearizable/),
    size: 1000,
    ending: "jsonl",
  },
  {
    name: "zooming and selecting among # operations",
    size: 10_000,
    ending: "jsonl",
    make: (count) => turns(count).join(""),
    web: {
      route: "#/histories",
      prepare: opensAs(/^Linearizable/),
      async act(page) {
        for (const key of ["+", "0", "ArrowRight", "End"]) await page.locator(".history-drawing").press(key);
      },
    },
  },
  {
    name: "a recording of # messages",
    size: 20_000,
    ending: "json",
    make: recording,
    web: { route: "#/recording", act: opensAs(/never got value/) },
  },
  {
    name: "the whole timeline with vector clocks, # recorded messages",
    size: 20_000,
    ending: "json",
    make: recording,
    web: {
      route: "#/recording",
      prepare: opensAs(/never got value/),
      async act(page) {
        await press(page, "All messages");
        await showClocks(page);
      },
    },
  },
  {
    name: "testing three nodes for # s",
    size: 6,
    args: ({ count }) => [
      ...["test", "-w", "broadcast", "--node-count", "3", "--seed", "11", "--time-limit", String(count)],
      ...["--bin", new URL("../../examples/broadcast.py", import.meta.url).pathname],
    ],
  },
];
