// Faults that stay in force, and that neither a wall nor a node's look shows: a clock that is wrong, a node whose links
// work in one direction only, a distant node, and a slow link. Each gets a note in every picture, and a sentence below the headline.

import { capital, duration, span } from "../../lib/format.js";
import { clockOf } from "../clients.js";
import { boxAround, centreOf, grown, pointOn, pointsAlong, straight } from "./geometry.js";
import { routeOf } from "./routes.js";

/** More such faults than this would crowd out the rest. */
const NOTED_MAX = 4;

/** A node is distant if all messages to it take at least this many times as long as usual. */
const DISTANT_FACTOR = 4;

/** A cache of the indexes of each script's entries that set a clock, a link or a conduct. A script with traffic is long. @type {WeakMap<ScriptEntry[], number[]>} */
const settings = new WeakMap();

/** The entries that have set one of those by now. @param {Moment} moment */
function settingsOf({ scenario: { script = [] }, played }) {
  const all =
    settings.get(script) ?? script.flatMap((entry, k) => (/^(skew|link|conduct)/.test(entry.do) ? k : []));
  settings.set(script, all);
  return all.filter((k) => k < played()).map((k) => script[k]);
}

/** @param {Moment} moment */
const skewsOf = (moment) => settingsOf(moment).filter((entry) => entry.do.startsWith("skew"));

/** Any later latency for a link to such a node ends its note. @param {Moment} moment */
function distantNodes(moment) {
  const usual_ms = moment.scenario.network?.latency_ms?.[1] ?? Infinity;
  const delays = settingsOf(moment).flatMap((entry) =>
    entry.do === "link" && entry.latency_ms ? [entry] : [],
  );
  return delays.flatMap(({ from, to, latency_ms }, k) => {
    const [least = 0, most] = latency_ms ?? [];
    const isLast = delays.slice(k + 1).every((later) => later.to != null && later.to !== to);
    if (from != null || to == null || !isLast || least < DISTANT_FACTOR * usual_ms) return [];
    const time = `${duration(least)}${most === least ? "" : " or more"}`;
    const sentence = `Messages from other nodes take ${time} to reach node ${to}.`;
    return [{ part: `node ${to}`, note: `${time} away`, sentence, isDistant: true }];
  });
}

/**
 * The slow links that an entry has singled out: a whole network that is slow has no link that stands out. A lesson often
 * delays one direction only to put two messages in order, so there a link must be slow in both.
 * @param {Moment} moment
 */
export function slowLinks(moment) {
  const named = settingsOf(moment).flatMap((entry) =>
    entry.do === "link" && entry.from != null ? `${entry.from},${entry.to}` : [],
  );
  const ends = named.length > 0 ? [...moment.slowLinks()] : [];
  const slow = new Set(ends.flatMap((from, k) => (k % 2 === 0 ? `${from},${ends[k + 1]}` : [])));
  return [...new Set(named)].flatMap((link) => {
    const [from, to] = link.split(",").map(Number);
    const oneWay = !slow.has(`${to},${from}`);
    if (!slow.has(link) || (oneWay ? moment.uses : from > to && named.includes(`${to},${from}`))) return [];
    const time = span([...moment.latency(from, to), ...(oneWay ? [] : moment.latency(to, from))]);
    const way = oneWay ? `from node ${from} to node ${to}` : `between nodes ${from} and ${to}`;
    const note = `Slow${oneWay ? ` from ${from} to ${to}` : ""}: ${time}`;
    return { from, to, part: `slow ${from} ${to}`, note, sentence: `Messages ${way} take ${time}.` };
  });
}

/**
 * Draws a slow link as a row of rungs. A click on it opens its menu.
 * @param {Drawing} drawing
 * @param {ReturnType<typeof slowLinks>[number]} link
 */
function drawSlowLink(drawing, { from, to, part }) {
  const [a, b] = [from, to].map((id) => drawing.parts.get(`node ${id}`));
  const curve =
    a?.isRound && b ? straight(centreOf(a), centreOf(b)) : routeOf(drawing, `node ${from}`, `node ${to}`);
  if (!curve) return;
  drawing.on("bands", () => drawing.curve(curve, { stroke: "warn", width: 5, dash: "2 5" }));
  drawing.part(part, boxAround(pointOn(curve, 0.5), { width: 2, height: 2 }));
  const points = pointsAlong(curve);
  drawing.linePoints.push(...points);
  for (const point of points) drawing.links.push({ from: { node: from }, to, line: [point, point] });
}

/** The virtual time at which a node's clock shows some time, if nobody sets it again. @param {Moment} moment @param {number} node @param {number} shown_ms */
export function whenClockShows(moment, node, shown_ms) {
  const { offset, pace } = clockOf(skewsOf(moment), { node });
  return (shown_ms - offset) / pace;
}

/** @param {Moment} moment */
function wrongClocks(moment) {
  const all = skewsOf(moment);
  const partOf = (/** @type {Peer} */ { node, client }) =>
    node === undefined ? `client ${client}` : `node ${node}`;
  const owners = new Map(all.map((entry) => [partOf(Object(entry)), /** @type {Peer} */ (entry)]));
  return [...owners].flatMap(([part, owner]) => {
    const { pace, ahead } = clockOf(all, owner);
    if (pace === 1) return ahead > 0 ? { part, note: `Clock ${duration(ahead)} ahead`, sentence: "" } : [];
    const rate = `${Number(Math.abs(100 * (pace - 1)).toPrecision(3))}% ${pace < 1 ? "slow" : "fast"}`;
    const whose = owner.client === moment.you ? "Your" : `${capital(part)}’s`;
    const sentence = `${whose} clock runs ${rate}, so its timers run out ${pace < 1 ? "late" : "early"}.`;
    return { part, note: `Clock ${rate}`, sentence };
  });
}

/** The running nodes that hear no other but are heard, and the other way round. @param {Pick<Moment, "nodes" | "cuts">} moment */
export function oneWayNodes({ nodes, cuts }) {
  const up = cuts.length > 0 ? nodes.flatMap(({ id, status }) => (status === "up" ? id : [])) : [];
  const cut = new Set(cuts.map(String));
  const hears = (/** @type {number} */ id) => up.some((from) => from !== id && !cut.has(`${from},${id}`));
  const isHeard = (/** @type {number} */ id) => up.some((to) => to !== id && !cut.has(`${id},${to}`));
  const deaf = up.filter((id) => !hears(id) && isHeard(id));
  // One cut between two nodes needs only one name.
  return { deaf, mute: deaf.length > 0 ? [] : up.filter((id) => hears(id) && !isHeard(id)) };
}

/** @param {Moment} moment @returns {{ part: string, note: string, sentence: string, isDistant?: boolean }[]} */
export function lastingFaults(moment) {
  const { deaf, mute } = oneWayNodes(moment);
  const fault = (/** @type {string} */ note, /** @type {string} */ rest) => (/** @type {number} */ id) => ({
    part: `node ${id}`,
    note,
    sentence: `Node ${id} ${rest}.`,
  });
  return [
    ...deaf.map(fault("Cannot hear", "cannot hear the others, but its own messages arrive")),
    ...mute.map(fault("Cannot be heard", "cannot be heard, but messages to it arrive")),
    ...wrongClocks(moment),
    ...distantNodes(moment),
    ...slowLinks(moment),
  ].slice(0, NOTED_MAX);
}

/** Each node that misbehaves, with its ways. @param {Moment} moment */
function liarsOf(moment) {
  const set = settingsOf(moment).flatMap((entry) => (entry.do === "conduct" ? [entry] : []));
  return [...new Map(set.map(({ node, ways }) => [node, ways]))].filter(([, ways]) => ways.length > 0);
}

/** A name for each fault that is in force, also for those that the picture shows by itself. @param {Moment} moment */
export const faultsInForce = (moment) => [
  ...moment.nodes.flatMap(({ id, status }) => (status === "up" ? [] : `node ${id} ${status}`)),
  ...liarsOf(moment).map(([id, ways]) => `node ${id} ${ways}`),
  ...moment.cuts.map((link) => `link ${link}`),
  ...[...moment.clientCuts].flatMap(([client, nodes]) => nodes.map((id) => `client ${client} link ${id}`)),
  ...[...moment.pausedClients].map((client) => `client ${client} paused`),
  ...[...wrongClocks(moment), ...distantNodes(moment), ...slowLinks(moment)].map(
    ({ part, note }) => `${part} ${note}`,
  ),
];

/** @param {Drawing} drawing @param {Moment} moment */
export function noteLastingFaults(drawing, moment) {
  for (const link of slowLinks(moment)) drawSlowLink(drawing, link);
  for (const { part, note, isDistant } of lastingFaults(moment)) {
    const box = drawing.parts.get(part);
    if (!box) continue;
    // Dotted rings set a distant node apart, as waves do on a map.
    for (const gap of isDistant ? [4, 9, 14] : []) {
      const style = { stroke: "warn", width: 2, dash: "2 5", radius: box.isRound ? box.height : 10 + gap };
      drawing.on("bands", () => drawing.rect(grown(box, gap), { ...style, opacity: 1 - gap / 20 }));
    }
    drawing.note(note, grown(box, 3), { colour: "warn", optional: true });
  }
}
