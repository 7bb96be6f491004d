// The layout of the histories page: the menus, the verdict, the drawing, and the form for the user's own history.

import { html, nothing, onSubmit, valueOf } from "../../lib/dom.js";
import { menuButton } from "../../lib/menu.js";
import { routeHash } from "../../run/links/route.js";
import { EXAMPLES } from "./examples.js";
import { drawOptions } from "./options.js";
import { drawTools } from "./tools.js";
import { TRANSACTION_EXAMPLES } from "./transaction-examples.js";
import { drawLevelChoice, drawTransactions, strongestWords } from "./transactions.js";
import { drawEvidence, drawNotes, drawVerdicts, withCode } from "./verdicts.js";
import { headline, summary } from "./words.js";

/** @typedef {import("./page.js").HistoriesPage} HistoriesPage */

/** @param {{ name: string }} example */
const addressOf = ({ name }) => routeHash("histories", { lesson: name });

/** The result for transactions, unless there is nothing to show. @param {HistoriesPage} page */
function transactionsOf({ judgement, wrong, opening }) {
  const found = wrong || opening ? null : judgement?.transactions;
  return found && (found.committed > 0 || found.anomalies.length > 0) ? found : null;
}

/** @param {HistoriesPage} page */
export function drawPage(page) {
  const { judgement, wrong, opening } = page;
  const found = transactionsOf(page);
  const [title, sentence, tone = ""] = headlineOf(page);
  // Only notes mark code. Other sentences quote the user's values.
  const isNote = !wrong && judgement?.verdict === "unknown";
  return html`<main class="histories">
    ${drawMenus(page)}
    <header aria-live="polite">
      <h1 class=${tone}>${title}</h1>
      <p id="history-sentence">${isNote ? withCode(sentence) : sentence}</p>
      ${wrong || opening || page.busy || page.stopped ? nothing : drawNotes(judgement?.notes ?? [], sentence)}
    </header>
    ${wrong?.formats && wrong.formats !== wrong.expected ? html`<p class="history-formats">Supported formats: ${wrong.formats}.</p>` : nothing}
    <section
      class=${`history-view ${page.busy ? "old" : ""}`}
      ?hidden=${!judgement || wrong !== null || opening || Boolean(judgement.transactions)}
    >
      <div
        class="history-drawing"
        tabindex="0"
        role="group"
        aria-label="The history. The arrow keys select an operation."
        aria-describedby="history-said"
      ></div>
      ${drawTools(page)} ${drawEvidence(page)}
    </section>
    ${found ? drawTransactions(page, found) : nothing} ${wrong || opening ? nothing : drawVerdicts(page)}
    ${drawForm(page)}
  </main>`;
}

/** @param {HistoriesPage} page @returns {[headline: string, sentence: string, tone?: string]} */
function headlineOf({ busy, judgement, wrong, stopped }) {
  if (busy)
    return [
      "Checking …",
      "The checker searches for an order that explains every response. By default, a search for linearizability gives up after half a minute.",
    ];
  if (wrong) {
    const where = `${wrong.path ? `${wrong.path}: found` : "Found"} ${wrong.found}, expected ${wrong.expected}.`;
    const what = wrong.missing ? "The history could not be checked" : "This history cannot be judged";
    return [what, wrong.found ? where : wrong.message, "bad"];
  }
  if (stopped) return ["Stopped", "You stopped the search. The drawing shows the previous history."];
  if (!judgement) return ["Histories", ""];
  const { transactions, verdict } = judgement;
  const tone = { yes: "good", no: "bad", unknown: "" }[verdict];
  const sentence = transactions && verdict !== "unknown" ? strongestWords(transactions) : summary(judgement);
  return [headline(judgement), sentence, tone];
}

/** @param {HistoriesPage} page */
function drawMenus(page) {
  const all = [...EXAMPLES, ...TRANSACTION_EXAMPLES];
  const at = all.findIndex(({ name }) => name === page.example);
  /** @param {string} title @param {typeof all} examples @param {string} id */
  const menu = (title, examples, id) => {
    const items = () =>
      examples.map((each) => ({ label: each.title, run: () => location.assign(addressOf(each)) }));
    return menuButton(examples.includes(all[at]) ? all[at].title : title, items, { id, title });
  };
  const found = transactionsOf(page);
  const { busy } = page;
  const { done } = page.judge;
  /** @param {boolean} webkitdirectory whether to ask for a folder */
  const choose = (webkitdirectory) =>
    Object.assign(partOf(page, "input[type=file]"), { webkitdirectory }).click();
  const own = () => [
    { label: "Open a file", run: () => choose(false) },
    { label: "Open the folder of a test", run: () => choose(true) },
    { label: "Paste or edit text", run: () => openForm(page) },
  ];
  const next = all[(at + 1) % all.length];
  return html`<div class="history-menus">
    ${menu("Examples", EXAMPLES, "history-examples")}
    ${menu("Transactions", TRANSACTION_EXAMPLES, "transaction-examples")}
    ${menuButton("Your history", own, { kind: "quiet" })}
    <input type="file" multiple hidden />
    ${found ? drawLevelChoice(page, found) : nothing}
    ${busy ? html`<progress aria-label="Checking" value=${done > 0 && done < 1 ? done : nothing}></progress>` : nothing}
    ${busy ? html`<button @click=${() => page.stop()}>Stop</button>` : nothing}
    ${at >= 0 ? html`<a class="button" href=${addressOf(next)}>Next example</a>` : nothing}
  </div>`;
}

/** @param {HistoriesPage} page @param {string} selector */
const partOf = ({ host }, selector) => /** @type {HTMLElement} */ (host.querySelector(selector));

/** @param {HistoriesPage} page */
function openForm(page) {
  const form = partOf(page, ".history-form");
  form.toggleAttribute("open", true);
  partOf(page, "textarea").focus();
  form.scrollIntoView({ block: "nearest" });
}

/** @param {HistoriesPage} page */
const drawForm = (page) =>
  html`<details class="history-form">
    <summary>Edit or paste a history, and set options</summary>
    <textarea
      spellcheck="false"
      rows="10"
      aria-label="A history"
      placeholder=${page.tooLong ? "This history is too long for the text field." : ""}
      .value=${page.pasted}
      @input=${(/** @type {Event} */ event) => page.edit(valueOf(event))}
    ></textarea>
    <form @submit=${onSubmit(() => page.judgePasted())}>
      <button class=${page.example ? nothing : "primary"}>Check it</button>
      ${drawOptions()}
      <p class="soft">
        The page reads JSON, JSON Lines and CSV with the fields process, op, key, value, result, call and
        return. It also reads a scenario, a run’s report, and the history.edn, history.txt or jepsen.log of a
        Jepsen or Maelstrom test. You can drop a file or the folder of a test anywhere on this page.
      </p>
    </form>
  </details>`;
