// The rules that hold a ready scenario together, each with a button that leaves it out or puts it back.

import { html, nothing } from "../../lib/dom.js";

/** @typedef {import("../story/rules.js").Rule} Rule */

/** Whether a rule is in force in the run that is shown. @param {RunPage} run @param {Rule} rule @param {number} k */
const isInForce = ({ current }, { missing = false }, k) => missing === (current.turned === k);

/** @param {RunPage} run @param {Rule} rule @param {number} k its place among the rules of its scenario @param {string} [kind] */
export function ruleButton(run, rule, k, kind = "") {
  const { lesson, turned } = run.current;
  const turn = () => run.openLesson(lesson ?? "", turned === k ? -1 : k);
  const words = isInForce(run, rule, k) ? "Leave it out" : "Put it back";
  return html`<button class=${kind} @click=${turn} aria-label=${`${words}: ${rule.rule}`}>${words}</button>`;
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
