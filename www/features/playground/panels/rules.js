// The rules that hold a ready scenario together, each with a button that leaves it out or puts it back.

import { html, nothing } from "../../../lib/dom.js";
import { compareAddress, withAndWithout } from "../../../run/links/address.js";
import { changeHash, routeHash } from "../../../run/links/route.js";
import { playOf } from "../../../run/player/shared.js";
import { PROTOCOLS } from "../../../run/catalog/titles.js";
import { leftOut } from "../../../run/catalog/views.js";
import { bothWays } from "../../../run/story/rules.js";

/**
 * @typedef {import("../../../run/session/playground.js").Part<
 *   "director" | "info" | "openLesson" | "pause" | "player" | "view"
 * >} Session
 */
/** @typedef {import("../../../run/story/rules.js").Rule} Rule */

const COMPARE = "With and without the rule";
export const CHANGE = "Change a rule in the code";

/** The route to the working code of a run's protocol, if an exercise has it. @param {Session} session */
export function codeHash({ info }) {
  const exercise = PROTOCOLS[info.name]?.exercise;
  return exercise && changeHash(exercise);
}

/** The words for the rule that is left out of the protocol, if one is. @param {Session} session */
export const leftOutRule = ({ view, player }) =>
  leftOut(view, /** @type {ProtocolOptions} */ (player.scenario.options ?? {}).mutant);

/** This run with and without the rule that it is about; nothing if there is no such rule. @param {Session} session */
export function withAndWithoutRule(session) {
  const [{ player, director }, left] = [session, leftOutRule(session)];
  if (left) return withAndWithout(player.scenario, left);
  const lesson = player.touched ? null : director.lesson;
  const rule = lesson?.rules[director.rule] ?? lesson?.rules.find(({ missing }) => missing);
  return lesson && rule && bothWays(lesson.scenario, rule);
}

/** Opens the lesson with a rule changed, or with all rules as they were. @param {Session} session @param {number} k */
function toggleRule(session, k) {
  const { lesson, rule } = session.director;
  if (lesson) session.openLesson(lesson, rule === k ? -1 : k);
}

/** Whether a rule is in force in the run that is shown. @param {Session} session @param {Rule} rule @param {number} k */
const isInForce = ({ director }, { missing = false }, k) => missing === (director.rule === k);

/** @param {Session} session @param {Rule} rule @param {number} k its place among the rules of its scenario */
export function ruleButton(session, rule, k) {
  const words = isInForce(session, rule, k) ? "Leave it out" : "Put it back";
  return html`<button @click=${() => toggleRule(session, k)} aria-label=${`${words}: ${rule.rule}`}>
    ${words}
  </button>`;
}

/** @param {Session} session @param {Rule[]} rules */
export const drawRules = (session, rules) =>
  rules.length === 0
    ? nothing
    : html`<section class="rules">
        <h3>What holds it together</h3>
        ${rules.map(
          (rule, k) =>
            html`<p class=${isInForce(session, rule, k) ? "" : "out"}>
              ${isInForce(session, rule, k) ? rule.rule : html`<b>Left out:</b> <s>${rule.rule}</s>`}
              ${ruleButton(session, rule, k)}
            </p>`,
        )}
      </section>`;

/** Opens the run with and without its rule, side by side. @param {Session} session */
export async function compareRule(session) {
  const [{ player }, pair] = [session, withAndWithoutRule(session)];
  session.pause();
  if (!pair) return;
  // A ready scenario's rule may bring a script of its own.
  const plays = pair.map(({ script }) =>
    script === player.scenario.script ? playOf(player.branch) : undefined,
  );
  location.hash = await compareAddress(...pair, player.now, plays);
}

/** The entries of the menu "Break a rule". @param {Session} session @returns {import("../../../lib/menu.js").MenuItem[]} */
export function ruleItems(session) {
  const items = (session.director.lesson?.rules ?? []).map((rule, k) => ({
    label: `${isInForce(session, rule, k) ? "Leave out" : "Put back"}: ${rule.rule}`,
    run: () => toggleRule(session, k),
  }));
  const ready = [...items, ...comparisonItems(session)];
  const hash = ready.length > 0 && codeHash(session);
  return hash ? [...ready, { label: CHANGE, run: () => void (location.hash = hash) }] : ready;
}

/** Offers a comparison for the rule that the run is about, and one for each other rule. @param {Session} session */
function comparisonItems(session) {
  const { lesson, rule: turned } = session.director;
  const rules = lesson?.rules ?? [];
  const own = withAndWithoutRule(session) ? [{ label: COMPARE, run: () => void compareRule(session) }] : [];
  const covered = own.length === 0 ? -1 : turned >= 0 ? turned : rules.findIndex(({ missing }) => missing);
  const others = rules.map(({ rule }, k) => ({
    label: own.length + rules.length === 1 ? COMPARE : `With and without: ${rule}`,
    run() {
      session.pause();
      const fields = { protocol: session.info.name, lesson: lesson?.name ?? "", rule: String(k + 1) };
      location.hash = routeHash("compare", fields);
    },
  }));
  return [...own, ...others.filter((_, k) => k !== covered)];
}
