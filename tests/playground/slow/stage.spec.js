// The page of a run is quiet, its picture is large, and a lecture hall can read it.
import { expect, test } from "@playwright/test";
import { barriersIn } from "../../common/barriers.js";
import { longUnless } from "../../common/long.js";
import { chooseMore, failOnErrors, openLesson, openRun, openWithoutSteps, seek } from "../../common/runs.js";

failOnErrors();
test.use({ viewport: { width: 1280, height: 720 } });

const PROTOCOLS = ["paxos", "raft", "pbft", "kv", "locks", "sequence", "commit", "crdt"];

/** Measures what a newcomer sees. This function runs in the page. */
function firstSight() {
  const isOutside = (element) => !element.closest("#stage, .hidden") && element.checkVisibility();
  const controls = document.querySelectorAll("a[href], button, input, select, summary, [tabindex='0']");
  const walk = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  let words = 0;
  while (walk.nextNode())
    if (isOutside(walk.currentNode.parentElement) && !walk.currentNode.parentElement.matches("details"))
      words += walk.currentNode.textContent.split(/\s+/).filter((word) => /\w/.test(word)).length;
  const { width, height } = document.querySelector("#stage").getBoundingClientRect();
  return {
    controls: [...controls].filter(isOutside).length,
    dark: [...document.querySelectorAll("button.primary")].filter(isOutside).length,
    words,
    share: (width * height) / (innerWidth * innerHeight),
  };
}

/** Lists the picture's texts that are too small, overlap or leave the stage, as the browser lays them out. This function runs in the page. */
function unreadable(sizeMin) {
  const stage = document.querySelector("#stage").getBoundingClientRect();
  const texts = [...document.querySelectorAll("#stage text")].map((element) => {
    const size = Number.parseFloat(getComputedStyle(element).fontSize) * element.getScreenCTM().a;
    const { left, right, top, bottom } = element.getBoundingClientRect();
    // A line's box is higher than its letters.
    const middle = (top + bottom) / 2;
    return {
      words: element.textContent,
      size,
      left,
      right,
      top: middle - 0.35 * size,
      bottom: middle + 0.35 * size,
    };
  });
  // The browser rounds the width of each letter, and a letter's box has a margin that grows with its size.
  const slack = (a, b) => Math.max(1, Math.min(a.size, b.size) / 12);
  const overlap = (a, b) =>
    a.left < b.right - slack(a, b) && b.left < a.right - slack(a, b) && a.top < b.bottom && b.top < a.bottom;
  const isInside = ({ left, right, top, bottom }) =>
    left >= stage.left - 1 && right <= stage.right + 1 && top >= stage.top - 1 && bottom <= stage.bottom + 1;
  return texts.flatMap((text, k) => [
    ...(text.size < sizeMin - 0.1 ? [`${text.words}: ${text.size.toFixed(1)} px`] : []),
    ...(isInside(text) ? [] : [`${text.words} is cut off`]),
    ...texts
      .slice(0, k)
      .flatMap((other) => (overlap(text, other) ? [`${text.words} overlaps ${other.words}`] : [])),
  ]);
}

for (const protocol of PROTOCOLS)
  test(`each scenario of ${protocol} opens with few controls, few words and a large picture`, async ({
    page,
  }) => {
    await openRun(page, protocol);
    const measure = await page.evaluateHandle(`(${firstSight})`);
    const sights = await page.evaluate((sight) => {
      const { page: run } = window.synod;
      return run.session.lessons.map((lesson) => {
        run.session.openLesson(lesson);
        run.draw(performance.now());
        return { name: lesson.name, ...sight() };
      });
    }, measure);
    expect(sights.length).toBeGreaterThan(1);
    expect(
      sights.filter(
        ({ controls, words, share, dark }) => controls > 27 || words > 81 || share < 0.55 || dark !== 1,
      ),
    ).toEqual([]);
  });

for (const protocol of PROTOCOLS)
  for (const presents of [false, true])
    test(
      `each step of ${protocol} can be read ${presents ? "in a lecture hall" : "on a laptop"}`,
      longUnless(protocol === (presents ? "paxos" : "locks")),
      async ({ page }) => {
        await page.emulateMedia({ reducedMotion: "reduce" });
        await openRun(page, protocol);
        await page.evaluate(() => document.fonts.ready);
        if (presents) await page.keyboard.press("F");
        const check = await page.evaluateHandle(`(${unreadable})`);
        const { steps, faults } = await page.evaluate(
          ([faultsOf, sizeMin]) => {
            const { page: run } = window.synod;
            const host = document.querySelector(".run-page");
            const found = { steps: 0, faults: [] };
            for (const lesson of run.session.lessons)
              for (let rule = -1; rule < lesson.rules.length; rule++) {
                run.session.openLesson(lesson, rule);
                for (let step = 0; step <= run.session.director.steps.length; step++, found.steps++) {
                  run.session.director.goTo(step);
                  run.draw(performance.now());
                  const scrolls = host.scrollHeight > host.clientHeight ? ["the page scrolls"] : [];
                  for (const fault of [...faultsOf(sizeMin), ...scrolls])
                    found.faults.push(`${lesson.name}, rule ${rule + 1}, step ${step + 1}: ${fault}`);
                }
              }
            return found;
          },
          [check, presents ? 20 : 13],
        );
        expect(faults).toEqual([]);
        expect(steps).toBeGreaterThan(8);
      },
    );

test("panels open on demand, and stay as the user left them", async ({ page }) => {
  await openRun(page, "raft");
  await expect(page.locator("[data-panel]:visible")).toHaveCount(0);
  await chooseMore(page, "Details");
  await chooseMore(page, "Speed and time");
  await page.reload();
  await expect(page.locator("#inspector h2").first()).toBeVisible();
  await expect(page.locator("#timeline")).toBeVisible();
  await page.getByRole("button", { name: "Close: Details" }).click();
  await page.reload();
  await expect(page.locator("#timeline")).toBeVisible();
  await expect(page.locator("#inspector")).toBeHidden();
});

test("the gallery starts with five scenarios, groups the others by idea, and has a picture for each", async ({
  page,
}) => {
  await openRun(page, "raft");
  await page.locator("#scenarios").click();
  const groups = page.locator("#gallery section");
  await expect(groups.first().locator("[data-lesson]")).toHaveCount(5);
  expect(await groups.count()).toBeGreaterThan(2);
  const cards = page.locator("#gallery [data-lesson]");
  await cards.last().scrollIntoViewIfNeeded();
  await expect(cards.last().locator("text").first()).toBeAttached();
  await expect(page.locator('[data-lesson="commit-rule"]')).toHaveCount(0);
  await page.locator('[data-lesson="figure-8"]').click();
  await expect(page).toHaveURL(/lesson=figure-8/);
});

test("light and dark can be chosen, and stay so", async ({ page }) => {
  await page.emulateMedia({ colorScheme: "dark" });
  await openLesson(page, "raft");
  const theme = () => page.evaluate(() => document.documentElement.dataset.theme);
  expect(await theme()).toBe("dark");
  await page.getByRole("button", { name: "Light or dark" }).click();
  expect(await theme()).toBe("light");
  expect(await barriersIn(page)).toEqual([]);
  await page.reload();
  expect(await theme()).toBe("light");
});

test("a term says what it means when it is pointed at, reached or tapped", async ({ page }) => {
  await openWithoutSteps(page, "paxos", "one-proposer");
  await seek(page, 30);
  const term = page.locator("#watch .term").first();
  await term.hover();
  const means = page.getByRole("tooltip");
  await expect(means).toContainText(/\w+ \w+ \w+/);
  await page.mouse.move(5, 5);
  await expect(means).toBeHidden();
  await term.focus();
  await expect(means).toBeVisible();
});

test("cards glide apart at a partition, and jump where less motion is wanted", async ({ page }) => {
  for (const reducedMotion of ["no-preference", "reduce"]) {
    await page.emulateMedia({ reducedMotion });
    await openLesson(page, "raft", "leader-crash", 600);
    const isMoving = await page.evaluate(() => {
      const { page: run } = window.synod;
      run.draw(performance.now());
      run.session.act({
        do: "partition",
        groups: [
          [0, 2],
          [1, 3, 4],
        ],
      });
      run.draw(performance.now());
      return run.input.stage.isMoving;
    });
    expect(isMoving).toBe(reducedMotion === "no-preference");
    await page.goto("about:blank");
  }
});

test("the help opens at its title", async ({ page }) => {
  await openRun(page, "raft");
  await page.getByRole("button", { name: "Help" }).click();
  await expect(page.locator("#dialog h1")).toBeInViewport();
});

test("notices do not pile up over the picture", async ({ page }) => {
  await openRun(page, "raft");
  const notices = await page.evaluate(() => {
    for (const name of "abcd") window.synod.page.session.listener.onForgotten(name);
    return document.querySelectorAll(".notice.passing").length;
  });
  expect(notices).toBe(2);
});
