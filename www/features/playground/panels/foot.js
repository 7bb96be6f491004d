// The bar below the picture: Back, Play and Next, the steps, and the buttons that open everything else.

import { Undo2 } from "lucide";
import { byId, html, nothing } from "../../../lib/dom.js";
import { toggle } from "../../../lib/fields.js";
import { icon } from "../../../lib/icons.js";
import { menuButton, openMenu } from "../../../lib/menu.js";
import { lectureControls } from "../../../common/lecture/controls.js";
import { wayBack } from "../../../common/lesson/back.js";
import { PANEL_LABELS } from "../layout.js";
import { backOf, nextOf } from "../moves.js";
import { startAgain } from "../own.js";
import { playFromHere } from "../position.js";
import { breakableRules, openBreakRule } from "./break-rule.js";
import { clockWords, factorWords } from "../../../run/player/pace.js";
import { litLine } from "../../../run/panels/code.js";
import { compareRule, leftOutRule, ruleItems } from "./rules.js";
import { switchesOf } from "./switches.js";
import { openHistory } from "./verdict.js";
import { drawSteps, drawTransport } from "../../../run/panels/transport.js";
import { leaveButton } from "../../../run/panels/leave-button.js";

/**
 * @typedef {import("../../../run/session/playground.js").Part<
 *   "act" | "caption" | "director" | "fixHash" | "goToStep" | "guide" | "hasPrequel" | "hash" | "info"
 *   | "keepScript" | "next" | "noReturn" | "openLesson" | "openOwn" |
 *   "openPrequel" | "openSequel" | "own" | "pause" | "player" | "pseudocode" | "replay" |
 *   "runClients" | "selection" | "sequel" | "setSwitch" | "setTrying" | "showBranch" | "startAgain" | "step"
 *   | "togglePlay" | "undo" | "view"
 * >} Session
 */
/** @typedef {import("../../../lib/menu.js").MenuItem} MenuItem */
/** @import { Layout } from "../layout.js" */
/** The entries that "More" shares with the keyboard and the picture. @typedef {{ shortcuts: () => import("../../../lib/keys.js").Command[], networkItems: () => MenuItem[] }} SharedItems */

const BREAK = "Break a rule";

/** @param {Session} session */
export function drawMoves(session) {
  return drawTransport(session, backOf(session), nextOf(session));
}

/** A lesson has no time bar, so its clock shows while it plays. @param {Session} session */
export const drawPace = ({ director: { guide }, player }) =>
  guide.steps.length > 0 && player.playing && !guide.isGliding
    ? `${clockWords(player.now)} · ${factorWords(player)}`
    : nothing;

/** The line of pseudocode that has decided at a paused step. @param {Session} session */
function drawLitLine(session) {
  const { director, player } = session;
  const isAtDecision = !player.playing && (director.guide.steps.length === 0 || director.lesson?.play);
  const line = isAtDecision && litLine(session);
  return line ? html`<span><b>${line.title}:</b> ${line.code}</span>` : nothing;
}

/** @param {Session} session */
export const drawNamedSteps = (session) => drawSteps(session.guide, (index) => session.goToStep(index));

/** The line below a presented picture. @param {Session} session */
export function drawSlideNote(session) {
  const [{ director }, leftOut] = [session, leftOutRule(session)];
  // A slide of a broken protocol must not pass for the real one.
  const rule = director.lesson?.rules.find(({ missing = false }, k) => missing !== (k === director.rule));
  const bug = rule
    ? html`<b>Rule left out:</b> ${rule.rule}`
    : leftOut && html`<b>Deliberate bug:</b> ${leftOut}`;
  return bug ? html`<span class="rule-left-out">${bug}</span>` : drawLitLine(session);
}

/** Returns the link beside the bar: from a changed scenario back to its steps, from a variant to its comparison, or from a built run to its position. @param {Session} session */
function returnOf(session) {
  const { steps, guide, lastStep, lesson } = session.director;
  if (steps.length > guide.steps.length)
    return { label: "Back to the steps", run: () => session.goToStep(lastStep) };
  // Next opens the fix.
  if (session.fixHash && session.sequel)
    return { label: session.sequel.label, run: () => session.openSequel() };
  if (session.director.rule >= 0 && !session.player.touched)
    return { label: "Compare", run: () => void compareRule(session) };
  // At the recap, Next leads there.
  return guide.isRecap ? undefined : wayBack(lesson);
}

/** @param {Session} session */
export function drawReturn(session) {
  const back = returnOf(session);
  return back ? html`<button class="link" @click=${back.run}>${back.label}</button>` : nothing;
}

/** @param {Session} session @param {Layout} layout @param {SharedItems} shared */
export function drawOpeners(session, layout, shared) {
  const { player } = session;
  // The button stays after the last undo, because it has the focus.
  const undo =
    player.canUndo || player.canRedo
      ? html`<button
          id="undo"
          title="Undo (Ctrl+Z)"
          aria-label="Undo"
          aria-disabled=${!player.canUndo}
          @click=${() => player.canUndo && session.undo()}
        >
          ${icon(Undo2)} <span>Undo</span>
        </button>`
      : nothing;
  if (layout.now.presents) return [undo, lectureControls("run"), leaveButton(() => layout.present(false))];
  return html`${undo} ${drawTry(session)} ${drawBreak(session)}
  ${menuButton("More", () => moreItems(session, layout, shared), { id: "more" })}`;
}

/** @param {Session} session */
function drawTry(session) {
  const { player, director, selection } = session;
  const { isTrying } = selection;
  if (player.isOwn) return nothing;
  // In a built run, no message travels and no timer fires by itself.
  if (director.lesson?.built && !isTrying)
    return html`<button class="try" @click=${() => playFromHere(session)}>
      Play<span> from</span> here
    </button>`;
  const trying = html`Try it<span> yourself</span>`;
  return toggle(trying, isTrying, () => session.setTrying(!isTrying), { kind: "try" });
}

/** @param {Session} session */
function drawBreak(session) {
  if (!session.player.isOwn)
    return ruleItems(session).length > 0 && !session.fixHash
      ? menuButton(BREAK, () => ruleItems(session), { id: "break" })
      : nothing;
  if (breakableRules(session.view).length === 0) return nothing;
  return html`<button id="break" aria-haspopup="dialog" @click=${() => openBreakRule(session)}>
    ${BREAK}
  </button>`;
}

/** @param {Session} session @param {Layout} layout @param {SharedItems} shared @returns {MenuItem[]} */
function moreItems(session, layout, { shortcuts, networkItems }) {
  const commands = (/** @type {string[]} */ ...ids) =>
    ids
      .flatMap((id) => shortcuts().filter((command) => command.id === id && command.when?.() !== false))
      .map(({ label, keys, run: start }) => ({ label, hint: keys[0], run: start }));
  const openRules = () => {
    if (session.player.isOwn) return openBreakRule(session);
    const { right: x, top: y } = byId("more").getBoundingClientRect();
    openMenu({ x, y, title: BREAK, items: ruleItems(session) });
  };
  const switches = switchesOf(session).map(({ label, isOn, set }) => ({
    label,
    checked: isOn,
    run: () => set(!isOn),
  }));
  const network = networkItems().filter(({ checked }) => checked === undefined);
  // A narrow page has no room for some buttons.
  const isHidden = (/** @type {string} */ id) => document.getElementById(id)?.offsetParent === null;
  const back = returnOf(session);
  return [
    ...(back && isHidden("return") ? [back] : []),
    ...(isHidden("break") ? [{ label: `${BREAK}…`, run: openRules }] : []),
    ...commands("position"),
    ...switches,
    ...network,
    ...commands("redo"),
    ...(session.player.isOwn ? [{ label: "Start again", run: () => startAgain(session) }] : []),
    ...commands("options", "branches", "save"),
    {
      label: "Details",
      checked: layout.hasDetails,
      run: () => layout.showDetails(layout.hasDetails ? undefined : "inspect"),
    },
    ...(session.guide.steps.length > 0
      ? [{ label: PANEL_LABELS.time, checked: layout.isOpen("time"), run: () => layout.toggle("time") }]
      : []),
    { label: "History as intervals", run: () => void openHistory(session) },
  ];
}
