// Does what the controls of a picture ask for. The playground, the start page and a student's copy of a lecture extend it.

import { notice, refusalWords } from "../../lib/notices.js";
import { Desk } from "../controls/desk.js";
import { momentOf } from "../picture/moment.js";
import { isByUser, itemsFrom } from "../player/script.js";
import { openFormDialog } from "./form-dialog.js";
import { itemsOf, showMenu } from "./menus.js";

/** @typedef {import("../controls/types").Intent} Intent */
/**
 * What shows the run. `canAct` says whether its picture has controls.
 * @typedef {{ player: Player, director: Director, canAct: boolean, undo: () => void, redo: () => void, redraw: () => void }} Page
 */

const MENU_WIDTH = 260;

/** @param {number} count how many gestures a replay has kept only in part, or not at all */
export const misfitWords = (count) =>
  `The run was replayed. ${count === 1 ? "One of your actions does" : `${count} of your actions do`} not fit it any more.`;

/** @template {Page} P */
export class Intents {
  /** @param {P} page @param {HTMLElement} picture */
  constructor(page, picture) {
    this.page = page;
    this.picture = picture;
    /** The desk, and the run that it belongs to. @type {{ run: string, desk: Desk } | null} */
    this.kept = null;
  }

  get player() {
    return this.page.player;
  }

  /** What the user has typed into the picture of this run; null while the picture has no controls. */
  get desk() {
    const { info, scenario } = this.player;
    const run = `${info.name} ${scenario.title}`;
    if (this.kept?.run !== run) this.kept = { run, desk: new Desk(info) };
    return this.page.canAct ? this.kept.desk : null;
  }

  /** The gesture that the intent `amend` would replace, or null. */
  get openGesture() {
    return this.player.edits.open;
  }

  /** Where a menu opens that belongs to no part of the picture. @returns {Point} */
  get listPlace() {
    const { left, width, top } = this.picture.getBoundingClientRect();
    return { x: left + (width - MENU_WIDTH) / 2, y: top + 20 };
  }

  /** Returns why the intent was refused, or "". @param {Intent} intent @param {Point} [at] where a menu opens @returns {string} */
  perform(intent, at = this.listPlace) {
    if (Array.isArray(intent) || "do" in intent) return this.refusalOf(() => this.apply([intent].flat()));
    if ("amend" in intent) return this.refusalOf(() => this.player.amend(intent.amend));
    if ("refuse" in intent) return intent.refuse;
    if ("options" in intent || "nodes" in intent) return this.refusalOf(() => this.replay(intent));
    if ("card" in intent) return this.refusalOf(() => this.openCard(intent.card));
    if ("dialog" in intent) openFormDialog(intent.dialog, (chosen) => this.perform(chosen, at));
    else if ("menu" in intent) showMenu({ ...at, ...intent.menu }, this.items(intent.menu.verbs, at));
    else if ("history" in intent) this.page[intent.history]();
    else if ("follow" in intent) this.page.director.guide.found?.follow(intent.follow.client);
    else if ("show" in intent) this.show(intent, at);
    return "";
  }

  /** The entries of a menu. A refusal becomes a notice. @param {import("../controls/types").Verb[]} verbs @param {Point} [at] */
  items(verbs, at) {
    return itemsOf(verbs, ({ intent }) => {
      const refusal = this.perform(intent, at);
      if (refusal) notice(refusal, { bad: true });
    });
  }

  /** The menu of a node or a client, without the entries that open a part of the playground. @param {typeof import("../controls/verbs.js").nodeVerbs} verbsOf @param {number} id */
  menuOf(verbsOf, id) {
    const { player, view } = this.page.director;
    player.frame();
    const verbs = verbsOf(id, { moment: momentOf(player), view, info: player.info });
    return this.items(verbs.filter(({ intent }) => !("show" in intent)));
  }

  /** Returns why the simulator has refused some work, or "". @param {() => void} work */
  refusalOf(work) {
    try {
      work();
      return "";
    } catch (error) {
      if (this.player.dead) this.player.listener.onTrouble("panic", error);
      return refusalWords(error);
    }
  }

  /** Throws if an action is refused. @param {Action[]} actions */
  apply(actions) {
    this.player.act(actions);
  }

  /** @param {Parameters<Player["replayWith"]>[0]} settings */
  replay(settings) {
    const { leftOut: count } = this.player.replayWith(settings);
    if (count > 0) notice(misfitWords(count));
    else if (settings.nodes && itemsFrom(this.player.branch, 0).some(isByUser))
      notice("Your actions were replayed in a cluster of the new size.");
  }

  /** Opens the form of a client. @param {number | "new"} client */
  openCard(client) {
    this.desk?.open(client === "new" ? this.player.addClient() : client);
    this.page.redraw();
  }

  /** Only the playground has parts to open. @param {Extract<Intent, { show: string }>} _intent @param {Point} _at */
  show(_intent, _at) {}
}
