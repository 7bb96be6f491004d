// The bar below the picture: Back, Play and Next, the steps, and the buttons that open everything else.

import { html, nothing } from "../../lib/dom.js";
import { menuButton } from "../../lib/menu.js";
import { lectureControls } from "../lecture/controls.js";
import { backOf, nextOf } from "../page/moves.js";
import { PANEL_LABELS, panelButton } from "./open-panels.js";
import { ruleItems } from "./rules.js";
import { drawSteps, drawTransport } from "./transport.js";
import { leaveButton } from "./leave-button.js";

/** @type {Panel} */
export const drawMoves = (run) => drawTransport(run.player, backOf(run), nextOf(run));

/** @type {Panel} */
export function drawNamedSteps(run) {
  const { director, shown } = run;
  const steps = drawSteps(director, (index) => run.goToStep(index));
  // A slide of a broken protocol must not pass for the real one.
  const rule = director.lesson?.rules.find(({ missing = false }, k) => missing !== (k === director.rule));
  return shown.presents && rule
    ? html`<span class="rule-left-out"><b>Rule left out:</b> ${rule.rule}</span>${steps}`
    : steps;
}

/** @type {Panel} */
export function drawOpeners(run) {
  const { director, shown, state } = run;
  if (shown.presents) return [lectureControls("run"), leaveButton(() => state.set({ presents: false }))];
  const canReturn = director.steps.length > 0 && !director.isGuided;
  return html`${canReturn ? html`<button @click=${() => run.goToStep(Math.max(0, director.last))}>Back to the steps</button>` : nothing}
  ${panelButton(run, "act", "Act")}
  ${ruleItems(run).length > 0 ? menuButton("Rules", () => ruleItems(run), { title: "Break a rule" }) : nothing}
  ${menuButton("More", () => moreItems(run), { id: "more" })}`;
}

/** @param {RunPage} run @returns {import("../../lib/menu.js").MenuItem[]} */
function moreItems(run) {
  const panels = /** @type {const} */ (["inspect", "events", "tables", "time"]);
  const commands = ["options", "branches", "save"].flatMap((id) =>
    run.commands.filter((command) => command.id === id),
  );
  return [
    ...panels.map((name) => ({
      label: PANEL_LABELS[name],
      checked: run.isOpen(name),
      run: () => run.togglePanel(name),
    })),
    ...commands.map(({ label, keys, run: start }) => ({ label, hint: keys[0], run: start })),
    { label: "History as intervals", run: () => void run.openHistory() },
  ];
}
