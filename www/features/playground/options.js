// The dialog in which the options of a run are changed.

import { counted } from "../../lib/format.js";
import { drawDialog, openDialog, redrawDialog } from "../../lib/dialog.js";
import { errorWords, notice } from "../../lib/notices.js";
import { drawOptions } from "./panels/options.js";
import { misfitWords } from "../../run/stage/intents.js";

/** @param {RunPage} page */
export function openOptions(page) {
  const { player } = page;
  /** @type {Scenario} */
  let scenario = player.scenario;
  let error = "";
  const run = (/** @type {Scenario} */ wanted, /** @type {() => void} */ close) => {
    const { options, nodes, seed, network, clients } = wanted;
    error = page.isOwn ? replay(page, { options, nodes, seed, network, clients }) : runAgain(page, wanted);
    if (error) redrawDialog();
    else close();
  };
  openDialog("Options", (close) =>
    drawOptions({
      ...{ scenario, error, view: page.view, isOwn: page.isOwn },
      change: (next, wrong = "") => {
        [scenario, error] = [next, wrong];
        // At once: Enter changes a field and submits the form before the next frame.
        drawDialog();
      },
      run: (wanted) => run(wanted, close),
    }),
  );
}

/**
 * Replays the user's actions up to now with other settings. Returns an error message, or "".
 * @param {RunPage} page
 * @param {Parameters<Player["replayWith"]>[0]} settings
 */
export function replay(page, settings) {
  try {
    const { leftOut } = page.player.replayWith(settings);
    if (leftOut > 0) notice(misfitWords(leftOut));
    return "";
  } catch (error) {
    if (page.player.dead) page.onTrouble("panic", error);
    return errorWords(error);
  }
}

/** Plays a changed scenario from its start. Returns an error message, or "". @param {RunPage} page @param {Scenario} wanted */
function runAgain(page, wanted) {
  // The scenario's own words and expected results describe the unchanged run.
  const {
    watch: _,
    about: __,
    expect: ___,
    ...kept
  } = /** @type {Scenario & { expect?: unknown }} */ (wanted);
  const { nodes = 5, script = [], title = "Changed options" } = kept;
  const fitting = script.filter((entry) => fits(entry, nodes));
  const error = page.open({ ...kept, script: fitting, title }, { keep: true });
  if (error) return error;
  page.player.play();
  const dropped = script.length - fitting.length;
  if (dropped > 0)
    notice(`Synod left out ${counted(dropped, "action")} of the script, because the cluster is now smaller.`);
  return "";
}

/**
 * Whether an entry of a script can be read with that many nodes.
 * @param {ScriptEntry} entry
 * @param {number} nodes
 */
function fits(entry, nodes) {
  const {
    node,
    from,
    to,
    groups = [],
    nodes: cutOff = [],
  } = /** @type {{ node?: number, from?: number, to?: number, groups?: number[][], nodes?: number[] }} */ (
    entry
  );
  const named = [node, from, to, ...groups.flat(), ...cutOff];
  return named.every((id) => id == null || id < nodes);
}
