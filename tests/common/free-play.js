// Plays a free run as a user does, without a browser: actions, Next, Back and Play.

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { FormState } from "../../www/run/controls/form-state.js";
import { routeHash, withFields } from "../../www/run/links/route.js";
import { packRun } from "../../www/run/links/share.js";
import { momentOf } from "../../www/run/picture/moment.js";
import { paint } from "../../www/run/picture/paint.js";
import { slideOf } from "../../www/run/picture/slide.js";
import { OwnCluster } from "../../www/run/play/own-cluster.js";
import { directorOf } from "./lessons.js";

/** The room for the picture in free play. */
export const FREE_SIZES = { laptop: { width: 1232, height: 465 }, phone: { width: 366, height: 465 } };
const FRAME_MS = 40;
/** The variant that released versions have stored as a new Raft cluster. */
export const RELEASED_RAFT = {
  options: { heartbeat_ms: 50, election_timeout_ms: [150, 300] },
  clients: { latency_ms: [10, 10], timeout_ms: 6000 },
  open_ms: 300,
};

/** The user's own cluster of a system. `variant` replaces parts of `play.cluster`; its options are merged. */
export async function freePlay(protocol, variant = {}) {
  const director = await directorOf({ protocol });
  const { player, view } = director;
  const options = { ...view.play.cluster.options, ...variant.options };
  const play = { ...view.play, cluster: { ...view.play.cluster, ...variant, options } };
  const own = new OwnCluster(player, { ...view, play });
  own.startFresh();
  director.begin(null);
  return new FreeRun(director, own);
}

export class FreeRun {
  constructor(director, own = null) {
    Object.assign(this, { director, own, player: director.player, view: director.view });
    this.desk = new FormState(this.player.info);
    this.player.narrate();
  }

  /** The stop at the current moment, if there is one. */
  get stop() {
    return this.director.guide.found?.stop;
  }

  /** The words and marks on screen. */
  story() {
    this.player.judgeNow();
    return this.director.guide.story();
  }

  /** Applies one gesture, and returns the story. */
  act(actions) {
    this.player.act(actions);
    return this.story();
  }

  /** Fills in the dialog of a node's verb. Fields that `values` does not name keep what they propose. */
  fillDialog(node, verb, values = {}) {
    this.player.frame();
    const moment = momentOf(this.player);
    const { dialog } = this.view.play
      .nodeVerbs(moment.nodes[node], moment)
      .find(({ id }) => id === verb).intent;
    const proposed = Object.fromEntries(dialog.fields.map(({ name, value }) => [name, value]));
    return this.act(dialog.buttons[0].press({ ...proposed, ...values }));
  }

  next() {
    this.director.guide.step(1);
    return this.story();
  }

  back() {
    this.director.guide.step(-1);
    return this.story();
  }

  /** Presses Next until it finds no stop, and returns the stops. */
  stops(most = 60) {
    const stops = [];
    while (stops.length < most && this.director.guide.hasNext && (this.next(), this.stop))
      stops.push(this.stop);
    return stops;
  }

  /** Plays, and yields the real time after each frame. */
  *frames(count) {
    const { player, director } = this;
    if (!player.playing) player.play();
    for (let k = 0; k < count && player.playing; k++) {
      const realNow = player.lastTick + FRAME_MS;
      director.guide.tick(realNow);
      yield realNow;
    }
  }

  paint(picture, size, story = this.story()) {
    return paint(this.view, picture, momentOf(this.player, story), size, { desk: this.desk });
  }

  /** The part of an address that opens this moment. */
  async link(picture = "") {
    const run = await packRun(this.player.moment);
    return withFields(routeHash(this.view.protocol, { run }), { view: picture });
  }

  /** Writes this moment as a slide, `NAME.svg`, and its link as `NAME.txt`. */
  async save(folder, name, picture) {
    const css = readFileSync("www/app/base.css", "utf8");
    const colourOf = (colour) => {
      const value = new RegExp(`--${colour}:\\s*(?:light-dark\\()?(#\\w+|var\\(--([\\w-]+))`).exec(css);
      return value?.[2] ? colourOf(value[2]) : (value?.[1] ?? "#888");
    };
    const story = this.story();
    mkdirSync(folder, { recursive: true });
    writeFileSync(
      `${folder}/${name}.svg`,
      slideOf(this.paint(picture, FREE_SIZES.laptop, story), story, colourOf),
    );
    writeFileSync(
      `${folder}/${name}.txt`,
      `${story.headline}\n${story.watch}\n${await this.link(picture)}\n`,
    );
  }
}
