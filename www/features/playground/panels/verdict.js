// The invariants, and the order of what clients were answered: held so far, or the first that did not.

import { brokenWords } from "../../../run/words/broken.js";
import { LONG_WAIT_MS } from "../../../run/clients.js";
import { html, nothing } from "../../../lib/dom.js";
import { capital, counted, inMs, lowerFirst } from "../../../lib/format.js";
import { SYSTEMS } from "../../../run/catalog/titles.js";
import { momentAddress } from "../../../run/links/address.js";
import { writeRoute } from "../../../run/links/address-bar.js";
import { clientDoes } from "../../../run/story/requests.js";
import { compareRule, leftOutRule, withAndWithoutRule } from "./rules.js";

/**
 * @typedef {import("../../../run/session/playground.js").Part<
 *   "director" | "hash" | "info" | "noReturn" | "openLesson" | "pause" | "player" | "view"
 * >} Session
 */

const NOTES_SHOWN = 5;

/** Goes to where the clients' history is drawn, as far as the run is shown. @param {Session} session */
export async function openHistory(session) {
  session.pause();
  const address = await momentAddress(session.player, "histories");
  // The way back is to the run as it stands, not to the opening of a ready scenario.
  writeRoute(session.hash);
  location.hash = address;
}

/**
 * @param {Session} session
 * @param {(id: number) => void} openEvent
 * @param {() => unknown} showBug
 */
export function drawVerdict(session, openEvent, showBug) {
  const { director, player, view, info } = session;
  const left = leftOutRule(session);
  const { position, violations, longestWait: waits, scenario } = player;
  const history = html`<button class="link expert" @click=${() => void openHistory(session)}>
    History as intervals
  </button>`;
  // A ready scenario opens with few words, so its first step offers no code.
  const offersCode = SYSTEMS.includes(info.name) && !(director.lesson && director.guide.index === 0);
  const bug = html`<span class="left-out">Deliberate bug: ${left}.</span>
    <button class="link" ?hidden=${!offersCode} @click=${showBug}>
      ${violations.length > 0 ? "Where it acted" : "Its code"}
    </button>`;
  const broken = html`${left ? bug : nothing} ${compareButton(session)}`;
  const now = violations.filter((violation) => violation.event < position);
  const [first] = now.length ? now : violations;
  if (first) {
    const more = violations.length > 1 ? `${counted(violations.length - 1, "more violation")}.` : "";
    const words = brokenWords(first.invariant, first.subject);
    return html`<span class="broken ${now.length ? "now" : ""}"
        >✕ ${now.length ? words : `Later in this run: ${lowerFirst(words)}`}.</span
      >
      ${more ? html`<span class="soft">${more}</span>` : nothing}
      <button class="link" @click=${() => openEvent(first.event)}>Show it</button> ${history} ${broken}
      ${drawNoReturn(session, openEvent)} ${drawNotes(player.notes)}`;
  }
  const watched = scenario.invariants !== false;
  const names = watched ? (view.claims?.(info.invariants, scenario.options ?? {}) ?? info.invariants) : [];
  const promise = watched ? view.play?.story?.promise?.(scenario.options ?? {}) : undefined;
  const held = heldWords(player.linear ? [...names, "linearizability"] : names, promise);
  return html`${player.unchecked.length > 0 ? undecidedWords(player.unchecked) : held}
  ${
    waits.ms >= LONG_WAIT_MS
      ? html`<b>${unansweredWords(player, waits)}</b>
          ${session.noReturn.isSilent ? drawNoReturn(session, openEvent) : nothing}`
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

/** @param {Session} session */
function compareButton(session) {
  if (!withAndWithoutRule(session)) return nothing;
  return html`<button class="link expert" @click=${() => void compareRule(session)}>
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

/** When the violation became unavoidable, where that was asked for. @param {Session} session @param {(id: number) => void} openEvent */
function drawNoReturn(session, openEvent) {
  if (session.info.name === "custom") return nothing; // the worker of the search may not run a student's code
  const { result, error, isSilent } = session.noReturn;
  if (error) return html`<span class="soft">The search failed: ${error}</span>`;
  if (!result)
    return html`<button class="link" @click=${() => session.noReturn.start()}>
      When was it unavoidable?
    </button>`;
  const { fates, point, done } = result;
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
  const [decisive] = session.player.simulation.trace(event, event + 1);
  return html`<span>
    From <button class="link" @click=${() => openEvent(event)}>event ${event}</button> on, at ${inMs(at_ms)},
    “${decisive?.text ?? `event ${event}`}”, ${often}. Just before it, ${before.violated} of ${before.tried}
    did.
  </span>`;
}

/** @param {Player} player @param {{ client: number, ms: number }} wait */
const unansweredWords = (player, { client, ms }) =>
  `${clientDoes(player, client, "have", "has")} had no answer for ${(ms / 1000).toFixed(1)} s.`;
