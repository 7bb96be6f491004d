// The keyboard shortcuts. Help and a part of the menu "More" are made from the same table.

import { COMMON, asSlides, binding, presenting } from "../../lib/keys.js";
import { openBranches } from "../../run/panels/branches.js";
import { withDialogs } from "./on-demand.js";
import { addNode } from "./panels/size.js";
import { holdsMessages } from "./panels/switches.js";
import { backOf, nextOf } from "./moves.js";
import { canEditPosition, editPosition } from "./position.js";

/** @import { Command } from "../../lib/keys.js" */

/**
 * @param {import("../../run/session/playground.js").PlaygroundSession} session
 * @param {import("./layout.js").Layout} layout
 * @param {import("./input.js").PlaygroundInput} input
 * @param {{ openEvent: (id: number) => void } & Record<"toggleEvents" | "save" | "share" | "help", () => void>} commands
 * @returns {Command[]}
 */
export function shortcuts(session, layout, input, { openEvent, toggleEvents, save, share, help }) {
  const { player } = session;
  const toggleHold = () => session.act({ do: "manual", on: !holdsMessages(player) });
  const hasBegun = () => player.sim !== null && player.position > player.frameReader.nodes;
  const toViolation = () => {
    const [first] = player.violations;
    if (first) openEvent(first.event);
  };
  /** @type {Record<string, Command[]>} */
  const groups = {
    Time: [
      { ...COMMON.play, run: () => session.togglePlay() },
      { ...COMMON.on, run: () => session.stepEvent(1) },
      { ...COMMON.back, run: () => session.stepEvent(-1), when: hasBegun },
      { ...COMMON.next, run: () => nextOf(session).run(), when: () => nextOf(session).isPossible },
      { ...COMMON.previous, run: () => backOf(session).run(), when: () => backOf(session).isPossible },
      { ...COMMON.start, run: () => session.seek(0) },
      { ...binding("end", "Go to the end", "End"), run: () => session.seek(player.end) },
      { ...binding("slower", "Slower", "["), run: () => session.setSpeed(player.speed / 1.5, true) },
      { ...binding("faster", "Faster", "]"), run: () => session.setSpeed(player.speed * 1.5, true) },
    ],
    Cluster: [
      { ...COMMON.undo, run: () => session.undo(), when: () => player.canUndo },
      { ...COMMON.redo, run: () => session.redo(), when: () => player.canRedo },
      { ...binding("heal", "Heal all links", "h"), run: () => session.act({ do: "heal" }) },
      { ...binding("join", "Add a node", "n"), run: () => addNode(session) },
      { ...binding("request", "Send a request", "r"), run: () => input.focusRequest() },
      {
        ...binding("links", "Cut or heal links", "c"),
        run: () => withDialogs((it) => it.openLinks(session)),
      },
      { ...binding("manual", "Hold all messages: on or off", "m"), run: toggleHold },
      { ...binding("messages", "Messages in flight", "w"), run: () => input.listMessages() },
      {
        ...binding("clients", "Pause or isolate a client, or set its clock", "k"),
        run: () => input.listClients(),
      },
      { ...binding("nodes", "Go to the nodes", "g"), run: () => input.focusNodes() },
      {
        ...binding("position", "Edit position", "p"),
        run: () => void editPosition(session),
        when: () => canEditPosition(session),
      },
    ],
    View: [
      ...presenting(
        () => layout.now.presents,
        (presents) => layout.present(presents),
      ),
      { ...COMMON.face, run: () => session.toggleTimeline() },
      { ...binding("save", "Save as a picture or a trace", "x"), run: save },
      { ...binding("events", "All events", "e"), run: toggleEvents },
      { ...binding("violation", "Go to the first violation", "v"), run: toViolation },
      { ...binding("branches", "Branches", "b"), run: () => openBranches(session) },
      { ...binding("options", "Options", "o"), run: () => withDialogs((it) => it.openOptions(session)) },
      { ...COMMON.share, run: share },
      { ...COMMON.help, run: help },
    ],
  };
  const all = Object.entries(groups).flatMap(([group, commands]) =>
    commands.map((command) => ({ ...command, group })),
  );
  return layout.now.presents ? asSlides(all) : all;
}
