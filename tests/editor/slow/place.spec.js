// Whatever others do, the cursor or the first visible letter keeps its height on the screen.
import { expect, test } from "@playwright/test";
import { annAndBob, converge, drawn, openTab, put, select, textOf, toggle, watchErrors } from "../tabs.js";

watchErrors();

const rows = (from, to) => Array.from({ length: to - from }, (_, k) => `Row ${from + k}.\n`).join("");
const words = (from, to) => Array.from({ length: to - from }, (_, k) => `w${from + k}. `).join("");

async function heightOf(page, word) {
  await drawn(page);
  return page.evaluate((word) => {
    const { view } = window.synod.editor;
    return view.coordsAtPos(view.state.sliceDoc().indexOf(word))?.top;
  }, word);
}

/** Scrolls `first` to the top of the editor, and puts the cursor into the word `cursor`. */
async function look(page, first, cursor) {
  const text = await textOf(page);
  await select(page, cursor ? text.indexOf(cursor) + 1 : 0);
  await page.evaluate((at) => {
    const { view } = window.synod.editor;
    const effects = view.constructor.scrollIntoView(at, { y: "start", yMargin: 2 });
    // A key that scrolls also sets the selection. Without that, a change of the marks in this frame would keep the old place.
    view.dispatch({ effects, selection: view.state.selection });
  }, text.indexOf(first));
  await drawn(page);
}

/** Replaces words as another person would, all in one frame. Between them, the user scrolls by a number or types a string. */
const burst = (page, steps) =>
  page.evaluate((steps) => {
    const { editor } = window.synod;
    for (const step of steps) {
      if (typeof step === "number") editor.view.scrollDOM.scrollTop += step;
      else if (typeof step === "string")
        editor.view.dispatch(editor.view.state.replaceSelection(step), { scrollIntoView: true });
      else {
        const at = editor.view.state.sliceDoc().indexOf(step[0]);
        const patches = [{ at, deleted: step[0].length, text: step[1] }];
        editor.text.edit(patches);
        editor.onPatches(patches);
        editor.draw();
      }
    }
  }, steps);

const grow = (word, more) => [word, word + more];
const LONG = `${rows(0, 30)}${words(0, 3000)}\n${rows(30, 60)}`;

/** Each case has a text, its first visible word, the word with the cursor, and the others' edits. */
const CASES = {
  "a passage deleted above": [rows(0, 200), "Row 150.", null, [[rows(10, 70), ""]]],
  "most of the text deleted above": [rows(0, 2000), "Row 1970.", "Row 1975.", [[rows(10, 1900), ""]]],
  "lines added in sight": [rows(0, 200), "Row 100.", "Row 109.", [grow("Row 103.", "\n1\n2\n3\n4\n5")]],
  "a long paste in sight": [rows(0, 200), "Row 100.", "Row 109.", [grow("Row 103.", `${words(0, 70)}\n`.repeat(300))]],
  "a burst": [rows(0, 200), "Row 100.", "Row 105.", [grow("Row 1.", "\n\n"), [rows(20, 90), ""], grow("Row 101.", "\n")]],
  "the user's key in a burst": [rows(0, 200), "Row 100.", "109.", [[rows(20, 90), ""], grow("Row 101.", "\n"), "09.1"]],
  "a burst at the top": [rows(0, 200), "Row 0.", "Row 5.", [grow("Row 1.", "\n\n"), grow("Row 2.", "\n")]],
  "a long paragraph that grows": [LONG, "w1500.", "w1530.", [grow("w3.", words(5000, 5400))]],
  "a long paragraph that shrinks": [LONG, "w1500.", "w1530.", [[words(100, 1200), ""]]],
  "a long paragraph that is split": [LONG, "w1500.", null, [["Row 29.\n", "Row 29.\n\n"], ["w0. ", "\n\nw0. "]]],
  "an edit below": [rows(0, 200), "Row 100.", "Row 105.", [[rows(107, 120), ""]]],
}; // prettier-ignore

for (const [device, viewport] of [
  ["a desktop", { width: 1280, height: 720 }],
  ["a phone", { width: 390, height: 664 }],
])
  test(`on ${device}, others' edits move neither the place nor the page`, async ({ context }) => {
    const page = await openTab(context);
    await page.setViewportSize(viewport);
    for (const [name, [text, first, cursor, steps]] of Object.entries(CASES)) {
      await put(page, 0, text, (await textOf(page)).length);
      await look(page, first, cursor);
      const before = await heightOf(page, cursor ?? first);
      await burst(page, steps);
      expect.soft(await heightOf(page, cursor ?? first), name).toBeCloseTo(before, -0.5);
    }
  });

test("typing above the first visible letter of its paragraph does not make it creep", async ({ context }) => {
  const page = await openTab(context);
  await put(page, 0, LONG);
  await look(page, "w1500.");
  const before = await heightOf(page, "w1500.");
  for (let k = 0; k < 25; k++) {
    await burst(page, [grow("w3.", " some more words")]);
    // The first visible letter starts the row of this word, so the word may wrap into the next row.
    expect(Math.abs((await heightOf(page, "w1500.")) - before)).toBeLessThan(28);
  }
});

test("the user's scrolling between others' edits is not taken back", async ({ context }) => {
  const page = await openTab(context);
  await put(page, 0, rows(0, 300));
  await look(page, "Row 100.", "Row 110.");
  const before = await heightOf(page, "Row 110.");
  await burst(page, [grow("Row 1.", "\n\n"), 40, grow("Row 2.", "\n"), 30]);
  expect(await heightOf(page, "Row 110.")).toBeCloseTo(before - 70, -0.5);
});

test("the cursor keeps its height through a merge's marks, and when its line is moved", async ({
  context,
}) => {
  const [ann, bob] = await annAndBob(context);
  await put(ann, 0, rows(0, 200));
  await converge([ann, bob], "Row 199.");
  await look(ann, "Row 100.", "Row 110.");
  const before = await heightOf(ann, "Row 110.");
  await toggle(bob, "Offline");
  const at = async (word) => (await textOf(bob)).indexOf(word);
  await put(bob, await at("Row 102."), "", rows(102, 108).length);
  await put(bob, await at("Row 108."), words(0, 60));
  await toggle(bob, "Offline");
  await expect(ann.locator(".unseen-deleted").first()).toBeAttached();
  expect(await heightOf(ann, "Row 110.")).toBeCloseTo(before, -0.5);

  await select(bob, await at("Row 110."));
  for (let k = 0; k < 3; k++) await bob.keyboard.press("Alt+ArrowDown");
  await converge([ann, bob], "Row 113.\nRow 110.");
  await expect.poll(() => heightOf(ann, "Row 110.")).toBeCloseTo(before, -0.5);
});
