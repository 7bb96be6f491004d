// The table of what the user can do to a node, a client, a message or the links. Every menu is made from it: the
// playground shows all of it, and a chapter or a puzzle names the verbs that it allows.

import { capital } from "../../lib/format.js";
import { clientClock } from "../clients.js";
import { holdMessage } from "../frame.js";
import { slowLinks } from "../picture/lasting.js";
import { siteWords } from "../picture/sites.js";
import { moveTo, siteGesture, siteOf } from "../catalog/sites.js";
import { cardOf, requestForm } from "./asks.js";

/** @typedef {import("./types").Verb} Verb */
/** @typedef {import("./types").Intent} Intent */
/** @typedef {{ moment: Moment, view: View, info: ProtocolInfo }} Context */
/** @typedef {{ nodes: { id: number }[], cuts: Moment["cuts"], scenario?: Scenario, now?: number }} Network */

const DELAY_MS = 20;
const SLOW_MS = 50;
const SKEW_MS = 100;
/** How fast or slow a client's clock can be made, in parts per million. */
const DRIFT_PPM = 500_000;
const [DANGER, RARE] = [{ danger: true }, { isRare: true }];

/** The labels of the faults that chapters and puzzles can name. */
export const LABELS = {
  crash: "Crash",
  restart: "Restart",
  pause: "Pause",
  resume: "Resume",
  isolate: "Isolate",
  reconnect: "Reconnect",
  timeout: "Trigger its timeout",
  deliver: "Deliver",
  hold: "Hold",
  drop: "Drop",
  duplicate: "Duplicate",
};

/** Returns the verb if it applies. @param {unknown} applies @param {string} id @param {string} label @param {Intent} intent @param {Partial<Verb>} [more] @returns {Verb[]} */
const verb = (applies, id, label, intent, more) => (applies ? [{ id, label, intent, ...more }] : []);

/** @param {unknown} applies @param {keyof typeof LABELS} id @param {Intent} intent @param {Partial<Verb>} [more] */
const fault = (applies, id, intent, more) => verb(applies, id, LABELS[id], intent, more);

/** The nodes to or from which a node's link is cut. @param {Moment["cuts"]} cuts @param {number} id */
export const cutFrom = (cuts, id) =>
  new Set(cuts.flatMap(([from, to]) => (from === id ? [to] : to === id ? [from] : [])));

/** Whether all links of a node are cut in both directions. @param {Network} network @param {number} id */
const isIsolated = ({ nodes, cuts }, id) =>
  cuts.filter((cut) => cut.includes(id)).length === 2 * (nodes.length - 1);

/** Whether an action has isolated a node, and none has mended a link of it since. @param {Network} network @param {number} id */
const wasSingledOut = ({ scenario, now = 0 }, id) =>
  scenario?.script?.findLast((entry) => {
    if (entry.at_ms > now) return false;
    if (entry.do === "mend") return entry.from === id || entry.to === id;
    return entry.do === "isolate" ? entry.node === id : entry.do === "heal" || entry.do === "partition";
  })?.do === "isolate";

/**
 * The actions that reconnect a node. Another node that is isolated stays so. If all are, the node returns to those that
 * were only left alone, or else to all.
 * @param {Network} network
 * @param {number} id
 * @returns {Action[]}
 */
export function reconnection(network, id) {
  const cut = [...cutFrom(network.cuts, id)];
  let others = cut.filter((other) => !isIsolated(network, other));
  if (others.length === 0 && isIsolated(network, id)) {
    const left = cut.filter((other) => !wasSingledOut(network, other));
    others = left.length > 0 ? left : cut;
  }
  return others.map((to) => ({ do: "mend", from: id, to }));
}

/**
 * The faults that any node can have.
 * @param {Pick<NodeSummary, "id"> & { status: string }} node
 * @param {Network} [network] the default is one without cuts
 */
export function nodeFaults({ id: node, status }, network) {
  const mends = network ? reconnection(network, node) : [];
  return [
    ...fault(status !== "crashed", "crash", { do: "crash", node }, DANGER),
    ...fault(status === "crashed", "restart", { do: "restart", node }),
    ...fault(status === "paused", "resume", { do: "resume", node }),
    ...fault(mends.length > 0, "reconnect", mends),
    ...fault(!network || !isIsolated(network, node), "isolate", { do: "isolate", node }),
    ...fault(status === "up", "pause", { do: "pause", node }),
    ...fault(status === "up", "timeout", { do: "timeout", node }, RARE),
  ];
}

/** Puts a system's verbs after the first common one. Each replaces the common verb with its id. @param {Verb[]} common @param {Verb[]} own */
function merged(common, own) {
  const [first, ...rest] = common;
  const ownOf = (/** @type {Verb} */ { id }) => own.find((each) => each.id === id);
  const head = ownOf(first) ?? first;
  return [head, ...own.filter((each) => each !== head), ...rest.filter((each) => !ownOf(each))];
}

/** A dialog with every way in which a node of this protocol can misbehave. @param {NodeSummary} node @param {Context} context @returns {Intent} */
function conductDialog({ id: node, conduct }, { view, info }) {
  const options = info.conducts.map((way) => ({
    value: way,
    label: capital(view.conductLabels[way] ?? way),
  }));
  /** @type {import("./types").Button["press"]} */
  const press = ({ ways }) => ({ do: "conduct", node, ways: ways ? ways.split(",") : [] });
  return {
    dialog: {
      title: `How node ${node} misbehaves`,
      text: "Without a tick, it follows the protocol.",
      fields: [{ name: "ways", label: `Node ${node}…`, kind: "ticks", value: conduct.join(), options }],
      buttons: [{ label: "Apply", press }],
    },
  };
}

/** @param {NodeSummary} node @param {Context} context @returns {Verb[]} */
function ownNodeVerbs(node, { moment, view }) {
  if (view.play?.nodeVerbs) return view.play.nodeVerbs(node, moment);
  return view.actions.flatMap(({ id, label, when, action }) => {
    const intent = when(node) && action(node);
    return intent ? [{ id, label, intent }] : [];
  });
}

/**
 * The entries that move a node or a client to each other site.
 * @param {Peer} peer
 * @param {Moment} moment
 */
const moveVerbs = (peer, moment) =>
  moment.sites
    .filter((site) => site !== siteOf(moment, peer))
    .flatMap(({ name }, _, { length }) =>
      verb(true, `move ${name}`, `Move to ${name}`, moveTo(peer, name), { isRare: length > 2 }),
    );

/**
 * What the user can do to a whole site.
 * @param {Moment["sites"][number]} site
 * @param {Pick<Context, "moment" | "view">} context
 * @returns {import("./types").Menu}
 */
export function siteMenu(site, { moment, view }) {
  // Without cards, the user gives requests to the nodes themselves, and no wall stands in the way of that.
  const isAtNodes = !cardOf(view, moment.options) && moment.clientStates().some(({ is_own }) => is_own);
  const clients = isAtNodes ? [] : moment.clientStates();
  /** @type {(deed: import("../catalog/sites.js").Deed, label: string, more?: Partial<Verb>) => Verb[]} */
  const entry = (deed, label, more) => {
    const gesture = siteGesture(deed, site, moment, clients);
    return verb(gesture.length > 0, deed, label, gesture, more);
  };
  const hasClients = clients.some(({ id }) => site.clients.includes(id));
  const verbs = [
    ...entry("crash", "Crash the site", DANGER),
    ...entry("restart", "Restart the site"),
    ...entry("cut", hasClients ? "Cut it off, with its clients" : "Cut it off"),
    ...linkVerbs({ moment }).filter(({ id }) => id === "heal"),
  ];
  return { title: `Site ${site.name}`, text: capital(siteWords(moment, site)), verbs };
}

/** What the user can do to a node, the usual first. @param {number} id @param {Context} context */
export function nodeVerbs(id, context) {
  const { moment, info } = context;
  const node = moment.nodes[id];
  const isDown = node.status === "crashed";
  const hasTimer = moment.detail(id).timers.length > 0;
  const role = info.learners && node.status === "up" && node.role;
  const ways = info.conducts.length > 0 && conductDialog(node, context);
  const grave = { ...DANGER, ...RARE };
  const common = [
    ...nodeFaults(node, moment).filter((each) => each.id !== "timeout" || hasTimer),
    ...moveVerbs({ node: id }, moment),
    ...verb(true, "waiting", "What are you waiting for?", { show: "waiting", id }),
    ...verb(moment.nodes.length > 1, "links", "Cut its links…", { show: "links", id }, RARE),
    ...(ways ? verb(true, "ways", "Choose how it misbehaves…", ways, RARE) : []),
    ...verb(
      !isDown,
      "skew",
      `Set its clock ${SKEW_MS} ms ahead`,
      { do: "skew", node: id, ahead_ms: SKEW_MS },
      RARE,
    ),
    ...verb(role === "leader", "learner", "Add a learner", { do: "join", learner: true }, RARE),
    ...verb(role === "learner", "promote", "Give it a vote", { do: "request", op: { add: id } }),
    ...verb(info.membership, "leave", "Ask it to leave", { do: "leave", node: id }, RARE),
    ...verb(info.membership && isDown, "remove", "Remove it permanently", { do: "remove", node: id }, grave),
    ...verb(
      true,
      "disk_loss",
      isDown ? "Lose its disk" : "Crash and lose its disk",
      { do: "disk_loss", node: id },
      grave,
    ),
  ];
  return merged(common, ownNodeVerbs(node, context));
}

/** @param {number} client @param {Moment} moment */
function clockVerbs(client, { scenario, now }) {
  const { pace } = clientClock(scenario.script ?? [], client, now);
  const drifting = (/** @type {number} */ drift_ppm) =>
    /** @type {const} */ ({ do: "skew_client", client, drift_ppm });
  const ahead = { ...drifting(Math.round((pace - 1) * 1_000_000)), ahead_ms: SKEW_MS };
  return [
    ...verb(pace >= 1, "slower", "Run its clock 50% slower", drifting(-DRIFT_PPM), RARE),
    ...verb(pace <= 1, "faster", "Run its clock 50% faster", drifting(DRIFT_PPM), RARE),
    ...verb(pace !== 1, "normal", "Run its clock at normal speed", drifting(0), RARE),
    ...verb(true, "skew", `Set its clock ${SKEW_MS} ms ahead`, ahead, RARE),
  ];
}

/** A dialog with every kind of request. @param {number} client @param {Context} context @returns {Intent} */
function requestDialog(client, { moment, view }) {
  const nodes = moment.nodes.map(({ id }) => ({ value: String(id), label: `node ${id}` }));
  const options = [{ value: "", label: "any node" }, ...nodes];
  const { fields, buttons } = requestForm(view, moment.options, (op, { asks }) => ({
    do: "request",
    client,
    node: asks ? Number(asks) : undefined,
    op,
  }));
  return {
    dialog: {
      title: client === moment.you ? "Your request" : `A request of client ${client}`,
      fields: [...fields, { name: "asks", label: "Whom to ask", kind: "choice", value: "", options }],
      buttons,
    },
  };
}

/** What the user can do to a client, the usual first. @param {number} client @param {Context} context */
export function clientVerbs(client, context) {
  const { moment, view } = context;
  const isPaused = moment.pausedClients.has(client);
  const cut = moment.clientCuts.get(client) ?? [];
  const nodes = moment.nodes.map(({ id }) => id);
  const common = [
    ...fault(!isPaused, "pause", { do: "pause_client", client }),
    ...fault(isPaused, "resume", { do: "resume_client", client }),
    ...fault(cut.length > 0, "reconnect", { do: "mend_client", client }),
    ...fault(cut.length < nodes.length, "isolate", { do: "cut_client", client, nodes }),
    ...(view.requests && !isPaused
      ? verb(true, "request", "Another request…", requestDialog(client, context))
      : []),
    ...moveVerbs({ client }, moment),
    ...verb(true, "links", "Cut its links…", { show: "client links", id: client }, RARE),
    ...clockVerbs(client, moment),
  ];
  return merged(common, view.play?.clientVerbs?.(client, moment) ?? []);
}

/** What the user can do to a message that has not arrived yet. @param {MessageDetail} message */
export function messageVerbs({ id: message, fate }) {
  if (fate !== "flying" && fate !== "waiting") return [];
  const isFlying = fate === "flying";
  return [
    ...fault(true, "deliver", { do: "deliver", message }),
    ...fault(isFlying, "hold", holdMessage(message)),
    ...fault(true, "drop", { do: "drop", message }),
    ...fault(true, "duplicate", { do: "duplicate", message }),
    ...verb(isFlying, "delay", `Delay by ${DELAY_MS} ms`, { do: "delay", message, by_ms: DELAY_MS }),
  ];
}

/** Whether every message waits until the user delivers it. @param {Scenario} scenario @param {number} now */
export function holdsAll({ script = [], network }, now) {
  const last = script.findLast((entry) => entry.do === "manual" && entry.at_ms <= now);
  return last?.do === "manual" ? last.on : network?.manual === true;
}

/**
 * The entry that slows a link between two nodes in both directions, or gives it the network's latency again.
 * @param {Moment} moment
 * @param {number} from
 * @param {number} to
 */
export function slowVerb(moment, from, to) {
  const isSlow = slowLinks(moment).some((link) =>
    [from, to].every((id) => id === link.from || id === link.to),
  );
  const latency_ms = moment.scenario.network?.latency_ms?.map((ms) => ms + (isSlow ? 0 : SLOW_MS));
  const intent = /** @type {Action[]} */ ([
    { do: "link", from, to, latency_ms },
    { do: "link", from: to, to: from, latency_ms },
  ]);
  const label = isSlow ? "Make it normal again" : `Slow it by ${SLOW_MS} ms`;
  return { id: isSlow ? "normal" : "slow", label, intent };
}

/** What the user can do to a link that works. @param {Peer} from @param {number} to a node */
export function cutVerbs({ node: from, client = -1 }, to) {
  if (from === undefined)
    return verb(true, "cut", "Cut this link", { do: "cut_client", client, nodes: [to] });
  const oneWay = (/** @type {number} */ from, /** @type {number} */ to) =>
    verb(true, `cut ${from}`, `Cut it only from node ${from} to node ${to}`, {
      do: "cut",
      from,
      to,
      one_way: true,
    });
  return [
    ...verb(true, "cut", "Cut this link", { do: "cut", from, to }),
    ...oneWay(from, to),
    ...oneWay(to, from),
  ];
}

/** What the user can do to the whole network. @param {Pick<Context, "moment">} context */
export function linkVerbs({ moment: { cuts, clientCuts, scenario, now } }) {
  const on = !holdsAll(scenario, now);
  return [
    ...verb(cuts.length + clientCuts.size > 0, "heal", "Heal all links", { do: "heal" }),
    ...verb(true, "manual", "Hold all messages", { do: "manual", on }, { checked: !on }),
  ];
}
