// Free play with the replicated text: the user's own cluster, its verbs and its story.

import { localRequest } from "../../run/play/local-requests.js";
import { code } from "./code.js";
import { waitsFor } from "./gaps.js";
import { presenceVerb } from "./offline.js";
import { replay } from "./replay.js";
import { editStops } from "./stops-edits.js";
import { mergeStops } from "./stops-merge.js";
import { REQUEST_MAX, gestureWords, opWords, typingActions, whyBlocked } from "./typing.js";

/** Traffic types these. They are equally long, so that it deletes whole words. */
const WORDS = ["rain ", "wind ", "snow ", "hail ", "mist ", "heat "];

/** @type {import("../../run/play/types").Play} */
export const play = {
  cluster: {
    nodes: 3,
    seed: 1,
    // A comparison seldom crosses an edit on its way, and repairs a loss within seconds on screen.
    options: { anti_entropy_ms: 100 },
    network: { latency_ms: [10, 10] },
  },
  focus: { free: true },
  sizes: { 2: "", 3: "", 4: "", 5: "" },
  traffic: (random, { client, turn, nodes }) => [
    {
      do: "request",
      client,
      // A client types and erases at the cursor that it has at this node.
      node: Math.floor(turn / 3) % nodes,
      op:
        turn % 3 === 2
          ? { delete: { len: WORDS[0].length } }
          : { insert: { text: WORDS[random(WORDS.length)] } },
    },
  ],
  card: () => null,
  nodeVerbs,
  replay,
  story: {
    told: {
      decisions: ["waits", { rule: "send_missing_edits" }, { rule: "refuse_edit" }],
      outcomes: [],
      others: ["took", "wrote", { kind: "lose" }],
      unusual: ["waits", { rule: "send_missing_edits" }, { rule: "refuse_edit" }],
    },
    decisions: [...editStops, ...mergeStops],
    code,
    waitsFor,
    words: opWords,
    gestureWords,
    // An edit's story is its way to the other replicas, not its response.
    isSilent: (op) => op !== "read",
    invitation: "Type, and watch your letters travel. Or take a replica offline.",
    promise: () => "The same edits give the same text",
  },
};

/** @param {NodeSummary} node @param {Moment<SequenceView>} moment @returns {import("../../run/controls/types").Verb[]} */
function nodeVerbs(node, moment) {
  const { id } = node;
  const { view, timers } = moment.detail(id);
  const hasOthers = moment.nodes.length > 1;
  const canType = !whyBlocked(moment, node);
  /** A card in a large cluster has no room for a field. @type {import("../../run/controls/types").Dialog} */
  const dialog = {
    title: `Type at node ${id}`,
    fields: [{ name: "text", label: "Text to add at the end", value: "", maxLength: REQUEST_MAX }],
    buttons: [
      {
        label: "Type",
        press: ({ text }) => typingActions(moment.you, id, { at: view.length, remove: 0, insert: text }),
      },
    ],
  };
  /** @type {[applies: boolean, verb: import("../../run/controls/types").Verb][]} */
  const verbs = [
    [hasOthers, presenceVerb(moment, id)],
    [
      hasOthers && node.status === "up" && timers.length > 0,
      {
        id: "timeout",
        label: "Compare with the next node",
        intent: { do: "timeout", node: id, timer: "anti_entropy" },
      },
    ],
    [
      canType && view.can_undo,
      { id: "undo", label: "Undo its last edit", intent: localRequest(moment.you, id, "undo") },
    ],
    [canType, { id: "type", label: "Type at the end…", isRare: true, intent: { dialog } }],
  ];
  return verbs.flatMap(([applies, verb]) => (applies ? [verb] : []));
}
