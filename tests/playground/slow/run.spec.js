// The page of a run, used as a person would, in a real browser.
import { expect, test } from "@playwright/test";
import {
  chooseLesson,
  chooseMore,
  chooseProtocol,
  failOnErrors,
  openDetails,
  openLesson,
  tryIt,
} from "../../common/runs.js";

const errors = failOnErrors();

/** @param {import("@playwright/test").Page} page */
const running = (page) =>
  page.waitForFunction(() => window.synod?.player?.sim && window.synod.player.now > 0);

/**
 * @param {import("@playwright/test").Page} page
 * @param {string} [address]
 */
async function open(page, address = "./#/raft") {
  await page.goto(address);
  await running(page);
}

/** @param {import("@playwright/test").Page} page */
const leader = (page) =>
  page.evaluate(() =>
    window.synod.player
      .frame()
      .everyNode()
      .findIndex((/** @type {any} */ node) => node.status === "up" && node.role === "leader"),
  );

/**
 * Plays fast until something holds.
 * @param {import("@playwright/test").Page} page
 * @param {() => boolean} holds
 */
async function playUntil(page, holds) {
  await page.evaluate(() => {
    window.synod.player.setSpeed(1);
    window.synod.player.play();
  });
  await page.waitForFunction(holds);
  await page.evaluate(() => window.synod.player.pause());
}

test("opens at the first step, with a headline and its sentence, and plays on request", async ({ page }) => {
  await open(page);
  await expect(page.locator("[data-node]")).toHaveCount(5);
  await expect(page.locator("#headline")).toContainText("Node 3");
  const [{ why }] = await page.evaluate(() => window.synod.page.session.director.lesson.guide.steps);
  await expect(page.locator("#watch")).toHaveText(why);
  const first = await page.evaluate(() => window.synod.player.now);
  await page.getByRole("button", { name: "Play" }).click();
  await page.waitForFunction((then) => window.synod.player.now > then, first);
});

test("crash the leader, see another; go back, branch, and share the very event", async ({
  page,
  context,
}) => {
  await open(page);
  await page.evaluate(() => window.synod.player.pause());
  const first = await leader(page);
  expect(first).toBeGreaterThanOrEqual(0);
  await page.locator(`[data-node="${first}"]`).click();
  await page.getByRole("menuitem", { name: "Crash", exact: true }).click();
  await expect(page.locator(`[data-node="${first}"]`)).toHaveAttribute("aria-label", /crashed/);
  const crashedAt = await page.evaluate(() => window.synod.player.now);
  await playUntil(page, () =>
    window.synod.player
      .frame()
      .everyNode()
      .some((/** @type {any} */ node) => node.status === "up" && node.role === "leader"),
  );
  const second = await leader(page);
  expect(second).not.toBe(first);
  await expect(page.locator(`[data-node="${second}"]`)).toHaveAttribute("aria-label", /leader/);

  await page.evaluate((ms) => window.synod.player.seek(ms - 5), crashedAt);
  await expect(page.locator(`[data-node="${first}"]`)).toHaveAttribute("aria-label", /leader/);
  await page.locator(`[data-node="${second}"]`).focus();
  await page.keyboard.press("Enter");
  await page.getByRole("menuitem", { name: "Isolate" }).press("Enter");
  await expect(page.locator("#branch-name")).toContainText("Branches (2)");
  await playUntil(page, () => window.synod.player.now > 700);
  await page.getByRole("button", { name: "Branches" }).click();
  await expect(page.getByRole("button", { name: "Show them side by side" })).toBeEnabled();
  await page.keyboard.press("Escape");

  const link = await page.evaluate(() => window.synod.link());
  const here = await page.evaluate(() => [
    window.synod.simulation.position,
    window.synod.simulation.trace_hash(),
  ]);
  const other = await context.newPage();
  await open(other, link);
  const there = await other.evaluate(() => [
    window.synod.simulation.position,
    window.synod.simulation.trace_hash(),
  ]);
  expect(there).toEqual(here);
});

test("a bad scenario is refused with its place, and the run stays", async ({ page }) => {
  await open(page);
  await page.getByRole("button", { name: "Share" }).click();
  await expect(page.locator("#paste")).toBeHidden();
  await page.getByRole("button", { name: "Paste or edit JSON" }).click();
  const before = await page.evaluate(() => window.synod.simulation.trace_hash());
  for (const [text, words] of [
    ["{", "not JSON"],
    ['{ "protocol": "raft", "script": [], "script": [] }', "“script” appears twice"],
    ['{ "protocol": "raft", "nodes": 0 }', "nodes: found 0"],
    [
      '{ "protocol": "raft", "script": [{ "at_ms": 1, "do": "crash", "node": 9 }] }',
      "script[0].node: found 9",
    ],
  ]) {
    await page.locator("#paste").fill(text);
    await page.getByRole("button", { name: "Run it" }).click();
    await expect(page.locator("#paste-error")).toContainText(words);
  }
  expect(await page.evaluate(() => window.synod.simulation.trace_hash())).toBe(before);
  await page.locator("#paste").fill('{ "protocol": "raft", "nodes": 3 }');
  await page.getByRole("button", { name: "Run it" }).click();
  await expect(page.locator("[data-node]")).toHaveCount(3);
});

test("a damaged link says so at the front door and leaves the run as it was", async ({ page }) => {
  await open(page);
  const title = await page.evaluate(() => window.synod.player.scenario.title);
  await page.evaluate(() => (location.hash = "#/raft?run=nonsense"));
  await expect(page.getByText("The link is damaged: what follows “run=” cannot be unpacked.")).toBeVisible();
  await expect(page.locator("#home h1")).toBeVisible();
  expect(new URL(page.url()).hash).toBe("#/");
  await page.evaluate(() => (location.hash = "#/raft"));
  await expect(page.locator("#stage [data-node]")).toHaveCount(5);
  expect(await page.evaluate(() => window.synod.player.scenario.title)).toBe(title);
});

test("the link of a branch that is not shown opens at its end", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page);
  await page.evaluate(() => {
    const { player } = window.synod;
    player.pause();
    player.seek(640);
    player.seek(600);
  });
  await page.locator('[data-node="1"]').click();
  await page.getByRole("menuitem", { name: "Crash", exact: true }).click();
  await page.keyboard.press("b");
  const row = page.getByRole("row").filter({ hasText: "Delete" });
  await row.getByRole("button", { name: "Copy the link" }).click();
  await expect(page.getByText("The link is copied")).toBeAttached();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  const end = await page.evaluate(() => {
    const { player } = window.synod;
    player.show(player.branches[0].id);
    player.seek(player.end);
    return [player.now, player.position, window.synod.simulation.trace_hash()];
  });
  expect(end[0]).toBeGreaterThanOrEqual(640);
  const other = await context.newPage();
  await open(other, link);
  const there = await other.evaluate(() => [
    window.synod.player.now,
    window.synod.player.position,
    window.synod.simulation.trace_hash(),
  ]);
  expect(there).toEqual(end);
  expect(await other.evaluate(() => window.synod.player.playing)).toBe(false);
});

test("a link whose place does not fit the run says so loudly", async ({ page }) => {
  await open(page);
  const hash = new URL(await page.evaluate(() => window.synod.link())).hash;
  const packed = await page.evaluate(async (run) => {
    const bytes = Uint8Array.from(atob(run.replaceAll("-", "+").replaceAll("_", "/")), (c) =>
      c.charCodeAt(0),
    );
    const through = (/** @type {Uint8Array} */ from, /** @type {GenericTransformStream} */ stream) =>
      new Response(new Blob([/** @type {BlobPart} */ (from)]).stream().pipeThrough(stream)).arrayBuffer();
    const text = new TextDecoder().decode(await through(bytes, new DecompressionStream("deflate-raw")));
    const pack = async (/** @type {any} */ place) => {
      const json = JSON.stringify({ ...JSON.parse(text), ...place });
      const out = new Uint8Array(
        await through(new TextEncoder().encode(json), new CompressionStream("deflate-raw")),
      );
      return btoa(String.fromCharCode(...out))
        .replaceAll("+", "-")
        .replaceAll("/", "_")
        .replaceAll("=", "");
    };
    return { early: await pack({ position: 100, now_ms: 5 }), negative: await pack({ position: -5 }) };
  }, hash.split("run=")[1]);
  await page.evaluate((run) => (location.hash = `#/raft?run=${run}`), packed.early);
  await expect(page.getByText("does not replay the link as it was")).toBeVisible();
  await page.evaluate((run) => (location.hash = `#/raft?run=${run}`), packed.negative);
  await expect(page.getByText("names no run, or no place in it")).toBeVisible();
});

test("what was worked on stays when other scenarios and links are opened", async ({ page }) => {
  await open(page);
  const link = await page.evaluate(() => window.synod.link());
  await page.evaluate(() => {
    const { player } = window.synod;
    player.pause();
    player.seek(640);
    player.seek(600);
  });
  await page.locator('[data-node="1"]').click();
  await page.getByRole("menuitem", { name: "Crash", exact: true }).click();
  const names = () =>
    page.evaluate(() => window.synod.player.branches.map((/** @type {any} */ branch) => branch.name));
  const kept = await names();
  expect(kept).toHaveLength(2);
  for (const lesson of ["quiet-election", "split-vote"]) {
    await chooseLesson(page, lesson);
    await page.waitForFunction((name) => window.synod.page.session.director.lesson?.name === name, lesson);
    expect(await names()).toHaveLength(3);
  }
  await page.evaluate((hash) => (location.hash = hash), new URL(link).hash);
  await page.waitForFunction(() => window.synod.page.session.director.lesson === null);
  expect((await names()).slice(0, 2)).toEqual(kept);
  expect(new Set(await names()).size).toBe(3);
});

test("an address that names no scenario opens the first one, and says so", async ({ page }) => {
  await open(page, "./#/raft?lesson=nope");
  await expect(page.getByText("There is no scenario “nope” here")).toBeVisible();
  await expect(page.locator("[data-node]")).toHaveCount(5);
});

test("a stale read is reported by the verdict and the headline, and can be gone to", async ({ page }) => {
  await open(page, "./#/raft?lesson=stale-read");
  await expect(page.locator("#verdict")).toContainText("No confirmed write has been lost");
  await playUntil(page, () => window.synod.player.violations.length > 0);
  await expect(page.locator("#verdict")).toContainText("Stale read");
  await page.locator("#verdict").getByRole("button", { name: "Show it" }).click();
  await expect(page.locator("#inspector h3")).toHaveText("Client 0 gets a response: get x → 1");
  await expect(page.locator("#headline")).toHaveClass(/broken/);
});

test("a request goes to the node that its card asks", async ({ page }) => {
  await open(page);
  await tryIt(page);
  await page.getByLabel("Whom to ask").selectOption("2");
  await page.getByLabel("Value", { exact: true }).fill("1");
  await page.getByRole("button", { name: "Write", exact: true }).click();
  const asked = await page.evaluate(() =>
    window.synod.player.scenario.script.filter((entry) => entry.do === "request"),
  );
  expect(asked).toMatchObject([{ node: 2, op: { put: ["x", 1] } }]);
});

test("the list of events is that of the run that is shown, beside what explains it", async ({ page }) => {
  await open(page);
  await page.evaluate(() => {
    const { player } = window.synod;
    player.pause();
    player.seek(900);
    player.seek(690);
  });
  await page.keyboard.press("e");
  const list = page.locator("#events .rows");
  await expect(list).toContainText("Node 2 is elected leader of term 2");
  await page.evaluate(() => {
    window.synod.page.session.act({ do: "pause", node: 2 });
    window.synod.player.seek(2000);
    window.synod.player.seek(690);
  });
  await expect(list).not.toContainText("Node 2 is elected leader of term 2");
  const shown = await list
    .locator("[data-event]")
    .evaluateAll((rows) =>
      rows.map((row) => [Number(row.getAttribute("data-event")), row.querySelector("span")?.textContent]),
    );
  const real = await page.evaluate(
    (ids) => ids.map((id) => [id, window.synod.simulation.trace(id, id + 1)[0].text]),
    shown.map(([id]) => Number(id)),
  );
  expect(shown).toEqual(real);
  const [id, text] = shown[Math.floor(shown.length / 2)];
  await list.locator(`[data-event="${id}"]`).click();
  await expect(page.locator("#inspector h3")).toHaveText(String(text));
  await page.getByRole("button", { name: "Close: Details" }).click();
  await expect(list).toBeHidden();
});

test("links are cut and mended by keyboard", async ({ page }) => {
  await open(page);
  await page.evaluate(() => window.synod.player.pause());
  const cuts = () =>
    page.evaluate(() => {
      const frame = window.synod.player.frame();
      return Array.from({ length: frame.cuts }, (_, k) => frame.cut(k).join(">"));
    });
  await page.keyboard.press("c");
  await page.getByRole("checkbox", { name: "0 → 3" }).press("Space");
  expect(await cuts()).toEqual(["0>3"]);
  await page.getByRole("button", { name: "Heal all links" }).press("Enter");
  expect(await cuts()).toEqual([]);
  const sides = page.getByRole("group", { name: "Nodes on one side" });
  await sides.getByRole("checkbox", { name: "1" }).press("Space");
  await sides.getByRole("checkbox", { name: "4" }).press("Space");
  await page.getByRole("button", { name: "Cut 1 and 4 from 0, 2 and 3" }).press("Enter");
  expect(await cuts()).toHaveLength(12);
});

test("a telephone lists branches and the first events, and shows the scenario that was tapped", async ({
  browser,
  baseURL,
}) => {
  const context = await browser.newContext({ viewport: { width: 390, height: 844 }, baseURL });
  const page = await context.newPage();
  await open(page);
  await page.evaluate(() => {
    const { player, page: run } = window.synod;
    player.pause();
    player.seek(640);
    player.seek(600);
    run.session.act({ do: "crash", node: 1 });
  });
  await chooseMore(page, "Branches");
  await expect(page.getByRole("heading", { name: "Branches", exact: true })).toBeVisible();
  // Its columns stand under their heads, and nothing of it is cut off.
  const isWhole = (/** @type {Element} */ dialog) =>
    dialog.scrollWidth <= dialog.clientWidth &&
    [...dialog.querySelectorAll("table")].every((each) => getComputedStyle(each).display === "table");
  expect(await page.locator("dialog").evaluate(isWhole)).toBe(true);
  await page.keyboard.press("Escape");
  await openDetails(page, "Events");
  const first = page.locator("#events .rows [data-event]").first();
  await page.locator("#events .rows").evaluate((rows) => rows.scrollTo(0, 0));
  await expect(first).toContainText("asks for votes in term 1");
  await first.click();
  await expect(page.locator("#inspector h3")).toBeVisible();
  await chooseLesson(page, "prevote");
  await expect(page.locator("#headline")).toBeInViewport({ ratio: 1 });
  await context.close();
});

test("a run fits a screen of 240 pixels across", async ({ page }) => {
  await page.setViewportSize({ width: 240, height: 844 });
  for (const protocol of ["paxos", "raft", "pbft", "kv", "locks", "sequence"]) {
    await openLesson(page, protocol);
    const wide = await page.evaluate(() =>
      [document.documentElement, document.querySelector(".run-page")].map((each) => each.scrollWidth),
    );
    expect(wide, protocol).toEqual([240, 240]);
  }
});

test("a message can be inspected and dropped, and a request asked for", async ({ page }) => {
  await open(page);
  await tryIt(page);
  await page.getByRole("button", { name: "Write", exact: true }).click();
  await page.keyboard.press("w");
  await page
    .getByRole("menuitem", { name: /request/ })
    .first()
    .click();
  await page.getByRole("menuitem", { name: "Inspect" }).click();
  await expect(page.locator("#inspector")).toContainText("Request");
  await page.locator("#inspector").getByRole("button", { name: "Drop" }).click();
  await expect(page.locator("#inspector")).toContainText("dropped by hand");
});

test("after a panic there is no way but on, and the same scenario starts again", async ({ page }) => {
  await open(page);
  await page.evaluate(() => {
    const { player, page: run } = window.synod;
    player.pause();
    player.seek(640);
    player.seek(600);
    run.session.act({ do: "crash", node: 1 });
    window.synod.panicForTest();
  });
  for (let k = 0; k < 3; k++) await page.keyboard.press("Escape");
  // The page is loaded again for it.
  const loaded = page.waitForEvent("load");
  await page.getByRole("button", { name: "Start again from the same scenario" }).click();
  await loaded;
  await running(page);
  await expect(page.locator("[data-node]")).toHaveCount(5);
  const runs = () =>
    page.evaluate(() =>
      window.synod.player.branches.map((/** @type {any} */ branch) => branch.scenario.script),
    );
  expect((await runs()).map((/** @type {any[]} */ script) => script.length)).toEqual([2, 1]);
  expect((await runs())[1]).toMatchObject([{ at_ms: 600, do: "crash", node: 1 }]);
  errors.length = 0;
});

test("a protocol that cannot be fetched is said to be missing, and comes when it can", async ({ page }) => {
  await open(page);
  const name = () => page.evaluate(() => window.synod.player.info.name);
  await page.route("**/pbft_bg.wasm", (route) => route.abort());
  await chooseProtocol(page, "PBFT");
  await expect(page.locator("#notices")).toContainText("PBFT cannot be fetched");
  expect(await name()).toBe("raft");
  await expect(page.locator("#protocols")).toHaveText("Raft");
  const refused = await page.evaluate(() =>
    window.synod.load({ protocol: "pbft" }).catch((/** @type {Error} */ error) => error.message),
  );
  expect(refused).toContain("The simulator for PBFT cannot be fetched");

  await page.unroute("**/pbft_bg.wasm");
  await chooseProtocol(page, "PBFT");
  await page.waitForFunction(() => window.synod.player.info.name === "pbft");
  await expect(page.locator("#protocols")).toHaveText("PBFT");
});

test("who turns to another page while scenarios are on their way stays there", async ({ page }) => {
  /** @type {() => void} */
  let release = () => {};
  const released = new Promise((go) => (release = () => go(undefined)));
  await page.route("**/lessons/raft/all.json", async (route) => {
    await released;
    await route.continue();
  });
  await page.goto("./#/raft");
  await page.waitForFunction(() => window.synod?.page);
  const nav = page.locator("#nav");
  await nav.getByRole("button", { name: "Tools" }).click();
  await page.getByRole("menuitem", { name: "Text lab" }).click();
  const read = page.evaluate(() => window.synod.page.session.fetchLessons());
  release();
  await read;
  await page.waitForFunction(() => window.synod.lab);
  expect(new URL(page.url()).hash).toBe("#/lab");
  await expect(page.locator("#lab")).toContainText("FugueMax");

  // Back to the protocol that was shown.
  await nav.getByText("Playground", { exact: true }).click();
  await running(page);
  expect(new URL(page.url()).hash).toMatch(/^#\/raft/);
});

for (const arrives of [true, false])
  test(`who turns to another protocol before the first run has begun gets ${arrives ? "that one" : "the first, where that one cannot be fetched"}`, async ({
    page,
  }) => {
    /** @type {() => void} */
    let release = () => {};
    const released = new Promise((go) => (release = () => go(undefined)));
    await page.route("**/lessons/raft/all.json", async (route) => {
      await released;
      await route.continue();
    });
    if (!arrives) await page.route("**/pbft_bg.wasm", (route) => route.abort());
    await page.goto("./#/raft?lesson=split-vote");
    await page.waitForFunction(() => window.synod?.page);
    await page.evaluate(() => (location.hash = "#/pbft"));
    if (!arrives) await expect(page.locator("#notices")).toContainText("PBFT cannot be fetched");
    release();
    await running(page);
    const shown = await page.evaluate(() => [
      window.synod.player.info.name,
      window.synod.page.session.director.lesson?.name,
    ]);
    expect(shown).toEqual(arrives ? ["pbft", "three-phases"] : ["raft", "split-vote"]);
    await expect(page.locator("#protocols")).toHaveText(arrives ? "PBFT" : "Raft");
  });

test("keys, the clock and the panel go with the protocol that is shown", async ({ page }) => {
  await openLesson(page, "kv");
  await page.waitForFunction(() => document.querySelector("#diagram")?.textContent?.includes("Versions"));
  await chooseProtocol(page, "Paxos");
  await page.waitForFunction(() => window.synod.player.info.name === "paxos" && window.synod.player.sim);
  await page.getByRole("button", { name: "Play", exact: true }).click();
  const stands = () => page.evaluate(() => !window.synod.player.playing);
  await page.locator("#transport").getByRole("button", { name: "Pause", exact: true }).click();
  expect(await stands()).toBe(true);
  // A key that a link or a button uses itself is not for the run.
  await page.locator("#headline").click();
  await page.keyboard.press("Space");
  expect(await stands()).toBe(false);
  await page.keyboard.press("Space");
  expect(await stands()).toBe(true);
  // What the store drew may draw itself again in its own turn only.
  await page.setViewportSize({ width: 1300, height: 820 });
  await page.waitForFunction(() => document.querySelector("#diagram table"));
  await expect(page.locator("#diagram")).not.toContainText("Versions");
});
