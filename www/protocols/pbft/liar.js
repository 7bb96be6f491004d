// Makes a liar: the lies that the menu offers, and the dialog that chooses who hears them.

import { clusterOf } from "./cluster.js";
import { DETAILED_MAX } from "./record.js";

/** @import { Dialog, Field, Verb } from "../../run/controls/types" */

/**
 * @typedef {object} Offer
 * @property {string} way its name in a script
 * @property {string} label
 * @property {string} primary what the node then does as the primary
 * @property {string} [backup] and as a backup, if that differs
 * @property {string} [audience] the question that chooses the nodes that it lies to
 */

/** @type {Offer[]} */
const OFFERS = [
  {
    way: "equivocate",
    label: "Tell two stories",
    primary: "It gives a request one number for some backups, and another number for the rest.",
    backup: "It votes for the true request to some replicas, and for another one to the rest.",
    audience: "Who hears the false story",
  },
  {
    way: "forge",
    label: "Forge signatures",
    primary: "It replaces a client’s request with one of its own.",
    backup: "It sends votes whose signatures are invalid.",
    audience: "Who gets the forgeries",
  },
  {
    way: "silent",
    label: "Stay silent",
    primary: "It receives messages, but sends none.",
    audience: "Who hears nothing from it",
  },
  {
    way: "wrong_reply",
    label: "Give clients false results",
    primary: "It answers at once, with a result that it makes up.",
  },
  {
    way: "lie_view_change",
    label: "Hide what it has prepared",
    primary: "In a view change, it claims that no request was prepared.",
  },
];

/** The names by which a script chooses a liar's audience. @param {number[] | null} nodes */
const audienceNames = (nodes) => (nodes ?? []).map((id) => `to_node_${id}`);

/** The nodes that hear a false story unless the user chooses others: those of another liar, or the last honest ones. @param {Moment} moment @param {number} liar */
function usualAudience(moment, liar) {
  const { nodes: facts, replicas } = clusterOf(moment);
  const honest = moment.nodes
    .filter(({ id, conduct }) => id !== liar && conduct.length === 0)
    .map(({ id }) => id);
  const ally = moment.nodes.find(({ id, conduct }) => id !== liar && conduct.includes("equivocate"));
  const shared = ally && facts[ally.id].audience?.filter((id) => id !== liar);
  if (shared?.length) return shared;
  const others = honest.length > 0 ? honest : moment.nodes.flatMap(({ id }) => (id === liar ? [] : id));
  return others.slice(-Math.floor(replicas / 2));
}

/** The actions that make a node lie. Liars that tell two stories work together. @param {Moment} moment @param {number} liar @param {string} way @param {number[] | null} audience @returns {Action[]} */
function actionsOf(moment, liar, way, audience) {
  const tellers = moment.nodes.filter(
    ({ id, conduct, status }) => id !== liar && status === "up" && conduct.includes("equivocate"),
  );
  const allies = way === "equivocate" ? tellers : [];
  const ways = [way, ...(allies.length > 0 ? ["collude"] : []), ...audienceNames(audience)];
  const newcomers = allies.filter(({ conduct }) => !conduct.includes("collude"));
  return [
    { do: "conduct", node: liar, ways },
    ...newcomers.map(({ id, conduct }) => {
      const own = [...conduct, "collude", ...audienceNames(clusterOf(moment).nodes[id].audience)];
      return /** @type {Action} */ ({ do: "conduct", node: id, ways: own });
    }),
  ];
}

/** @param {NodeSummary} node @param {Moment} moment @returns {Dialog} */
function liarDialog({ id, role, conduct }, moment) {
  const others = moment.nodes.flatMap((node) => (node.id === id ? [] : node.id));
  const chooses = others.length > 0 && moment.nodes.length <= DETAILED_MAX;
  const current = OFFERS.find(({ way }) => conduct.includes(way))?.way;
  /** @param {Offer} offer @returns {Field} */
  const audienceField = ({ way, audience = "" }) => {
    const usual = way === "equivocate" ? usualAudience(moment, id) : others;
    return {
      name: way,
      label: audience,
      kind: "ticks",
      value: ((way === current && clusterOf(moment).nodes[id].audience) || usual).join(),
      options: others.map((other) => ({ value: String(other), label: `Node ${other}` })),
      when: ({ lie }) => lie === way,
    };
  };
  const options = OFFERS.map(({ way, label, primary, backup = primary }) => ({
    value: way,
    label,
    help: role === "primary" ? primary : backup,
  }));
  const asked = OFFERS.filter(({ audience }) => audience && chooses);
  return {
    title: `Make node ${id} lie`,
    fields: [
      { name: "lie", label: "Its lie", kind: "pick", value: current ?? OFFERS[0].way, options },
      ...asked.map(audienceField),
    ],
    buttons: [
      {
        label: "Make it lie",
        press({ lie, ...values }) {
          if (!asked.some(({ way }) => way === lie)) return actionsOf(moment, id, lie, null);
          if (!values[lie]) return { refuse: "Choose at least one node.", field: lie };
          const audience = values[lie].split(",").map(Number);
          const isAll = audience.length === others.length && lie !== "equivocate";
          return actionsOf(moment, id, lie, isAll ? null : audience);
        },
      },
    ],
  };
}

/**
 * The first primary tells two stories of the user's write.
 * @param {Moment} moment
 * @returns {{ label: string, intent: Action[] }}
 */
export const lyingPrimary = (moment) => ({
  label: "Let the primary lie",
  intent: [
    ...actionsOf(moment, 0, "equivocate", usualAudience(moment, 0)),
    { do: "request", client: moment.you, node: 0, op: { put: ["x", 42] } },
  ],
});

/** @param {NodeSummary} node @param {Moment} moment @returns {Verb[]} */
export function liarVerbs(node, moment) {
  if (node.status !== "up") return [];
  const lies = node.conduct.length > 0;
  const dialog = liarDialog(node, moment);
  /** @type {Verb} */
  const lie = {
    id: "conduct",
    label: lies ? "Change its lie…" : "Make it lie…",
    danger: true,
    intent: { dialog },
  };
  if (!lies) return [lie];
  return [
    lie,
    { id: "behave", label: "Make it honest again", intent: { do: "conduct", node: node.id, ways: [] } },
  ];
}
