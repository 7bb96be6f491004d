// The picture of a Raft's printed states: its nodes on the ring, and each node's log and vote in a row.

import { capital } from "../../../lib/format.js";
import { colourOf } from "../../../run/picture/drawing.js";
import { drawRing } from "../../../run/ring/ring.js";
import { oneLine } from "../bodies.js";
import { compareLogs } from "./logs.js";
import { entryOf, stateAt } from "./states.js";

/** @import { Cell, Disc } from "../../../run/ring/types" */
/** @import { Excerpt } from "../excerpt.js" */
/** @import { RaftLog, RaftState } from "../types" */

/** The width of a cell in letters: with only a term, with a command below it, and beside its index. */
const LETTERS = { term: 4.4, command: 7, margin: 2 };

/**
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {Excerpt} excerpt
 * @param {RaftLog} raft
 */
export function drawStates(drawing, moment, excerpt, raft) {
  const states = excerpt.nodes.map((node) => stateAt(excerpt, node, moment.position));
  const current = excerpt.stateOf(excerpt.events[moment.position - 1]);
  const known = states.filter((it) => it !== undefined);
  // Without a finding, the rows show where the logs part.
  const entry = moment.mark.focus?.entry || compareLogs(raft, known).partings[0];
  const cell = (/** @type {number} */ id, /** @type {number} */ index) => ({
    ...cellOf(raft, states[id], index),
    part: `node ${id} entry ${index}`,
  });
  const leaders = states.flatMap((state, id) => (state?.role === "leader" ? [id] : []));
  drawing.key.push({ look: "solid", colour: "soft", text: "committed" });
  drawing.key.push({ look: "dashed", colour: "soft", text: "not committed" });
  if (!raft.hasCommands) drawing.key.push({ look: "empty", colour: "ink", sign: "1", text: "term" });
  drawRing(drawing, moment, {
    disc: ({ id }) => discOf(states[id]),
    hasClients: false,
    first: [...(current ? [excerpt.placeOf(current.node)] : []), ...leaders],
    columns: [
      {
        title: "vote",
        letters: [4.5, 7],
        isAfterLog: true,
        cells: (id) => ({ text: [oneLine(states[id]?.vote ?? "–", 24), `…${states[id]?.vote?.slice(-4)}`] }),
      },
    ],
    log: {
      noun: "entry",
      last: Math.max(...states.map((state) => state?.last ?? 0)),
      stressed: entry ? [entry] : [],
      letters: Math.max(raft.hasCommands ? LETTERS.command : LETTERS.term, raft.digits + LETTERS.margin),
      cell,
      row: (id) => ({
        last: states[id]?.last,
        part: `node ${id} log`,
        snapshot: { index: states[id]?.snapshot ?? 0, part: `node ${id} snapshot` },
      }),
    },
  });
}

/**
 * @param {RaftState | undefined} state
 * @returns {Disc}
 */
function discOf(state) {
  if (!state) return { colour: "soft" };
  const { role, term } = state;
  const epoch = [`term ${term}`, `t${term}`];
  const [leads, active] = [role === "leader", role.endsWith("candidate")];
  return { role: capital(role), epoch, colour: colourOf(term), leads, active };
}

/**
 * @param {RaftLog} raft
 * @param {RaftState | undefined} state
 * @param {number} index
 * @returns {Cell}
 */
function cellOf(raft, state, index) {
  const entry = state && entryOf(raft, state, index);
  if (!entry) return {};
  const { term, command } = entry;
  const words = command && oneLine(command.replace(/^"(.*)"$/, "$1"));
  return {
    text: [...(raft.hasCommands ? [`term ${term}`] : []), String(term)],
    sub: words ? [words, oneLine(words, 7)] : [],
    look: index <= state.commit ? "solid" : "dashed",
    colour: colourOf(term),
  };
}
