// The rules that hold a ready scenario together, each with a button that leaves it out or puts it back.

import { html, nothing } from "../../lib/dom.js";
import { compareAddress } from "../links/address.js";

/** @typedef {import("../story/rules.js").Rule} Rule */

/** Whether a rule is in force in the run that is shown. @param {RunPage} run @param {Rule} rule @param {number} k */
const isInForce = ({ current }, { missing = false }, k) => missing === (current.turned === k);

/** @param {RunPage} run @param {Rule} rule @param {number} k its place among the rules of its scenario */
export function ruleButton(run, rule, k) {
  const { lesson, turned } = run.current;
  const turn = () => run.openLesson(lesson ?? "", turned === k ? -1 : k);
  const words = isInForce(run, rule, k) ? "Leave it out" : "Put it back";
  return html`<button @click=${turn} aria-label=${`${words}: ${rule.rule}`}>${words}</button>`;
}

/** @param {RunPage} run @param {Rule[]} rules */
export const drawRules = (run, rules) =>
  rules.length === 0
    ? nothing
    : html`<section class="rules">
        <h3>What holds it together</h3>
        ${rules.map(
          (rule, k) =>
            html`<p class=${isInForce(run, rule, k) ? "" : "out"}>
              ${isInForce(run, rule, k) ? rule.rule : html`<b>Left out:</b> <s>${rule.rule}</s>`}
              ${ruleButton(run, rule, k)}
            </p>`,
        )}
      </section>`;

/** Opens the run with and without its rule, side by side. @param {RunPage} run */
export async function compareRule({ player, withAndWithoutRule: pair }) {
  player.pause();
  if (pair) location.hash = await compareAddress(...pair, player.now);
}

/** The entries of the menu "Rules". @param {RunPage} run @returns {import("../../lib/menu.js").MenuItem[]} */
export function ruleItems(run) {
  const { lesson, rule: turned } = run.director;
  const items = (lesson?.rules ?? []).map((rule, k) => ({
    label: `${isInForce(run, rule, k) ? "Leave out" : "Put back"}: ${rule.rule}`,
    run: () => run.openLesson(lesson?.name ?? "", turned === k ? -1 : k),
  }));
  const compare = { label: "With and without the rule", run: () => void compareRule(run) };
  return run.withAndWithoutRule ? [...items, compare] : items;
}
