// The way from a run of the playground to the board.
import { expect, test } from "@playwright/test";
import { chooseMore, failOnErrors, openOwn } from "../common/runs.js";

failOnErrors();

test("Edit position opens the board, and the run's warning stays until the user leaves that", async ({
  page,
}) => {
  await openOwn(page, "raft");
  await page.evaluate(
    () => void window.synod.player.replayWith({ options: { mutant: "read_before_commit" } }),
  );
  await chooseMore(page, "Edit position");
  await expect(page).toHaveURL(/#\/position\?protocol=raft&text=./);
  const warning = page.locator("#notices").getByText("This run leaves out a rule");
  await expect(warning).toBeVisible();
  await page.goBack();
  await expect(warning).toHaveCount(0);
});
