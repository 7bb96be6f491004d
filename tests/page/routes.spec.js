// Every page that an address can name has the same top bar, and passes axe in both themes.
import { readFileSync } from "node:fs";
import { expect, test } from "@playwright/test";
import { TITLES } from "../../www/run/titles.js";
import { barriersIn } from "./barriers.js";
import { expectFonts } from "./fonts.js";
import { longUnless } from "./long.js";

/** The pages that are no run of a protocol, as www/index.html has them; and what some are asked for. */
const others = [...readFileSync("www/index.html", "utf8").matchAll(/id="(\w+)" class="\1-page" hidden/g)];
/** @type {Record<string, string>} */
const ASKED = {
  home: "",
  compare: "compare?protocol=raft&mutant=half_quorum",
  embed: "embed?protocol=raft&lesson=leader-crash",
};

const names = others.map(([, name]) => name);
const protocols = Object.keys(TITLES).filter((name) => name !== "custom");

/** The other pages have a check with axe in their own tests. */
const SAMPLE = ["crdt", "hunt", "exercises"];

/** Goes to a page, waits until it shows, and pauses its run. @param {import("@playwright/test").Page} page @param {string} name */
async function visit(page, name) {
  await page.goto(`./#/${ASKED[name] ?? name}`);
  if (name in TITLES)
    await page.waitForFunction(
      (protocol) => window.synod?.page?.info.name === protocol && window.synod.player.sim,
      name,
    );
  else await expect(page.locator(`#${name} :is(h1, [data-node])`).first()).toBeVisible();
  await page.evaluate(() => window.synod.player?.pause());
}

test("the pages are found", () => expect(names).toEqual(expect.arrayContaining(["editor", "home", "embed"])));

for (const name of [...protocols, ...names])
  test(
    `axe finds nothing on the page “${name}”, light or dark`,
    longUnless(SAMPLE.includes(name)),
    async ({ page }) => {
      await visit(page, name);
      for (const colorScheme of /** @type {const} */ (["light", "dark"])) {
        await page.emulateMedia({ colorScheme });
        await expect(page.locator("html")).toHaveAttribute("data-theme", colorScheme);
        expect(await barriersIn(page), colorScheme).toEqual([]);
      }
    },
  );

const TOP_BAR = ["Synod", "Learn", "Playground", "Exercises", "Editor", "Tools", "Light or dark"];
const WINDOWS = [
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
];

test("the top bar has the same items in the same places on every page", async ({ page }) => {
  test.slow();
  const measure = async () => {
    const bars = [];
    for (const size of WINDOWS) {
      await page.setViewportSize(size);
      bars.push(
        await page.locator("header.top :is(a, button)").evaluateAll((items) =>
          items.map((item) => {
            const { x, y, width, height } = item.getBoundingClientRect();
            return { name: item.ariaLabel ?? item.textContent.trim(), x, y, width, height };
          }),
        ),
      );
    }
    return bars;
  };
  await visit(page, "playlist");
  await expectFonts(page);
  const expected = await measure();
  for (const bar of expected)
    expect(bar.filter(({ width }) => width > 0).map(({ name }) => name)).toEqual(TOP_BAR);
  // An embedded run is part of another site, and has no top bar.
  for (const name of [...Object.keys(TITLES), ...names.filter((name) => name !== "embed")]) {
    await visit(page, name);
    expect.soft(await measure(), name).toEqual(expected);
  }
});
