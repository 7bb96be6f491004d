// A class follows a lecturer: separate browser profiles, and the real relay.
import { expect, test } from "@playwright/test";
import { readFileSync } from "node:fs";
import { DIST, findProgram, startRelay } from "../../relay/program.js";
import { barriersIn } from "../../common/barriers.js";
import { button } from "../../common/controls.js";
import { failOnErrors, openRun } from "../../common/runs.js";
import { deleteEverything, tabOf } from "../../work/kept.js";

const errors = failOnErrors();
let relay;
const contexts = [];

test.beforeAll(() => {
  test.setTimeout(0);
  return findProgram();
});
test.beforeEach(async () => (relay = await startRelay({ page: DIST })));
test.afterEach(() => Promise.all([relay.stop(), ...contexts.splice(0).map((context) => context.close())]));

const press = (page, name) => button(page, name).click();
const go = (page, hash) => page.evaluate((to) => void (location.hash = to), hash);
const status = (student) => student.locator(".follow-bar p");

/** Starts a lecture, and returns its link. */
async function invite(page) {
  await page.goto(`${relay.address}#/raft?lesson=leader-crash`);
  await press(page, "Present");
  await press(page, "Invite the class");
  await expect(page.getByRole("img", { name: "QR code" })).toBeVisible();
  await expect(page.locator("#dialog")).toContainText("only on this machine");
  const link = await page.getByLabel("open this link").inputValue();
  await press(page, "Close");
  return link;
}

/** Opens a link on a phone, without the APIs that plain HTTP lacks. */
async function join(browser, link) {
  const context = await browser.newContext({ viewport: { width: 390, height: 844 }, hasTouch: true });
  contexts.push(context);
  await context.addInitScript(() => {
    for (const name of ["subtle", "randomUUID"]) delete Crypto.prototype[name];
    for (const name of ["locks", "clipboard"]) delete Navigator.prototype[name];
  });
  const student = await context.newPage();
  student.on("pageerror", (error) => errors.push(String(error)));
  await student.goto(link);
  return student;
}

const screenOf = (page) =>
  page.evaluate(() => {
    const scene = window.synod.follow?.runs[0].scene;
    const { info, now, position, scenario } = (scene ?? window.synod).player;
    const headline = scene?.headline ?? document.getElementById("headline");
    return [info.name, now, position, scenario.script, headline.innerText];
  });

const expectSame = (page, student) =>
  expect(async () => expect(await screenOf(student)).toEqual(await screenOf(page))).toPass({
    timeout: 30_000,
  });

test("a student follows, branches off and returns, through reloads and a restart", async ({
  page,
  browser,
}) => {
  const link = await invite(page);
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  for (const name of ["0 following", "Copy the link", "Close"]) await press(page, name);
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(link);
  for (const key of ["PageDown", "PageDown", "PageUp"]) await page.keyboard.press(key);
  const student = await join(browser, link);
  await expectSame(page, student);
  await expect(button(page, "1 following")).toBeVisible();
  const [, before] = await screenOf(student);
  await press(page, "Play");
  await expect.poll(async () => (await screenOf(student))[1]).toBeGreaterThan(before);
  await page.evaluate(() => {
    window.synod.page.session.goToStep(0);
    window.synod.player.apply({ do: "crash", node: 1 });
  });
  await expectSame(page, student);

  await student.locator('#follow [data-node="2"]').tap();
  await student.getByRole("menuitem", { name: "Crash" }).tap();
  await expect(status(student)).toHaveText("On your own");
  await go(page, "#/paxos");
  await expect(page).toHaveURL(/paxos\?lesson/);
  await student.waitForFunction(
    () => window.synod.follow.follower.slide.content.runs[0].scenario.protocol === "paxos",
  );
  expect((await screenOf(student))[0]).toBe("raft");
  await press(student, "Back to the lecture");
  await expectSame(page, student);

  await relay.kill();
  await expect(status(student)).toContainText("No connection");
  await expect(button(page, "The class cannot follow")).toBeVisible();
  await page.keyboard.press("PageDown");
  await relay.restart();
  await expectSame(page, student);
  await Promise.all([page.reload(), student.reload()]);
  await press(page, "Next step");
  await expectSame(page, student);

  for (const name of ["1 following", "End the lecture", "Yes, end it for everybody"]) await press(page, name);
  await expect(status(student)).toHaveText("The lecture has ended");
});

test("a playlist moves to the relay at its moment, and the class keeps its step after the end", async ({
  page: first,
  browser,
  context,
}) => {
  await first.goto("./#/playlist");
  await first.getByLabel("Links to add").fill("#/paxos?lesson=duel\n#/raft?lesson=leader-crash");
  for (const name of ["Add", "Present", "Next moment"]) await press(first, name);
  await expect(first).toHaveURL(/leader-crash/);
  await press(first, "Invite the class");
  await first.getByLabel("The address that Synod prints").fill(relay.address);
  const [page] = await Promise.all([context.waitForEvent("page"), press(first, "Continue there")]);
  const student = await join(browser, await page.getByLabel("open this link").inputValue());
  await press(page, "Close");
  await expect(page.locator("#lecture")).toContainText("Moment 2 of 2");
  await press(page, "Next step");
  await expect(student.getByRole("main")).toContainText("2 of ");
  await expectSame(page, student);

  await press(page, "1 following");
  await button(page, "End the lecture").dblclick();
  await press(page, "Yes, end it for everybody");
  await press(student, "Open with all tools");
  await expect(student.locator("#headline")).toHaveText(await page.locator("#headline").innerText());
});

test("a lecture outlasts its tab with the lecturer's actions, and one tab leads it at a time", async ({
  page,
  context,
  browser,
}) => {
  const link = await invite(page);
  const student = await join(browser, link);
  await page.evaluate(() => window.synod.player.apply({ do: "crash", node: 1 }));
  await expectSame(page, student);
  const before = await screenOf(page);
  await page.close();
  await expect(status(student)).toHaveText("Waiting for the lecturer");

  const [second, third] = [await context.newPage(), await context.newPage()];
  await second.goto(relay.address);
  await press(second, "Continue the lecture");
  await expect(status(student)).toHaveText("Following the lecturer");
  await expect.poll(() => screenOf(second)).toEqual(before);
  expect(second.url()).not.toContain("key=");

  expect(await invite(third)).toBe(link);
  await expect(second.locator("#notices")).toContainText("Another tab has taken over");
  await expect.poll(() => screenOf(third)).toEqual(before);
  await expectSame(third, student);
  await third.close();
  await second.reload();
  await press(second, "End it");
  await expect(status(student)).toHaveText("The lecture has ended");
  await expect(second.locator("#notices")).toContainText("The lecture has ended");
  expect(await second.evaluate(() => Object.keys(localStorage).join())).not.toContain("synod-led");
});

test("a phone held sideways shows a whole cluster, and says when it cannot follow", async ({
  page,
  browser,
}) => {
  const student = await join(browser, await invite(page));
  await student.setViewportSize({ width: 750, height: 340 });
  await go(page, "#/kv?cluster=own");
  await page.waitForFunction(() => window.synod.player.isOwn);
  await page.evaluate(() => window.synod.player.apply({ do: "crash", node: 1 }));
  await expectSame(page, student);
  await expect(student.locator("#follow .scene-stage")).toBeInViewport({ ratio: 0.99 });
  for (const [hash, name] of [
    ["#/learn?puzzle", "a puzzle"],
    ["#/playlist", "another page"],
  ]) {
    await go(page, hash);
    await expect(status(student)).toHaveText(`The lecturer shows ${name}, which you cannot follow here`);
  }
  await expect(button(page, "Not shown to the class")).toBeVisible();
  await go(page, "#/kv?cluster=own");
  await expect(status(student)).toHaveText("Following the lecturer");
});

test("a student sees the lecturer's board, and can change a copy", async ({ page, browser }) => {
  const student = await join(browser, await invite(page));
  await go(page, "#/position?protocol=paxos&text=1+A@1/1+-/-");
  await page.getByRole("textbox", { name: "Node 1, the value" }).fill("A@1");
  await expect(student.locator(".analysis h1")).toHaveText("A is chosen");
  await expect(student.getByRole("textbox")).toHaveCount(0);
  await press(student, "Try it yourself");
  await student.getByRole("textbox", { name: "Node 1, the value" }).fill("B");
  await expect(student.locator(".analysis h1")).toHaveClass("broken");
  await press(student, "Back to the lecture");
  await expect(student.locator(".analysis h1")).toHaveText("A is chosen");
});

test("the class answers a prediction, with one vote for each browser", async ({ page, browser }) => {
  const link = await invite(page);
  const [ada, bo] = [await join(browser, link), await join(browser, link)];
  await press(page, "Ask the class");
  await page.getByRole("button", { name: "No message is lost" }).click();
  const asking = page.locator(".class-asking");
  await expect(asking).toContainText("A question follows");
  await press(asking, "2 following");
  await press(page.locator("#dialog"), "Close");
  await page.keyboard.press("PageDown");
  await ada.locator(".class-target").first().tap();
  await press(bo, "Both");
  await expect(asking).toContainText("2 answers");
  await bo.reload();
  await expect(button(bo, "Both")).toHaveAttribute("aria-pressed", "true");
  await press(bo, "Nobody");
  await page.reload();
  await expect(button(asking, "2 following")).toBeVisible();
  await page.waitForFunction(() => sessionStorage["synod-led-lecture"].includes('"answer":2'));
  await expect(asking.locator(".class-answer b")).toHaveText(["", "", "", ""]);
  await press(page, "Show the tally");
  for (const each of [page, ada])
    await expect(each.locator(".class-answer b")).toHaveText(["1", "0", "1", "0"]);
  await press(page, "Play on");
  await button(page, "Back to the lecture").waitFor();
  await expect(bo.locator(".class-feedback")).toContainText("No.");
  expect(await barriersIn(bo)).toEqual([]);
  await press(page, "Back to the lecture");
  await expectSame(page, ada);
});

test("code runs only after the student agrees, and changed code asks again", async ({ page, browser }) => {
  const code = 'function on_start() { broadcast({ type: "Hello" }); }';
  const scenario = { protocol: "custom", nodes: 3, until_ms: 200 };
  const student = await join(browser, await invite(page));
  const present = (comment) => {
    const options = { code: `${code}\n// ${comment}` };
    return Promise.all([
      page.evaluate((run) => window.synod.load(run), { ...scenario, options }),
      press(page, "Run the code"),
    ]);
  };
  await present("first");
  await press(student, "Do not run it");
  await page.evaluate(() => {
    window.synod.player.seek(100);
    window.synod.player.apply({ do: "crash", node: 1 });
  });
  await student.waitForFunction(() => window.synod.follow.follower.slide.content.runs[0].touched);
  await press(student, "Show the code again");
  await expect(student.locator("iframe")).toHaveCount(0);
  await press(student, "Run the code");
  await expectSame(page, student);
  await present("second");
  await expect(student.locator(".foreign-code")).toContainText("// second");
  await go(page, "#/paxos");
  await expect(student.locator(".foreign-code")).toHaveCount(0);
  await expectSame(page, student);
});

test(
  "a student follows a playlist with a diagram and a comparison",
  { tag: "@long" },
  async ({ page, browser }) => {
    const student = await join(browser, await invite(page));
    await go(page, "#/playlist");
    await page
      .locator("#playlist-links")
      .fill("#/raft?lesson=figure-8&step=3&view=time\n#/compare?protocol=raft&mutant=half_quorum");
    await page.locator(".playlist-add > button").click();
    await press(page, "Present");
    await expect(student.locator("#follow .spacetime-diagram")).toBeVisible();
    await expectSame(page, student);
    await press(page, "Next moment");
    await press(page.locator("#compare"), "Next step");
    const headlines = (each) => each.locator(".scene-headline:visible").allInnerTexts();
    await expect(async () => expect(await headlines(student)).toEqual(await headlines(page))).toPass();
    expect(await headlines(student)).toHaveLength(2);
    await student.setViewportSize({ width: 1440, height: 900 });
    expect(await barriersIn(student)).toEqual([]);
  },
);

test("a phone that only follows installs no offline copy, until it opens another page", async ({
  page,
  browser,
}) => {
  const link = await invite(page);
  const context = await browser.newContext({ serviceWorkers: "allow" });
  contexts.push(context);
  const student = await context.newPage();
  await student.addInitScript(() => {
    navigator.serviceWorker.register = () => new Promise(() => (window.hasRegistered = true));
  });
  await student.goto(link);
  await expectSame(page, student);
  await press(page, "Ask the class");
  await press(page, /start elections in this order/);
  await expect(student.getByRole("list", { name: "The picture as text" })).toContainText("term 1");
  expect(await student.locator(".class-question ul").evaluate((list) => list.closest("[inert]"))).toBe(null);
  expect(await student.evaluate(() => window.hasRegistered)).toBeUndefined();
  await go(student, "#/raft");
  await expect.poll(() => student.evaluate(() => window.hasRegistered)).toBe(true);
});

test("a question that failed to load appears when the server is back", async ({ page, browser }) => {
  const student = await join(browser, await invite(page));
  await expectSame(page, student);
  await student.route("**/learn/**", (route) => route.abort(), { times: 1 });
  await press(page, "Ask the class");
  // This question's nodes run the course's own code.
  await press(page, "Which letter will node 1 delete?");
  await expect(student.locator("#follow h1")).toContainText("cannot be fetched");
  await relay.restart();
  await page.keyboard.press("PageDown");
  await expect(student.locator(".class-target")).toHaveCount(3);
});

test(
  "a projector and a phone show all answers of each prediction",
  { tag: "@long" },
  async ({ page, browser }) => {
    test.slow();
    const student = await join(browser, await invite(page));
    const read = (name) => JSON.parse(readFileSync(`www/content/course/chapters/${name}.json`, "utf8"));
    const predictions = read("index").flatMap((name) =>
      read(name).steps.flatMap(({ predict }) => predict ?? []),
    );
    const asking = page.locator(".class-asking");
    expect(predictions.length).toBeGreaterThan(20);
    for (const { question, stops, guesses } of predictions) {
      const words = question.replaceAll(/[*`]/g, "");
      await press(page, "Ask the class");
      await press(page, words);
      for (let stop = 1; stop < stops.length; stop++) await press(asking, "Next step");
      for (const each of [page, student]) {
        await expect(each.locator(".class-words h1")).toHaveText(words);
        await expect
          .soft(each.locator(".class-target"), words)
          .toHaveCount(guesses.filter(({ part }) => part).length);
      }
      await press(asking, "Close");
    }
  },
);

test("a student's address has no key, and follows only in their browser", async ({ page, browser }) => {
  const link = await invite(page);
  const student = await join(browser, link);
  await expectSame(page, student);
  const address = student.url();
  expect(address).not.toContain("key=");
  const later = await student.context().newPage();
  await later.goto(address);
  await expectSame(page, later);
  await expect(
    (await join(browser, address)).getByRole("heading", { name: "Follow a lecture" }),
  ).toBeVisible();
  await later.evaluate(() => addEventListener("copy", ({ target }) => (window.copied = target.value)));
  await press(later, "Copy the link");
  expect(await later.evaluate(() => window.copied)).toBe(link);
});

test("without a relay the lecturer gets advice, and a cut link is refused", async ({ page }) => {
  await openRun(page, "raft");
  await press(page, "Present");
  await press(page, "Invite the class");
  await expect(page.locator("#dialog")).toContainText("synod serve --share");
  await go(page, "#/follow?key=abc");
  await expect(page.locator("#notices")).toContainText("incomplete");
});

test("“Delete everything” ends the lecture that another tab leads, and Back does not follow it again", async ({
  page,
  browser,
}) => {
  const link = await invite(page);
  const [student, leaver] = [await join(browser, link), await join(browser, link)];
  for (const each of [student, leaver]) await expect(status(each)).toHaveText("Following the lecturer");
  await go(leaver, "#/work");
  await deleteEverything(leaver);
  await leaver.goBack();
  await expect(leaver.getByRole("heading", { name: "Follow a lecture" })).toBeVisible();

  await deleteEverything(await tabOf(page.context(), `${relay.address}#/work`));
  await expect(status(student)).toHaveText("The lecture has ended");
});

test("“Delete everything” deletes the key of a lecture whose relay is away", async ({ page }) => {
  await invite(page);
  await page.routeWebSocket(/rooms/, (socket) => socket.close());
  await page.reload();
  await expect(button(page, "The class cannot follow")).toBeVisible();
  await deleteEverything(page);
  expect(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toContain("token");
});
