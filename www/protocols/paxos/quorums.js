// Single-decree Paxos. Each node's row shows both of its roles: what it proposes, and what it has promised and accepted.

import { counted, shortened } from "../../lib/format.js";
import { grown } from "../../run/picture/geometry.js";
import { drawOutline } from "../../run/picture/marks.js";
import { timerOf } from "../../run/picture/timers.js";
import { drawRing } from "../../run/ring/ring.js";
import { drawWithButtons, isFree, proposeColumn } from "./controls.js";
import { historyOf } from "./history.js";
import { ballotColour, ballotNumber, hasBallots, hasPromises } from "./names.js";
import { quorumsOf } from "./quorum-bands.js";

/** @import { Cell, Column, Disc, Ring } from "../../run/ring/types" */
/** @import { History } from "./history.js" */

/** @type {Picture<PaxosView>} */
export const quorums = {
  title: "Quorums",
  phoneHeight: 410,
  when: ({ mode }) => mode === "single",
  draw(drawing, moment) {
    const history = historyOf(moment);
    drawWithButtons(drawing, moment, () => {
      drawRing(drawing, moment, {
        ...rolesOf(drawing, moment, history),
        quorums: quorumsOf(moment, history),
      });
      // A node that has never proposed has nothing in that column to point at.
      for (const [id, row] of drawing.rows)
        if (moment.isStep && !history.proposers.has(id)) drawing.part(`proposer ${id}`, row);
      markForcing(drawing, moment, history);
      markHarm(drawing, moment, history);
    });
  },
};

/**
 * @param {Drawing} drawing
 * @param {Moment<PaxosView>} moment
 * @param {History} history
 * @returns {Ring}
 */
export function rolesOf(drawing, moment, history) {
  /** @type {Column} */
  const proposer = {
    title: ["as proposer", "proposes"],
    letters: [8, 22],
    cells: (id) => proposalOf(moment, history, id),
    part: (id) => `proposer ${id}`,
  };
  return {
    disc: (node) => discOf(drawing, moment, history, node),
    columns: [
      ...(drawing.desk ? [proposeColumn(moment)] : []),
      proposer,
      ...acceptorColumns(moment, history),
    ],
    first: [...history.proposers.keys()].slice(-3),
    hasClients: isFree(drawing, moment) ? false : undefined,
  };
}

/**
 * @param {Drawing} drawing
 * @param {Moment<PaxosView>} moment
 * @param {History} history
 * @param {NodeSummary} node
 * @returns {Disc}
 */
function discOf(drawing, moment, history, node) {
  const ballot = history.proposers.get(node.id)?.ballot;
  const proposer = ballot && moment.detail(node.id).view.proposer;
  const isLearner = !ballot && !isFree(drawing, moment) && hasBallots(moment.options);
  if (!proposer) {
    const own = node.id < history.acceptors ? "Acceptor" : isLearner ? "Learner" : "Proposer";
    return {
      role: ballot && own === "Acceptor" ? ["Proposer and acceptor", "Proposer"] : own,
      colour: ballotColour(ballot),
    };
  }
  // The quorums count what acceptors have done. The proposer lags behind them until their replies arrive.
  const missing = proposer.needed - (proposer.phase === 1 ? proposer.promised : proposer.accepted).length;
  const waits = missing > 0 ? [`Proposer, awaits ${counted(missing, "reply", "replies")}`] : [];
  return {
    role: [...(proposer.backs_off ? ["Overtaken, waits to retry", "Overtaken"] : waits), "Proposer"],
    epoch: hasBallots(moment.options) ? [history.name(ballot), ballotNumber(ballot, moment.options)] : [],
    colour: ballotColour(ballot),
    active: true,
    timer: isFree(drawing, moment) ? timerOf(node) : null,
  };
}

/**
 * What a proposer wants or proposes, after the value that it had to give up.
 * @param {Moment<PaxosView>} moment
 * @param {History} history
 * @param {number} id
 * @returns {Cell[]}
 */
function proposalOf(moment, history, id) {
  const { proposer, wish, decided } = moment.detail(id).view;
  const ballot = history.proposers.get(id)?.ballot;
  const colour = ballotColour(ballot);
  const proposal = history.byBallot.get(ballot ?? "")?.proposals.findLast((each) => each.node === id);
  const value = (!proposer && decided) || proposal?.value;
  if (!value) return [wish ? { text: wish, sub: "wants", colour, look: "dashed" } : { text: "" }];
  /** @type {Cell[]} */
  const cells = wish && wish !== value ? [{ text: wish, sub: "wanted", look: "struck" }] : [];
  const sub = proposer && !proposer.backs_off ? "proposes" : "proposed";
  if (proposal?.value === value) cells.push({ text: value, sub, colour, look: "open" });
  return cells.length > 0 ? cells : [{ text: "" }];
}

/**
 * @param {Moment<PaxosView>} moment
 * @param {History} history
 * @returns {Column[]}
 */
function acceptorColumns({ detail, options, nodes }, history) {
  const namesOf = (/** @type {string | null} */ ballot) => [
    history.name(String(ballot)),
    ballotNumber(ballot, options),
  ];
  const nothing = (/** @type {number} */ id) => (id < history.acceptors ? {} : { text: "" });
  /** @type {Column[]} */
  const columns = [
    {
      key: "promised",
      title: "promised",
      letters: [8.4, 14],
      part: (id) => `promise ${id}`,
      cells(id) {
        const { promised } = detail(id).view;
        return promised
          ? { text: namesOf(promised), colour: ballotColour(promised), look: "open" }
          : nothing(id);
      },
    },
    {
      key: "accepted",
      title: "accepted",
      letters: [8.4, 15],
      cells(id) {
        const { accepted } = detail(id).view;
        if (!accepted) return nothing(id);
        const [name, number] = namesOf(accepted.ballot);
        const sub = hasBallots(options) ? [`in ${name}`, `in ${number}`, number] : [];
        return {
          text: accepted.value,
          sub,
          colour: ballotColour(accepted.ballot),
          look: "solid",
          part: `vote ${id}`,
        };
      },
    },
    {
      title: ["knows as chosen", "has learnt", "learnt"],
      letters: [5.5, 15],
      rank: 1,
      cells(id) {
        const { decided } = detail(id).view;
        const isKnown = decided && nodes[id].status !== "crashed";
        return isKnown ? { text: decided, colour: history.colourOfLearnt(decided), look: "solid" } : {};
      },
    },
  ];
  return columns.slice(hasPromises(options) ? 0 : 1);
}

/**
 * Points out the acceptor whose report binds the latest proposal.
 * @param {Drawing} drawing
 * @param {Moment<PaxosView>} moment
 * @param {History} history
 */
function markForcing(drawing, { isStep, options, mark, nodes }, { rounds }) {
  const round = rounds.find(({ ballot }) => ballot === mark.focus?.ballot) ?? rounds.at(-1);
  const { bound, value = "", node = 0 } = round?.proposals[0] ?? {};
  const seat = bound && drawing.parts.get(`node ${bound[1]}`);
  if (!seat || isStep || options.mutant || nodes[node].role !== "proposing") return;
  drawOutline(drawing, seat, "ink");
  drawing.note(`Its report forces ${shortened(value, 12)}`, grown(seat, 6), { optional: true });
}

/**
 * Points out two chosen values, or else broken promises.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {History} history
 */
export function markHarm(drawing, { options }, history) {
  const { chosen, conflict } = history;
  const near = drawing.parts.get("other votes");
  if (conflict && near) {
    const [first, second] = [chosen[0], conflict].map(({ value }) => shortened(value, 12));
    drawing.note(`Both chosen: ${first} and ${second}`, near, { colour: "bad", optional: true });
  }
  for (const id of conflict || options.design ? [] : drawing.rows.keys()) {
    const [broken, disc] = [history.brokenPromise(id), drawing.parts.get(`node ${id}`)];
    if (!broken || !disc) continue;
    drawOutline(drawing, disc, "bad");
    drawing.note(`Breaks its promise of ${history.name(broken)}`, grown(disc, 6), {
      colour: "bad",
      optional: true,
    });
  }
}
