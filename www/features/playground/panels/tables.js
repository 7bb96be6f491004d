// The panel "Tables". The protocol's view draws them.

import { openDialog } from "../../../lib/dialog.js";
import { byId, dropClickFocus } from "../../../lib/dom.js";
import { Store } from "../../../lib/store.js";
import { momentOf } from "../../../run/picture/moment.js";

/**
 * @typedef {import("../../../run/session/playground.js").Part<
 *   "act" | "play" | "player" | "selection" | "view"
 * >} Session
 */

/** How many nodes the tables show of a large cluster, at least. */
const NODES_MIN = 12;

export class Tables {
  /**
   * @param {() => Session} current
   * @param {{ openEvent: TableControls["go"], openClient: TableControls["openClient"], refresh: () => void }} commands
   */
  constructor(current, { openEvent, openClient, refresh }) {
    this.current = current;
    this.commands = { go: openEvent, openClient, openDialog };
    /** What the user has chosen in the tables. */
    this.choices = new Store(/** @type {TableControls["choices"]} */ ({}), refresh);
    // Some tables are laid out by the room that they have.
    new ResizeObserver(() => current().player.changed()).observe(byId("diagram"));
    byId("diagram").addEventListener("click", dropClickFocus, true);
  }

  draw() {
    const session = this.current();
    const { player, view, selection } = session;
    if (player.dead) return;
    // In a large cluster, show the first nodes, the notable ones and the selected one.
    const most = view.diagramNodes ?? NODES_MIN;
    const shown = player.frameReader
      .everyNode()
      .filter(({ id, role }) => id < most || id === selection.marked || ["leader", "primary"].includes(role));
    view.tables(byId("diagram"), momentOf(player), {
      // A moment keeps a node's state until the next event, but the tables show its running clock.
      nodes: shown.map(({ id }) => player.simulation.node(id)),
      choices: this.choices.now,
      choose: (change) => this.choices.set(change),
      play: () => session.play(),
      act: (action) => session.act(action),
      ...this.commands,
    });
  }
}
