// Each page does its main job in WebKit: as a site, and as the single file. $WEBKIT_DRIVER and $XVFB say where the programs are.
import { expect, test } from "@playwright/test";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";
import { makeSingle } from "../../../tools/single.js";
import { textOf } from "../../../www/exercises/judge/format.js";
import { TITLES } from "../../../www/run/catalog/titles.js";
import { serveFolder } from "../../../www/system/serve.js";
import { sample } from "../../harness/recordings.js";
import { DIST, startRelay } from "../../relay/program.js";
import { FONTS, loadedFonts } from "../../common/fonts.js";
import { longUnless } from "../../common/long.js";
import { WebKit, patiently } from "../webkit.js";

const driver = process.env.WEBKIT_DRIVER || "/usr/bin/WebKitWebDriver";
const xvfb = process.env.XVFB || "/usr/bin/Xvfb";

test.skip(!process.env.CI && ![driver, xvfb].every(existsSync), "there is no WebKit here");
// One worker runs all of them, so WebKit starts once.
test.describe.configure({ mode: "default", timeout: 300_000 });

/** @type {WebKit} */
let browser;
let site = "";

test.beforeAll(async ({ baseURL }) => {
  test.setTimeout(300_000);
  site = String(baseURL);
  browser = new WebKit();
  await browser.start(driver, xvfb);
});
test.afterEach(async () => expect(await browser.errors()).toEqual([]));
test.afterAll(() => browser.stop());

/** Turns to another page without loading Synod again. @param {string} hash */
const go = (hash) => browser.evaluate((to) => void (location.hash = to), hash);

/** Opens a ready scenario, and holds it at a moment. @param {string} protocol @param {number} ms */
async function openRun(protocol, ms) {
  await go(`#/${protocol}`);
  await browser.until(
    (name) =>
      window.synod.player?.info.name === name &&
      !!window.synod.player.sim &&
      !!window.synod.page.session.director.lesson?.name,
    protocol,
  );
  await browser.evaluate((to) => {
    window.synod.player.pause();
    window.synod.player.seek(to);
  }, ms);
}

/** Waits until a picture has nodes, and text that takes up room. @param {string} stage a selector */
const showsPicture = (stage) =>
  browser.until(
    (wanted) =>
      !!document.querySelector(`${wanted} [data-node]`) &&
      [...document.querySelectorAll(`${wanted} .art text`)].some((text) => text.getBBox().width > 0),
    stage,
  );

/** @param {string} protocol */
async function playsRun(protocol) {
  await openRun(protocol, 500);
  await browser.evaluate(() => window.synod.page.togglePanel("tables", true));
  await browser.shows("#diagram", /\w/);
  await browser.evaluate(() => window.synod.page.togglePanel("tables", false));
  await showsPicture("#stage");
  await patiently.poll(() => browser.evaluate(loadedFonts)).toEqual(FONTS);
  expect(await browser.evaluate(() => window.synod.player.position), protocol).toBeGreaterThan(0);
}

/** @param {string} page waits until that page has drawn a cluster */
const showsCluster = (page) => showsPicture(`#${page} .stage`);

/** What each page must do. @type {Record<string, () => Promise<void>>} */
const PAGES = {
  async home() {
    await go("#/");
    await showsCluster("home");
  },
  async learn() {
    await go("#/learn");
    await browser.click(".course-list li:nth-child(3) a");
    await browser.shows("#learn .figure-caption", /\w/);
    await showsCluster("learn");
  },
  async "six-ways"() {
    await go("#/six-ways");
    await browser.click(".ways-run");
    await browser.shows("#situation [aria-current]", /\w/);
    await showsPicture("#stage");
  },
  async glossary() {
    await go("#/glossary?term=quorum");
    await browser.shows(".glossary .is-found", /large enough to decide/);
  },
  async "exercise-list"() {
    await go("#/exercise-list");
    await browser.shows(".exercise-list li", /1\. Paxos/);
  },
  async compare() {
    await go("#/compare?protocol=raft&mutant=half_quorum");
    await showsCluster("compare");
  },
  async embed() {
    await go("#/embed?protocol=raft&lesson=leader-crash&at=700");
    await showsCluster("embed");
  },
  async playlist() {
    await go("#/playlist");
    await browser.click("#playlist-links");
    await browser.evaluate(() => document.execCommand("insertText", false, "#/raft?lesson=leader-crash"));
    await browser.click(".playlist-add > button");
    await browser.shows(".playlist-items li", /Open/);
  },
  async work() {
    await go("#/work");
    await browser.shows("#work", /Back up everything/);
  },
  async lab() {
    await go("#/lab");
    await browser.shows("#lab", /Fugue/);
  },
  async editor() {
    await go("#/editor?doc=webkit");
    await browser.click("#editor .cm-content");
    await browser.type("kept");
    await browser.until(() => window.synod.editor.text.replica.text().includes("kept"));
    await browser.shows("#editor", /Saved (in this browser|on this device)/);
  },
  async histories() {
    await go("#/histories");
    await browser.shows("#histories h1", /^Not linearizable$/);
  },
  async recording() {
    await go("#/recording");
    await browser.shows(".recording-start", /\w/);
    await browser.evaluate(
      (bytes) => {
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([Uint8Array.from(bytes)], "run.gz"));
        dispatchEvent(new DragEvent("drop", { dataTransfer }));
      },
      [...gzipSync(JSON.stringify(sample()))],
    );
    await browser.shows("#recording", /Node n3 never got value 7/);
  },
  async quiz() {
    await go("#/quiz?protocol=raft&seed=2014");
    await browser.shows("#quiz h1", /\?/);
    await browser.until(() => !!document.querySelector("#quiz [data-part]"));
  },
  async position() {
    await go("#/position?protocol=raft&example=figure-8c");
    await browser.shows("#position .answer-card h2", /Could this happen\?\s+Yes/);
  },
  async "raft-log"() {
    await go("#/raft-log");
    await browser.click("#raft-log a[href*='example']");
    await browser.shows("#raft-log .story h1", /commits entry 2 of term 1/);
  },
  async hunt() {
    await go("#/hunt?protocol=raft&mutant=half_quorum");
    await browser.click("#hunt-start");
    await browser.shows("#hunt-play", /\w/);
  },
  async experiments() {
    await go("#/experiments?question=rules");
    // A cell links to its run only if that run has a result. The other runs stop when the page is left.
    await browser.until(
      () => !!document.querySelector("#experiments td a[href*='run='], #experiment-failures"),
    );
    expect(
      await browser.evaluate(() => document.querySelector("#experiment-failures")?.textContent),
    ).toBeNull();
  },
  async follow() {
    const relay = await startRelay({ page: DIST });
    try {
      await browser.open(`${relay.address}#/learn`);
      await openRun("raft", 700);
      await browser.evaluate(() => window.synod.page.layout.present(true));
      await browser.click("#openers .class-controls button");
      await browser.until(() => JSON.parse(sessionStorage.getItem("synod-led-lecture"))?.number > 0);
      await go(await browser.evaluate(() => new URL(document.querySelector("#dialog input").value).hash));
      await showsCluster("follow");
      // The only tab has left the lecturer's page for the follower's.
      await browser.shows(".follow-bar", /The lecturer shows another page/);
    } finally {
      await relay.stop();
    }
  },
  async exercises() {
    await go("#/exercises?lesson=paxos&style=handlers");
    await browser.shows(".exercise-checks li", /There was no answer to/);
    await browser.click(".exercise-checks li button[aria-pressed]");
    await browser.until(
      () => !!window.synod.exercises.workbench.panel.watched && !!window.synod.exercises.workbench.panel.run,
    );
    const solution = textOf(readFileSync("www/content/exercises/paxos/solution.py", "utf8"), "solution");
    await browser.evaluate((code) => {
      const { view } = window.synod.exercises.editor;
      view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: code } });
    }, solution);
    await browser.until(() => !!document.querySelector(".exercise-steps .done"));
  },
};

test("WebKit: no page is left out of these tests", async () => {
  await browser.open(`${site}#/playlist`);
  const pages = await browser.evaluate(() =>
    [...document.querySelectorAll("body > div[class$='-page']")].map(({ id }) => id),
  );
  expect(Object.keys(PAGES).sort()).toEqual(pages.sort());
  expect(await browser.evaluate(() => document.querySelector(".old-browser"))).toBeNull();
});

for (const protocol of Object.keys(TITLES))
  test(`WebKit: ${protocol} plays and is drawn`, longUnless(["raft", "kv"].includes(protocol)), async () => {
    await browser.open(`${site}#/playlist`);
    await playsRun(protocol);
  });

for (const [name, works] of Object.entries(PAGES))
  test(`WebKit: the page ${name} works`, async () => {
    await browser.open(`${site}#/learn`);
    await works();
  });

test.describe("WebKit: the single file", { tag: "@long" }, () => {
  let file = "";
  test.beforeAll(async () => {
    test.setTimeout(300_000);
    file = join(mkdtempSync(join(tmpdir(), "synod-")), "synod.html");
    await makeSingle("dist", file);
  });
  test.afterAll(() => rmSync(dirname(file), { recursive: true }));

  test("works from a disk, with its workers and exercises", async () => {
    await browser.open(`${pathToFileURL(file)}#/learn`);
    await playsRun("raft");
    for (const name of ["histories", "position", "hunt", "experiments", "editor", "exercises"])
      await PAGES[name]();
  });

  test("works from a web server, with its workers and exercises", async () => {
    const server = new AbortController();
    process.env.PORT = "0";
    try {
      await browser.open(`${await serveFolder(dirname(file), { signal: server.signal })}synod.html#/learn`);
      for (const name of ["histories", "exercises"]) await PAGES[name]();
    } finally {
      server.abort();
    }
  });
});

/** Shows the first run of Raft in the presentation view. @param {"" | "time"} face */
async function present(face) {
  await browser.open(`${site}#/learn`);
  await openRun("raft", 1000);
  await browser.evaluate((name) => window.synod.page.show(name), face);
  await browser.type("f");
  await browser.until(() => window.synod.page.layout.now.presents && document.body.matches(".presents"));
  await browser.evaluate(
    () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))),
  );
}

/**
 * Where a point of an element is in the window. The browser's own hit test finds the element's edges, so the result does not
 * depend on how the page measures them. This function runs in the page.
 * @param {string} selector @param {number} x @param {number} y in the element's own pixels
 */
function inWindow(selector, x, y) {
  const element = /** @type {HTMLElement} */ (document.querySelector(selector));
  const covered = (/** @type {number} */ length, /** @type {(at: number) => [number, number]} */ point) =>
    [...Array(length).keys()].filter((at) => document.elementsFromPoint(...point(at)).includes(element));
  const across = covered(innerWidth, (at) => [at, innerHeight / 2]);
  const down = covered(innerHeight, (at) => [innerWidth / 2, at]);
  const scale = across.length / element.offsetWidth;
  return { x: across[0] + x * scale, y: down[0] + y * scale, scale };
}

test("WebKit: in the presentation view a drag cuts off the node that it passes", async () => {
  await present("");
  const { scale, boxes } = await browser.evaluate(() => {
    const { stage } = window.synod.page.input;
    const nodes = stage.targets.all.filter(({ kind }) => kind === "node");
    return { scale: stage.scale, boxes: nodes.map(({ box }) => box) };
  });
  expect(scale).toBeGreaterThan(1.5);
  // The line passes between the leftmost node and the next one.
  const [first, second] = boxes.map(({ x, width }) => x + width / 2).sort((a, b) => a - b);
  const x = ((first + second) / 2) * scale;
  const [from, to] = [
    await browser.evaluate(inWindow, "#stage", x, 2),
    await browser.evaluate(inWindow, "#stage", x, 300),
  ];
  await browser.press(from, { x: from.x, y: (from.y + to.y) / 2 }, to);
  // That node loses its links to the four others, in both directions.
  await patiently.poll(() => browser.evaluate(() => window.synod.player.frame().cuts)).toBe(8);
});

test("WebKit: in the presentation view a click goes to the event under the pointer", async () => {
  await present("time");
  await browser.until(() => !!window.synod.page.spacetime.diagram?.state);
  const event = await browser.evaluate(async () => {
    const { diagram } = window.synod.page.spacetime;
    diagram.store.set({ follows: false });
    diagram.show(640, 380);
    diagram.redraw();
    await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
    const { events } = diagram.stretch;
    const all = window.synod.simulation.trace(events[0].id, events.at(-1).id + 1);
    const elected = all.findLast((/** @type {any} */ each) => each.name === "elected");
    return { at_ms: elected.at_ms, ...diagram.pointOf(elected) };
  });
  await browser.press(await browser.evaluate(inWindow, "#spacetime [role=application]", event.x, event.y));
  await patiently.poll(() => browser.evaluate(() => window.synod.player.now)).toBe(event.at_ms);
});

test("WebKit: a method of a Paxos class waits for its peers", { tag: "@long" }, async () => {
  await browser.open(`${site}#/exercises?lesson=paxos`);
  await browser.until(() => !!window.synod.exercises?.workbench.exercise);
  const solution = textOf(readFileSync("www/content/exercises/paxos/classes.py", "utf8"), "solution");
  await browser.evaluate((insert) => {
    const { view } = window.synod.exercises.editor;
    view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert } });
  }, solution);
  await browser.until(() => !!window.synod.exercises.grader.verdictOf("A majority is enough")?.passed);
});
