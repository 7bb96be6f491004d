// A tab with the playground's session, in Node. It opens addresses and draws frames as the page does, but shows nothing.
// controls.spec.js checks that the page's keys, buttons and addresses lead to the same commands.
import { TabStorage, passTime } from "./storage.js";
import assert from "node:assert/strict";
import { lessonsOf } from "../../common/lessons.js";
import { started } from "../../common/modules.js";
import { FREE_SIZES } from "../../common/free-play.js";
import { ruleIndex } from "../../../www/run/links/place.js";
import { parseRoute } from "../../../www/run/links/route.js";
import { unpackRun } from "../../../www/run/links/share.js";
import { momentOf } from "../../../www/run/picture/moment.js";
import { paint } from "../../../www/run/picture/paint.js";
import { newScenario } from "../../../www/run/play/scenario.js";
import { PlaygroundSession } from "../../../www/run/session/playground.js";
import { loadView, viewOf } from "../../../www/app/views.js";
import { setViews } from "../../../www/run/catalog/views.js";
import { protocolInfo, startRuns } from "../../../www/wasm/simulator.js";

setViews({ loadView, viewOf });

export const FRAME_MS = 40;

/** The commands of the keys. */
const KEYS = {
  Space: (session) => session.togglePlay(),
  ArrowDown: (session) => (session.sequel ? session.openSequel() : session.guide.hasNext && session.next()),
  ArrowUp: (session) =>
    session.guide.hasPrevious ? session.step(-1) : session.hasPrequel && session.openPrequel(),
  ArrowRight: (session) => session.stepEvent(1),
  ArrowLeft: (session) => session.player.position > session.player.frameReader.nodes && session.stepEvent(-1),
  Home: (session) => session.seek(0),
  End: (session) => session.seek(session.player.end),
  "Ctrl+Z": (session) => session.undo(),
  "Ctrl+Shift+Z": (session) => session.redo(),
};

/** Returns an error message, or nothing. */
async function openRoute(session, route, isPaused) {
  if (route.cluster === "own") return session.openOwn({ isPaused });
  if (route.cluster === "new") return session.openNew(newScenario(route.page, session.view.play, route));
  if (route.run) return session.openShared(await unpackRun(route.run));
  session.lessons = lessonsOf(route.page);
  const lesson = session.lessons.find(({ name }) => name === route.lesson) ?? session.lessons[0];
  return session.openLesson(lesson, ruleIndex(lesson, route.rule)) || session.goToPlace(route);
}

export class Tab {
  notices = [];

  /** Opens an address, and pauses. `kept` is what a closed tab has left, and `notices` has a pattern for each expected notice. */
  static async open(address, kept = {}, notices = []) {
    const route = parseRoute(address.slice(address.indexOf("#")));
    await started(route.page);
    await startRuns(route.page);
    const tab = new Tab(route.page, new TabStorage(address, kept));
    const { session } = tab;
    session.enter();
    assert.equal((await openRoute(session, route, kept.isPaused)) || "", "", "The address opens");
    if (route.view) session.showPicture(route.view);
    session.restoreChanges(kept.changes);
    assert.equal(tab.notices.length, notices.length, `Notices: ${tab.notices}`);
    notices.forEach((pattern, k) => assert.match(tab.notices[k], pattern));
    tab.opensPlaying = tab.player.playing;
    session.pause();
    tab.draw();
    return tab;
  }

  constructor(protocol, storage) {
    const session = new PlaygroundSession(protocolInfo(protocol), {
      onNotice: (text) => this.notices.push(text),
      onStep: () => (storage.location.hash = session.stepHash || storage.location.hash),
      onTrouble(_, error) {
        throw error;
      },
    });
    const { player, director, view } = session;
    Object.assign(this, { storage, session, player, director, view });
  }

  /** Closes the tab, and returns the one that a reload gives. */
  reload() {
    const { location, local, session } = this.storage;
    const { changes, isOwnPaused: isPaused } = this.session;
    this.close();
    return Tab.open(location.hash, {
      local,
      session,
      isPaused,
      changes: JSON.parse(JSON.stringify(changes)),
    });
  }

  close() {
    this.storage.focus();
    this.storage.flush();
    this.storage.events = new EventTarget();
    this.player.watchers.clear();
    this.session.close();
  }

  frame(ms = FRAME_MS) {
    const now = passTime(ms);
    this.session.tick(now);
    this.session.updateCaption(now);
  }

  /** Draws a frame, and the one that it may ask for. */
  draw() {
    this.storage.focus();
    this.frame();
    this.frame(0);
  }

  /** Plays until the run pauses, but at most so many frames. */
  watch(frames) {
    for (let k = 0; k < frames && this.player.playing; k++) this.frame();
  }

  /** Gives the command of a key. After Next, waits until the run has arrived. */
  press(key) {
    KEYS[key](this.session);
    if (this.session.guide.isGliding) this.watch(1000);
    this.draw();
  }

  /** The words on screen. */
  get story() {
    return this.session.caption;
  }

  get desk() {
    return this.session.forms;
  }

  get drawing() {
    return this.paint(this.desk);
  }

  paint(desk) {
    const { view, session, player, story } = this;
    return paint(view, session.picture, momentOf(player, story), FREE_SIZES.laptop, { desk });
  }
}
