// The state of any protocol's nodes, in words and as a table.

import { html, nothing, render } from "../../lib/dom.js";
import { capital, shortened, spaced } from "../../lib/format.js";
import { NODE_HEAD, logTable, more } from "../common/parts.js";

/** So many entries of a long list or map are shown: the last ones. */
const SHOWN = 3;
/** A cell of the table shows so many characters. The inspector shows more. */
const CELL_MAX = 40;
const SHOWN_ELSEWHERE = ["role", "lines that ran"];

/**
 * What a node knows, field by field. A protocol in the short form marks what is on disk; a crash loses the rest.
 * @param {NodeDetail} detail
 * @returns {{ name: string, value: unknown, onDisk: boolean }[]}
 */
export function fieldsOf({ status, view }) {
  const fields = (/** @type {unknown} */ part, onDisk = false) =>
    Object.entries(part ?? {})
      .filter(([key]) => !SHOWN_ELSEWHERE.includes(key))
      .map(([key, value]) => ({ name: spaced(key), value, onDisk }));
  if (!view || typeof view !== "object" || !("memory" in view && ("disk" in view || "saved" in view)))
    return fields(view);
  // A node with a learner's code has one saved value.
  const disk = "disk" in view ? view.disk : { saved: view.saved };
  return [...fields(disk, true), ...(status === "crashed" ? [] : fields(view.memory))];
}

/** A value as one says it; "" for nothing. @param {unknown} value @returns {string} */
export function valueWords(value) {
  if (value === null || value === undefined || value === false) return "";
  if (value === true) return "yes";
  if (typeof value !== "object") return spaced(String(value));
  const parts = Array.isArray(value)
    ? value.map(valueWords)
    : Object.entries(value).map(([key, inner]) => `${spaced(key)} ${valueWords(inner)}`.trim());
  return (parts.length > SHOWN ? "… " : "") + parts.slice(-SHOWN).join(", ");
}

/**
 * One row a node, one column a field. Fields that are empty at every node have none.
 * @param {HTMLElement} host
 * @param {{ nodes: NodeDetail[], summaries: NodeSummary[] }} data
 */
export function drawState(host, { nodes, summaries }) {
  const said = nodes.flatMap(fieldsOf).filter(({ value }) => valueWords(value));
  said.sort((a, b) => Number(b.onDisk) - Number(a.onDisk));
  const names = [...new Set(said.map(({ name }) => name))];
  const onDisk = new Set(said.filter((field) => field.onDisk).map(({ name }) => name)).size;
  const group = (/** @type {string} */ words, /** @type {number} */ count) =>
    count > 0 ? html`<th scope="colgroup" colspan=${count}>${words}</th>` : nothing;
  const groups = html`<tr>
    <td></td>
    ${group("on disk", onDisk)} ${group("in memory", names.length - onDisk)}
  </tr>`;
  const rows = nodes.map((node) => {
    const values = new Map(fieldsOf(node).map(({ name, value }) => [name, valueWords(value)]));
    return html`<tr class=${`is-${node.status}`}>
      <th scope="row">Node ${node.id}</th>
      ${names.map((name) => html`<td>${shortened(values.get(name) || "–", CELL_MAX)}</td>`)}
    </tr>`;
  });
  const heads = [NODE_HEAD, ...names.map((name) => html`<th scope="col">${name}</th>`)];
  render(
    html`${logTable("State of the nodes", "state", heads, rows, onDisk > 0 ? groups : nothing)}
    ${
      names.length === 0
        ? html`<p class="note">No node has anything to remember yet.</p>`
        : more(summaries.length - nodes.length, "nodes")
    }`,
    host,
  );
}

/** The same of one node, for the inspector. @param {NodeDetail} detail @returns {[name: string, value: string][]} */
export function stateFacts(detail) {
  return fieldsOf(detail).map(({ name, value }) => [capital(name), valueWords(value) || "–"]);
}
