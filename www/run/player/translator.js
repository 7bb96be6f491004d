// Finds the actions that mean in a new run what an action meant in the old one. Both runs stand just before the action.

import { isConnection } from "../clients.js";
import { groupsOf } from "../groups.js";
import { Frame } from "../frame.js";
import { siteDeedOf, siteGesture } from "../catalog/sites.js";

/** @import { Meaning, Translation } from "./types" */

/** The fields of an action, and those of an operation, that name a node. */
const NODE_FIELDS = ["node", "from", "to"];
const NODE_OPS = ["add", "transfer", "join", "leave", "remove"];
/** A way to misbehave that names a node of the liar's audience. */
const AUDIENCE = /(?<=^to_node_)\d+$/;

/** @param {number} length */
const upTo = (length) => [...Array(length).keys()];

export class Translator {
  /** The new number of each old message that an entry has named. @type {Map<number, number>} */
  known = new Map();

  nodesOf = (/** @type {Simulation} */ run) => upTo(this.frameOf(run).nodes);

  /** @param {ProtocolInfo} info @param {Simulation} old @param {Simulation} sim @param {Meaning} [meaning] */
  constructor(info, old, sim, meaning = {}) {
    this.info = info;
    this.old = old;
    this.sim = sim;
    this.meaning = meaning;
    const [was, is] = [old, sim].map((run) => {
      const { nodes = 0, options = {} } = /** @type {Scenario} */ (run.scenario());
      return { nodes, peers: nodes - (meaning.lastNodes?.(options) ?? 0) };
    });
    /** The new number of a node, or -1 if it is gone. A node that has joined comes after the first nodes again. */
    this.nodeOf = (/** @type {number} */ id) => {
      if (id >= was.nodes) return id - was.nodes + is.nodes;
      const [moved, end] = id < was.peers ? [id, is.peers] : [id - was.peers + is.peers, is.nodes];
      return moved < end ? moved : -1;
    };
    /** The ordinary nodes that both runs begin with, and the nodes that only the new run has. */
    this.kept = upTo(Math.min(was.peers, is.peers));
    this.added = upTo(is.nodes).filter((id) => !upTo(was.nodes).map(this.nodeOf).includes(id));
  }

  /** @param {Simulation} run */
  frameOf(run) {
    return new Frame(this.info.glance, this.info.roles).read(run.frame());
  }

  /** Counts what the new run still lacks: responses, and what the nodes had received. */
  lag() {
    const { old, sim } = this;
    const { received = () => 0 } = this.meaning;
    const [clients, nodes] = [old.clients(), this.frameOf(sim).everyNode()];
    let count = sim
      .clients()
      .filter((it) => it.waiting && !it.is_automatic && !clients[it.id]?.waiting).length;
    for (const was of this.frameOf(old).everyNode()) {
      const node = nodes[this.nodeOf(was.id)];
      if (node) count += Math.max(0, received(was) - received(node));
    }
    return count;
  }

  /** Returns the action with the new numbers of its nodes, or null if one of them is gone. @param {Action} action @returns {Action | null} */
  renumbered(action) {
    const { op } = Object(action);
    /** @param {Record<string, any>} record @param {string[]} names */
    const changes = (record, names) =>
      names.flatMap((name) =>
        typeof record?.[name] === "number" ? [[name, this.nodeOf(record[name])]] : [],
      );
    const [own, ofOp] = [changes(action, NODE_FIELDS), changes(op, NODE_OPS)];
    if ([...own, ...ofOp].some(([, id]) => id === -1)) return null;
    const newOp = ofOp.length > 0 && { op: { ...op, ...Object.fromEntries(ofOp) } };
    return { ...action, ...Object.fromEntries(own), ...newOp };
  }

  /** @param {Action} was @param {Action[]} gesture to which it belongs @returns {Translation} */
  translate(was, gesture) {
    const whole = siteDeedOf(gesture);
    if (whole) return was === gesture[0] ? this.atSite(whole, gesture) : [];
    const action = this.renumbered(was);
    if (!action && was.do === "request" && was.node != null && !("isLocal" in was))
      return [null, ...this.translate({ ...was, node: undefined }, gesture)];
    // A link that is gone needs no repair.
    if (!action) return was.do === "mend" ? [] : [null];
    const moved = (/** @type {number[]} */ ids) => ids.map(this.nodeOf).filter((id) => id >= 0);
    if (action.do === "partition") return this.partition(action.groups.map(moved));
    if (action.do === "mend") return [action, ...this.reunion(action)];
    if (action.do === "cut_client" && !isConnection(action))
      return this.clientCut(action.client, moved(action.nodes));
    if (action.do === "conduct") {
      const audience = action.ways.flatMap((way) => AUDIENCE.exec(way)?.map(Number) ?? []);
      if (audience.length > 0 && moved(audience).length === 0) return [null];
    }
    if ("message" in action && action.message != null) return this.sameMessage(action, action.message);
    return this.meaning.translate?.(action, { ...this, was, gesture }) ?? [action];
  }

  /**
   * Does the same to the site of that name, whichever nodes and clients it has in the new run.
   * @param {NonNullable<ReturnType<typeof siteDeedOf>>} whole
   * @param {Action[]} gesture
   * @returns {Translation}
   */
  atSite({ deed, site: name }, gesture) {
    const { sim } = this;
    const site = sim.sites().find((each) => each.name === name);
    const frame = this.frameOf(sim);
    const clients = gesture.some((action) => "client" in action) ? sim.clients() : [];
    return site
      ? siteGesture(deed, site, { nodes: frame.everyNode(), cuts: frame.everyCut() }, clients)
      : [null];
  }

  /** Added nodes stand with the largest group. If the partition only adds walls, they stay on their side. @param {number[][]} listed @returns {Translation} */
  partition(listed) {
    const { added, kept } = this;
    const frame = this.frameOf(this.sim);
    const cuts = frame.everyCut();
    const groups = listed.filter(({ length }) => length > 0);
    const named = groups.flat();
    // Nodes that no group lists form one more.
    const isWhole = kept.every((id) => named.includes(id));
    if (isWhole && added.length > 0) {
      const onlyAdds = !cuts.some((cut) => groups.some((group) => cut.every((id) => group.includes(id))));
      const mates = onlyAdds ? this.matesOf(added[0]) : kept;
      const size = (/** @type {number[]} */ group) => group.filter((id) => mates.includes(id)).length;
      groups.reduce((most, group) => (size(group) < size(most) ? most : group)).push(...added);
    }
    if (groups.length + Number(groups.flat().length < frame.nodes) > 1) return [{ do: "partition", groups }];
    return [null, ...cuts.flatMap(([from, to]) => (from < to ? [mend(from, to)] : []))];
  }

  /** A node that comes back to the group of the added nodes reaches those too. @param {Extract<Action, { do: "mend" }>} action */
  reunion({ from, to, one_way }) {
    const frame = this.frameOf(this.sim);
    const left = frame
      .everyCut()
      .filter(([a, b]) => !(a === from && b === to) && (one_way || a !== to || b !== from));
    const cuts = left.flatMap(
      ([a, b]) =>
        /** @type {[number, number][]} */ ([
          [a, b],
          [b, a],
        ]),
    );
    const groups = groupsOf({ nodes: frame.everyNode(), cuts });
    const group = groups.find((each) => each.includes(from) && each.includes(to)) ?? [];
    const isHome = this.added.length > 0 && this.matesOf(this.added[0]).some((id) => group.includes(id));
    return left.flatMap(([a, b]) =>
      isHome && group.includes(a) && this.added.includes(b) ? [mend(a, b)] : [],
    );
  }

  /** A client that is cut off from all mates of an added node is cut off from that too. @param {number} client @param {number[]} nodes @returns {Translation} */
  clientCut(client, nodes) {
    const cut = [...nodes, ...(this.sim.clients()[client]?.cut_from ?? [])];
    const more = this.added.filter((id) => this.matesOf(id).every((mate) => cut.includes(mate)));
    return [nodes.length > 0 ? { do: "cut_client", client, nodes: [...nodes, ...more] } : null];
  }

  /** The kept nodes that an added node reaches, or all of them if it reaches none. @param {number} id */
  matesOf(id) {
    const cuts = this.frameOf(this.sim).everyCut();
    const mates = this.kept.filter((mate) => !cuts.some(([from, to]) => from === id && to === mate));
    return mates.length > 0 ? mates : this.kept;
  }

  /** Finds a message of the same kind, between the same ends, and if possible with the same content. @param {Action} action @param {number} message @returns {Translation} */
  sameMessage(action, message) {
    const { old, sim, known } = this;
    const wanted = old.message(message);
    if (!wanted) return [null];
    const sort = (
      /** @type {MessageDetail} */ { kind, from, to },
      nodeOf = (/** @type {number} */ id) => id,
    ) =>
      JSON.stringify([kind, ...[from, to].map(({ node, client }) => [node != null && nodeOf(node), client])]);
    const isSame = (/** @type {MessageDetail} */ { id, text }) =>
      id === known.get(message) || text === wanted.text;
    const distance = (/** @type {MessageDetail} */ { id, sent_ms }) =>
      id === known.get(message) ? -1 : Math.abs(sim.now_ms - sent_ms - (old.now_ms - wanted.sent_ms));
    const alike = this.frameOf(sim)
      .everyFlight()
      .map(({ id }) => sim.message(id))
      .filter((each) => sort(each) === sort(wanted, this.nodeOf))
      .sort((a, b) => distance(a) - distance(b) || Math.abs(a.id - message) - Math.abs(b.id - message));
    const same = alike.find(isSame);
    const actions = (same ? [same] : alike.slice(0, 1)).map(({ id }) => ({ ...action, message: id }));
    return same ? actions : [null, ...actions];
  }

  /** Notes that an action has become another. @param {Action} was @param {Action} action */
  remember(was, action) {
    if ("message" in was && "message" in action) this.known.set(Number(was.message), Number(action.message));
  }
}

/** @param {number} from @param {number} to @returns {Action} */
const mend = (from, to) => ({ do: "mend", from, to });
