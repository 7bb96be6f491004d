// Opens, draws and shares a change of a rule. change.js holds it.

import { openDialog } from "../../lib/dialog.js";
import { html, nothing } from "../../lib/dom.js";
import { formatCount } from "../../lib/format.js";
import { CODE_DECLINED, errorWords, notice } from "../../lib/notices.js";
import { currentVisit, writeRoute } from "../../run/links/address-bar.js";
import { changeHash, pageAddress, routeHash } from "../../run/links/route.js";
import { LONG_LINK } from "../../run/links/share.js";
import { outcomesOf, textOf } from "../engine.js";
import { confirmCode, trustCode } from "../sandbox/trust.js";
import { Change, changeStyles } from "./change.js";
import { drawLink } from "./homework.js";
import { keptChanges } from "./kept-changes.js";
import { verdictsOf } from "../common/mark.js";
import { assembled } from "../common/own-raft.js";
import { diffView } from "./solution.js";
import { hasSolution, languageOf, styleOf } from "../common/styles.js";

/**
 * @typedef {import("./workbench.js").Part<
 *   "change" | "draw" | "editor" | "grader" | "host" | "open" | "preferred" | "read" | "shelf" |
 *   "showChange" | "style" | "whole"
 * >} Workbench
 */
/** @import { Check, Exercise } from "../engine.js" */

/**
 * Code is trusted as that of a run. The base runs too.
 * @param {Change} change
 * @returns {Scenario}
 */
const runOf = ({ language, work, base }) => ({
  protocol: "custom",
  options: {
    language,
    code: base ? `${work.code}\n\nThe code before the change:\n\n${base.code}` : work.code,
  },
});

/** The changes to try if a system has none of its own. */
const IDEAS = ["Delete a line that sends a message.", "Turn a condition into its opposite."];

/**
 * A learner who comes from their own work stays in its style. Otherwise, as after a reload, the tab's latest change goes on.
 * @param {Workbench} workbench
 * @param {Exercise} exercise
 * @param {string | null} named by the address
 */
function styleFor(workbench, exercise, named) {
  const language = languageOf(workbench.preferred);
  const saved = workbench.shelf.workOn(exercise.id, language);
  const wishes = [
    named,
    workbench.whole?.id === exercise.id && workbench.style,
    Change.latestStyle(exercise),
    saved ? styleOf(exercise, language, saved.code) : workbench.preferred,
    language,
  ];
  const styles = changeStyles(exercise).map(([style]) => style);
  return wishes.flatMap((wish) => styles.filter((it) => it === wish))[0] ?? styles[0];
}

/**
 * Opens the change that an address names. If its link is refused, the page opens the exercise itself.
 * @param {Workbench} workbench
 * @param {string} id of the exercise
 * @param {string} field "1", or a packed change
 * @param {string | null} style
 */
export async function openChange(workbench, id, field, style) {
  const isLinked = field !== "1";
  if (!isLinked && !style && workbench.change?.exercise.id === id) return;
  const visit = currentVisit();
  const exercise = await workbench.read(id);
  if (visit !== currentVisit()) return;
  const left = new AbortController();
  addEventListener("hashchange", () => left.abort(), { once: true });
  try {
    if (!hasSolution(exercise, "python")) throw new Error(`“${exercise.title}” has no working code.`);
    if (changeStyles(exercise).length === 0)
      throw new Error(`Synod cannot judge a change of “${exercise.title}”.`);
    const change = isLinked
      ? await Change.unpack(exercise, field)
      : new Change(exercise, styleFor(workbench, exercise, style));
    if (isLinked && !left.signal.aborted) await confirmCode(runOf(change), left.signal);
    if (left.signal.aborted) return;
    // A reload must not bring the link's code back over later edits.
    writeRoute(changeHash(id));
    workbench.showChange(change);
  } catch (error) {
    if (left.signal.aborted) return;
    // Back returns to the link.
    writeRoute(routeHash("exercises", { lesson: id }), { addsEntry: true });
    await workbench.open(id);
    const words = errorWords(error);
    if (words === CODE_DECLINED) notice(words);
    else notice(`The change cannot be opened. ${words}`, { bad: true, stays: true });
  }
}

/** @param {Change} change */
async function share(change) {
  try {
    const link = pageAddress() + changeHash(change.exercise.id, await change.pack());
    trustCode(runOf(change));
    openDialog(
      "Share this change",
      () =>
        html`<h1>Share this change</h1>
          <p class="soft">
            The link holds the whole working code, with your change. Its receiver's page runs the same search.
          </p>
          <section>
            ${drawLink(link)}
            ${location.protocol === "file:" ? html`<p class="note">Synod is open as a file, so this link works only on this computer.</p>` : nothing}
            ${link.length > LONG_LINK ? html`<p class="note">The link has ${formatCount(link.length)} characters, and some programs cut such links off.</p>` : nothing}
          </section>`,
    );
  } catch (error) {
    notice(`The change cannot be shared. ${errorWords(error)}`, { bad: true });
  }
}

/** Stands in the place of the task. @param {Change} change */
export const drawChangeTask = ({ exercise: { id, title }, base }) =>
  html`<h1 tabindex="-1">${title}: change a rule</h1>
    <div class="exercise-text">
      <p>
        Change a line of ${base ? "this copy of a finished exercise" : "the working code"}, and Synod runs
        whole clusters of it to see what breaks. This earns no mark, and leaves
        <a href=${routeHash("exercises", { lesson: id })}>your own work</a> as it is.
      </p>
    </div>`;

/**
 * The learner's stored code in the style of a change, with its verdicts, if it is done.
 * @param {Change} change
 * @param {Workbench} workbench
 */
function finishedWork({ original, form, language }, { shelf }) {
  const { code = "", set_aside = code, mark } = shelf.workOn(original.id, language) ?? {};
  return [code, set_aside]
    .map((edited) => assembled(original, language, edited, shelf).code)
    .map((code) => ({ code, verdicts: verdictsOf(mark, form, code) }))
    .find(({ verdicts }) => verdicts.length > 0);
}

/**
 * Begins a change from finished code. First it runs the extra checks that decide what the search may demand.
 * @param {Change} change the one that is open
 * @param {{ code: string, verdicts: import("../engine.js").Verdict[] }} finished
 * @param {Workbench} workbench
 */
async function beginFrom(change, { code, verdicts }, workbench) {
  const { original, form, language, style } = change;
  const isWanted = () => workbench.change === change && !change.isMade;
  const passes = async (/** @type {Check} */ check) =>
    verdicts.some(({ name }) => name === check.name) ||
    (await workbench.grader.checker.run({ exercise: form, check, language, code }, isWanted))?.passed;
  const leaving = change.leave(passes);
  workbench.draw();
  const waived = await leaving;
  if (isWanted()) workbench.showChange(new Change(original, style, code, { code, waived }));
}

/**
 * Stands in the place of the answer until the first edit.
 * @param {Change} change
 * @param {Workbench} workbench
 */
function drawStart(change, workbench) {
  const { original, form, language, style, base } = change;
  const finished = !base && finishedWork(change, workbench);
  const toSolution = () =>
    workbench.showChange(new Change(original, style, textOf(form.source[language], "solution")));
  return html`<div class="exercise-card exercise-ideas">
    <h3>Nothing is changed yet. You could try:</h3>
    <ul>
      ${(outcomesOf(form)?.ideas ?? IDEAS).map((idea) => html`<li>${idea}</li>`)}
    </ul>
    ${base ? html`<button @click=${toSolution}>Begin from Synod's code</button>` : nothing}
    ${finished ? html`<button ?disabled=${change.isLeaving} @click=${() => void beginFrom(change, finished, workbench)}>${change.isLeaving ? "Running the extra checks…" : "Begin from your own code"}</button>` : nothing}
  </div>`;
}

/**
 * The lines that differ from the working code.
 * @param {Change} change
 * @param {Workbench} workbench
 */
export function drawChange(change, workbench) {
  if (!change.isMade) return drawStart(change, workbench);
  const putBack = () => {
    keptChanges.replace(change.id, null, "putting the rule back");
    workbench.editor?.replace(change.working);
    workbench.host.querySelector("h1")?.focus();
  };
  return html`<section class="exercise-change" aria-label="The change">
    ${diffView(change.working, change.work.code, "The working code and the change")}
    <div class="exercise-acts">
      <button @click=${() => void share(change)}>Share the change</button>
      <button @click=${putBack}>Put the rule back</button>
    </div>
  </section>`;
}
