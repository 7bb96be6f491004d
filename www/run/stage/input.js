// Passes what the controls of a picture ask for to the session, and opens the menus and dialogs among those requests.

import { notice } from "../../lib/notices.js";
import { siteMenu } from "../controls/verbs.js";
import { openFormDialog } from "./form-dialog.js";
import { itemsOf, showMenu } from "./menus.js";

/** @typedef {import("../controls/types").Intent} Intent */

const MENU_WIDTH = 260;

/** @template {import("../session/session.js").Session} [S=import("../session/session.js").Session] */
export class StageInput {
  /** @param {() => S} current returns the session that is shown @param {HTMLElement} picture */
  constructor(current, picture) {
    this.current = current;
    this.picture = picture;
  }

  get session() {
    return this.current();
  }

  get desk() {
    return this.session.forms;
  }

  get openGesture() {
    return this.session.openEdit;
  }

  /** Where a menu opens that belongs to no part of the picture. @returns {Point} */
  get listPlace() {
    const { left, width, top } = this.picture.getBoundingClientRect();
    return { x: left + (width - MENU_WIDTH) / 2, y: top + 20 };
  }

  /** Returns why the intent was refused, or "". @param {Intent} intent @param {Point} [at] where a menu opens @returns {string} */
  perform(intent, at = this.listPlace) {
    if ("dialog" in intent) openFormDialog(intent.dialog, (chosen) => this.perform(chosen, at));
    else if ("menu" in intent) showMenu({ ...at, ...intent.menu }, this.items(intent.menu.verbs, at));
    else return this.session.perform(intent);
    return "";
  }

  /** The entries of a menu. A refusal becomes a notice. @param {import("../controls/types").Verb[]} verbs @param {Point} [at] */
  items(verbs, at) {
    return itemsOf(verbs, ({ intent }) => {
      const refusal = this.perform(intent, at);
      if (refusal) notice(refusal, { bad: true });
    });
  }

  /**
   * @param {Moment["sites"][number]} site
   * @param {Point} at
   */
  openSite(site, at) {
    this.perform({ menu: siteMenu(site, this.session.menuContext) }, at);
  }

  /** The menu of a node or a client, without the entries that open a part of the playground. @param {typeof import("../controls/verbs.js").nodeVerbs} verbsOf @param {number} id */
  menuOf(verbsOf, id) {
    return this.items(verbsOf(id, this.session.menuContext).filter(({ intent }) => !("show" in intent)));
  }
}
