// The result for a history of transactions: the chosen level, the anomalies, and the ladder of levels.

import { html, keyed, nothing, saveFile } from "../../lib/dom.js";
import { choice, toggle } from "../../lib/fields.js";
import { capital, counted, listed } from "../../lib/format.js";
import { drawExample } from "../../common/anomaly/figure.js";
import { levelName } from "../../common/anomaly/levels.js";
import { drawAnomaly } from "../../wasm/check.js";
import { drawLadder } from "./ladder.js";

/** @typedef {import("./page.js").HistoriesPage} HistoriesPage */

/** The sentence below the verdict. @param {TransactionJudgement} found */
export function strongestWords({ levels, strongest }) {
  if (strongest.length === 0)
    return levels.every(({ anomalies }) => anomalies.length > 0)
      ? "The history satisfies no isolation level."
      : "The levels that no anomaly rules out are undecided.";
  const isProven = levels.every(({ level, proven }) => proven || !strongest.includes(level));
  const names = listed(strongest.map((level) => levelName(level).toLowerCase()));
  const [noun, verb] = strongest.length === 1 ? ["level", "is"] : ["levels", "are"];
  return `The strongest ${noun} ${isProven ? "that it satisfies" : "with no anomaly found"} ${verb} ${names}.`;
}

/** @param {HistoriesPage} page @param {TransactionJudgement} found */
export function drawLevelChoice(page, found) {
  const asked = found.levels.flatMap(({ level, asked }) => (asked ? [level] : [])).join(", ");
  const names = new Set([asked, ...found.levels.map(({ level }) => level)].reverse());
  /** @type {[string, string][]} */
  const options = [...names].map((level) => [level, levelName(level)]);
  // After a stopped check, a new list shows the level of the verdict again.
  const list = keyed(
    page.stopped,
    choice("Level", asked, options, (level) => page.chooseLevel(level)),
  );
  return html`<label class="history-level">Level ${list}</label>`;
}

/** @param {HistoriesPage} page @param {TransactionJudgement} found */
export function drawTransactions(page, found) {
  const shown = found.anomalies[page.anomaly];
  return html`<section class="history-transactions ${page.busy ? "old" : ""}">
    <div>${drawKinds(page, found)} ${shown ? drawCase(shown, found) : drawPass(found)}</div>
    ${drawLadder(page, found)}
  </section>`;
}

/** @param {TransactionJudgement} found */
const drawPass = ({ levels, committed }) =>
  html`<div class="history-case">
    <h2>No anomaly in ${counted(committed, "committed transaction")}</h2>
    <p class="soft">${passWords(levels.filter(({ asked }) => asked))}</p>
  </div>`;

/** What it means that no anomaly was found. @param {LevelJudgement[]} asked */
function passWords(asked) {
  if (asked.some(({ holds }) => !holds))
    return "The history cannot test the chosen level. Choose one with a tick.";
  return asked.some(({ proven }) => !proven)
    ? "This is no proof. The reads do not show the order of all writes, and an anomaly could hide there."
    : "The dependencies between the transactions form no cycle.";
}

/** @param {HistoriesPage} page @param {TransactionJudgement} found */
function drawKinds(page, { anomalies }) {
  if (anomalies.length < 2) return nothing;
  const buttons = anomalies.map(({ name, common_name, forbidden }, index) => {
    const words = html`${capital(common_name)} <small>${name}${forbidden ? "" : ", allowed"}</small>`;
    return toggle(words, index === page.anomaly, () => page.showAnomaly(index));
  });
  return html`<div class="history-kinds" role="group" aria-label="Anomalies">${buttons}</div>`;
}

/** @param {AnomalyRecord} anomaly @param {TransactionJudgement} found */
function drawCase({ name, common_name, forbidden, count, example }, { levels }) {
  const levelForbids = levels.some(({ asked, anomalies }) => asked && anomalies.includes(name));
  const cause = levelForbids === forbidden ? "at the chosen level" : "by your options";
  const { history, shortest } = example;
  // Drawing programs know no CSS variables.
  const picture = () => drawAnomaly(example).replaceAll(/="var\(--\w+, (#\w+)\)"/g, '="$1"');
  return html`<div class="history-case">
    <h2>${capital(common_name)} <small>${name}</small></h2>
    <p class="soft">
      ${forbidden ? "Forbidden" : "Allowed"} ${cause}.
      ${count > 1 ? `This is the smallest of ${counted(count, "case")}.` : nothing}
      ${shortest ? nothing : "A shorter cycle may exist."}
    </p>
    ${drawExample(example)}
    <div class="history-saves">
      ${
        history
          ? html`<button @click=${() => saveFile(`${name}.edn`, history, "application/edn")}>
              Save the smallest history
            </button>`
          : html`<p class="soft"><code>synod check --explain</code> writes the whole cycle.</p>`
      }
      <button @click=${() => saveFile(`${name}.svg`, picture(), "image/svg+xml")}>Save the picture</button>
    </div>
  </div>`;
}
