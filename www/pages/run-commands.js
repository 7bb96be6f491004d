// The table of commands: keys, buttons and help are made from it.

import { openBranches } from "../panels/branches.js";
import { openHelp } from "../panels/help.js";
import { openSaving } from "../panels/saving.js";
import { openSharing } from "../panels/sharing.js";
import { toHeadline } from "./run-beats.js";
import { openOptions } from "./run-options.js";

/** The keys with spaces between. @typedef {[id: string, label: string, key: string, run: () => void, when?: () => boolean]} Row */

/** @param {RunPage} page @returns {import("../lib/keys.js").Command[]} */
export function commandsOf(page) {
  const { callbacks } = page;
  // The player is asked for each time: another protocol has another one.
  const go = (/** @type {(player: Player) => void} */ action) => () => action(page.player);
  const hasBegun = () => page.player.sim !== null && page.player.position > page.player.frameReader.nodes;
  const toViolation = () => {
    const [first] = page.player.violations;
    if (first) page.openEvent(first.event);
  };
  /** @type {Record<string, Row[]>} */
  const groups = {
    Time: [
      ["play", "Play or pause", "Space", go((player) => player.toggle())],
      ["on", "One event on", "ArrowRight", go((player) => player.stepOn())],
      ["back", "One event back", "ArrowLeft", go((player) => player.stepBack()), hasBegun],
      ["next", "Next headline", "ArrowDown PageDown", () => toHeadline(page, 1)],
      ["previous", "Headline before", "ArrowUp PageUp", () => toHeadline(page, -1), hasBegun],
      ["start", "To the start", "Home", go((player) => player.seek(0))],
      ["end", "To the end", "End", go((player) => player.seek(player.end))],
      ["slower", "Slower", "[", go((player) => player.setSpeed(player.speed / 1.5))],
      ["faster", "Faster", "]", go((player) => player.setSpeed(player.speed * 1.5))],
    ],
    Cluster: [
      ["heal", "Heal all links", "h", () => callbacks.act({ do: "heal" })],
      ["join", "Add a node", "n", () => callbacks.act({ do: "join" })],
      ["request", "Ask for something", "r", () => callbacks.focusRequest()],
      ["links", "Cut or mend links", "c", () => callbacks.openLinks()],
      ["manual", "Deliver by hand, or not", "m", () => callbacks.toggleManual()],
      ["messages", "Messages under way", "w", () => callbacks.listMessages()],
      ["clients", "Pause a client, or set its clock", "k", () => callbacks.listClients()],
      ["nodes", "To the nodes", "g", () => callbacks.focusNodes()],
    ],
    Look: [
      ["present", "Presentation view", "f", () => page.state.set({ presents: !page.shown.presents })],
      [
        "leave",
        "Leave the presentation view",
        "Escape",
        () => page.state.set({ presents: false }),
        () => page.shown.presents,
      ],
      ["face", "Space-time diagram, or back", "t", () => page.face.turn()],
      ["save", "Save pictures and the trace", "x", () => openSaving(page)],
      ["events", "All events", "e", () => page.toggleEvents()],
      ["violation", "To the first violation", "v", toViolation],
      ["branches", "Branches", "b", () => openBranches(page)],
      ["options", "Options", "o", () => openOptions(page)],
      ["share", "Share, save and open", "s", () => void openSharing(page)],
      ["help", "Keys and shapes", "?", () => openHelp(page)],
    ],
  };
  return Object.entries(groups).flatMap(([group, rows]) =>
    rows.map(([id, label, key, run, when]) => ({ group, id, label, keys: key.split(" "), run, when })),
  );
}
