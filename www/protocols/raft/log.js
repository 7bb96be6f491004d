// The logs as a table, with the leader's match index and next index for each follower.

import { toneOf } from "../../lib/color.js";
import { html, nothing, render } from "../../lib/dom.js";
import { withTerms } from "../../lib/terms.js";
import { NODE_HEAD, cell, followEnd, logTable, more, numberHeads, snapshotCell } from "../common/parts.js";
import { TERMS } from "../common/terms.js";
import { clusterOf } from "./cluster.js";

/** @typedef {NodeDetail<Omit<RaftView, "machine">>} RaftDetail */

/** @param {HTMLElement} host @param {Moment} moment @param {TableControls<RaftDetail["view"]>} controls */
export function drawLogs(host, moment, { nodes }) {
  const [leader] = nodes
    .filter((node) => node.status === "up" && node.view.role === "leader")
    .sort((a, b) => b.view.term - a.view.term);
  const last = Math.max(1, ...nodes.map((node) => node.view.log.last));
  const first = Math.max(1, last - 47);
  const indices = Array.from({ length: last - first + 1 }, (_, k) => first + k);
  render(
    html`<p class="note log-key diagram-head">
        <span class="cell solid">3</span> committed <span class="cell open">3</span> not yet
        <span class=${leader ? "" : "no-leader"} title="as the leader sees it">
          <span class="cell key match"></span> ${withTerms("match index", TERMS.raft)}
          <span class="cell key next"></span> ${withTerms("next index", TERMS.raft)}<span class="hidden"
            >, as leader ${leader?.id} sees it</span
          >
        </span>
      </p>
      ${logTable(
        "Logs, newest entries at the right",
        "",
        [NODE_HEAD, numberHeads(indices)],
        nodes.map((node) => row(node, indices, clusterOf(moment).committed[node.id], leader)),
      )}
      ${more(moment.nodes.length - nodes.length, "nodes")}`,
    host,
  );
  followEnd(host, String(last), (scroller) => (scroller.scrollLeft = scroller.scrollWidth));
}

/** @param {RaftDetail} node @param {number[]} indices @param {number} committed how far its log is committed @param {RaftDetail} [leader] */
function row(node, indices, committed, leader) {
  const { log, commit } = node.view;
  const peer = leader?.view.peers?.find((each) => each.node === node.id);
  const content = (/** @type {number} */ index) => {
    if (log.snapshot && index <= log.snapshot.index) return snapshotCell(index, log.snapshot.index);
    const entry = log.entries.find((each) => each.index === index);
    if (!entry) return nothing;
    const { term, text } = entry;
    const unknown = index <= committed ? "commit not known" : "not committed";
    const [shape, state] = index <= commit ? ["solid", "committed"] : ["open", unknown];
    const title = `Node ${node.id}, entry ${index}, term ${term}: ${text}, ${state}`;
    return cell(`tone-${toneOf(term)} ${shape}`, title, term, state);
  };
  const marks = (/** @type {number} */ index) =>
    `${peer?.match === index ? "match" : ""} ${peer?.next === index ? "next" : ""}`;
  return html`<tr class=${`is-${node.status}`}>
    <th scope="row">${node.id}${node === leader ? html`<i title="leader"></i>` : nothing}</th>
    ${indices.map((index) => html`<td class=${marks(index)}>${content(index)}</td>`)}
  </tr>`;
}
