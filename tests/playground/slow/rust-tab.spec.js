// The tab "Rust" of the side column.
import { expect, test } from "@playwright/test";
import { failOnErrors, openRun } from "../../common/runs.js";

failOnErrors();

const lit = (page) => page.locator(".rust-code [aria-current]");
const press = (page, name) => page.getByRole("button", { name, exact: true }).click();

test("the tab follows the steps, a count leads to its step, and a link keeps the code", async ({ page }) => {
  await openRun(page, "raft?lesson=leader-crash&step=3");
  await page.locator("#side-button button").click();
  await page.getByRole("tab", { name: "Rust" }).click();
  await expect(lit(page)).toContainText("Campaigned");
  await page.locator("#transport .primary").click();
  await expect(lit(page)).toContainText("Elected");

  await page.locator(".rust-code").press("Tab");
  await page.keyboard.press("ArrowDown");
  await expect(lit(page).locator("+ li button")).toBeFocused();

  const leader = page.locator(".rust > p").first();
  for (const node of [3, 2]) {
    await lit(page).getByRole("button").click();
    await expect(leader).toContainText(`Node ${node} ran`);
  }

  await page.goto(
    "./#/raft?lesson=leader-crash&step=6&side=rust&code=src/protocol/raft/commit.rs:advance_commit",
  );
  await expect(lit(page)).toContainText("Committed");
  await page.locator(".rust-code").press("ControlOrMeta+a");
  expect(await page.evaluate(() => String(getSelection()))).toMatch(
    /^\/\/\/.*\n[^]*fn advance_commit.*\n {4}let /,
  );
  await press(page, "on_append_reply");
  await page.reload();
  await expect(page.locator(".rust-code")).toContainText("fn on_append_reply");
  expect(await page.evaluate(() => window.synod.page.link())).toMatch(/side=rust&code=.*on_append_reply$/);
});

test("a violation leads to the step in which the mutant acted, and a failed fetch says so", async ({
  page,
}) => {
  await openRun(page, "raft?counterexample=no_log_check");
  await page.route("**/follower.rs", (route) => route.abort());
  await press(page, "Where it acted");
  await expect(page.locator(".rust [role=alert]")).toContainText("could not be loaded");
  await page.unroute("**/follower.rs");
  await press(page, "Where it acted");
  await expect(page.locator(".rust-code .is-bug")).toContainText("Mutant::NoLogCheck");
  await expect(page.locator(".rust-code .is-bug")).toBeInViewport();
  await press(page, "on_request_vote");
  await expect(page.locator(".rust-code")).toContainText("left_out");
});

test("a line that was chosen in one run does not decide where the next one scrolls", async ({ page }) => {
  await openRun(page, "paxos?lesson=two-proposers&step=a-is-refused&side=rust");
  await expect(lit(page)).toBeInViewport();
  await page.goto("./#/raft?lesson=leader-crash&step=6&side=rust");
  await expect(lit(page)).toContainText("Committed");
  await press(page, "Whole file");
  await expect(page.getByRole("button", { name: "Only the function" })).toBeVisible();
  await page.locator(".rust-code li").last().scrollIntoViewIfNeeded();
  await page.goto("./#/paxos?lesson=two-proposers&step=a-is-refused");
  await expect(lit(page)).toContainText("refused");
  await expect(lit(page)).toBeInViewport();
});

test("on a phone, a link shows its function, apart from those that ran", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openRun(
    page,
    "paxos?lesson=two-proposers&step=both-get-b&side=rust&code=src/protocol/paxos/proposer.rs:binding",
  );
  const rows = page.locator(".rust > p");
  await expect(rows.nth(0)).toContainText(/learner\.rs:learn\s+effects\.rs:learn/);
  await expect(rows.nth(1).getByRole("button", { pressed: true })).toHaveText("binding");
  await expect(page.locator(".rust-code")).toBeInViewport({ ratio: 1 });
  expect((await page.locator(".rust-code").boundingBox()).height).toBeGreaterThan(400);
});

test("another system's code does not stay while the files load", async ({ page }) => {
  await openRun(page, "raft?lesson=leader-crash&step=6&side=rust");
  await expect(lit(page)).toContainText("Committed");
  await page.route("**/paxos/*.rs", () => {});
  await page.goto("./#/paxos?lesson=one-proposer&side=rust");
  await expect(page.locator("#side-panel")).toHaveText("Loading the source…");
});
