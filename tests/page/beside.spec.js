// Two futures side by side.
import { expect, test } from "@playwright/test";
import { failOnErrors, openLesson } from "./runs.js";

failOnErrors();

test("the branch that was left and the one that was made have one clock", async ({ page }) => {
  await openLesson(page, "raft", "leader-crash", 900);
  await page.evaluate(() => {
    window.synod.player.seek(600);
    window.synod.page.callbacks.act({ do: "crash", node: 1 });
  });
  await page.getByRole("button", { name: "Side by side" }).click();
  const compare = page.locator("#compare");
  await expect(compare.locator("h2").nth(0)).toHaveText("The leader crashes");
  await expect(compare.locator("h2").nth(1)).toHaveText("crash node 1 at 600 ms");
  await expect(compare).toContainText("They diverged at 600.0 ms");
  await compare.getByRole("button", { name: "Pause" }).click();
  const times = () =>
    page.evaluate(() => window.synod.compare.sides.map((/** @type {any} */ side) => side.scene.player.now));
  const [left, right] = await times();
  expect(left).toBe(right);

  await compare.getByRole("slider", { name: "Time of both runs" }).fill("650");
  expect(await times()).toEqual([650, 650]);
  // Node 1 is marked on both sides, and the words say why.
  await expect(compare.locator(".node.differs [data-node='1']")).toHaveCount(2);
  await expect(compare.getByRole("row", { name: /^Node 1 / })).toContainText("crashed");
  await compare.getByRole("button", { name: "Go to the first difference" }).click();
  expect(await times()).toEqual([600, 600]);
});

test("a scenario is compared with and without a rule", async ({ page }) => {
  await page.goto("./#/compare?protocol=raft&mutant=half_quorum");
  const compare = page.locator("#compare");
  await expect(compare.locator("h2").nth(0)).toHaveText("With all rules");
  await expect(compare.locator("h2").nth(1)).toContainText("Wrong on purpose");
  const row = compare.getByRole("row", { name: /^Violations/ });
  await expect(row.getByRole("cell").nth(0)).toHaveText("none");
  await expect(row.getByRole("cell").nth(1)).not.toHaveText("none");

  // The same from the page of a run that leaves a rule out.
  await page.goto("./#/raft?counterexample=half_quorum");
  await page.getByRole("button", { name: "With and without the rule" }).click();
  await expect(compare.locator("h2").nth(0)).toHaveText("With all rules");
});

test("a rule that is an option stays out in a link, and is compared too", async ({ page }) => {
  await openLesson(page, "raft", "read-index");
  await page.evaluate(() => {
    window.synod.page.openLesson("read-index", 0);
    window.synod.player.pause();
  });
  await page.getByRole("button", { name: "Share" }).click();
  await expect(page.getByLabel("Link", { exact: true })).toHaveValue(/run=/);
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "With and without the rule" }).click();
  await expect(page.locator("#compare h2").nth(1)).toContainText("Left out: A leader asks a majority");
});

test("the comparison lists every value that Paxos has chosen", async ({ page }) => {
  await page.goto("./#/compare?protocol=paxos&mutant=keeps_own_value");
  const row = page.locator("#compare").getByRole("row", { name: /^Chosen/ });
  await expect(row.getByRole("cell")).toHaveText(["A", "A and B"]);
});
