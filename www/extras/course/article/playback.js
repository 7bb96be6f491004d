// The state of a figure: a run, the moment that it shows, and its caption. It draws nothing.

import { capital, peerName } from "../../../lib/format.js";
import { plainLabel } from "../../../run/picture/chosen-messages.js";
import { momentOf } from "../../../run/picture/moment.js";
import { Session } from "../../../run/session/session.js";
import { scriptActionWords } from "../../../run/story/actions.js";
import { opWordsOf } from "../../../run/story/requests.js";
import { protocolInfo } from "../../../wasm/simulator.js";
import { lastStepOf } from "../../../run/story/code.js";
import { scenarioOf } from "./parts.js";

/** @typedef {import("../../../run/player/player.js").Place} Place */
/** The caption and the marks of a moment. @typedef {{ say: string, mark: Mark, isStep: boolean }} Caption */
/** @typedef {{ chapter: import("./types").Article, viewOf: (info: ProtocolInfo) => View }} Source */

/** A caption describes at most this many events. */
const SENTENCES_MAX = 3;
/** These actions only decide the fate of a message. The message's own event follows. */
const MESSAGE_ACTIONS = ["deliver", "drop", "manual", "link"];

export class Playback {
  /** @param {Source} source its protocols must be loaded @param {import("./types").FigureData} figure */
  constructor({ chapter, viewOf }, figure) {
    const scenario = scenarioOf(chapter, figure.run);
    const info = protocolInfo(scenario.protocol ?? "");
    this.view = viewOf(info);
    this.figure = figure;
    this.focus = chapter.focus;
    const onTrouble = (/** @type {string} */ _, /** @type {unknown} */ error) => {
      throw error;
    };
    this.session = new Session(info, { onTrouble }, this.view);
    this.player = this.session.player;
    this.scenario = scenario;
    this.load(scenario);
    /** The first of the events that led to this moment. */
    this.from = 0;
  }

  /** Opens the figure's scenario, or a run that the reader has made of it. @param {Scenario} run */
  load(run) {
    this.session.load(run);
    this.session.limitPicture(this.scenario, /** @type {import("./types").Watch} */ (this.figure));
    this.session.endAt(Infinity);
  }

  /** @returns {string | undefined} */
  get picture() {
    return this.figure.picture;
  }

  /** Adds the chapter's focus to a mark. @param {Mark} mark @returns {Mark} */
  focused(mark) {
    return this.focus ? { ...mark, focus: { ...this.focus, ...mark.focus } } : mark;
  }

  /** The events that led to this moment. They light the rules. */
  get events() {
    const { simulation, position } = this.player;
    return simulation.trace(Math.min(this.from, position), position);
  }

  /** @param {Place} place */
  seek(place) {
    this.session.seek(place);
    this.session.checkHistory();
    this.from = this.instantStart();
  }

  /** The first event that has the same time as the last one. */
  instantStart() {
    const { simulation, position } = this.player;
    const timeOf = (/** @type {number} */ id) => simulation.trace(id, id + 1)[0].at_ms;
    let first = Math.max(0, position - 1);
    while (first > 0 && timeOf(first - 1) === timeOf(position - 1)) first--;
    return first;
  }

  /** Goes over one message or timer. @param {1 | -1} way @param {Place} bound it goes no further */
  stepWithin(way, bound) {
    const { session, player } = this;
    do if (!session.stepEvent(way)) return this.seek(bound);
    while (way * (bound.position - player.position) > 0 && !lastStepOf(player).some(isNews));
    if (way * (bound.position - player.position) <= 0) this.seek(bound);
    this.from = lastStepOf(player)[0]?.id ?? 0;
    session.checkHistory();
    player.changed();
  }

  /** @param {MessageDetail} message */
  viewLabelOf(message) {
    this.player.frame();
    return this.view.label?.(message, momentOf(this.player, { mark: this.focused({}), isStep: false }));
  }

  /** The words on a message in the picture. @param {MessageDetail} message */
  labelOf(message) {
    const { text, cargo = [] } = this.viewLabelOf(message) ?? plainLabel(message, this.view);
    return [text, ...cargo.map((cell) => (cell.text.includes(" ") ? `[${cell.text}]` : cell.text))].join(" ");
  }

  /** The events to describe. Of a whole turn, these are the actions and the responses to clients, or else the other messages that are not routine. */
  get news() {
    const events = this.events.filter(isNews);
    if (events[0]?.at_ms === events.at(-1)?.at_ms) return events;
    const messageOf = (/** @type {TraceEvent} */ { kind, message }) =>
      message != null && ["deliver", "lose"].includes(kind) ? this.player.simulation.message(message) : null;
    const main = events.filter((event) => {
      const message = messageOf(event);
      return message ? message.to.node == null : event.kind === "action";
    });
    if (main.length > 0) return main;
    return events.filter((event) => {
      const message = messageOf(event);
      return message && !this.viewLabelOf(message)?.routine;
    });
  }

  /** Describes the last events with the names that the picture uses. @returns {string} */
  narrate() {
    const sentences = this.news.slice(-SENTENCES_MAX).map((event) => {
      const { kind, message: id, node } = event;
      // The reason may use a term that the chapter has not introduced yet.
      if (kind === "ignore") return `Node ${node} ignores it.`;
      if (id == null || !["deliver", "lose"].includes(kind)) return `${this.wordsOf(event)}.`;
      const message = this.player.simulation.message(id);
      const [label, from, to] = [this.labelOf(message), peerName(message.from), peerName(message.to)];
      return kind === "lose"
        ? `“${label}” from ${from} to ${to} is lost.`
        : `${capital(to)} receives “${label}” from ${from}.`;
    });
    return sentences.join(" ") || "Time passes.";
  }

  /** Describes an event that is no message. It names a request as the client's card does. @param {TraceEvent} event */
  wordsOf(event) {
    const { view, player } = this;
    const names = { op: opWordsOf(view, player.scenario.options ?? {}), conducts: view.conductLabels };
    if (["request", "conduct"].includes(event.name) && event.kind === "action")
      return scriptActionWords(event, names).headline;
    const op = event.request && names.op(event.data?.op);
    /** @type {Record<string, string>} */
    const sentences = {
      request: `asks to ${op}`,
      retry: `asks again to ${op}`,
      answer: `gets the response “${event.response}” to its request to ${op}`,
      refused: `gets no result for its request to ${op}`,
      give_up: `gives up its request to ${op}, which may still take effect`,
    };
    return op ? `Client ${event.client} ${sentences[event.kind]}` : event.text;
  }

  close() {
    this.session.listen({ onChange() {} });
    this.session.close();
  }
}

/** @param {TraceEvent} event */
const isNews = ({ kind, name }) =>
  kind === "action" ? !MESSAGE_ACTIONS.includes(name) : !["milestone", "violation", "boot"].includes(kind);
