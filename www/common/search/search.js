// The dialog of the search. It opens at once, so that no typed letter is lost, and then fetches the index and the finder.

import { openDialog, redrawDialog } from "../../lib/dialog.js";
import { byId, html, nothing, onSubmit, valueOf } from "../../lib/dom.js";
import { counted, listed } from "../../lib/format.js";
import { once } from "../../lib/once.js";
import { loadAdvice } from "../../lib/single-file.js";
import { Store } from "../../lib/store.js";
import { navigate } from "../../run/links/address-bar.js";
import { parseRoute, routeHash } from "../../run/links/route.js";
import { loadIndex } from "./index.js";
import { drawMeanings } from "./meanings.js";

/** @import { Finder, Hit } from "./finder.js" */

const EXAMPLES = ["two leaders", "Paxos vs Raft", "What if the primary lies?", "quorum"];

/** The question stays, for a user who comes back to try the next hit. */
const state = new Store(
  { question: "", finder: /** @type {Finder | null} */ (null), hasFailed: false },
  redrawDialog,
);

const loadFinder = once(async () => {
  const [{ Finder }, index] = await Promise.all([import("./finder.js"), loadIndex()]);
  return Finder.of(index);
});

const load = () =>
  loadFinder().then(
    (finder) => state.set({ finder, hasFailed: false }),
    () => state.set({ hasFailed: true }),
  );

const field = () => /** @type {HTMLInputElement} */ (byId("question"));

const find = () =>
  state.now.finder?.find(state.now.question, parseRoute(location.hash).page) ?? { found: [], unknown: [] };

/** @param {string} question */
function ask(question) {
  state.set({ question });
  field().focus();
  load();
}

export function openSearch() {
  const isOpen = openDialog("Search", () => {
    // Enter may come before the index.
    const openBest = async () => {
      await load();
      const [best] = find().found;
      if (best && isOpen()) navigate(best.href);
    };
    // A link to the current address would change nothing.
    const follow = (/** @type {MouseEvent} */ { target }) => {
      if (/** @type {Element} */ (target).closest("a")?.hash === location.hash) navigate(location.hash);
    };
    return html`<div id="search" @click=${follow} @keydown=${moveFocus}>
      <h1>Search</h1>
      <form role="search" @submit=${onSubmit(openBest)}>
        <input
          id="question"
          type="search"
          aria-label="A question or a term"
          placeholder="Ask a question, or type a term"
          autocomplete="off"
          autofocus
          maxlength="300"
          .value=${state.now.question}
          @input=${(/** @type {Event} */ event) => ask(valueOf(event))}
        />
      </form>
      ${drawResults()}
    </div>`;
  });
  field().select();
  load();
}

/** The arrow keys go from the field through the hits. @param {KeyboardEvent} event */
function moveFocus(event) {
  const way = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (!way) return;
  event.preventDefault();
  const rows = [...byId("search").querySelectorAll("form, li")];
  const next = rows[rows.findIndex((row) => row.contains(document.activeElement)) + way];
  /** @type {HTMLElement | null} */ (next?.querySelector("input, a"))?.focus();
}

function drawResults() {
  const { question, finder, hasFailed } = state.now;
  const { found, unknown, typos = [] } = find();
  const words = listed(unknown.map((word) => `“${word}”`));
  const read = typos.map(([typed, known]) => ` Searched for “${known}” in place of “${typed}”.`).join("");
  const said = !finder
    ? hasFailed
      ? `The search could not be loaded. ${loadAdvice("try again")}`
      : "Searching…"
    : `${found.length > 0 ? counted(found.length, "result") : "Nothing found"}.${read}${words && ` Synod does not mention ${words}.`}`;
  return html`<p class="soft" role="status">${question.trim() ? said : nothing}</p>
    ${
      found.length > 0
        ? html`<ol class="hits">
            ${found.map(drawHit)}
          </ol>`
        : html`<div class="actions" role="group" aria-label="Questions to try">
              ${EXAMPLES.map((example) => html`<button @click=${() => ask(example)}>${example}</button>`)}
            </div>
            <p><a href=${routeHash("glossary")}>Browse the glossary</a></p>`
    }`;
}

/** @param {Hit} hit */
const drawHit = ({ entry, href, passage }) =>
  html`<li>
    <a href=${href}><b>${entry.title}</b> <span class="soft">${entry.place}</span></a>
    ${entry.meanings ? drawMeanings(entry) : html`<p>${entry.change ? html`<i>${entry.change}</i>` : nothing} ${passage}</p>`}
  </li>`;
