// The isolation levels as a ladder, the strongest at the top. A click judges the history at another level.

import { html, nothing } from "../../lib/dom.js";
import { OUTCOMES, levelName, outcomeOf } from "../../common/anomaly/levels.js";

/** @typedef {import("./page.js").HistoriesPage} HistoriesPage */

const COLUMNS = [
  { order: null, name: "plain" },
  { order: "process", name: "strong session" },
  { order: "realtime", name: "strong (strict)" },
];

/** @param {HistoriesPage} page @param {TransactionJudgement} found */
export function drawLadder(page, found) {
  const plain = found.levels.filter(({ order }) => !order).reverse();
  const used = Object.values(OUTCOMES).filter((each) => found.levels.map(outcomeOf).includes(each));
  return html`<div class="history-ladder">
    <table aria-label="Isolation levels">
      <tr>
        <th scope="col">Isolation level</th>
        ${COLUMNS.map(({ name }) => html`<th scope="col">${name}</th>`)}
      </tr>
      ${plain.map(({ level }) => drawRung(page, found, level))}
    </table>
    <p>${used.map(({ sign, words }) => `${sign} ${words}`).join(" · ")}</p>
    <p>“Strong session” also keeps the order of each process. “Strong” keeps real time.</p>
  </div>`;
}

/** @param {HistoriesPage} page @param {TransactionJudgement} found @param {string} plain */
function drawRung(page, { levels, anomalies }, plain) {
  const row = COLUMNS.map(({ order }) =>
    levels.find((level) => level.plain === plain && (level.order ?? null) === order),
  );
  const [worst] = row.flatMap((level) => level?.anomalies ?? []);
  const cause = anomalies.find(({ name }) => name === worst);
  return html`<tr>
    <th scope="row">${levelName(plain)} ${cause ? html`<small>✕ ${cause.common_name}</small>` : nothing}</th>
    ${row.map((level) => html`<td>${level ? drawLevel(page, level) : nothing}</td>`)}
  </tr>`;
}

/** @param {HistoriesPage} page @param {LevelJudgement} level */
function drawLevel(page, level) {
  const { sign, words, kind } = outcomeOf(level);
  const label = `${levelName(level.level)}: ${words}${level.anomalies.length > 0 ? ` by ${level.anomalies.join(", ")}` : ""}`;
  return html`<button
    class=${kind}
    title=${label}
    aria-label=${label}
    aria-pressed=${level.asked}
    @click=${() => page.chooseLevel(level.level)}
  >
    ${sign}
  </button>`;
}
