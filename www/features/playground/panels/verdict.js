// The invariants, and the order of what clients were answered: held so far, or the first that did not.

import { brokenWords } from "../../../run/words/broken.js";
import { LONG_WAIT_MS } from "../../../run/clients.js";
import { html, nothing } from "../../../lib/dom.js";
import { capital, counted, inMs, lowerFirst } from "../../../lib/format.js";
import { clientDoes } from "../../../run/story/requests.js";
import { compareRule } from "./rules.js";

const NOTES_SHOWN = 5;

/** @type {Panel} */
export function drawVerdict(run) {
  const { player, view, info, leftOut: left } = run;
  const { position, violations, longestWait: waits, scenario } = player;
  const history = html`<button class="link expert" @click=${() => void run.openHistory()}>
    History as intervals
  </button>`;
  const broken = html`${left ? html`<span class="left-out">Deliberate bug: ${left}.</span>` : nothing}
  ${compareButton(run)}`;
  const now = violations.filter((violation) => violation.event < position);
  const [first] = now.length ? now : violations;
  if (first) {
    const more = violations.length > 1 ? `${counted(violations.length - 1, "more violation")}.` : "";
    const words = brokenWords(first.invariant, first.subject);
    return html`<span class="broken ${now.length ? "now" : ""}"
        >✕ ${now.length ? words : `Later in this run: ${lowerFirst(words)}`}.</span
      >
      ${more ? html`<span class="soft">${more}</span>` : nothing}
      <button class="link" @click=${() => run.openEvent(first.event)}>Show it</button> ${history} ${broken}
      ${drawFate(run)} ${drawNotes(player.notes)}`;
  }
  const watched = scenario.invariants !== false;
  const names = watched ? (view.claims?.(info.invariants, scenario.options ?? {}) ?? info.invariants) : [];
  const promise = watched ? view.play?.story?.promise?.(scenario.options ?? {}) : undefined;
  const held = heldWords(player.linear ? [...names, "linearizability"] : names, promise);
  return html`${player.unchecked.length > 0 ? undecidedWords(player.unchecked) : held}
  ${
    waits.ms >= LONG_WAIT_MS
      ? html`<b>${unansweredWords(player, waits)}</b> ${run.doom.isSilent ? drawFate(run) : nothing}`
      : nothing
  }
  ${watched ? "" : html`<span class="soft">This run does not check the protocol’s properties.</span>`}
  ${history} ${broken} ${drawNotes(player.notes)}`;
}

/** What the run has skipped or could not check. @param {string[]} notes */
function drawNotes(notes) {
  if (notes.length === 0) return nothing;
  const more = notes.length - NOTES_SHOWN;
  return html`<details class="soft">
    <summary>${counted(notes.length, "note")} on this run</summary>
    ${notes.slice(0, NOTES_SHOWN).map((note) => html`<div>${note}.</div>`)}
    ${more > 0 ? html`<div>And ${counted(more, "more note")}.</div>` : nothing}
  </details>`;
}

/** @param {RunPage} run */
function compareButton(run) {
  if (!run.withAndWithoutRule) return nothing;
  return html`<button class="link expert" @click=${() => void compareRule(run)}>
    With and without the rule
  </button>`;
}

/** @param {string[]} held */
const guaranteeWords = (held) =>
  held.length === 1
    ? `“${capital(held[0])}” holds`
    : `${held.length === 2 ? "Both" : `All ${held.length}`} properties hold`;

/** @param {string[]} held the properties that hold so far, named when somebody asks @param {string} [promise] the main one in plain words */
const heldWords = (held, promise) =>
  held.length === 0
    ? nothing
    : html`<details class="good">
        <summary>● ${promise ?? `${guaranteeWords(held)} so far`}</summary>
        ${capital(held.join(", "))}
      </details>`;

/** @param {string[]} unchecked the checks that could not be made */
const undecidedWords = (unchecked) =>
  html`<details class="undecided">
    <summary>? Undecided, with no violation found</summary>
    ${unchecked.slice(0, NOTES_SHOWN).join(". ")}.
  </details>`;

/** When the violation became unavoidable, where that was asked for. @param {RunPage} run */
function drawFate(run) {
  if (run.info.name === "custom") return nothing; // the worker of the search may not run a learner's code
  const { doom, trouble, isSilent } = run.doom;
  if (trouble) return html`<span class="soft">The search failed: ${trouble}</span>`;
  if (!doom)
    return html`<button class="link" @click=${() => run.doom.ask()}>When was it unavoidable?</button>`;
  const { fates, point, done } = doom;
  if (!done) return html`<span class="soft">Trying random continuations from ${fates.length} events…</span>`;
  if (!point)
    return html`<span class="soft"
      >At every event ${isSilent ? "up to the end" : "before it"}, at least one random continuation avoided
      it.</span
    >`;
  const { event, at_ms, tried, violated } = point;
  const come = isSilent ? "left the request without an answer" : "ended in the violation";
  const often = html`${violated} of ${tried} random continuations ${come}`;
  const before = fates.filter((fate) => fate.event < event).at(-1);
  if (!before) return html`<span>From the beginning on, ${often}.</span>`;
  const [decisive] = run.player.simulation.trace(event, event + 1);
  return html`<span>
    From <button class="link" @click=${() => run.openEvent(event)}>event ${event}</button> on, at
    ${inMs(at_ms)}, “${decisive?.text ?? `event ${event}`}”, ${often}. Just before it, ${before.violated} of
    ${before.tried} did.
  </span>`;
}

/** @param {Player} player @param {{ client: number, ms: number }} wait */
const unansweredWords = (player, { client, ms }) =>
  `${clientDoes(player, client, "have", "has")} had no answer for ${(ms / 1000).toFixed(1)} s.`;
