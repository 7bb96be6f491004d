// The menus of a picture's nodes, clients and messages. The playground, scenes, chapters and puzzles all open these.

import { capital, nodesListed, peerName, span } from "../../lib/format.js";
import { openMenu } from "../../lib/menu.js";
import { clientClock } from "../clients.js";
import { cutVerbs, slowVerb } from "../controls/verbs.js";
import { plainLabel } from "../picture/chosen-messages.js";

/** @typedef {import("../controls/types").Verb} Verb */
/** @typedef {Point & { beside?: DOMRect, title: string, text?: string, isAnswer?: boolean }} Head where a menu opens, and what stands above its entries */

/**
 * @template {Omit<Verb, "id" | "intent">} Entry
 * @param {Entry[]} verbs
 * @param {(verb: Entry) => unknown} choose
 * @returns {import("../../lib/menu.js").MenuItem[]}
 */
export const itemsOf = (verbs, choose) =>
  verbs.map((verb) => {
    const { label, danger, isRare, checked } = verb;
    return { label, danger, isRare, checked, run: () => void choose(verb) };
  });

/**
 * A menu without entries gets one that closes it, so that it can take the focus.
 * @param {Head} head
 * @param {import("../../lib/menu.js").MenuItem[]} [items]
 */
export function showMenu(head, items = []) {
  openMenu({ ...head, items: items.length > 0 ? items : [{ label: "Close", run: () => {} }] });
}

/** @param {import("./stage.js").Stage} stage @param {number} id @param {"node" | "client"} [kind] @returns {Omit<Head, "title">} */
export function cornerOf({ targets, host }, id, kind = "node") {
  const box = targets.rectOf(id, kind);
  if (box) return { x: box.right, y: box.top, beside: box };
  const { left, width, top } = host.getBoundingClientRect();
  return { x: left + width / 2, y: top + 20 };
}

/** @param {{ player: Player, view: View, stage: import("./stage.js").Stage }} shown @param {number} id @returns {Head} */
export function nodeHead({ player, view, stage }, id) {
  const { state } = view.node(player.frame().node(id), player.simulation.node(id));
  return { ...cornerOf(stage, id), title: `Node ${id}`, text: state };
}

/**
 * Answers a click in a node's row: it names the cell, and gives its full words. Whoever clicks there asks about the cell, so the
 * node's faults are one click further. The head of the row stands for the node.
 * @param {import("./stage.js").Stage} stage
 * @param {number} id of the node
 * @param {Point} point in the drawing
 */
export function showCell({ drawing, callbacks, host, scale }, id, point) {
  const openNode = () => callbacks.openNode(id);
  const cell = drawing?.cellAt(id, point.x);
  if (!cell || callbacks.hasMenus === false) return openNode();
  const { box, text } = cell;
  const { left, top } = host.getBoundingClientRect();
  const beside = new DOMRect(
    left + box.x * scale,
    top + box.y * scale,
    box.width * scale,
    box.height * scale,
  );
  const title = [`Node ${id}`, cell.title].filter(Boolean).join(": ");
  showMenu({ x: beside.right, y: beside.top, beside, title, text }, [
    { label: `Open the menu of node ${id}`, run: openNode },
  ]);
}

/** Offers to cut a link, or to slow it. @param {import("./stage.js").Stage} stage @param {Drawing["links"][number]} link @param {Point} at */
export function showLink({ callbacks, moment }, { from, to }, at) {
  const slow = moment && from.node !== undefined ? [slowVerb(moment, from.node, to)] : [];
  const items = itemsOf([...cutVerbs(from, to), ...slow], ({ intent }) =>
    callbacks.act?.(.../** @type {[Action]} */ ([intent].flat())),
  );
  const times = moment?.latency(from.node ?? -1 - Number(from.client), to) ?? [];
  const text = times.length > 0 ? `A message to node ${to} takes ${span(times)}.` : "";
  showMenu({ ...at, title: `Link between ${peerName(from)} and node ${to}`, text }, items);
}

/** Names a message as its label in the picture does. @param {MessageDetail} message @param {StageView} view @param {Moment} moment */
export function messageHead(message, view, moment) {
  const { text, cargo = [] } = view.label?.(message, moment) ?? plainLabel(message, view);
  const ends = `${message.kind} from ${peerName(message.from)} to ${peerName(message.to)}.`;
  return {
    title: [text, ...cargo.map((cell) => `[${cell.text}]`)].join(" "),
    text: message.fate === "waiting" ? `${ends} You hold it.` : ends,
  };
}

/**
 * The entry for a message that has arrived or is lost. It leads back to where the user can still act on the message.
 * @param {{ seekEvent: (id: number) => void }} session
 * @param {MessageDetail} message
 * @param {() => void} show shows the message again
 * @returns {import("../../lib/menu.js").MenuItem[]}
 */
export function backToSending(session, { fate, sent_by, sent_ms, due_ms }, show) {
  // A message that ends at the time of its sending was never in flight.
  if (fate === "flying" || fate === "waiting" || due_ms === sent_ms) return [];
  const run = () => {
    session.seekEvent(sent_by);
    show();
  };
  return [{ label: "Go back to its sending", run }];
}

/** Names a client as its card does. @param {number} client @param {Moment} moment @param {import("./stage.js").Stage} stage */
export function clientHead(client, { scenario, now, pausedClients, clientCuts, you }, { drawing }) {
  const { pace } = clientClock(scenario.script ?? [], client, now);
  const cut = clientCuts.get(client);
  const facts = [
    pausedClients.has(client) && "paused",
    cut && `cut off from ${nodesListed(cut)}`,
    pace !== 1 && `its clock is ${pace > 1 ? "fast" : "slow"}`,
  ];
  const title = drawing?.hasCards && client === you ? `You (client ${client})` : `Client ${client}`;
  return { title, text: capital(facts.filter(Boolean).join("; ")) };
}
