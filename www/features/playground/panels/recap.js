// What a run has shown, where it ends or breaks: the answer to the question that its scenario asked, and one thing to try.

import { html, nothing } from "../../../lib/dom.js";
import { galleryOrder } from "../../../run/story/lessons.js";
import { drawSituationRecap } from "./situation.js";
import { leftOutRule, ruleButton } from "./rules.js";

/**
 * @typedef {import("../../../run/session/playground.js").Part<
 *   "director" | "fixHash" | "guide" | "info" | "lessons" | "openLesson" | "pause" | "play" | "player" | "seek" |
 *   "situation" | "view"
 * >} Session
 */

/** @param {Session} session */
export function drawRecap(session) {
  const { player, director, lessons, situation } = session;
  const { isOver, isBroken, touched } = player;
  // A changed run goes on, and its caption says what has happened.
  if (touched || player.isOwn) return nothing;
  if (situation) return drawSituationRecap(session, situation);
  // Named steps have a recap of their own.
  if (player.playing || (!isOver && !isBroken) || session.guide.index >= 0) return nothing;
  const place = lessons.findIndex(({ name }) => name === director.lesson?.name);
  const { answer = "", rules = [] } = lessons[place] ?? {};
  const k = Math.max(0, director.rule);
  // Next offers the fix, so no other rule distracts from it.
  const rule = session.fixHash ? undefined : rules[k];
  const turned = director.rule >= 0 && rule;
  const order = galleryOrder(lessons);
  const next = isOver && place >= 0 && !turned ? order[order.indexOf(lessons[place]) + 1] : undefined;
  const leftOut = leftOutRule(session);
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
      ${rule ? ruleButton(session, rule, k) : nothing}
      ${next ? html`<button @click=${() => session.openLesson(next)}>Next: ${next.scenario.title}</button>` : nothing}
      <button @click=${() => session.play()}>${isOver ? "Keep running" : "Continue"}</button>
    </div>`;
}
