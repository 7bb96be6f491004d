// The dialog in which the options of a run are changed.

import { counted } from "../../lib/format.js";
import { drawDialog, openDialog, redrawDialog } from "../../lib/dialog.js";
import { notice } from "../../lib/notices.js";
import { drawOptions } from "../panels/options.js";

/** @param {RunPage} page */
export function openOptions(page) {
  const { player } = page;
  player.pause();
  /** @type {Scenario} */
  let scenario = player.simulation.scenario();
  let error = "";
  const run = (/** @type {Scenario} */ wanted, /** @type {() => void} */ close) => {
    const { nodes = 5, script = [], title = "Changed options" } = wanted;
    const fitting = script.filter((entry) => fits(entry, nodes));
    error = page.open({ ...wanted, script: fitting, title }, { keep: true });
    if (error) return redrawDialog();
    close();
    player.play();
    const dropped = script.length - fitting.length;
    if (dropped > 0)
      notice(
        `Synod left out ${counted(dropped, "action")} of the script, because the cluster is now smaller.`,
      );
  };
  openDialog("Options", (close) =>
    drawOptions({
      ...{ scenario, error, view: page.view },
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
