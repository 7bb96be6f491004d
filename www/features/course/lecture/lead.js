// Leads a lecture from this tab: sends what the screen shows, and draws the lecturer's buttons.

import { Users } from "lucide";
import { closeDialog, redrawDialog } from "../../../lib/dialog.js";
import { byId, html } from "../../../lib/dom.js";
import { drawSoon } from "../../../lib/frames.js";
import { icon } from "../../../lib/icons.js";
import { errorWords, notice } from "../../../lib/notices.js";
import { findRelay } from "../../../lib/relay/address.js";
import { newKeys, readToken, tokenOf } from "../../../lib/relay/keys.js";
import { recall, remember } from "../../../lib/session.js";
import { LED_LECTURE, lectureControls, setLectureControls } from "../../../run/lecture/controls.js";
import { Lecturer } from "../../../run/lecture/lecturer.js";
import { slideOf } from "../../../run/lecture/mirror.js";
import { randomId } from "../../../run/lecture/poll.js";
import { SEND_MS, paused } from "../../../run/lecture/slide.js";
import { routeHash } from "../../../run/links/route.js";
import { Asking } from "./asking.js";
import { openInvitation, openNoRelay, openQuestions } from "./dialogs.js";
import { loadQuestion } from "./question.js";

/** @typedef {() => import("../../../run/lecture/mirror.js").ShownRun[]} ShownRuns */
/**
 * What survives a reload of the tab.
 * @typedef {object} Saved
 * @property {import("../../../lib/relay/address.js").Relay} relay
 * @property {string} token the owner's
 * @property {number} [number]
 * @property {import("./asking.js").Asked} [asked]
 */

/** @type {Lecture | null} */
let current = null;

const report = (/** @type {unknown} */ error) => notice(errorWords(error), { bad: true });

/** Starts a lecture, and shows its link. @param {ShownRuns} shownRuns */
export async function invite(shownRuns) {
  const relay = await findRelay();
  if (!relay) return openNoRelay();
  current ??= new Lecture({ relay, token: tokenOf(newKeys()) }, shownRuns);
  openInvitation(current);
}

/** Continues the lecture that this tab led before a reload. @param {ShownRuns} shownRuns */
export async function resume(shownRuns) {
  const saved = /** @type {Saved} */ (recall(LED_LECTURE));
  // The question must be open before the followers send their votes again.
  const question = saved.asked && (await loadQuestion(saved.asked).catch(report));
  current ??= new Lecture(saved, shownRuns);
  if (saved.asked && question) current.ask(question, saved.asked);
}

export class Lecture {
  /** @type {Asking | null} */
  asking = null;
  /** The class keeps the last slide while the screen shows no run. @type {ReturnType<typeof slideOf>} */
  slide = null;

  /** @param {Saved} saved @param {ShownRuns} shownRuns */
  constructor({ relay, token, number }, shownRuns) {
    this.relay = relay;
    this.token = token;
    this.keys = readToken(token);
    this.shownRuns = shownRuns;
    this.lecturer = new Lecturer(
      { relay: relay.url, keys: this.keys },
      { number, onChange: () => this.changed(), onVote: (vote, from) => this.asking?.count(vote, from) },
    );
    this.timer = setInterval(() => this.send(), SEND_MS);
    // The class also follows outside the presentation view.
    byId("theme").before(lectureControls("top"));
    drawSoon(this.draw);
  }

  get link() {
    return this.relay.linkBase + routeHash("follow", { key: tokenOf(this.keys, "read") });
  }

  /** Why the class does not see this screen, or "". */
  get trouble() {
    const { connection, refusal } = this.lecturer;
    if (connection.state === "open") return refusal;
    return connection.state === "connecting" ? "" : connection.why || "There is no connection to the relay.";
  }

  get status() {
    const { connection, followers } = this.lecturer;
    if (this.trouble) return "The class cannot follow";
    return connection.state === "open" ? `${followers} following` : "Connecting…";
  }

  send() {
    this.slide = this.asking?.slide ?? slideOf(this.shownRuns()) ?? (this.slide && paused(this.slide));
    if (this.slide) this.lecturer.show(this.slide);
  }

  changed() {
    if (current !== this) return;
    const { relay, token, lecturer, asking } = this;
    if (lecturer.connection.state === "deleted") return this.leave();
    remember(LED_LECTURE, { relay, token, number: lecturer.number, asked: asking?.asked });
    drawSoon(this.draw);
    redrawDialog();
  }

  draw = () => {
    if (current !== this) return;
    setLectureControls(
      html`<button class="quiet class-ask" @click=${() => this.chooseQuestion().catch(report)}>
          Ask the class
        </button>
        <button
          class="quiet ${this.trouble ? "class-trouble" : ""}"
          title="Show the link, or end the lecture"
          @click=${() => this.showLink()}
        >
          ${icon(Users)} ${this.status}
        </button>`,
    );
  };

  /** The server may have restarted with another address. */
  async showLink() {
    openInvitation(this);
    this.relay = (await findRelay().catch(() => null)) ?? this.relay;
    this.changed();
  }

  chooseQuestion() {
    return openQuestions(this.shownRuns()[0]?.director?.view.protocol, (name) => {
      const asked = { ...name, poll: randomId(), votes: [], isOpen: true, reached: 0 };
      loadQuestion(name).then((question) => this.ask(question, asked), report);
    });
  }

  /** @param {import("./question.js").LoadedQuestion} question @param {import("./asking.js").Asked} asked */
  ask(question, asked) {
    if (this.asking || current !== this) return question.run.close();
    for (const { director } of this.shownRuns()) director?.player.pause();
    this.asking = new Asking(question, asked, {
      onChange: () => this.changed(),
      onClose: () => {
        this.asking = null;
        this.changed();
      },
    });
  }

  async end() {
    const isErased = await this.lecturer.end().then(
      () => true,
      () => false,
    );
    this.leave();
    notice(
      isErased
        ? "The lecture has ended."
        : "You have left the lecture. The relay did not confirm its end, so the class still sees the last step.",
    );
  }

  leave() {
    if (current !== this) return;
    current = null;
    clearInterval(this.timer);
    this.lecturer.close();
    this.asking?.dialog.close();
    closeDialog();
    remember(LED_LECTURE, null);
    lectureControls("top").remove();
    setLectureControls(null);
  }
}
