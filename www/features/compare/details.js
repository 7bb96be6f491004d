// The dialog that lists how two runs differ: where they diverge, their nodes now, and their results.

import { openDialog } from "../../lib/dialog.js";
import { html, nothing } from "../../lib/dom.js";
import { counted, inMs } from "../../lib/format.js";
import { table } from "../../lib/table.js";
import { differingNodes } from "./differences.js";

/** @typedef {import("./pair.js").Pair} Pair */

export const DETAILS = "Differences and results";
/** How many differing nodes the table lists. */
const LISTED_MAX = 12;

/** What a run came to, in words: only what its protocol has. @typedef {[name: string, words: string][]} Outcome */

/** Returns the results of a run as table rows. @param {Director} director its player stands at the run's end, and has judged it @returns {Outcome} */
export function resultsOf({ player, view }) {
  const { simulation, violations, linear } = player;
  const nodes = player.frame().everyNode();
  const up = nodes.flatMap(({ id, status }) => (status === "up" && simulation.node(id)) || []);
  const firsts = violations.filter(
    ({ invariant }, k) => violations.findIndex((each) => each.invariant === invariant) === k,
  );
  const rows = new Map((up.length > 0 && view.outcome?.(up)) || []);
  rows.set("Violations", firsts.map(({ text }) => text.replace(/\.$/, "")).join(". ") || "none");
  if (linear !== null) rows.set("Linearizable", linear ? "yes" : "no");
  return [...rows];
}

/** The rows of a table with a column for each outcome. @param {Outcome[]} outcomes */
function outcomeRows(outcomes) {
  const names = new Set(outcomes.flat().map(([name]) => name));
  return [...names].map((name) => [name, ...outcomes.map((outcome) => new Map(outcome).get(name))]);
}

/** @param {Pair} pair @param {{ title: string, results: Outcome }[]} sides */
export function openDetails(pair, sides) {
  pair.session.pause();
  const nodes = differingNodes(pair.directors).map(({ id, states }) => [`Node ${id}`, ...states]);
  const more = nodes.length - LISTED_MAX;
  const tableOf = (/** @type {string} */ first, /** @type {unknown[][]} */ rows) =>
    table(rows, {
      kind: "compare comparison-table",
      head: [html`<span class="hidden">${first}</span>`, ...sides.map(({ title }) => title)],
    });
  openDialog(
    DETAILS,
    () =>
      html`<h1>${DETAILS}</h1>
        <section><p class="soft">${partingWords(pair)}</p></section>
        ${
          nodes.length > 0
            ? html`<section>
                <h2>Nodes that differ now</h2>
                ${tableOf("Node", nodes.slice(0, LISTED_MAX))}
                ${more > 0 ? html`<p class="note">And ${counted(more, "more node")}.</p>` : nothing}
              </section>`
            : nothing
        }
        <section>
          <h2>At the end of both runs</h2>
          ${tableOf("Result", outcomeRows(sides.map(({ results }) => results)))}
        </section>`,
  );
}

/** @param {Pair} pair */
function partingWords({ parting, clock, end }) {
  if (!parting) return `The two runs are the same up to ${inMs(end, 0)}, where this comparison ends.`;
  const { at_ms, texts } = parting;
  return clock.now < at_ms
    ? `Both runs are the same so far. They diverge at ${inMs(at_ms)}.`
    : `They diverged at ${inMs(at_ms)}. In the first run: ${texts[0]}. In the second run: ${texts[1]}.`;
}
