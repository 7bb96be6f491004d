// Helpers for tests of the exercises' page.

import { expect } from "@playwright/test";
import { readFileSync } from "node:fs";

/** Only the time limit of the test applies. */
const UNTIL_TEST_ENDS = { timeout: 0 };

/** The stage computes a run, and then plays for up to 15 seconds. */
export const PLAYED = { timeout: 60_000 };

export const content = (page) => page.locator(".exercise-editor .cm-content");
export const status = (page) => page.locator(".exercise-status [role=status]");
export const heading = (page) => page.locator(".exercise-task h1");
/** A check of the current part. */
export const check = (page, name) =>
  page.locator(".exercise-checks li").filter({ has: page.getByRole("heading", { name, exact: true }) });

export const openTab = (page, name) => page.getByRole("tab", { name }).click();

/** Scales the deep search of the pages that open from now on. No test waits for a whole one. */
export const searchTo = (page, depth = 0.01) =>
  page.addInitScript((it) => void (window.synodSearchDepth = it), depth);

/** Echo is the cheapest exercise to solve, but lists no requirements. */
export async function giveEchoRequirements(page) {
  const file = JSON.parse(readFileSync("www/content/exercises/echo/exercise.json", "utf8"));
  const requirements = [{ text: "Clients hear their own words.", checks: ["Echo", "Any faults"] }];
  await page.route("**/echo/exercise.json*", (route) => route.fulfill({ json: { ...file, requirements } }));
}

/** Opens an exercise, and waits until its language runs. */
export async function open(page, language = "javascript", lesson = "paxos", depth = undefined) {
  await searchTo(page, depth);
  await page.addInitScript(
    (it) => origin !== "null" && localStorage.setItem("synod-exercises-language", it), // not in the sandbox
    language,
  );
  await page.goto(`/#/exercises?lesson=${lesson}${language === "python" ? "&style=handlers" : ""}`);
  await expect(content(page)).toContainText(/\w/, { timeout: 30_000 });
  // Python takes seconds to start, and much longer on a busy machine.
  if (language === "python")
    await page.waitForFunction(() => window.synod.exercises.grader.sandbox.hasPython, null, UNTIL_TEST_ENDS);
}

/** Focuses the editor, and waits until the browser's caret is at the editor's cursor. */
export async function focusEditor(page) {
  await content(page).waitFor();
  // The browser's own focus moves the caret to the start, and CodeMirror undoes that only within 200 ms.
  await page.evaluate(() => window.synod.exercises.editor.view.focus());
  await page.waitForFunction(() => {
    const { view } = window.synod.exercises.editor;
    const { focusNode, focusOffset } = getSelection();
    return view.posAtDOM(focusNode, focusOffset) === view.state.selection.main.head;
  });
}

/** Pastes a text in place of all that is there. */
export async function type(page, code) {
  await content(page).focus();
  await page.keyboard.press("ControlOrMeta+a");
  await (code ? page.keyboard.insertText(code) : page.keyboard.press("Delete"));
}

/** Waits until the quick checks have run. */
export const graded = (page) =>
  page.waitForFunction(() => window.synod?.exercises?.grader.state === "done", null, UNTIL_TEST_ENDS);

export async function expectGreen(page) {
  await graded(page);
  await page.waitForFunction(() => !window.synod.exercises.hunter.isBusy, null, UNTIL_TEST_ENDS);
  await expect(status(page)).toHaveText("All checks pass.");
}

/** Waits for one check to pass, which takes far less time than all of them. */
export async function expectPassed(page, name) {
  await expect((await showCheck(page, name)).getByRole("img")).toHaveAccessibleName(
    "passes",
    UNTIL_TEST_ENDS,
  );
}

export const choosePart = (page, number) =>
  page
    .getByRole("navigation", { name: "Parts" })
    .getByRole("button", { name: `part ${number}:` })
    .click();

/** Moves to the part of a check, and waits for the check's verdict. */
export async function showCheck(page, name) {
  const number = await page.evaluate(
    (name) => window.synod.exercises.workbench.exercise.checks.find((it) => it.name === name).part,
    name,
  );
  await choosePart(page, number);
  await page.waitForFunction((name) => !window.synod.exercises.grader.isPending(name), name, UNTIL_TEST_ENDS);
  return check(page, name);
}

/** The scene of the stage, and its two lines of words. */
export const scene = (page) => page.locator(".exercise-scene");
export const headline = (page) => scene(page).locator(".scene-headline");
export const sentence = (page) => scene(page).locator(".scene-watch");
