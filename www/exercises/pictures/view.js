// The view of nodes with code of their own. The code of an exercise gets its protocol's picture, beside the default cards.
// The names of the starter's functions select the picture, so links have it too. It reads the starter's variables, or a class's fields.
// If those have another shape, the picture "Variables" takes its place.

import { capital } from "../../lib/format.js";
import { isRecord } from "../../lib/unchecked.js";
import { CLASSES, classIn, isSuppliedNotice } from "../code/classes.js";
import { programsOf } from "../code/options.js";
import { messageLabel } from "../../protocols/default/contents.js";
import { defaultView } from "../../protocols/default/view.js";
import { clocks } from "../clocks/picture.js";
import { locks } from "../locks/picture.js";
import { paxos } from "../paxos/picture.js";
import { pbft } from "../pbft/picture.js";
import { raft } from "../raft/picture.js";
import { text } from "../text/picture.js";
import { valueText } from "./values.js";
import { variablesPicture } from "./variables.js";

/** @typedef {import("./types").ExercisePicture} ExercisePicture */
/** @typedef {import("./types").Json} Json */

/** The lock manager's code includes Raft's, so it comes first. @type {Record<string, ExercisePicture>} */
const EXERCISES = { locks, pbft, paxos, raft, clocks, text };
/** A larger cluster gets the default cards. */
const NODES_MAX = 9;

/** @type {{ code?: string, picture?: ExercisePicture, asHandlers?: (fields: Json) => Json }} */
let last = {};

/** The picture of the exercise that a run's code belongs to, if any, and what converts the fields of its class. @param {ProtocolOptions} options */
function exerciseOf(options) {
  const [{ code = "" }] = programsOf({ options });
  if (code === last.code) return last;
  const driver = CLASSES[classIn(code) ?? ""];
  const fits = (/** @type {ExercisePicture} */ { names }) => names.every((name) => name.test(code));
  return (last = {
    code,
    picture: EXERCISES[driver] ?? Object.values(EXERCISES).find(fits),
    asHandlers: EXERCISES[driver]?.asHandlers,
  });
}

/** @param {ProtocolInfo} info @returns {OwnView} */
export function exercisesView(info) {
  const view = defaultView(info);
  const cluster = variablesPicture(mainVariables);
  /** @param {MessageDetail} message @param {Moment} moment */
  const label = (message, moment) =>
    ownLabel(message, moment) ?? inSendersColour(messageLabel(message, info), message, moment);
  /** @param {ExercisePicture} picture @returns {Picture} */
  const offered = (picture) => ({
    title: picture.title,
    when: (options) => exerciseOf(options).picture === picture,
    draw(drawing, moment) {
      const states = statesOf(picture, moment);
      if (!states) return cluster.draw(drawing, moment);
      picture.draw(drawing, {
        moment,
        states,
        testNodes: testNodesOf(moment),
        label: (message) => label(message, moment),
      });
    },
  });
  const pictures = Object.entries(EXERCISES).map(([name, picture]) => [name, offered(picture)]);
  /** @type {OwnView["headline"]} */
  const headline = (state, details) =>
    view.headline({ ...state, recent: state.recent.filter((event) => !isSuppliedNotice(event)) }, details);
  const own = { headline, label, turnReader, pictures: { ...Object.fromEntries(pictures), cluster } };
  return { ...view, ...own };
}

/** The nodes with code of the exercise, and those that the driver of a class has turned into liars. @param {Moment} moment */
function testNodesOf({ scenario, nodes, detail }) {
  const parts = programsOf(scenario).map(({ node }) => node);
  return nodes.flatMap(({ id }) => (parts.includes(id) || detail(id).view?.role === "liar" ? id : []));
}

/** Reads the learner's nodes. Returns null if the variables of a running node have another shape. @param {ExercisePicture} picture @param {Moment} moment */
function statesOf({ read }, moment) {
  const { nodes } = moment;
  if (nodes.length > NODES_MAX) return null;
  const testNodes = testNodesOf(moment);
  const { asHandlers } = exerciseOf(moment.options);
  const states = new Map();
  for (const { id, status } of nodes.filter((node) => !testNodes.includes(node.id))) {
    const { memory, saved } = moment.detail(id).view ?? {};
    const variables = status === "crashed" ? saved : memory;
    if (!isRecord(variables) || Object.keys(variables).length === 0) continue;
    const state = read(asHandlers ? asHandlers(variables) : variables, nodes.length);
    if (state) states.set(id, state);
    else if (status !== "crashed") return null;
  }
  return states;
}

/** @param {MessageDetail} message @param {Moment} moment @returns {MessageLabel | undefined} */
function ownLabel(message, moment) {
  const { picture } = exerciseOf(moment.options);
  const { from, to } = message;
  /** @type {Json} */
  const body = message.body;
  if (!picture) return undefined;
  if (from.node != null && to.node != null)
    return isRecord(body) ? picture.label(body, message, moment) : undefined;
  // A client only drives a test node.
  const routine = testNodesOf(moment).includes(from.node ?? to.node ?? -1) || body?.ask !== undefined;
  const request = (isRecord(body) && picture.request?.(body)) || capital(message.request?.words ?? "");
  return { text: from.node == null ? request : `Answer: ${valueText(body)}`, colour: "soft", routine };
}

/** Where a colour stands for a node, it must not also stand for a kind of message. @param {MessageLabel} label @param {MessageDetail} message @param {Moment} moment */
function inSendersColour(label, { from }, moment) {
  const colour =
    from.node == null ? undefined : exerciseOf(moment.options).picture?.colourOfNode?.(from.node);
  return colour ? { ...label, colour, cargo: label.cargo?.map((cell) => ({ ...cell, colour })) } : label;
}

/** The variables that the protocol's picture reads. @param {Json} variables @param {Moment} moment */
function mainVariables(variables, { options, nodes }) {
  const { picture, asHandlers } = exerciseOf(options);
  /** @type {string[]} */
  const names = [];
  const watched = new Proxy(variables, {
    get(target, name) {
      names.push(String(name));
      return target[name];
    },
  });
  picture?.read(asHandlers ? asHandlers(watched) : watched, nodes.length);
  return names;
}

/** @type {import("./types").TurnReader} */
function turnReader(scenario) {
  const { picture, asHandlers } = exerciseOf(scenario.options ?? {});
  const turnOf = picture?.turnOf;
  if (!picture || !turnOf) return undefined;
  const testNodes = programsOf(scenario).map(({ node }) => node);
  const states = new Map();
  return ({ id, view }, hasStarted) => {
    const { memory } = Object(view);
    const isOwn = isRecord(memory) && !testNodes.includes(id);
    const state = isOwn && picture.read(asHandlers ? asHandlers(memory) : memory, Number(scenario.nodes));
    const before = states.get(id);
    states.set(id, state);
    return before && state && !hasStarted ? turnOf(before, state) : undefined;
  };
}
