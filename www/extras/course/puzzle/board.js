// What the picture of a game shows: its moment, its marks and its words. It uses no browser.

import { peerName } from "../../../lib/format.js";
import { brokenWords } from "../../../run/words/broken.js";
import { headlineOf } from "../../../run/story/view-state.js";
import { plainLabel } from "../../../run/picture/chosen-messages.js";
import { momentOf } from "../../../run/picture/moment.js";
import { StepLogs } from "../../../run/story/step-log.js";
import { StopFinder } from "../../../run/story/stop-finder.js";
import { Session } from "../../../run/session/session.js";
import { partsAtFault } from "../../../run/words/broken.js";
import { protocolInfo } from "../../../wasm/simulator.js";

/** @typedef {import("./game.js").Game} Game */

/** Such as "node 3 to node 1". @param {MessageDetail} message */
export const endsOf = ({ from, to }) => `${peerName(from)} to ${peerName(to)}`;

export class Board {
  /** @param {View} view */
  constructor(view) {
    this.view = view;
    this.session = new Session(protocolInfo(view.protocol), {}, view);
    this.player = this.session.player;
    this.headline = "";
    /** The newest deciding step, with its reason. */
    this.reason = "";
    /** The picture labels the next message and the held ones. @type {Pick<Caption, "mark" | "isStep">} */
    this.story = { mark: {}, isStep: true };
    /** Each message keeps the label that it had when it was next. @type {WeakMap<MessageDetail, MessageLabel>} */
    this.labels = new WeakMap();
  }

  close() {
    this.session.close();
  }

  /** @param {Game} game */
  show(game) {
    const { player, view } = this;
    const { sim, next } = game;
    this.session.load(sim.scenario(), { at_ms: sim.now_ms, position: sim.position });
    this.session.limitPicture(game.puzzle.run, game.puzzle);
    this.session.checkHistory();
    const finder = new StopFinder(player, view, game.puzzle.focus);
    const { deciding: explained } = new StepLogs().after(
      finder.all().filter(({ place }) => place.now >= (game.puzzle.run.open_ms ?? 0)),
    );
    finder.free();
    const { breaks } = game.puzzle.goal;
    const broken = player.violations.find(({ invariant }) => game.isSolved && invariant === breaks);
    this.headline = broken
      ? brokenWords(broken.invariant, broken.subject)
      : headlineOf(player, view, game.puzzle.focus).headline;
    const step = explained?.headline === this.headline ? "" : `${explained?.headline}. `;
    this.reason = explained ? step + explained.why : "";
    const messages = next ? [{ id: next.id }] : [];
    const wrong = broken ? partsAtFault(broken) : [];
    this.story = { mark: { messages, wrong, live: !game.isSolved, focus: game.puzzle.focus }, isStep: true };
  }

  /** The label of a message, as the picture has it. @param {MessageDetail} message @returns {MessageLabel} */
  labelOf(message) {
    const { view, labels } = this;
    const label =
      labels.get(message) ??
      view.label?.(message, momentOf(this.player, this.story)) ??
      plainLabel(message, view);
    labels.set(message, label);
    return label;
  }

  /** A message's label as one text. @param {MessageDetail} message */
  wordsOf(message) {
    const { text, cargo = [] } = this.labelOf(message);
    return [text, ...cargo.map((cell) => `[${cell.text}]`)].join(" ");
  }
}
