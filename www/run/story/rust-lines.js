// Finds the lines of Rust that a run has passed: those of the step that the page tells of, and the events of each line.

import { withSimulation } from "../../wasm/simulator.js";
import { isEvent } from "../player/selector.js";
import { lastStepOf } from "./code.js";

/** @import { EventSelector } from "../player/selector.js" */

/** If a step has run no code, so many earlier ones are searched for one that has. */
const LOOK_BACK = 200;
/** So many events of a step are read, if its end is not known. */
const EFFECTS_MAX = 32;
/** Which line is lit, if the step names none. Most steps also set a timer, so that says the least. */
const KINDS = ["ignore", "rule", "milestone", "message", "reply", "mutant", "reached", "timer"];

/**
 * The step that the headline tells of, and the selectors that may have found it. Playback has only the main steps.
 * `rust` is that of a named step. It is false too if the step is at a mere time, or before an event: what has run last is then chance.
 * @param {Director} director
 * @returns {{ position: number, from?: number, event?: TraceEvent, rust?: string | boolean, selectors: EventSelector[] }}
 */
function toldStep(director) {
  const { player, view, guide, steps } = director;
  const { position, playing } = player;
  const named = !director.findsStops && (playing || guide.index >= 0) && steps[guide.reached];
  if (named) {
    const selectors = typeof named.when === "object" ? [named.when].flat().slice(-1) : [];
    const rust = named.rust ?? selectors.some(({ before }) => !before);
    return { position: named.place.position, rust, selectors };
  }
  const stop = playing ? director.mainStop : director.latestStop;
  if (!stop || (!playing && stop.place.position !== position))
    return { position: playing ? 0 : position, selectors: [] };
  const selectors = view.play?.story?.decisions.flatMap(({ when }) => when) ?? [];
  return { position: stop.place.position, from: stop.from, event: stop.event, selectors };
}

/** Whether a step's `rust` is the address of a function. @param {unknown} rust */
const isFunction = (rust) => String(rust).includes(".rs:");

/**
 * @param {Player["simulation"]} simulation
 * @param {TraceEvent[]} events
 */
const linesOf = (simulation, [first, ...rest]) =>
  first ? simulation.lines(first.id, first.id + 1 + rest.length) : [];

/**
 * @param {Player["simulation"]} simulation
 * @param {TraceEvent[]} events
 * @param {string} [name]
 */
const hasRun = (simulation, events, name) =>
  linesOf(simulation, events).some((line) => line.name === (name ?? line.name));

/**
 * The events of the last step before a position that has run code.
 * @param {Player["simulation"]} simulation
 * @param {number} position
 * @param {string} [name] counts only a line of this name
 */
function lastWithCode(simulation, position, name) {
  for (let left = LOOK_BACK; left > 0 && position > 0; left--) {
    const events = lastStepOf({ simulation, position });
    if (hasRun(simulation, events, name)) return events;
    position = events[0].id;
  }
  return [];
}

/**
 * The steps whose code explains the current one. In free play, a step that runs none, such as a crash, gets the last that has.
 * A named step looks back only for the line that it names: "Node 0 proposes" may wait until the proposal arrives.
 * @param {Player} player
 * @param {ReturnType<typeof toldStep>} told
 */
function eventsOf({ simulation, info }, { position, from = position, rust }) {
  if (rust === false) return [];
  const own = rust ? lastStepOf({ simulation, position }) : simulation.trace(from, position);
  const events = rust || hasRun(simulation, own) ? own : lastWithCode(simulation, position);
  // A node has decided what a response says. Only in PBFT does the client decide, by counting.
  const arrival = info.name === "pbft" ? null : events.find(({ kind }) => kind === "answer")?.cause;
  const sent = arrival && simulation.trace(arrival, arrival + 1)[0].cause;
  const later = sent ? simulation.trace(sent, sent + EFFECTS_MAX) : [];
  const sending = later.filter(
    ({ id, cause, kind }) => id === sent || (cause === sent && kind === "milestone"),
  );
  const name = typeof rust === "string" && !isFunction(rust) ? rust : undefined;
  const steps = [sending, events].filter((step) => hasRun(simulation, step));
  const isFound = !name || steps.some((step) => hasRun(simulation, step, name));
  return isFound ? steps : [lastWithCode(simulation, position, name)];
}

/** A step may begin with an action, such as the delivery of a held message. @param {TraceEvent[]} events */
function actorOf(events) {
  const node = events.find(({ node }) => node !== null)?.node ?? events[0].data?.node;
  return node === undefined
    ? `client ${events.findLast(({ client }) => client !== null)?.client}`
    : `node ${node}`;
}

/**
 * The lines of the current step in the order in which they ran, and `ranked` with the one to light first.
 * `code` is the function that the step names, if it does.
 * @param {Director} director
 */
export function rustOfStep(director) {
  const { simulation, info } = director.player;
  const told = toldStep(director);
  const { position, event, selectors, rust } = told;
  const steps = eventsOf(director.player, told).filter((events) => events.length > 0);
  const [events, lines] = [steps.flat(), steps.flatMap((step) => linesOf(simulation, step))];
  const selected = (event ? [event] : events).flatMap((each) =>
    selectors.filter((it) => isEvent(it, each, simulation)).map(({ rule }) => rule ?? each.name),
  );
  const milestones = lines.filter((line) =>
    events.some(({ name }) => line.kind === "milestone" && name === line.name),
  );
  // A lock's own milestones come before those of its Raft.
  const own = milestones.filter(({ file }) => file.includes(`/${info.name}/`));
  const names = [...selected, ...[...own, ...milestones].map(({ name }) => name)];
  const rankOf = (/** @type {(typeof lines)[number]} */ { kind, name }) =>
    ["rule", "milestone"].includes(kind) && names.includes(name)
      ? names.indexOf(name) - names.length
      : KINDS.indexOf(kind);
  // Of the places that a step has only reached, the last one says why it went no further.
  const reached = lines.filter(({ kind }) => kind === "reached").reverse();
  const byKind = [...new Set([...reached, ...lines])].sort((a, b) => rankOf(a) - rankOf(b));
  const ranked = [...new Set([...lines.filter(({ name }) => name === rust), ...byKind])];
  const since = simulation.trace(events.at(-1)?.id ?? position, position).slice(1);
  const isEarlier = since.some(({ kind, at_ms }) => kind !== "lose" || at_ms !== events.at(-1)?.at_ms);
  const code = isFunction(rust) ? String(rust) : "";
  return {
    position,
    lines,
    ranked,
    code,
    actors: steps.map(actorOf),
    isEarlier,
    isNamed: rust !== undefined,
  };
}

/**
 * The events of each line of a file that has acted. Those of a ready scenario reach to its end, also before it is played.
 * @param {Director} director
 * @param {string} path
 */
export function eventsByLine({ player, lesson }, path) {
  const read = (/** @type {Player["simulation"]} */ sim) => {
    const lines = sim.lines(0, sim.length).filter(({ file }) => file === path);
    return new Map(lines.map(({ line }) => [line, sim.events_at_line(path, line)]));
  };
  if (!lesson || player.until === Infinity || player.end >= player.until) return read(player.simulation);
  return withSimulation(player.info.name, player.scenario, (sim) => {
    sim.seek_ms(player.until);
    return read(sim);
  });
}

/** The last event up to the first violation in which the mutant has made a difference, with its line. @param {Player} player */
export function causeOfViolation({ simulation, violations: [violation] }) {
  const to = violation ? violation.event + 1 : 0;
  const lines = simulation.lines(0, to).filter(({ kind }) => kind === "mutant");
  const acts = lines.map(({ file, line }) => {
    const event = simulation.events_at_line(file, line).findLast((id) => id < to) ?? 0;
    return { file, line, event };
  });
  return acts.sort((a, b) => a.event - b.event).at(-1);
}
