// What a run gives to the code that shows it: its own page, and the scenes in other pages.

import { brokenWords, violationWords } from "../broken.js";
import { pausedClients } from "../clients.js";
import { peerName } from "../../lib/format.js";
import { openDialog } from "../../lib/dialog.js";
import { recentEvents } from "../picture/moment.js";
import { toResponse } from "../story/news.js";

/** How long a violation is the headline, in virtual milliseconds. */
const BROKEN_MS = 60;

/**
 * What happens now, and what to watch for.
 * @param {Player} player
 * @param {View} view
 * @returns {ReturnType<View["headline"]> & { broken?: boolean }} `broken`: whether both describe a violation
 */
export function headlineOf(player, view) {
  const { simulation, violationNow, frameReader: frame, scenario } = player;
  /** @type {Map<number, NodeDetail>} */
  const details = new Map();
  const story = view.headline({
    still: pausedClients(scenario.script ?? [], frame.now),
    now: frame.now,
    nodes: frame.everyNode(),
    cuts: frame.everyCut(),
    recent: recentEvents(player),
    inFlight: ({ id, node, at_ms }) =>
      frame
        .everyFlight()
        .filter(({ from, sent }) => from === node && sent === at_ms)
        .map((flight) => simulation.message(flight.id))
        .flatMap(({ sent_by, kind }) => (sent_by === id ? [kind] : [])),
    violation: violationNow,
    violations: player.violations.filter(({ event }) => event < player.position),
    detail: (id) => {
      if (!details.has(id)) details.set(id, simulation.node(id));
      return details.get(id) ?? null;
    },
    options: scenario.options ?? {},
  });
  if (!violationNow) return story;
  const isNews = frame.now - violationNow.at_ms < BROKEN_MS;
  // A run that broke a property must not end as if all were well.
  if (!isNews && !(story.calm && player.isOver)) return story;
  const { invariant, text, nodes } = violationNow;
  const words = brokenWords(invariant, text);
  return {
    headline: isNews ? words : `Earlier in this run: ${words.charAt(0).toLowerCase()}${words.slice(1)}`,
    watch: violationWords(violationNow),
    watched: nodes[0],
    broken: true,
  };
}

/**
 * What a protocol's diagram is drawn from.
 * @param {Player} player
 * @param {import("../../lib/store.js").Store<{ diagram: DiagramData["choices"] }>} state
 * @param {Pick<DiagramData["callbacks"], "act" | "go" | "openClient">} callbacks
 * @param {(node: NodeSummary) => boolean} [isSeen] whether a node is drawn
 * @returns {DiagramData}
 */
export function diagramData(player, state, callbacks, isSeen = () => true) {
  const { simulation, position, now, histories, frameReader: frame, scenario } = player;
  const summaries = frame.everyNode();
  return {
    nodes: summaries.filter(isSeen).map(({ id }) => simulation.node(id)),
    summaries,
    violation: player.violations.find(({ event }) => event === position - 1),
    position,
    now,
    histories,
    trace: (from, to) => simulation.trace(from, to),
    flights: () => frame.everyFlight(),
    message: (id) => simulation.message(id),
    choices: state.now.diagram,
    callbacks: {
      choose: (change) => state.set({ diagram: { ...state.now.diagram, ...change } }),
      options: scenario.options ?? {},
      script: scenario.script ?? [],
      tallies: () => simulation.tallies(),
      play: () => player.play(),
      awaitResponse: () => toResponse(player),
      openDialog,
      ...callbacks,
    },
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
