// The page opens the texts and links of each release.
import { expect, test } from "@playwright/test";
import { parseRoute } from "../../www/run/links/route.js";
import { unpackRun } from "../../www/run/links/share.js";
import { pathOf, readJson as read, restoreRelay } from "./samples.js";
import { saved, test as withRelay, visit } from "../relay/devices.js";
import { RELEASES, storeReleased } from "./storage.js";
import { drawn, openIn, textOf, watchErrors } from "../editor/tabs.js";

watchErrors();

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

test("links of d60f3611 open their pictures, frames and comparisons", async ({ page }) => {
  const headlines = new Map();
  for (const { hash, run, same_headline_as } of read("d60f3611", "links.json")) {
    await page.goto("about:blank");
    await page.goto(`./${hash}`);
    if (same_headline_as) {
      const shown = page.locator(".scene-headline", { hasText: headlines.get(same_headline_as) });
      await expect(shown.first()).toBeVisible();
      continue;
    }
    await page.waitForFunction(() => window.synod?.player?.sim);
    const seen = () => page.evaluate(() => [window.synod.player.now, window.synod.page.picture]);
    await expect.poll(seen).toEqual([run.now_ms, run.picture]);
    await drawn(page);
    headlines.set(hash, await page.locator("#headline").textContent());
  }
});

test("links of debd4afc open their runs, lessons, positions, sheets and failures", async ({ page }) => {
  // No run plays by itself.
  await page.emulateMedia({ reducedMotion: "reduce" });
  for (const { kind, hash, run, shows = [], cells = {}, has_code } of read("debd4afc", "links.json"))
    await test.step(kind, async () => {
      await page.goto("about:blank");
      await page.goto(`./${hash}`);
      if (has_code) await page.getByRole("button", { name: "Run the code" }).click();
      if (run)
        await expect
          .poll(() => page.evaluate(() => window.synod?.player?.sim && window.synod.player.now))
          .toBe(run.now_ms);
      for (const words of shows)
        await expect(page.getByText(words).filter({ visible: true }).first()).toBeVisible();
      for (const [name, value] of Object.entries(cells))
        await expect(page.getByRole("textbox", { name, exact: true })).toHaveValue(value);
    });
});

test("scripts of d60f3611 find their members of window.synod.exercises", async ({ page }) => {
  await page.goto("./#/exercises");
  await page.waitForFunction(() => window.synod?.exercises?.exercise);
  const seen = await page.evaluate(() => {
    const { exercises } = window.synod;
    const { hunter, grader, exercise } = exercises;
    const { name } = exercise.checks.find(({ deep }) => deep);
    grader.verdicts.push({ name, passed: false, failure: { text: "wrong" } });
    const found = hunter.verdict.failure.text;
    hunter.forget();
    grader.verdicts.push({ name, passed: false, failure: { text: "slow", unfinished: true } });
    return {
      hunt: [found, hunter.verdict, hunter.trouble, hunter.seed],
      calls: [hunter.onNews, grader.examiner.ask].map((it) => typeof it),
      draws: [exercises.drawResults(exercise), exercises.drawStorage()].map(Boolean),
    };
  });
  expect(seen).toEqual({
    hunt: ["wrong", null, "slow", 0],
    calls: ["function", "function"],
    draws: [true, true],
  });
});

withRelay("a browser of d60f3611 keeps its texts, keys, name and panel", async ({ device, relay }) => {
  const { text, storage, relay: links } = read("d60f3611", "expected.json");
  await restoreRelay(relay, pathOf("d60f3611", links.folder));
  const owner = await device();
  await storeReleased(owner, "d60f3611");
  await visit(owner, `./#/editor?doc=${storage.doc}`);
  await saved(owner);
  expect(await owner.evaluate(() => window.synod.editor.text.person.name)).toBe(storage.name);
  for (const comment of text.comments) await expect(owner.locator("#editor")).toContainText(comment);
  // The relay's data lacks one sentence, which only this browser has.
  const reader = await device(`./${links.read}`);
  await expect.poll(() => textOf(reader)).toContain(storage.unsent);
  expect((await textOf(reader)).replace(storage.unsent, "").trim()).toBe(text.text.trim());
  await visit(owner, `./#/editor?doc=${storage.unshared.doc}`);
  expect(await textOf(owner)).toBe(storage.unshared.text);
  await owner.goto("./#/raft");
  await expect(owner.locator(`[data-panel=${storage.panel}]`)).toBeVisible();
});
