// What a run has shown, where it ends or breaks: the answer to the question that its scenario asked, and one thing to try.

import { html, nothing } from "../../../lib/dom.js";
import { galleryOrder } from "../../../run/story/lessons.js";
import { drawSituationRecap, situationOf } from "../situation.js";
import { ruleButton } from "./rules.js";

/** @type {Panel} */
export function drawRecap(run) {
  const { player, current, lessons, leftOut } = run;
  const { isOver, isBroken, touched } = player;
  // A changed run goes on, and its story says what has happened.
  if (touched || run.isOwn) return nothing;
  const situation = situationOf(run);
  if (situation) return drawSituationRecap(run, situation);
  // Named steps have a recap of their own.
  if (player.playing || (!isOver && !isBroken) || run.director.guide.index >= 0) return nothing;
  const place = lessons.findIndex(({ name }) => name === current.lesson);
  const { answer = "", rules = [] } = lessons[place] ?? {};
  const k = Math.max(0, current.turned);
  const rule = rules[k];
  const turned = current.turned >= 0 && rule;
  const order = galleryOrder(lessons);
  const next = isOver && place >= 0 && !turned ? order[order.indexOf(lessons[place]) + 1] : undefined;
  const wrong = leftOut ? `Deliberate bug: ${leftOut}.` : "Playback has stopped at the violation.";
  // What is wrong stands above, and the rule says why.
  const said = turned ? turned.then : isOver ? answer || "The scenario ends here." : rule ? "" : wrong;
  return html`<div class="said">
      ${said ? html`<p>${said}</p>` : nothing}
      ${
        rule && !turned
          ? html`<p>
              ${rule.missing ? "This run leaves out the rule:" : "One rule that holds it together:"}
              ${rule.rule}
            </p>`
          : nothing
      }
    </div>
    <div class="actions">
      ${rule ? ruleButton(run, rule, k) : nothing}
      ${next ? html`<button @click=${() => run.openLesson(next.name)}>Next: ${next.scenario.title}</button>` : nothing}
      <button @click=${() => player.play()}>${isOver ? "Keep running" : "Continue"}</button>
    </div>`;
}
