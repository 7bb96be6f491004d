// The picture "Variables": a row for each node, with the variables that its latest step has changed, and those that matter most.

import { isRecord } from "../../lib/unchecked.js";
import { programsOf } from "../code/options.js";
import { briefWords } from "../../protocols/default/contents.js";
import { clusterPicture } from "../../protocols/default/picture.js";
import { isConstant } from "./constants.js";

/** @typedef {import("./types").Json} Json */

/** The ring shows the role, and the editor the lines. */
const SHOWN_ELSEWHERE = ["role", "lines that ran"];
/** The variables of so many nodes are compared, to find those that differ. */
const COMPARED = 7;
/** Clock readings and random timeouts change all the time, and seldom explain anything. */
const ABOUT_TIME = /time|deadline|heartbeat|since|_at$|_ms$/i;

/**
 * @param {(variables: Json, moment: Moment) => string[]} mainOf names the variables that the protocol is about
 * @returns {Picture}
 */
export function variablesPicture(mainOf) {
  const { draw } = clusterPicture(
    (moment, id, count) => rowsOf(moment, id, count, mainOf),
    (role) => (role === "node" ? "" : role),
  );
  return { title: "Variables", draw };
}

/** A crashed node has only what it has saved. A saved value of another shape counts as a variable. @param {Moment} moment @param {number} id @returns {Record<string, Json>} */
function variablesOf(moment, id) {
  const { status, view } = moment.detail(id);
  const { memory, saved = null } = view ?? {};
  const variables = status === "crashed" ? saved : memory;
  const own = isRecord(variables) ? variables : {};
  const isAmongThem = saved === null || (isRecord(saved) && Object.keys(saved).some((name) => name in own));
  return isAmongThem ? own : { ...own, saved: own.saved ?? saved };
}

/** @param {Json} value */
const wordsOf = (value) =>
  typeof value === "number" && !Number.isInteger(value)
    ? String(Number(value.toPrecision(4)))
    : briefWords(value);

/**
 * @param {Moment} moment @param {number} id @param {number} count
 * @param {Parameters<typeof variablesPicture>[0]} mainOf
 * @returns {import("../../protocols/default/picture.js").Row[]}
 */
function rowsOf(moment, id, count, mainOf) {
  const [common, ...parts] = programsOf(moment.scenario);
  const program = parts.find(({ node }) => node === id) ?? common;
  const variables = variablesOf(moment, id);
  const { changed = [], view } = moment.detail(id);
  const main = [...mainOf(variables, moment), ...(isRecord(view?.saved) ? Object.keys(view.saved) : [])];
  const others = moment.nodes.slice(0, COMPARED).filter(({ status }) => status !== "crashed");
  const rows = Object.entries(variables)
    .filter(([name, value]) => !SHOWN_ELSEWHERE.includes(name) && !isConstant(program, name, value))
    .map(([name, value], place) => {
      const [words, isMain, isChanged] = [wordsOf(value), main.includes(name), changed.includes(name)];
      const differs = others.some((other) => wordsOf(variablesOf(moment, other.id)[name]) !== words);
      const isTelling = isMain || !ABOUT_TIME.test(name);
      // Each reason outweighs all later ones.
      const reasons = [isChanged && isTelling, words !== "" && isTelling, isMain, differs];
      const rank = reasons.reduce((sum, reason) => 2 * sum + Number(reason), 0);
      return { name, words, isChanged, rank, place: isMain ? place : place + Object.keys(variables).length };
    })
    .sort((a, b) => b.rank - a.rank || a.place - b.place);
  const filled = rows.filter(({ words, isChanged }) => words || isChanged);
  // An empty row would look unfinished. The chosen variables keep one order, so that they do not jump from step to step.
  return (filled.length > 0 ? filled.slice(0, count) : rows.slice(0, 1))
    .sort((a, b) => a.place - b.place)
    .map(({ name, words, isChanged }) => ({
      key: name,
      name,
      value: words || "none",
      ...(isChanged && { colour: "accent", look: "open" }),
    }));
}
