// Paxos's own diagrams: ballots against acceptors, as in Lamport's tables; and the slots of Multi-Paxos.

import { toneOf } from "../../lib/color.js";
import { html, nothing, render } from "../../lib/dom.js";
import { capital, counted, listed, nodesListed, shortened } from "../../lib/format.js";
import { NODE_HEAD, cell, followEnd, logTable, more, numberHeads, snapshotCell } from "../common/parts.js";
import { chosenVotes } from "./headline.js";
import { fullName, orderOf } from "./names.js";
import { said } from "../common/words.js";

/** @typedef {NodeDetail<PaxosView>} PaxosDetail */

/**
 * What is known of a ballot: what its proposer proposed, and what each acceptor did in it.
 * @typedef {object} Row
 * @property {string} ballot
 * @property {string[]} values one; two if proposers share the ballot
 * @property {import("../../pkg/types").PaxosMustView | null} must what bound the proposer to it
 * @property {number[]} quorum whose promises let it propose
 * @property {Map<number, import("../../pkg/types").PaxosBallotView>} acts by acceptor
 */

/** The newest slots that are drawn. */
const SLOTS = 40;

/** @param {HTMLElement} host @param {DiagramData<PaxosView>} data */
export function drawPaxos(host, { nodes, summaries, callbacks }) {
  const single = nodes[0].view.mode === "single";
  const { drawing, end } = single ? ballots(nodes, callbacks.options) : slots(nodes, callbacks.options);
  render(html`${drawing}${more(summaries.length - nodes.length, "nodes")}`, host);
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
 * @param {ProtocolOptions} options
 */
function ballots(nodes, options) {
  const rows = rowsOf(nodes);
  const acceptors = nodes.filter((node) => node.view.acceptor);
  const votes = chosenVotes(nodes, options);
  const chosen = votes.map(({ ballot }) => ballot);
  const newest = rows.findLast((row) => row.values.length > 0);
  const binding = newest ? reporters(newest, rows) : [];
  const heads = html`<th scope="col">ballot</th>
    <th scope="col">proposes</th>
    ${acceptors.map((node) => html`<th scope="col" class=${`is-${node.status}`}>${node.id}</th>`)}`;
  const body = rows.map((row) => {
    const binds = row.ballot === newest?.must?.ballot ? binding : [];
    return ballotRow(row, acceptors, chosen.includes(row.ballot), binds, options);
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
    ${meeting(nodes, miss(votes, rows, options), newest && why(newest, binding, rows, options))}`;
  return { drawing, end: `${rows.length} ${rows.at(-1)?.ballot}` };
}

/** The ballots that the nodes remember, in order. @param {PaxosDetail[]} nodes */
function rowsOf(nodes) {
  /** @type {Map<string, Row>} */
  const rows = new Map();
  for (const { id, view } of nodes)
    for (const entry of view.ballots) {
      const { proposed, must, quorum } = entry;
      const ballot = String(entry.ballot);
      /** @type {Row} */
      const row = rows.get(ballot) ?? { ballot, values: [], must: null, quorum: [], acts: new Map() };
      rows.set(ballot, row);
      row.acts.set(id, entry);
      if (!proposed) continue;
      Object.assign(row, { must, quorum });
      if (!row.values.includes(proposed)) row.values.push(proposed);
    }
  return [...rows.values()].sort((a, b) => orderOf(a.ballot) - orderOf(b.ballot));
}

/** Who of a ballot's quorum had accepted what binds it: where the two quorums meet. @param {Row} row @param {Row[]} rows */
function reporters({ must, quorum }, rows) {
  const bound = rows.find((row) => row.ballot === must?.ballot);
  return quorum.filter((id) => must && bound?.acts.get(id)?.accepted === must.value);
}

/** Why a ballot proposes what it does. @param {Row} row @param {number[]} binding whose votes bind it @param {Row[]} rows @param {ProtocolOptions} options */
export function why({ ballot, must, quorum }, binding, rows, options) {
  const earlier = rows.slice(
    0,
    rows.findIndex((row) => row.ballot === ballot),
  );
  const hasHeard = earlier.some(({ acts }) => quorum.some((id) => acts.get(id)?.accepted));
  const heard = `The underlined promises are for ${fullName(ballot, options)}. `;
  if (!must && options.mutant === "keeps_own_value" && hasHeard)
    return `${heard}Its proposer ignores the values that they report, and proposes its own.`;
  if (!must) return `${heard}They report no value, so its proposer proposes its own.`;
  const who = binding.length > 0 ? binding : [must.acceptor];
  return `${heard}${capital(nodesListed(who))} had accepted ${shortened(must.value, 12)} in ${fullName(must.ballot, options)}, so the proposer proposes that value.`;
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

/** The votes that chose a value and the promises of a later ballot, where they share no acceptor. @param {ReturnType<typeof chosenVotes>} votes @param {Row[]} rows @param {ProtocolOptions} options */
function miss(votes, rows, options) {
  for (const { ballot, nodes: voters } of votes) {
    const later = rows.find(
      (row) =>
        orderOf(row.ballot) > orderOf(ballot) &&
        row.quorum.length > 0 &&
        !row.quorum.some((id) => voters.includes(id)),
    );
    if (later)
      return `The votes in ${fullName(ballot, options)} (${nodesListed(voters)}) and the promises for ${fullName(later.ballot, options)} (${nodesListed(later.quorum)}) share no acceptor. So the later proposer heard of none of these votes.`;
  }
  return "";
}

/**
 * @param {Row} row
 * @param {PaxosDetail[]} acceptors
 * @param {boolean} isChosen
 * @param {number[]} binding whose votes in it bind the newest ballot
 * @param {ProtocolOptions} options
 */
function ballotRow({ ballot, values, must, acts, quorum }, acceptors, isChosen, binding, options) {
  const name = fullName(ballot, options);
  const accepted = [...acts.values()].flatMap((entry) => entry.accepted ?? []);
  const shown = values.length > 0 ? values : [...new Set(accepted)];
  const own = values.length > 0 ? `${listed(values)}: its own value` : "no value proposed yet";
  const reason = must
    ? `node ${must.acceptor} accepted ${must.value} in ${fullName(must.ballot, options)}`
    : own;
  const words = listed(shown.map((value) => shortened(value, 12)));
  return html`<tr class=${`${toneClass(ballot)} ${isChosen ? "chosen" : ""}`}>
    <th scope="row">${name.replace("ballot ", "")}</th>
    <td class="proposes" title=${reason}>
      ${words ? html`<b>${words}</b>` : html`<small>…</small>`}
      ${must ? html`<small>adopted</small>` : nothing}
      ${isChosen ? html`<i class="good" title="chosen">✓<span class="hidden"> chosen</span></i>` : nothing}
    </td>
    ${acceptors.map(({ id }) => {
      const marks = `${quorum.includes(id) ? "counted" : ""} ${binding.includes(id) ? "binds" : ""}`;
      return html`<td class=${marks}>${act(`Node ${id}, ${name}:`, acts.get(id))}</td>`;
    })}
  </tr>`;
}

/** What an acceptor did in a ballot. @param {string} at @param {Partial<import("../../pkg/types").PaxosBallotView>} [entry] */
function act(at, { accepted, refused, promised } = {}) {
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
      <span class="cell solid">3</span> chosen <span class="cell open">3</span> accepted
      <span class="cell solid">–</span> no-op
    </p>
    ${logTable(
      "Slots, the newest at the right",
      "slots",
      [NODE_HEAD, html`<th scope="col">promised</th>`, numberHeads(numbers)],
      nodes.map((node) => slotRow(node, numbers, options, leader?.promised.includes(node.id))),
    )}
    ${meeting(nodes, "", leader && `The underlined promises are for ${fullName(leader.ballot, options)}.`)}`;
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
      ballot && fullName(ballot, options),
      voters.length > 0 && `votes of ${nodesListed(voters)}`,
    ).join(", ");
    return cell(`${toneClass(ballot)} ${shape}`, title, noop ? "–" : (ballot?.split(".")[0] ?? "·"), state);
  };
  return html`<tr class=${`is-${status}`}>
    <th scope="row">${id}${view.role === "leader" ? html`<i title="leader"></i>` : nothing}</th>
    <td class=${`promise ${toneClass(view.promised)} ${quorum ? "counted" : ""}`}>
      ${view.acceptor ? html`<span>${view.promised ? fullName(view.promised, options).replace("ballot ", "") : "–"}</span>` : html`<small title="not an acceptor">learns</small>`}
    </td>
    ${numbers.map((number) => html`<td>${content(number)}</td>`)}
  </tr>`;
}
