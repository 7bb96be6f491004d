// What this part's tests of the page share.

/** @param {import("@playwright/test").Page} page what each node knows to be chosen */
export const decided = (page) =>
  page.evaluate(() =>
    window.synod.player
      .frame()
      .everyNode()
      .map((/** @type {any} */ node) => window.synod.simulation.node(node.id)?.view.decided),
  );

/** Types a value into a proposer's card. */
export async function propose(page, value, node) {
  const field = page.getByRole("group", { name: `Node ${node}`, exact: true }).getByLabel("Value");
  await field.fill(value);
  await field.press("Enter");
}
