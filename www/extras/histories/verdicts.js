// The text around the drawing: the checker's notes, the evidence, what the history contains, and the weaker guarantees.

import { html, nothing, saveFile } from "../../lib/dom.js";
import { capital, counted } from "../../lib/format.js";
import { ALL_KEYS } from "./tools.js";
import { isAboutOrder, objectWords } from "./words.js";

/** @typedef {import("./page.js").HistoriesPage} HistoriesPage */

/** Renders the text between backticks as code. @param {string} text */
export const withCode = (text) =>
  text.split(/`([^`]*)`/).map((part, k) => (k % 2 ? html`<code>${part}</code>` : part));

/** The style and the label of each verdict on sequential consistency. */
const SEQUENTIAL = {
  yes: ["good", "● Sequentially consistent"],
  no: ["bad", "✕ Not sequentially consistent"],
  unknown: ["", "? Sequential consistency undecided"],
};

/**
 * What the checker has assumed or left out, as `synod check` prints it below the verdict.
 * @param {Judgement["notes"]} all
 * @param {string} sentence the verdict's own, which may have some of the notes
 */
export function drawNotes(all, sentence) {
  const notes = all.filter(({ text }) => !sentence.includes(text));
  if (notes.length === 0) return nothing;
  return html`<ul class="history-notes" aria-label="Assumptions and skipped checks">
    ${notes.map(({ text }) => html`<li>${withCode(text)}</li>`)}
  </ul>`;
}

/** The operations that prove a violation, and the faults around it. @param {HistoriesPage} page */
export function drawEvidence(page) {
  const { text, excerpt = [], circumstances, history } = page.evidence ?? {};
  const show = (/** @type {number} */ place) => {
    page.drawing.choose(place);
    page.drawing.reveal(place);
    page.drawing.host.scrollIntoView({ block: "nearest" });
  };
  const item = (/** @type {HistoryExhibit} */ { operation, text }) =>
    html`<li><button class="link" @click=${() => show(operation)}>${capital(text)}</button></li>`;
  const save = () => saveFile("excerpt.jsonl", history ?? "", "application/jsonl");
  if (!text && !circumstances) return nothing;
  return html`<div class="history-evidence">
    ${text ? html`<p>${text}</p>` : nothing}
    ${
      excerpt.length > 1
        ? html`<ol>
            ${excerpt.map(item)}
          </ol>`
        : nothing
    }
    ${circumstances ? html`<p>${withCode(circumstances)}</p>` : nothing}
    ${text && history ? html`<button @click=${save}>Save them as a history</button>` : nothing}
  </div>`;
}

/** @param {HistoriesPage} page */
export function drawVerdicts(page) {
  const { judgement } = page;
  if (!judgement) return nothing;
  const { sequential, sessions, operations, processes, transactions } = judgement;
  const [tone, verdict] = SEQUENTIAL[sequential?.verdict ?? "unknown"];
  return html`<div class=${`history-verdicts ${page.busy ? "old" : ""}`}>
    <p>
      <b>${page.title}</b>:
      ${transactions ? counted(transactions.count, "transaction") : counted(operations.length, "operation")}
      by
      ${judgement.form === "report" ? counted(processes.length, "client") : counted(processes.length, "process", "processes")}
      on ${objectWords(judgement)}. ${page.about}
    </p>
    ${
      sequential && isAboutOrder(judgement)
        ? html`<p><span class=${tone}>${verdict}</span>. ${sequential.text}</p>`
        : nothing
    }
    ${sessions ? drawSessions(page, sessions) : nothing}
  </div>`;
}

/** @param {HistoriesPage} page @param {NonNullable<Judgement["sessions"]>} sessions */
function drawSessions(page, sessions) {
  const show = (/** @type {import("./page.js").Breach} */ breach) => {
    page.showKey(page.judgement?.operations[breach.operation].key ?? ALL_KEYS, breach);
    page.drawing.host.scrollIntoView({ block: "nearest" });
  };
  return html`<ul class="history-sessions">
    ${sessions.map(
      ({ name, held, broken, breaches }) =>
        html`<li>
          <span class=${broken ? "bad" : held ? "good" : ""}>${broken ? "✕" : held ? "●" : "○"} ${name}</span>
          ${held + broken > 0 ? `held ${counted(held, "time")}, violated ${counted(broken, "time")}.` : "Not tested in this history."}
          ${
            breaches[0]
              ? html`<button class="link" title=${breaches[0].text} @click=${() => show(breaches[0])}>
                  Show the first violation
                </button>`
              : nothing
          }
        </li>`,
    )}
  </ul>`;
}
