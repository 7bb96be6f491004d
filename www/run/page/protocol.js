// What belongs to one protocol on the page of a run: it stays as it was left while another one is shown.

import { once } from "../../lib/once.js";
import { Repeats } from "../story/repeats.js";
import { loadAdvice } from "../../lib/single-file.js";
import { Player } from "../player.js";
import { viewOf } from "../views.js";
import { protocolInfo } from "../../wasm/simulator.js";

/**
 * A ready scenario, with what it teaches.
 * @typedef {object} Lesson
 * @property {string} name
 * @property {Scenario} scenario
 * @property {string} answer to what it asks
 * @property {import("../story/rules.js").Rule[]} rules
 */

const NO_CONNECTION = loadAdvice("try again");

export class ProtocolState {
  /** @param {string} protocol @param {import("../player.js").Listener} listener */
  constructor(protocol, listener) {
    this.info = protocolInfo(protocol);
    this.view = viewOf(this.info);
    this.player = new Player(this.info, listener);
    this.player.narrates = true;
    /** The ready scenarios, once they are read. @type {Lesson[]} */
    this.lessons = [];
    /** Fetches them once; after a failure it tries again. */
    this.load = once(() => this.readLessons());
    /** The one that is shown. @type {string | null} */
    this.lesson = null;
    /** Which of its rules was turned: left out, or put back; -1 for none. */
    this.turned = -1;
    /** Which of its steps have been shown often enough. */
    this.steps = new Repeats();
    /** When something but everyday work was shown last, in virtual milliseconds. */
    this.newsAt = 0;
    /** When the headline was written last while time went on, in real milliseconds. */
    this.writtenAt = 0;
    /** The nodes that it and the sentence below it are about. @type {Pick<Headline, "node" | "watched">} */
    this.about = {};
    /** Whether it was just opened, and its first headline is still to be drawn. */
    this.opens = false;
    /** The headline with which it opened. */
    this.opening = "";
    /** When another headline first took its place, in virtual milliseconds. */
    this.movedOnAt = Infinity;
    /** The steps from headline to headline that led to the moment shown. @type {Record<"from" | "to", import("./beats.js").Place>[]} */
    this.pressed = [];
    /** Whether it was playing when it was left. */
    this.resumes = false;
  }

  /** Resolves when the ready scenarios have arrived. */
  get read() {
    return this.load();
  }

  async readLessons() {
    const failure = (/** @type {string} */ why) => (/** @type {unknown} */ cause) =>
      Promise.reject(new Error(`The scenarios of ${this.view.title} could not be loaded. ${why}`, { cause }));
    const read = async (/** @type {string} */ name) => {
      const path = `${name}.json`;
      const answer = await fetch(new URL(path, document.baseURI)).catch(failure(NO_CONNECTION));
      const fault = answer.status === 404 ? "is missing" : `was refused with status ${answer.status}`;
      if (!answer.ok) return failure(`The file ${path} ${fault}.`)(answer);
      const text = await answer.text().catch(failure(NO_CONNECTION));
      try {
        return JSON.parse(text);
      } catch (cause) {
        return failure(`The file ${path} is not valid JSON.`)(cause);
      }
    };
    const { name: protocol } = this.info;
    /** @type {[Pick<Lesson, "name" | "scenario">[], Record<string, Partial<Lesson>>]} */
    const [all, points] = await Promise.all([read(`lessons/${protocol}/all`), read(`points/${protocol}`)]);
    this.lessons = all.map(({ name, scenario }) => {
      const { answer = "", rules = [] } = points[name] ?? {};
      return { name, scenario, answer, rules };
    });
    this.player.changed();
  }

  /** Time stands still while another page or protocol is shown. */
  rest() {
    this.resumes = this.player.playing;
    this.player.pause();
  }

  resume() {
    if (this.resumes) this.player.play();
    this.resumes = false;
  }
}
