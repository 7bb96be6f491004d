// Counters and sets: the default view, with the values of each replica's copy in place of its raw state.

import { html, render } from "../../lib/dom.js";
import { listed } from "../../lib/format.js";
import { defaultView } from "../default/view.js";
import { copies, copyLabel, copyOf, sumOf } from "./picture.js";
import { NODE_HEAD, logTable, more } from "../common/parts.js";

/** A larger set shows this many elements and counts the others. */
const NAMED = 3;

/** @param {ProtocolInfo} info @returns {OwnView} */
export function crdtView(info) {
  const view = defaultView(info);
  return {
    ...view,
    // Each fact says what a copy holds now, so only the latest one can be the headline.
    headline: (state) =>
      view.headline({ ...state, recent: state.recent.filter(({ kind }) => kind === "milestone").slice(-1) }),
    explain: (node) =>
      node.status === "up"
        ? [`Node ${node.id} answers from its own copy, and merges the copies that it receives.`]
        : view.explain(node),
    facts: valuesOf,
    pictures: { copies },
    label: (message, moment) => copyLabel(message, moment) ?? view.label?.(message, moment),
    tables: (host, moment, { nodes }) => drawCopies(host, nodes, moment.nodes),
  };
}

/** @param {NodeDetail} node @returns {[name: string, value: string][]} */
function valuesOf(node) {
  const { counters, sets } = copyOf(node);
  /** @type {[string, string][]} */
  const values = [];
  for (const [name, { added, taken }] of Object.entries(counters))
    values.push([`Counter “${name}”`, `${sumOf(added)} - ${sumOf(taken)} = ${sumOf(added) - sumOf(taken)}`]);
  for (const [name, { tags }] of Object.entries(sets)) {
    const all = Object.keys(tags);
    const shown = all.length > NAMED ? [...all.slice(0, NAMED), `${all.length - NAMED} more`] : all;
    values.push([`Set “${name}”`, all.length > 0 ? listed(shown) : "empty"]);
  }
  return values;
}

/** @param {HTMLElement} host @param {NodeDetail[]} nodes @param {NodeSummary[]} summaries */
function drawCopies(host, nodes, summaries) {
  const values = nodes.map((node) => new Map(valuesOf(node)));
  const names = [...new Set(values.flatMap((copy) => [...copy.keys()]))].sort();
  const heads = [NODE_HEAD, ...names.map((name) => html`<th scope="col">${name}</th>`)];
  const rows = nodes.map(
    ({ id, status }, k) =>
      html`<tr class=${`is-${status}`}>
        <th scope="row">Node ${id}</th>
        ${names.map((name) => html`<td>${values[k].get(name) ?? "–"}</td>`)}
      </tr>`,
  );
  const note =
    names.length > 0
      ? more(summaries.length - nodes.length, "nodes")
      : html`<p class="note">All copies are empty.</p>`;
  render(html`${logTable("The copy of each node", "state", heads, rows)} ${note}`, host);
}
