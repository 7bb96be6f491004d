// Paxos's own diagrams: ballots against acceptors, as in Lamport's tables; and the slots of Multi-Paxos.

import { toneOf } from "../../lib/color.js";
import { html, nothing, render } from "../../lib/dom.js";
import { capital, counted, listed, nodesListed, shortened } from "../../lib/format.js";
import { NODE_HEAD, cell, followEnd, logTable, more, numberHeads, snapshotCell } from "../common/parts.js";
import { historyOf } from "./history.js";
import { ballotName, ballotNumber, orderOf } from "./names.js";
import { said } from "../common/words.js";

/** @typedef {NodeDetail<PaxosView>} PaxosDetail */
/** @typedef {import("./history.js").History} History */
/** @typedef {import("./history.js").Round} Round */

/** The newest slots and ballots that are drawn. */
const [SLOTS, BALLOTS] = [40, 64];

/** @param {HTMLElement} host @param {Moment<PaxosView>} moment @param {TableControls<PaxosView>} controls */
export function drawPaxos(host, moment, { nodes }) {
  const single = nodes[0].view.mode === "single";
  const { drawing, end } = single ? ballots(nodes, historyOf(moment)) : slots(nodes, moment.options);
  render(html`${drawing}${more(moment.nodes.length - nodes.length, "nodes")}`, host);
  followEnd(host, end, (scroller) => {
    scroller.scrollTop = scroller.scrollHeight;
    scroller.scrollLeft = single ? 0 : scroller.scrollWidth;
  });
}

/** @param {string | null} ballot */
const toneClass = (ballot) => `tone-${ballot ? toneOf(orderOf(ballot)) : 0}`;

/**
 * Single-decree Paxos: a row a ballot, a column an acceptor.
 * @param {PaxosDetail[]} nodes
 * @param {History} history
 */
function ballots(nodes, history) {
  const rows = history.rounds.slice(-BALLOTS);
  const acceptors = nodes.filter((node) => node.view.acceptor);
  const newest = rows.findLast((row) => row.proposals.length > 0);
  const binding = newest ? reporters(newest, history) : [];
  const heads = html`<th scope="col">ballot</th>
    <th scope="col">proposes</th>
    ${acceptors.map((node) => html`<th scope="col" class=${`is-${node.status}`}>${node.id}</th>`)}`;
  const body = rows.map((row) => {
    const binds = row.ballot === newest?.proposals.at(-1)?.bound?.[0] ? binding : [];
    return ballotRow(row, acceptors, binds, history);
  });
  const none = html`<tr>
    <td colspan=${acceptors.length + 2} class="remark">no ballot yet</td>
  </tr>`;
  const drawing = html`<p class="note log-key diagram-head">
      <span class="cell open">&nbsp;</span> promised <span class="cell solid">A</span> accepted
      <span class="cell no">×</span> refused
    </p>
    ${logTable(
      "Ballots and what each acceptor did in them, the newest at the bottom",
      "ballots",
      heads,
      body.length > 0 ? body : none,
    )}
    ${meeting(nodes, miss(history), newest && why(newest, history))}`;
  return { drawing, end: `${rows.length} ${rows.at(-1)?.ballot}` };
}

/** The acceptors whose promises let a ballot's last proposer propose. @param {Round} round */
const quorumOf = ({ proposals }) => proposals.at(-1)?.quorum ?? [];

/** Who of a ballot's quorum had accepted what binds it: where the two quorums meet. @param {Round} round @param {History} history */
function reporters(round, { byBallot }) {
  const { bound, value } = round.proposals.at(-1) ?? {};
  const tally = byBallot.get(bound?.[0] ?? "")?.tallies.find((each) => each.value === value);
  return quorumOf(round).filter((id) => tally?.nodes.includes(id));
}

/** Why a ballot proposes what it does. @param {Round} round it has a proposal @param {History} history */
export function why(round, history) {
  const { options } = history;
  const { bound, value, ignoresReports } = round.proposals[round.proposals.length - 1];
  const heard = `The underlined promises are for ${ballotName(round.ballot, options)}. `;
  if (ignoresReports)
    return `${heard}Its proposer ignores the values that they report, and proposes its own.`;
  if (!bound) return `${heard}They report no value, so its proposer proposes its own.`;
  const binding = reporters(round, history);
  const who = binding.length > 0 ? binding : [bound[1]];
  return `${heard}${capital(nodesListed(who))} had accepted ${shortened(value, 12)} in ${ballotName(bound[0], options)}, so the proposer proposes that value.`;
}

/**
 * What is to be said of quorums: that two have missed each other, or else what a ballot heard of its own, and whether
 * they always meet where that is not a matter of course.
 * @param {PaxosDetail[]} nodes
 * @param {string} missed which quorums share no acceptor; "" for none
 * @param {string} [heard]
 */
function meeting(nodes, missed, heard) {
  if (missed) return html`<p class="note bad">${missed}</p>`;
  const words = quorumWords(nodes[0].view);
  return [
    heard ? html`<p class="note why">${heard}</p>` : nothing,
    words ? html`<p class="note">${words}</p>` : nothing,
  ];
}

/** Whether the quorums of both phases always meet; "" for majorities. @param {{ acceptors: number, quorums: number[] }} view */
export function quorumWords({ acceptors, quorums: [first, second] }) {
  const majority = Math.floor(acceptors / 2) + 1;
  if (first === majority && second === majority) return "";
  const sizes = `${counted(first, "promise")} and ${counted(second, "vote")} of ${counted(acceptors, "acceptor")}`;
  return first + second > acceptors
    ? `Any ${sizes} share an acceptor, because ${first} + ${second} is more than ${acceptors}.`
    : `${sizes} need not share an acceptor, because ${first} + ${second} is not more than ${acceptors}.`;
}

/** The votes that chose a value and the promises of a later ballot, where they share no acceptor. @param {History} history */
function miss({ chosen, rounds, options }) {
  for (const { ballot, nodes } of chosen) {
    const later = rounds.find(
      (round) =>
        orderOf(round.ballot) > orderOf(ballot) &&
        quorumOf(round).length > 0 &&
        !quorumOf(round).some((id) => nodes.includes(id)),
    );
    const voters = nodes.toSorted((a, b) => a - b);
    if (later)
      return `The votes in ${ballotName(ballot, options)} (${nodesListed(voters)}) and the promises for ${ballotName(later.ballot, options)} (${nodesListed(quorumOf(later))}) share no acceptor. So the later proposer heard of none of these votes.`;
  }
  return "";
}

/**
 * @param {Round} round
 * @param {PaxosDetail[]} acceptors
 * @param {number[]} binding whose votes in it bind the newest ballot
 * @param {History} history
 */
function ballotRow(round, acceptors, binding, { chosen, options }) {
  const { ballot, proposals, tallies } = round;
  const name = ballotName(ballot, options);
  const isChosen = tallies.some((tally) => chosen.includes(tally));
  const values = [...new Set(proposals.map(({ value }) => value))];
  const { bound, value: last } = proposals.at(-1) ?? {};
  const own = values.length > 0 ? `${listed(values)}: its own value` : "no value proposed yet";
  const reason = bound ? `node ${bound[1]} accepted ${last} in ${ballotName(bound[0], options)}` : own;
  const words = listed(values.map((value) => shortened(value, 12)));
  return html`<tr class=${`${toneClass(ballot)} ${isChosen ? "chosen" : ""}`}>
    <th scope="row">${ballotNumber(ballot, options)}</th>
    <td class="proposes" title=${reason}>
      ${words ? html`<b>${words}</b>` : html`<small>…</small>`}
      ${bound ? html`<small>adopted</small>` : nothing}
      ${isChosen ? html`<i class="good" title="chosen">✓<span class="hidden"> chosen</span></i>` : nothing}
    </td>
    ${acceptors.map(({ id }) => {
      const marks = `${quorumOf(round).includes(id) ? "counted" : ""} ${binding.includes(id) ? "binds" : ""}`;
      return html`<td class=${marks}>${act(`Node ${id}, ${name}:`, round, id)}</td>`;
    })}
  </tr>`;
}

/** What an acceptor did in a ballot. @param {string} at @param {Round} round @param {number} id */
function act(at, round, id) {
  const accepted = round.tallies.findLast(({ nodes }) => nodes.includes(id))?.value;
  const [promised, refused] = [round.promised.includes(id), round.refused.includes(id)];
  if (accepted) return cell("solid", `${at} accepted ${accepted}`, shortened(accepted, 3), "accepted");
  if (refused && promised)
    return cell("no open", `${at} promised, and refused to accept`, "×", "promised, then refused");
  if (refused) return cell("no", `${at} refused`, "×", "refused");
  return promised ? cell("open", `${at} promised`, "\u00a0", "promised") : nothing;
}

/** Multi-Paxos: a row a node, a column a slot. @param {PaxosDetail[]} nodes @param {ProtocolOptions} options */
function slots(nodes, options) {
  const last = Math.max(1, ...nodes.map((node) => node.view.last));
  const first = Math.max(1, last - SLOTS + 1);
  const numbers = Array.from({ length: last - first + 1 }, (_, k) => first + k);
  const [leader] = nodes
    .flatMap(({ view }) => (view.role === "leader" && view.proposer ? [view.proposer] : []))
    .sort((a, b) => orderOf(String(b.ballot)) - orderOf(String(a.ballot)));
  const drawing = html`<p class="note log-key diagram-head">
      <span class="cell solid">1.0</span> chosen <span class="cell open">1.0</span> accepted
      <span class="cell solid">–</span> no-op
    </p>
    ${logTable(
      "Slots, the newest at the right",
      "slots",
      [NODE_HEAD, html`<th scope="col">promised</th>`, numberHeads(numbers)],
      nodes.map((node) => slotRow(node, numbers, options, leader?.promised.includes(node.id))),
    )}
    ${meeting(nodes, "", leader && `The underlined promises are for ${ballotName(leader.ballot, options)}.`)}`;
  return { drawing, end: String(last) };
}

/** @param {PaxosDetail} node @param {number[]} numbers @param {ProtocolOptions} options @param {boolean} [quorum] whether its promise let the leader lead */
function slotRow({ id, status, view }, numbers, options, quorum = false) {
  const content = (/** @type {number} */ number) => {
    if (number <= view.snapshot) return snapshotCell(number, view.snapshot);
    const slot = view.slots.find((each) => each.slot === number);
    if (!slot) return nothing;
    const { ballot, value, noop, chosen, voters } = slot;
    const [shape, state] = chosen ? ["solid", "chosen"] : ["open", "accepted"];
    const title = said(
      `Node ${id}, slot ${number}: ${value}`,
      state,
      ballot && ballotName(ballot, options),
      voters.length > 0 && `votes of ${nodesListed(voters)}`,
    ).join(", ");
    return cell(
      `${toneClass(ballot)} ${shape}`,
      title,
      noop ? "–" : ballot ? ballotNumber(ballot, options) : "·",
      state,
    );
  };
  return html`<tr class=${`is-${status}`}>
    <th scope="row">${id}${view.role === "leader" ? html`<i title="leader"></i>` : nothing}</th>
    <td class=${`promise ${toneClass(view.promised)} ${quorum ? "counted" : ""}`}>
      ${view.acceptor ? html`<span>${view.promised ? ballotNumber(view.promised, options) : "–"}</span>` : html`<small title="not an acceptor">learns</small>`}
    </td>
    ${numbers.map((number) => html`<td>${content(number)}</td>`)}
  </tr>`;
}
