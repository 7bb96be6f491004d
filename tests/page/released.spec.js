// The page opens the texts and links of each release.
import { expect, test } from "@playwright/test";
import { readFileSync } from "node:fs";
import { parseRoute } from "../../www/run/links/route.js";
import { unpackRun } from "../../www/run/links/share.js";
import { RELEASES, storeReleased } from "./released-storage.js";
import { openIn, textOf, watchErrors } from "./tabs.js";

watchErrors();

/** @param {string} release @param {string} name */
const read = (release, name) => JSON.parse(readFileSync(`tests/data/released/${release}/${name}`, "utf8"));

for (const release of RELEASES)
  test(`texts that ${release} stored open whole`, async ({ page }) => {
    for (const [name, text] of await storeReleased(page, release)) {
      await openIn(page, encodeURIComponent(name));
      await expect.poll(() => textOf(page)).toBe(text);
    }
  });

test("links of the released version open at their moment", async ({ page }) => {
  for (const { hash, protocol, now_ms, title } of read("cb12141", "links.json")) {
    await page.goto("about:blank");
    await page.goto(`./${hash}`);
    await page.waitForFunction(
      (name) => window.synod?.page?.info.name === name && window.synod.player.sim,
      protocol,
    );
    const seen = await page.evaluate(() => [window.synod.player.scenario.title, window.synod.player.now]);
    expect(seen).toEqual([title, now_ms]);
  }
});

test("released frames, comparisons and playlists open at their moment", async ({ page }) => {
  const links = read("27b35a5c", "links.json").filter(({ hash }) =>
    /^#\/(embed|compare|playlist)/.test(hash),
  );
  expect(links).toHaveLength(5);
  for (const { hash, shows } of links) {
    const { page: name, run, at } = parseRoute(hash);
    await page.goto("about:blank");
    await page.goto(`./${hash}`);
    const host = page.locator(`#${name}`);
    await expect(host.locator("svg text").first()).toBeVisible();
    const fields = await host.locator("input, textarea").evaluateAll((all) => all.map(({ value }) => value));
    for (const words of shows) expect([await host.textContent(), ...fields].join("\n")).toContain(words);
    if (name !== "embed") continue;
    const now_ms = run ? (await unpackRun(run)).now_ms : Number(at);
    expect(await page.evaluate(() => window.synod.embed.scene.player.now)).toBe(now_ms);
  }
  await page.getByRole("button", { name: "Present", exact: true }).click();
  await page.waitForFunction(() => window.synod.player?.sim && window.synod.player.now === 700);
});
