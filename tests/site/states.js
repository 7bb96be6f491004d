// The routes of the page, and states that they can be in. routes.spec.js checks each for barriers and for its width on a phone,
// and stills.spec.js compares each with its stored text.
import { expect } from "@playwright/test";
import { readFileSync } from "node:fs";
import { textOf } from "../../www/exercises/judge/format.js";
import { gzipSync } from "node:zlib";
import { TITLES } from "../../www/run/catalog/titles.js";
import { sample } from "../harness/recordings.js";
import {
  chooseMore,
  chooseOnNode,
  openLesson,
  openOwn,
  openRun,
  openWithoutSteps,
  seek,
  tryIt,
} from "../common/runs.js";
import {
  expectGreen,
  giveEchoRequirements,
  open as openExercise,
  openTab,
  type,
} from "../workbench/workbench.js";

const pagesIn = (file) =>
  [...readFileSync(`www/app/${file}.js`, "utf8").matchAll(/^  "?([\w-]+)"?: \{/gm)].map(([, name]) => name);
/** The pages that are no run of a protocol. */
export const PAGES = ["pages", "extras"].flatMap(pagesIn);
/** The protocol `custom` has no page without code. */
export const ROUTES = [...Object.keys(TITLES).filter((name) => name !== "custom"), ...PAGES];
/** Those that are not side pages. */
export const CORE_ROUTES = ROUTES.filter((name) => !pagesIn("extras").includes(name));

const ADDRESSES = {
  home: "",
  compare: "compare?protocol=raft&mutant=half_quorum",
  embed: "embed?protocol=raft&lesson=leader-crash&title=A+crash",
};
/** What a page shows last, if that is not its heading. */
const LAST_SHOWN = {
  home: ".step",
  compare: "[data-node]",
  embed: "[data-node]",
  position: ".answer-card button[aria-disabled=false]",
  lab: ".lab-table tbody tr",
  experiments: ".experiment-list .sketch:has(path)",
};

/** Goes to a route, waits until it shows, and pauses its run. */
export async function visit(page, name) {
  await page.goto(`./#/${ADDRESSES[name] ?? name}`);
  if (name in TITLES)
    await page.waitForFunction(
      (it) => window.synod?.player?.info.name === it && window.synod.player.sim,
      name,
    );
  else await shown(page, `#${name} ${LAST_SHOWN[name] ?? ":is(h1, [data-node])"}`);
  if (name === "compare") await page.getByLabel("Time of both runs").press("End");
  await page.evaluate(() => window.synod.player?.pause());
}

const shown = (page, selector) => expect(page.locator(`${selector}:visible`).first()).toBeVisible();
const at = (address, selector) => (page) => page.goto(`./#/${address}`).then(() => shown(page, selector));
const lesson = (protocol, name, ms) => (page) => openLesson(page, protocol, name, ms);
const press = (name) => (page) => page.getByRole("button", { name, exact: true }).click();
const own = (protocol) => (page) => openOwn(page, protocol);
const ask = (question, selector) => (page) =>
  page
    .getByRole("searchbox")
    .fill(question)
    .then(() => shown(page, selector));
const tab = (name) => (page) =>
  page.locator(".diagram-tabs").getByRole("button", { name, exact: true }).click();

async function dropRecording(page) {
  await page.goto("./#/recording");
  await expect(page.locator(".recording-start")).toBeAttached();
  await page.evaluate(
    (bytes) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([Uint8Array.from(bytes)], "run.gz"));
      dispatchEvent(new DragEvent("drop", { dataTransfer }));
    },
    [...gzipSync(JSON.stringify(sample()))],
  );
  await expect(page.locator("#recording h1:visible")).toHaveText("Node n3 never got value 7");
}

async function playToEnd(page) {
  await openLesson(page, "paxos", "one-proposer");
  await page.keyboard.press("End");
  await seek(page, await page.evaluate(() => window.synod.player.until));
  await expect(page.locator("#recap")).toContainText("Leave it out");
}

async function openTimeline(page) {
  await openWithoutSteps(page, "raft", "leader-crash");
  await page.evaluate(() => window.synod.page.togglePanel("tables", false));
  await seek(page, 1000);
  await press("Timeline")(page);
  await press("Legend")(page);
}

/** Each state with the steps that lead to it. The page is checked after each step. */
export const STATES = {
  "the tables of Paxos": [lesson("paxos", "two-proposers", 150), lesson("paxos", "leader-gap", 150)],
  "the tables of PBFT": [
    (page) => openLesson(page, "pbft", "two-liars", 128).then(() => shown(page, "#inspector .facts")),
  ],
  "the tables of two-phase commit": [
    lesson("commit", "coordinator-returns", 250),
    lesson("commit", "coordinator-crashes", 500),
  ],
  "the tables of the store": [
    lesson("kv", "two-themes", 700),
    ...["Lines", "Hash ring", "Node vectors", "Counts"].map(tab),
    (page) => tab("Versions")(page).then(() => press("Resolve with a function…")(page)),
  ],
  "a deadlock": [lesson("locks", "deadlock", 725), tab("Log")],
  "a long queue": [lesson("locks", "herd", 900), tab("Log")],
  "a paused holder, and a long cycle": [
    lesson("locks", "sleeper", 1200),
    tab("Log"),
    lesson("locks", "deadlock-of-five", 1100),
    tab("Log"),
  ],
  "the tables of the text": [lesson("sequence", "five-typists", 4400), tab("Vectors")],
  "three different texts": [lesson("sequence", "one-place", 700), tab("Vectors")],
  "the cluster of PBFT": [
    (page) =>
      visit(page, "pbft").then(() => page.locator("#faces").getByRole("button", { name: "Cluster" }).click()),
  ],
  "a recap": [playToEnd],
  "the start page's lesson, and its search": [
    async (page) => {
      await visit(page, "home");
      await press("Write")(page);
      await shown(page, ".step-buttons .primary");
    },
    press("Search Synod"),
    ask("quorum", ".hits .meaning"),
    ask("banana", "#search .actions"),
  ],
  "an answer that is looked up": [at("learn?chapter=paxos&step=which-value&answer=0", ".is-found")],
  "the gallery": [(page) => visit(page, "raft").then(() => page.locator("#scenarios").click())],
  "the own clusters of Raft, Paxos and PBFT": ["raft", "paxos", "pbft"].map(own),
  "the own clusters of the store, the locks and the text": ["kv", "locks", "sequence"].map(own),
  "sites, one of them down, and a slow link": [
    async (page) => {
      await openOwn(page, "raft");
      await page.locator("#size").click();
      await page.getByRole("menuitemcheckbox", { name: "Three sites" }).click();
      await chooseMore(page, "Cut links…");
      await page.getByRole("checkbox", { name: "slow between 0 and 1" }).check();
      await page.keyboard.press("Escape");
      await page.getByRole("button", { name: "Site West" }).click();
      await page.getByRole("menuitem", { name: "Crash the site" }).click();
      await shown(page, "#stage .is-crashed");
    },
  ],
  "free play": [
    async (page) => {
      await openOwn(page, "raft");
      await press("Write")(page);
      await press("Next step")(page);
      await chooseMore(page, "Traffic");
    },
    press("About this run"),
    press("Present"),
    (page) => page.keyboard.press("Escape").then(() => press("Break a rule")(page)),
  ],
  "a fix in numbers": [at("compare?protocol=raft&lesson=partial-partition&rule=2", ".comparison-figures")],
  "the Rust of a step": [at("raft?lesson=leader-crash&step=6&side=rust", ".rust-code [aria-current]")],
  "a lesson from free play": [
    async (page) => {
      await openOwn(page, "raft");
      await press("Write")(page);
      await press("Share")(page);
      await press("Make a lesson")(page);
      await page.getByRole("checkbox", { name: "Keep Start" }).uncheck();
    },
    (page) => page.getByRole("radio", { name: "Recap" }).check(),
    (page) => press("Save and open")(page).then(() => shown(page, "#steps .steps")),
    (page) =>
      page
        .locator("#scenarios")
        .click()
        .then(() => shown(page, ".saved-lessons li")),
  ],
  "the example of a playlist": [(page) => visit(page, "playlist").then(() => press("open an example")(page))],
  "a changed scenario with its script": [
    async (page) => {
      await openRun(page, "raft?lesson=leader-crash");
      await tryIt(page);
      await chooseOnNode(page, 1, "Crash");
    },
    (page) => page.locator("#script").click(),
  ],
  "the boards of Paxos and the store": [
    at("position?protocol=paxos", ".answer-card button"),
    at("position?protocol=kv", ".answer-items"),
    (page) => page.locator(".position-crumbs [aria-haspopup=dialog]").click(),
  ],
  "an impossible position, a wrong text, and a position in a frame": [
    at("position?protocol=raft&text=2+1/1+down/-", "h1.broken"),
    at("position?protocol=raft&text=1%0A1+x%0A1", ".position-lines .wrong"),
    at("embed?protocol=raft&example=figure-7", "#embed .answer-card button"),
  ],
  "the timeline with its legend": [openTimeline],
  "the note of a link": [at("raft?lesson=leader-crash&at=700&title=A+crash&note=Look", "dialog[open]")],
  "a history with several keys": [at("histories?lesson=map", ".history-drawing")],
  "an anomaly": [at("histories?lesson=write-skew", ".anomaly svg")],
  "a prediction": [at("learn?chapter=paxos&step=highest", '[data-step="highest"] .figure-caption')],
  "a search of every run": [
    at("hunt?search=every&protocol=paxos&preset=two-proposers", "#hunt-search"),
    (page) => press("Search")(page).then(() => shown(page, ".explore-witness")),
    at("learn?chapter=paxos&step=every-run", ".explore-chart"),
  ],
  "the menu of tools": [(page) => visit(page, "playlist").then(() => press("Tools")(page))],
  "your work": [
    async (page) => {
      await visit(page, "work");
      await page.locator("#work input").setInputFiles("tests/data/released/88185d29/exercises.json");
      await expect(page.locator("#notices")).toContainText("Opened exercises.json");
      await at("work", "#work li")(page);
    },
    (page) =>
      page
        .locator("#work li button")
        .first()
        .click()
        .then(() => shown(page, "#work li b")),
    press("Delete everything"),
  ],
  "the list of puzzles": [at("learn?puzzle", "#learn h1")],
  "a solved exercise": [
    async (page) => {
      await giveEchoRequirements(page);
      await openExercise(page, "javascript", "echo");
      await type(page, textOf(readFileSync("www/content/exercises/echo/solution.js", "utf8"), "solution"));
      await expectGreen(page);
    },
    (page) => openTab(page, "Requirements").then(() => press("Find")(page)),
    async (page) => {
      await at("exercises?lesson=echo&change=1", "h1:text('change a rule')")(page);
      await type(page, "// gone");
      await shown(page, ".first-failure");
    },
  ],
  "the look inside a text": [
    async (page) => {
      await page.goto("./#/editor?doc=inside");
      await page.getByLabel("Offline").check();
      await page.locator(".cm-content").pressSequentially("milk");
      await page.keyboard.press("Backspace");
      await press("Look inside")(page);
      await shown(page, "#editor-inside .gone");
    },
  ],
  "the check of a Raft": [
    (page) => page.goto("./#/raft-log").then(() => shown(page, "#raft-log textarea")),
    async (page) => {
      await page.getByRole("link", { name: "See an example with a bug" }).click();
      await shown(page, "#raft-log .story h1");
    },
    (page) => page.getByRole("searchbox").fill("applies"),
    press("Details"),
    async (page) => {
      const buffer = readFileSync("examples/raft.log");
      const files = ["1.log", "2.log"].map((name) => ({ name, mimeType: "text/plain", buffer }));
      await page.locator("#raft-log input[type=file]").setInputFiles(files);
      await shown(page, ".raft-runs table");
    },
  ],
  "a recording": [dropRecording, press("Details")],
  "logical clocks in the course": [
    (page) =>
      page
        .goto("./#/learn?chapter=always-open&step=happened-before")
        .then(() => shown(page, "[data-step=happened-before] canvas")),
    press("They are concurrent"),
  ],
};

/** Each route and each state, with its steps. The core's routes come first. */
export const ALL_STATES = [
  ...[...new Set([...CORE_ROUTES, ...ROUTES])].map((name) => [name, [(page) => visit(page, name)]]),
  ...Object.entries(STATES),
];

/** Where the text of a route or a state is stored. */
export const stillPath = (name, folder = "stills") =>
  `tests/site/${folder}/${name.toLowerCase().replaceAll("'", "").replaceAll(/\W+/g, "-")}.txt`;
