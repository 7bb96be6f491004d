// Nodes that forge senders, in protocols that assume honest nodes: how they look, and what the page says of them.

import { lowerFirst } from "../../lib/format.js";
import { hearsForger } from "../../run/picture/reach.js";
import { said, subject } from "./words.js";

/** Names a forger as such. @param {NodeSummary} node @param {NodeLook} look @returns {NodeLook} */
export function forgerLook({ forges, status }, look) {
  if (!forges) return look;
  return {
    ...look,
    label: said(status !== "crashed" && "forger", look.label).join(", "),
    state: `${look.state}, forges messages`,
    spoken: `${look.spoken}, forges messages`,
  };
}

/**
 * Replaces the explanation under a headline while nodes forge. A protocol's own explanations assume honest nodes.
 * @param {StageState} state
 * @param {Headline} story
 * @returns {Headline}
 */
export function forgedStory({ nodes, cuts }, story) {
  const forgers = nodes.filter(({ forges }) => forges);
  if (forgers.length === 0) return story;
  const who = subject(forgers, "also sends each of its", "also send each of their");
  const hearing = nodes.filter(({ id, forges }) => !forges && hearsForger({ nodes, cuts }, id));
  if (hearing.length === 0) return story;
  const believe =
    hearing.length + forgers.length < nodes.length
      ? `Only ${lowerFirst(subject(hearing, "hears", "hear"))} that, and ${hearing.length === 1 ? "believes" : "believe"}`
      : "The receivers believe";
  return {
    ...story,
    watch: `${who} messages in the names of the other nodes. ${believe} these names, so one forger can count as a majority.`,
  };
}
