// A tab with the playground, in Node. It has the real `RunPage`, and uses it as a user does: by addresses, keys and buttons.
import { Window, allowAssets, served } from "./browser.js";
import assert from "node:assert/strict";
import { loadView, viewOf } from "../../../www/app/views.js";
import { setViews } from "../../../www/run/catalog/views.js";
import { parseRoute } from "../../../www/run/links/route.js";
import { momentOf } from "../../../www/run/picture/moment.js";
import { paint } from "../../../www/run/picture/paint.js";
import { startRuns } from "../../../www/wasm/simulator.js";
import { FREE_SIZES } from "../../common/free-play.js";
import { lessonsOf } from "../../common/lessons.js";
import { started } from "../../common/modules.js";

setViews({ loadView, viewOf });
allowAssets();
const { RunPage } = await import("../../../www/features/playground/page.js");

/** Starts a protocol's module, and puts its ready scenarios on the server. */
export async function serve(protocol) {
  await started(protocol);
  await startRuns(protocol);
  const path = `lessons/${protocol}/all.json`;
  if (!served.has(path)) served.set(path, JSON.stringify(lessonsOf(protocol)));
}

export class Tab {
  /** Opens an address, and pauses. `storage` is for `Window`, and `notices` has a pattern for each expected notice. */
  static async open(address, storage, notices = []) {
    const window = new Window(address, storage);
    const route = parseRoute(window.location.hash);
    await serve(route.page);
    const tab = new Tab(window, new RunPage(route.page, () => {}));
    assert.equal((await tab.page.go(route)) || "", "", "The address opens");
    assert.equal(window.notices.length, notices.length, `Notices: ${window.notices}`);
    notices.forEach((pattern, k) => assert.match(window.notices[k], pattern));
    tab.opensPlaying = tab.player.playing;
    tab.player.pause();
    tab.draw();
    return tab;
  }

  constructor(window, page) {
    const { player, director, view } = page;
    Object.assign(this, { window, page, player, director, view });
  }

  /** Closes the tab, and returns the one that a reload gives. */
  reload() {
    const { location, local, session } = this.window;
    this.close();
    return Tab.open(location.hash, { local, session, type: "reload" });
  }

  close() {
    this.window.focus();
    this.window.dispatch("pagehide");
    this.page.draw = () => {};
    this.window.frame();
    this.director.close();
    this.player.watchers.clear();
    if (!this.player.dead) this.player.close();
    this.window.document.body.dataset.page = "";
  }

  /** Draws the frame that the page has asked for, and the one that this frame asks for. */
  draw() {
    this.window.focus();
    this.window.frame();
    this.window.frame(0);
  }

  /** Plays until the run pauses, but at most so many frames. */
  watch(frames) {
    for (let k = 0; k < frames && this.player.playing; k++) this.window.frame();
  }

  /** Presses a key, such as "Ctrl+Shift+Z". After Next, waits until the run has arrived. */
  press(name) {
    const key = name.replace(/^(\w+\+)+/, "").replace("Space", " ");
    this.window.dispatch("keydown", {
      key,
      ctrlKey: name.includes("Ctrl+"),
      shiftKey: name.includes("Shift+"),
    });
    this.settle();
  }

  settle() {
    if (this.director.guide.isGliding) this.watch(1000);
    this.draw();
  }

  /** What an element of index.html shows. */
  panel(id) {
    return this.window.read(this.window.document.getElementById(id));
  }

  click(id, label) {
    this.panel(id).click(label);
    this.settle();
  }

  /** Chooses an entry of the menu that a button opens. */
  choose(id, button, label) {
    this.click(id, button);
    this.window.menu.click(label);
    this.settle();
  }

  /** The words on screen. */
  get story() {
    return this.page.current.story;
  }

  get desk() {
    return this.page.callbacks.desk;
  }

  get drawing() {
    return this.paint(this.desk);
  }

  paint(desk) {
    const { view, page, player, story } = this;
    return paint(view, page.picture, momentOf(player, story), FREE_SIZES.laptop, { desk });
  }
}
