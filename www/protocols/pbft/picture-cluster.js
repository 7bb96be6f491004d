// The picture of the cluster: each replica's row has its certificates for one number, and the requests that it has executed.

import { centreOf } from "../../run/picture/geometry.js";
import { markedParts } from "../../run/picture/marks.js";
import { drawRing } from "../../run/ring/ring.js";
import { towardsQuorum } from "../common/words.js";
import { lastWanted, whyChanged } from "./changes.js";
import { viewTimerOf } from "./cluster.js";
import { LEGEND, drawLegend, executedAt, lastExecuted, replicaLook } from "./pieces.js";
import { card } from "./play.js";
import { FORGED } from "./record.js";
import { certificatesAt, changeOf, orderingOf, requestOf, viewChangesAt } from "./round.js";

/** @import { Cell, Column, Log, Quorum } from "../../run/ring/types" */
/** @import { Certificate, Round } from "./round.js" */

/** @type {Picture<PbftView>} */
export const cluster = {
  title: "Cluster",
  draw(drawing, moment) {
    const round = orderingOf(moment);
    const { checkpoints, change } = moment.mark.focus ?? {};
    const isCheckpoint = (/** @type {string} */ part) => part.startsWith("checkpoint");
    const hasCheckpoints = moment.uses?.focus.checkpoints ?? markedParts(moment.mark).some(isCheckpoint);
    const disc = (/** @type {NodeSummary} */ node) => replicaLook(moment, node);
    drawing.colourOfEpoch = () => "soft";
    // A frame has no time to read the state of a large cluster.
    if (round.views.length === 0) {
      const cells = (/** @type {number} */ id) => ({ text: String(moment.nodes[id].glance.executed) });
      const draw = (/** @type {Box} */ box) =>
        drawing.text(tallyOf(moment), { x: box.x, y: centreOf(box).y }, { room: box.width });
      return drawRing(drawing, moment, {
        disc,
        columns: [{ title: "executed up to number", letters: [20, 24], cells }],
        foot: { height: LEGEND, draw },
      });
    }
    const wanted = change ?? lastWanted(moment);
    const causes = whyChanged(moment, wanted);
    drawRing(drawing, moment, {
      disc: (node) => ({ ...disc(node), timer: viewTimerOf(moment, node.id) }),
      // A run keeps its columns, whatever the replicas do. In a lesson about checkpoints, those replace the view change.
      columns: [
        ...voteColumns(round),
        ...(hasCheckpoints ? checkpointColumns(round) : []),
        ...(hasCheckpoints && moment.uses && !moment.uses.focus.change ? [] : [changeColumn(round)]),
        ...(drawing.hasCards || round.record.key ? [valueColumn(round)] : []),
      ],
      corner: round.seq > 0 ? ["number ", "#", ""].map((noun) => noun + round.seq) : undefined,
      log: logOf(round),
      requests: card,
      quorums: checkpoints || change ? [] : quorumsOf(round),
      remark: wanted > 0 ? [...causes.map((cause) => `Why view ${wanted}? ${cause}`), ""] : undefined,
      foot: { height: LEGEND, draw: (box) => drawLegend(drawing, round, box) },
    });
  },
};

/** How far a large cluster is. @param {Moment} moment */
function tallyOf({ nodes }) {
  const last = Math.max(...nodes.map(({ glance }) => glance.executed));
  const done = nodes.filter(({ glance }) => glance.executed === last).length;
  const state =
    last === 0 ? "Nothing is executed yet" : `${done} of ${nodes.length} have executed number ${last}`;
  return [`${state}. A certificate takes ${nodes[0].glance.quorum} replicas.`, state];
}

/** @param {import("./pieces.js").Logs} round @returns {Log} */
export const logOf = (round) => ({
  noun: "number",
  title: ["executed", "done", ""],
  last: lastExecuted(round),
  letters: 3.8,
  cell(id, seq) {
    if (seq > round.views[id].executed) return {};
    const { request, look, isWrong } = executedAt(round, id, seq);
    return { text: request.letter, sub: String(seq), colour: request.colour, look, isWrong };
  },
  row: (id) => ({ last: round.views[id].executed, part: `log ${id}` }),
});

/** The value of the key that the user has asked for. @param {Round} round @returns {Column} */
function valueColumn({ record, views }) {
  const key = record.key || "x";
  const cells = (/** @type {number} */ id) => ({ text: String(views[id].machine[key] ?? "–") });
  return { title: [`${key} is`, key], letters: [4, 7], rank: 1, isAfterLog: true, cells };
}

/** A cell that fills up with votes. @param {Certificate} certificate @returns {Cell} */
export function certificateCell({ request, voters, needed, isFull, isWrong, isGrey, view }) {
  const ids = voters.toSorted((a, b) => a - b).join(", ");
  return {
    text: towardsQuorum(voters.length, needed),
    sub:
      view === undefined
        ? ids
          ? [`from ${ids}`, ids]
          : []
        : [
            ...(ids ? [`view ${view}: ${ids}`, `v${view}: ${ids}`] : []),
            ...(voters.length > 1 ? [`v${view}:${ids.replaceAll(" ", "")}`] : []),
            `view ${view}`,
          ],
    colour: isWrong ? "bad" : isGrey ? "soft" : (request?.colour ?? "ink"),
    look: isFull ? "solid" : "dashed",
    share: isFull ? 0 : voters.length / needed,
  };
}

/** Sentences call a request by its name, or else by its letter, so its cell begins with that. @param {import("./record.js").Request} request */
function wordsOf({ op, noun = op, name, letter, id }) {
  const texts = name ? [name] : id ? [`${letter}: ${op}`, `${letter}: ${noun}`] : [op];
  return [...texts, texts[texts.length - 1].replaceAll(" = ", "="), letter === FORGED ? "forgery" : letter];
}

/** @param {Round} round @returns {Column[]} */
function voteColumns(round) {
  /** @type {(key: string, k: number) => Column} */
  const votes = (key, k) => ({
    key,
    title: key,
    letters: [7.2, 13],
    cells(id) {
      const certificate = certificatesAt(round, id)[k];
      if (!certificate) return {};
      const lie = round.said.findLast(
        (each) =>
          each.lie &&
          each.phase === key &&
          each.to === id &&
          each.fate !== "under way" &&
          each.fate !== "lost",
      );
      const told = lie && {
        sub: [
          `node ${lie.from} said ${requestOf(round, lie)?.letter}`,
          `v${certificate.view}: lie by ${lie.from}`,
          `lie by ${lie.from}`,
        ],
      };
      return { ...certificateCell(certificate), ...told, part: `${key}s ${id}` };
    },
  });
  const phases = round.cluster.has_commit_phase ? ["prepare", "commit"] : ["prepare"];
  return [
    { title: "pre-prepare", letters: [10.3, 14], cells: (id) => requestCell(round, id) },
    ...phases.map(votes),
  ];
}

/**
 * The request that the primary has told a node, or one that the node has refused or still waits for.
 * @param {Round} round
 * @param {number} id
 * @returns {Cell}
 */
function requestCell(round, id) {
  const { said, cluster, record, named } = round;
  const orders = said.filter(({ phase, to }) => phase === "pre-prepare" && to === id);
  const { request, seq } = certificatesAt(round, id)[0] ?? {};
  const refused = orders.find(({ fate }) => fate === "refused");
  if (request) {
    const lie = orders.find((each) => each.lie && each.fate === "arrived");
    const sub =
      seq !== round.seq
        ? [`as number ${seq}`, `as no. ${seq}`]
        : lie
          ? [`lie of node ${lie.from}`, "a lie"]
          : [];
    return { text: wordsOf(request), sub, colour: request.colour, look: "open", isWrong: Boolean(lie) };
  }
  if (refused) return { text: wordsOf(named(refused.digest)), sub: "refused", colour: "bad", look: "dashed" };
  const { waiting } = cluster.nodes[id];
  const awaited = waiting && record.withId(waiting);
  return awaited
    ? { text: wordsOf(awaited), sub: ["no number yet", "waits"], colour: awaited.colour, look: "dashed" }
    : {};
}

/** While a replica waits for a view, its cell counts the view changes, and says what it has reported. @param {Round} round @returns {Column} */
function changeColumn({ moment, record }) {
  /** @param {number} id @returns {Cell} */
  const cells = (id) => {
    const { role, glance } = moment.nodes[id];
    const [part, shown] = [`view changes ${id}`, moment.isStep && moment.mark.focus?.change];
    const round = shown || role === "changing view" ? changeOf(moment, shown || glance.view) : null;
    const own = round?.said.find(({ phase, from }) => phase === "view change" && from === id);
    if (round && own) {
      const letters = own.claims
        .slice(-3)
        .map(({ digest }) => round.named(digest).letter)
        .join(", ");
      const sub = letters
        ? [`reports ${letters}`, `has ${letters}`, letters]
        : ["reports nothing", "nothing"];
      return { ...certificateCell(viewChangesAt(round, id)), sub, isWrong: Boolean(own.lie), part };
    }
    if (glance.view === 0) return { part };
    const hasLied = record.lies.some(
      ({ node, kind }) => node === id && ["false_report", "false_view"].includes(kind),
    );
    const sub = role === "changing view" ? "wanted" : hasLied ? ["has lied", "lied"] : "entered";
    return {
      text: `view ${glance.view}`,
      sub,
      look: role === "changing view" ? "dashed" : "open",
      colour: "ink",
      isWrong: hasLied,
      part,
    };
  };
  return {
    title: ["view change", "new view", "view"],
    letters: [6.4, 13],
    cells,
    part: (id) => `report ${id}`,
  };
}

/** @param {Round} round @returns {Column[]} */
function checkpointColumns({ views, cluster }) {
  const needed = cluster.needed.checkpoints;
  /** @param {number} id @returns {Cell} */
  const checkpoint = (id) => {
    const last = views[id].checkpoints.findLast(({ seq }) => seq > 0);
    if (!last) return {};
    const votes = certificateCell({
      request: null,
      voters: last.by.slice(0, needed),
      needed,
      isFull: last.stable,
    });
    return {
      ...votes,
      sub: [`${last.stable ? "stable " : ""}at ${last.seq}`, `at ${last.seq}`],
      part: `checkpoint ${id}`,
    };
  };
  /** @param {number} id @returns {Cell} */
  const kept = (id) => {
    const numbers = views[id].log.filter(({ digest }) => digest).map(({ seq }) => seq);
    return {
      text: numbers.length > 0 ? `no. ${[...new Set([numbers[0], numbers.at(-1)])].join("–")}` : "nothing",
    };
  };
  return [
    { title: ["checkpoint", "check."], letters: [7.4, 14], cells: checkpoint },
    { title: ["log holds", "log"], letters: [7.4, 13], cells: kept },
  ];
}

/** The voters of each request that an honest replica has prepared. @param {Round} round @returns {Quorum[]} */
function quorumsOf(round) {
  const { isStep, mark, nodes } = round.moment;
  // A twin votes under the number of another node, so the voters do not say which discs to mark.
  if (nodes.some(({ glance }) => glance.twin)) return [];
  // The words then name the nodes that have replied, which need not be the voters.
  if (!isStep && mark.focus?.phase === "reply") return [];
  const k = !isStep && round.cluster.has_commit_phase && mark.focus?.phase === "commit" ? 1 : 0;
  const full = round.views
    .flatMap(({ faulty }, id) => (faulty ? [] : certificatesAt(round, id).slice(k, k + 1)))
    .filter(({ isFull }) => isFull);
  const byLetter = new Map(full.reverse().map((each) => [each.request?.letter, each]));
  return [...byLetter.values()].flatMap(({ request, voters, view }) => {
    const label = `${k === 0 ? "Certificate" : "Commits"} for ${request?.name ?? request?.letter}`;
    const ids = `nodes ${voters.toSorted((a, b) => a - b).join(", ")}`;
    const labels = [`${label} in view ${view}: ${ids}`, `${label}: ${ids}`];
    return request
      ? { nodes: voters, colour: request.colour, column: ["prepare", "commit"][k], label: labels }
      : [];
  });
}
