// The replicated text as pseudocode. A rule that the run leaves out is shown as the run has it.

import { duration } from "../../lib/format.js";

/** @param {ProtocolOptions} options @returns {import("../../run/story/types").Rule[]} */
export function code({ push, anti_entropy_ms: interval, mutant }) {
  const wrote = { name: "wrote" };
  /** @param {string} name of the mutant @param {string} broken @param {string} usual */
  const unless = (name, broken, usual) => `  ${mutant === name ? broken : usual}`;
  return [
    {
      title: "Typing",
      topic: "edits",
      lines: [
        { code: "on a change of my text:" },
        { code: push === false ? "  show it at once" : "  show it, and send it to all", when: wrote },
      ],
    },
    {
      title: "Comparing",
      topic: "edits",
      lines: [
        { code: interval ? `every ${duration(Number(interval))}, with one replica:` : "never in this run:" },
        {
          code: "  tell it which edits I have",
          when: [{ kind: "timer" }, { kind: "action", name: "timeout" }],
        },
        { code: "  send it the edits that it lacks", when: { rule: "send_missing_edits" } },
      ],
    },
    {
      title: "Merging",
      topic: "edits",
      lines: [
        { code: "on an edit from a replica:" },
        {
          code: unless("applied_twice", "if I have it, apply it again", "if I have it, ignore it"),
          when: { rule: "ignore_known_edits" },
        },
        {
          code: unless("no_causal_delivery", "wait only for its author’s", "if it came too early, wait"),
          when: { name: "waits" },
        },
        {
          code: unless("tombstones_dropped", "forget deleted letters", "hide deleted letters"),
          when: { rule: "hide_letters" },
        },
        { code: "  insert between its neighbours", when: { rule: "insert_letters" } },
        { code: "    a tombstone is a neighbour too", when: { rule: "place_after_tombstone" } },
        {
          code: `  ${unless("ties_by_arrival", "on a tie, later arrival first", "on a tie, lower name first")}`,
          when: { rule: "break_tie" },
        },
        { code: "  apply edits that have waited", when: { rule: "apply_waiting_edits" } },
      ],
    },
    {
      title: "Undoing",
      topic: "undo",
      lines: [
        { code: "on an undone deletion:" },
        { code: "  show its letters again", when: { rule: "restore_letters" } },
      ],
    },
    {
      title: "Refusing",
      topic: "refusal",
      lines: [
        { code: "on an edit that does not fit:" },
        { code: "  refuse it", when: { rule: "refuse_edit" } },
      ],
    },
    {
      title: "Starting",
      topic: "start",
      lines: [
        { code: "on a start with an empty disk:" },
        { code: unless("reused_name", "keep my old name", "take a new name"), when: { name: "reborn" } },
        { code: "  get the text by comparing" },
      ],
    },
  ];
}
