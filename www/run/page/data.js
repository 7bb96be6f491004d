// What a run gives to the code that shows it: its own page, and the scenes in other pages.

import { brokenWords, violationWords } from "../broken.js";
import { peerName } from "../../lib/format.js";
import { openDialog } from "../../lib/dialog.js";
import { momentOf } from "../picture/moment.js";
import { toResponse } from "../story/news.js";

/** How long a violation is the headline, in virtual milliseconds. */
const BROKEN_MS = 60;

/** Returns what a view makes its headline from. @param {import("../picture/moment.js").Source} player @returns {StageState} */
export function stageStateOf(player) {
  const moment = momentOf(player);
  const { now, nodes, cuts, flights, violations, options } = moment;
  /** A moment keeps a node's state until the next event, but a headline may read its running clock. @type {NodeDetail[]} */
  const details = [];
  return {
    ...{ moment, now, nodes, cuts, violations, options },
    still: moment.pausedClients,
    recent: moment.recent(),
    inFlight: ({ id, node, at_ms }) =>
      flights
        .filter(({ from, sent }) => from === node && sent === at_ms)
        .map((flight) => moment.message(flight.id))
        .flatMap(({ sent_by, kind }) => (sent_by === id ? [kind] : [])),
    violation: violations[0] ?? null,
    detail: (id) => (details[id] ??= player.simulation.node(id)) ?? null,
  };
}

/**
 * What happens now, and what to watch for.
 * @param {Player} player
 * @param {View} view
 * @returns {ReturnType<View["headline"]> & { broken?: boolean }} `broken`: whether both describe a violation
 */
export function headlineOf(player, view) {
  const { violationNow, frameReader: frame } = player;
  const story = view.headline(stageStateOf(player));
  if (!violationNow) return story;
  const isNews = frame.now - violationNow.at_ms < BROKEN_MS;
  // A run that broke a property must not end as if all were well.
  if (!isNews && !(story.calm && player.isOver)) return story;
  const { invariant, subject, nodes } = violationNow;
  const words = brokenWords(invariant, subject);
  return {
    headline: isNews ? words : `Earlier in this run: ${words.charAt(0).toLowerCase()}${words.slice(1)}`,
    watch: violationWords(violationNow),
    watched: nodes[0],
    broken: true,
  };
}

/**
 * Returns what a protocol's tables have beside their moment.
 * @param {Player} player
 * @param {import("../../lib/store.js").Store<{ diagram: TableControls["choices"] }>} state
 * @param {Pick<TableControls, "act" | "go" | "openClient">} callbacks
 * @param {(node: NodeSummary) => boolean} isShown
 * @returns {TableControls}
 */
export function tableControls(player, state, callbacks, isShown) {
  const shown = player.frameReader.everyNode().filter(isShown);
  return {
    // A moment keeps a node's state until the next event, but the tables show its running clock.
    nodes: shown.map(({ id }) => player.simulation.node(id)),
    choices: state.now.diagram,
    choose: (change) => state.set({ diagram: { ...state.now.diagram, ...change } }),
    play: () => player.play(),
    awaitResponse: () => toResponse(player),
    openDialog,
    ...callbacks,
  };
}

/**
 * Where the menu of a node opens, and what stands above it.
 * @param {{ player: Player, view: View, stage: import("../stage/stage.js").Stage }} shown
 * @param {number} id
 */
export function nodeMenu({ player, view, stage }, id) {
  const box = stage.targets.rectOf(id);
  const { state } = view.node(player.frame().node(id), player.simulation.node(id));
  return {
    x: box ? box.right - 10 : 0,
    y: box ? box.top : 0,
    title: `Node ${id}`,
    text: state,
  };
}

/** What stands above the menu of a message. @param {MessageDetail} message */
export const messageMenu = ({ kind, from, to, text }) => ({
  title: `${kind}, ${peerName(from)} → ${peerName(to)}`,
  text,
});
