// What people make on the pages survives a reload and a closed tab, and "Your work" can open it.
import { expect, test } from "@playwright/test";
import { button } from "../../common/controls.js";
import { chooseOnNode, chooseProtocol, failOnErrors, openOwn, openRun } from "../../common/runs.js";
import { deleteEverything, keptOf } from "../kept.js";

failOnErrors();

/** The things of one kind, once they are on the disk. */
const listed = (page, name) =>
  page.evaluate(async (kind) => {
    const { listWork, isStored } = await window.synod.kept();
    await isStored();
    const { things = [] } = (await listWork()).find((each) => each.name === kind) ?? {};
    return things.map(({ title }) => title);
  }, name);

/** Closes the tab, and opens the latest thing of a kind in a new one. */
async function reopen(page, name) {
  await expect.poll(() => listed(page, name)).not.toEqual([]);
  const next = await page.context().newPage();
  await page.close();
  await next.goto("./#/playlist");
  await next.getByLabel("Links to add").waitFor();
  await next.evaluate(async (kind) => {
    const { listWork } = await window.synod.kept();
    const [thing] = (await listWork()).find((each) => each.name === kind).things;
    await thing.open();
    location.hash = thing.href;
  }, name);
  return next;
}

/** The nodes that each branch crashes, with the index of its parent. */
const treeOf = (page) =>
  page.evaluate(() => {
    const { branches = [] } = window.synod?.player ?? {};
    return branches.map(({ scenario: { script }, origins = [], parent }) => [
      script.flatMap(({ node }, k) => (origins[k] === "user" ? [node] : [])).join(),
      branches.findIndex(({ id }) => id === parent),
    ]);
  });

/** Crashes node 1, plays on, goes back, and crashes node 2 instead. */
async function branchOff(page) {
  const start = await page.evaluate(() => window.synod.player.now);
  await page.evaluate((ms) => window.synod.player.pauseAt(ms + 200), start);
  await chooseOnNode(page, 1, "Crash");
  await page.evaluate((ms) => [ms + 900, ms + 100].forEach((at) => window.synod.player.pauseAt(at)), start);
  await chooseOnNode(page, 2, "Crash");
}

for (const [address, kind] of [
  ["raft?cluster=own", "clusters"],
  ["raft?lesson=leader-crash", "runs"],
])
  test(`the branches of ${address} survive reloads and the tab`, async ({ page }) => {
    await openRun(page, address);
    await branchOff(page);
    const tree = await treeOf(page);
    expect(tree.slice(-2).map(([nodes]) => nodes)).toEqual(["1", "2"]);
    for (let reloads = 0; reloads < 2; reloads++) {
      await page.reload();
      await expect.poll(() => treeOf(page)).toEqual(tree);
    }
    expect(await listed(page, kind)).toHaveLength(1);
    const next = await reopen(page, kind);
    await expect.poll(() => treeOf(next)).toEqual(tree);
    await expect(next.getByRole("button", { name: /^Node 2\b.*crashed/ })).toBeVisible();
  });

test("a changed scenario comes back after a second reload that interrupts the first", async ({ page }) => {
  await openRun(page, "raft?lesson=leader-crash");
  await branchOff(page);
  const tree = await treeOf(page);
  // The playground has started, and waits for this file.
  const isAsked = new Promise((resolve) => page.route("**/lessons/raft/all.json", resolve, { times: 1 }));
  await page.reload();
  await isAsked;
  await page.waitForFunction(() => window.synod?.player);
  await page.reload();
  await expect(page.getByRole("button", { name: /^Node 2\b.*crashed/ })).toBeVisible();
  expect(await treeOf(page)).toEqual(tree);
});

test("Back finds a changed scenario as it was left, and its link opens it unchanged", async ({ page }) => {
  const visitCourse = async () => {
    await page.getByRole("link", { name: "Course" }).click();
    await expect(page.locator("#stage")).toBeHidden();
  };
  await openRun(page, "raft?lesson=leader-crash");
  await chooseOnNode(page, 1, "Crash");
  await visitCourse();
  await page.goBack();
  await expect(page.locator("#stage")).toBeVisible();
  await chooseOnNode(page, 2, "Crash");
  await expect(page.getByRole("button", { name: /^Node 2\b.*crashed/ })).toBeVisible();
  expect(await treeOf(page)).toEqual([["1,2", -1]]);
  await visitCourse();
  await openRun(page, "raft?lesson=leader-crash");
  await expect(page.getByRole("button", { name: /^Node 1, follower/ })).toBeVisible();
});

for (const [address, named] of [
  ["locks?lesson=sleeper&step=lease-expires", /#\/locks\?lesson=sleeper&step=lease-expires$/],
  ["locks?cluster=new&nodes=6", /#\/locks\?run=/],
])
  test(`${address} survives a look at another protocol, and then a reload`, async ({ page }) => {
    const shown = () => page.evaluate(() => window.synod.player?.sim && window.synod.player.moment);
    await openRun(page, address);
    const moment = await shown();
    await page.goto("./#/paxos");
    await expect(page).toHaveURL(/paxos\?lesson=/);
    await chooseProtocol(page, "Lock manager");
    await expect(page).toHaveURL(named);
    await page.reload();
    await expect.poll(shown).toMatchObject({ now_ms: moment.now_ms, scenario: moment.scenario });
  });

test("a new cluster from a link is not stored, also after a reload", async ({ page }) => {
  await openRun(page, "raft?cluster=new");
  await chooseOnNode(page, 1, "Crash");
  await page.reload();
  await expect.poll(() => treeOf(page)).toEqual([["1", -1]]);
  await chooseOnNode(page, 2, "Crash");
  await page.reload();
  await expect.poll(() => treeOf(page)).toEqual([["1,2", -1]]);
  expect([await listed(page, "runs"), await listed(page, "clusters")]).toEqual([[], []]);
});

test("a half-edited lesson survives the tab, and saving it updates the playlist", async ({ page }) => {
  const share = async (tab, name) => {
    await button(tab, "Share").click();
    await button(tab, name).click();
  };
  await openRun(page, "raft?cluster=own");
  await chooseOnNode(page, 1, "Crash");
  await share(page, "Make a lesson");
  await page.getByLabel("Headline").fill("A node crahses");
  await button(page, "Save and open").click();
  await expect(page.getByRole("heading", { name: "A node crahses" })).toBeVisible();
  await share(page, "Add to the playlist");
  await page.keyboard.press("Escape");
  await share(page, "Edit the lesson");
  await page.getByLabel("Headline").fill("A node crashes");
  const next = await reopen(page, "runs");
  await share(next, "Edit the lesson");
  await expect(next.getByLabel("Headline")).toHaveValue("A node crashes");
  await button(next, "Save and open").click();
  await expect.poll(() => listed(next, "runs")).toEqual([]);
  expect(await listed(next, "lessons")).toHaveLength(1);
  await next.goto("./#/playlist");
  await next.getByLabel("Note on moment 1").pressSequentially("Who leads?");
  await next.reload();
  await expect(next.getByLabel("Note on moment 1")).toHaveValue("Who leads?");
  await button(next, "Present").click();
  await expect(next.getByRole("heading", { name: "A node crashes" })).toBeVisible();
});

test("a quiz keeps its answers in all tabs, and starts again with a way back", async ({ page, context }) => {
  const answered = (tab) => tab.getByRole("button", { name: /^Question 2, (right|wrong)/ });
  const other = await context.newPage();
  for (const tab of [other, page]) await tab.goto("./#/quiz?protocol=raft&seed=4711&question=2");
  await button(page, "No").click();
  await expect(answered(other)).toBeVisible();
  await button(page, "Hard").click();
  await expect(page.locator(".quiz-head")).toContainText("of 8 · Hard");
  await page.goBack();
  await expect(answered(page)).toBeVisible();
  await button(page, "Start again").click();
  for (const tab of [page, other]) await expect(answered(tab)).toBeHidden();
  await button(page, "Undo").click();
  await expect(answered(await reopen(page, "quizzes"))).toBeVisible();
});

test("an unfinished puzzle survives the tab, and “Start again” keeps it", async ({ page }) => {
  await page.goto("./#/learn?puzzle=figure-8");
  await expect(page.locator(".puzzle")).toBeFocused();
  for (const key of "nd") await page.keyboard.press(key);
  const played = await page.locator(".puzzle-brief").innerText();
  const [{ value }] = await keptOf(page, "puzzles");
  expect(value.moves).toBe("v1-n1d");
  const next = await reopen(page, "puzzles");
  await expect(next.locator(".puzzle-brief")).toHaveText(played, { useInnerText: true });
  await button(next, "Start again").click();
  expect([await listed(next, "puzzles"), await listed(next, "puzzles-earlier")]).toEqual([[], [value.title]]);
});

test("a position survives the tab, and one that is cleared stays as an earlier version", async ({ page }) => {
  await page.goto("./#/position?protocol=paxos&view=text");
  await page.locator("#position textarea").fill("7 A@2\n-\n-");
  const next = await reopen(page, "positions");
  await button(next, "Clear").click();
  await expect.poll(() => listed(next, "positions-earlier")).toEqual(["Paxos: 7 A@2 / - / -"]);
});

test("“Delete everything” leaves no cluster, changed scenario or position in an open tab", async ({
  page,
}) => {
  await page.goto("./#/position?protocol=paxos&view=text");
  await page.locator("#position textarea").fill("7 A@2\n-\n-");
  await expect.poll(() => listed(page, "positions")).toHaveLength(1);
  for (const address of ["#/raft?lesson=leader-crash", "#/raft?cluster=own"]) {
    await page.evaluate((hash) => (location.hash = hash), address);
    await page.waitForFunction(
      (isOwn) => window.synod.player?.sim && window.synod.player.isOwn === isOwn,
      address.endsWith("own"),
    );
    await chooseOnNode(page, 1, "Crash");
  }
  await deleteEverything(page);
  await page.goto("./#/raft?cluster=own");
  await expect.poll(() => treeOf(page)).toEqual([["", -1]]);
  expect(await page.evaluate(() => JSON.stringify(sessionStorage))).not.toMatch(/A@2|"do\\":\\"crash/);
});

test("“Your work” lists a cluster that was changed a moment ago", async ({ page }) => {
  await page.goto("./#/work");
  await expect(page.getByText("This browser has no work yet")).toBeVisible();
  await openOwn(page, "raft");
  await page.evaluate(() => {
    window.synod.page.session.act({ do: "crash", node: 1 });
    location.hash = "#/work";
  });
  await expect(page.getByRole("list", { name: "Clusters" })).toContainText("1 action");
});
