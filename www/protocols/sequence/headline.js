// How the replicas' texts stand, in one sentence, and the reason in another.

import { counted } from "../../lib/format.js";
import { hasOnlyTraffic } from "../common/telling.js";
import { subject } from "../common/words.js";
import { gapsOf, guaranteesOf } from "./cluster.js";
import { lackWords, waitsFor } from "./gaps.js";
import { isOffline } from "./offline.js";

/** The replicas that have a text in memory. @param {Pick<Moment, "nodes">} moment */
const liveNodes = ({ nodes }) => nodes.filter(({ status }) => status !== "crashed");

/** How many different texts they show. @param {Pick<Moment, "nodes">} moment */
const textCount = (moment) => new Set(liveNodes(moment).map(({ epoch }) => epoch)).size;

/** "Both replicas", "All 3 replicas that are up". @param {Pick<Moment, "nodes">} moment */
export function allWords(moment) {
  const { length } = liveNodes(moment);
  return `${length === 2 ? "Both" : `All ${length}`} replicas${length === moment.nodes.length ? "" : " that are up"}`;
}

/** Whether several replicas are up, and they have all edits and the same text. @param {Moment} moment */
export const haveConverged = (moment) =>
  liveNodes(moment).length > 1 &&
  textCount(moment) === 1 &&
  liveNodes(moment).every(({ id }) => gapsOf(moment, id).lacks.length === 0);

/** What a replica waits for or lacks, and why. Returns "" if all that are up have everything. @param {Moment} moment */
export function gapWords(moment) {
  const live = liveNodes(moment);
  const waiting = live.find(({ glance }) => glance.waiting > 0);
  if (waiting) return waitsFor(waiting, moment);
  const behind = live.find(({ id }) => gapsOf(moment, id).lacks.length > 0);
  return behind ? lackWords(moment, behind.id) : "";
}

/** @param {StageState} state @returns {Headline} */
export function sequenceHeadline({ moment }) {
  const live = liveNodes(moment);
  if (live.length === 0)
    return { headline: "Every replica has crashed", watch: "Restart one to edit the text again." };
  const isWell =
    moment.cuts.length + moment.violations.length === 0 &&
    moment.nodes.every(({ status, glance }) => status === "up" && glance.waiting === 0);
  if (isWell && live.length > 1 && hasOnlyTraffic(moment))
    return {
      headline: "The replicas exchange a stream of edits",
      watch: "Each shows its own edits at once, and sends them to the others.",
      calm: true,
    };
  const gap = gapWords(moment);
  const texts = textCount(moment);
  if (texts > 1)
    return {
      headline: `The replicas show ${texts} different texts`,
      watch:
        !guaranteesOf(moment).applies_once && moment.violations.length > 0
          ? "A rule is left out, so a replica has applied an edit twice."
          : gap || "Yet no replica can find a missing edit, so no comparison repairs that.",
    };
  const [{ id, glance }] = live;
  const offline = live.filter((node) => isOffline(moment, node.id));
  const away =
    offline.length > 0 ? `${subject(offline, "is", "are")} offline, but you can still type there.` : "";
  if (!gap && glance.edits === 0)
    return {
      headline: "The text is empty",
      watch: away || "Every replica takes edits, without asking the others.",
    };
  const size =
    glance.length > 0 ? `The text has ${counted(glance.length, "letter")}.` : "All letters are deleted.";
  const down = moment.nodes.filter((node) => !live.includes(node));
  const next =
    down.length > 0 ? `${subject(down, "has", "have")} crashed.` : "The replicas have the same edits.";
  if (live.length === 1)
    return {
      node: id,
      headline: moment.nodes.length > 1 ? `Only node ${id} is up` : `Node ${id} is the only replica`,
      watch: gap || `${size} It takes edits on its own.`,
    };
  return {
    headline: `${allWords(moment)} show the same text`,
    watch: gap || `${size} ${away || next}`,
    calm: !gap,
  };
}
