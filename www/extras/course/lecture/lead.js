// Leads a lecture from this tab: sends what the screen shows, and draws the lecturer's buttons.

import { Users } from "lucide";
import { closeDialog, redrawDialog } from "../../../lib/dialog.js";
import { byId, html } from "../../../lib/dom.js";
import { drawSoon } from "../../../lib/frames.js";
import { icon } from "../../../lib/icons.js";
import { noticeError } from "../../../lib/notices.js";
import { findRelay } from "../../../lib/relay/address.js";
import { readToken, tokenOf } from "../../../lib/relay/keys.js";
import { lectureControls, setLectureControls } from "../../../common/lecture/controls.js";
import { Lecturer } from "../../../common/lecture/lecturer.js";
import { slideOf } from "../../../common/lecture/mirror.js";
import { randomId } from "../../../common/lecture/poll.js";
import { SEND_MS, elsewhere, paused } from "../../../common/lecture/slide.js";
import { routeHash } from "../../../run/links/route.js";
import { Asking } from "./asking.js";
import { openInvitation, openQuestions } from "./dialogs.js";
import { forgetLecture, keepLecture, keepScreen, stopLeadingHere, takeLead } from "./kept.js";
import { offerNext, withdrawNext } from "./next.js";
import { loadQuestion } from "./question.js";
import { pageName, screenOf, shownRuns } from "./screen.js";

/** @typedef {import("../../../common/lecture/slide.js").Slide} Slide */

/** A run that is still loading must not count as a page that the class cannot follow. In real milliseconds. */
const LOADING_MS = 600;

/** Ends a lecture for everybody, and tells the lecturer how that went. @param {Lecturer} lecturer @param {string} [protocol] the last one shown */
export async function endLecture(lecturer, protocol) {
  const words = await lecturer.end().then(
    () => "The lecture has ended.",
    () =>
      "You have left the lecture. The relay did not confirm its end, so the class still sees the last step.",
  );
  forgetLecture();
  offerNext(words, protocol);
}

export class Lecture {
  /** @type {Asking | null} */
  asking = null;
  /** The last runs or position on the screen, and the real time at which they were there. @type {Slide | null} */
  slide = null;
  shownAt = performance.now();
  /** Whether the class is told that it cannot follow the screen. */
  isElsewhere = false;
  /** Identifies the screen that the browser keeps. */
  keptAs = "";
  /** Aborts when this tab no longer leads the lecture. */
  leading = new AbortController();

  /**
   * @param {import("./kept.js").Kept} kept
   * @param {import("./screen.js").Shell} shell
   * @param {(hasMoved: boolean) => void} onLeave `hasMoved`: whether another tab leads the lecture now
   */
  constructor({ relay, token, number }, shell, onLeave) {
    this.relay = relay;
    this.token = token;
    this.keys = readToken(token);
    this.shell = shell;
    this.onLeave = onLeave;
    this.lecturer = new Lecturer(
      { relay: relay.url, keys: this.keys },
      { number, onChange: () => this.changed(), onVote: (vote, from) => this.asking?.count(vote, from) },
    );
    withdrawNext();
    this.giveUpLead = takeLead(() => this.leave(true));
    this.timer = setInterval(() => this.send(), SEND_MS);
    addEventListener("pagehide", () => this.look(true), { signal: this.leading.signal });
    // The class also follows outside the presentation view.
    byId("theme").before(lectureControls("top"));
    this.changed();
  }

  get isLed() {
    return !this.leading.signal.aborted;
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
    if (connection.state !== "open") return "Connecting…";
    return this.isElsewhere ? "Not shown to the class" : `${followers} following`;
  }

  send() {
    const shown = this.look();
    const isElsewhere = !this.asking && !shown && performance.now() - this.shownAt > LOADING_MS;
    if (isElsewhere !== this.isElsewhere) drawSoon(this.draw);
    this.isElsewhere = isElsewhere;
    const last = isElsewhere ? elsewhere(this.slide, pageName(this.shell)) : this.slide && paused(this.slide);
    const slide = this.asking?.slide ?? shown ?? last;
    if (slide) this.lecturer.show(slide);
  }

  /** Returns the slide of the screen, if it has one, and keeps that screen for the next tab. @param {boolean} [isLast] whether the page is going */
  look(isLast = false) {
    const slide = slideOf(shownRuns(this.shell));
    if (!slide) return null;
    [this.slide, this.shownAt] = [slide, performance.now()];
    // Playback changes the positions in each frame, and only its last one is worth storing.
    const resting = slide.positions.filter(({ isMoving }) => isLast || !isMoving);
    const key = JSON.stringify([location.hash, slide.content, resting]);
    if (key !== this.keptAs) keepScreen(screenOf(this.shell));
    this.keptAs = key;
    return slide;
  }

  changed() {
    const { relay, token, lecturer, asking } = this;
    if (!this.isLed || lecturer.connection.state === "closed") return;
    if (lecturer.connection.state === "deleted") {
      forgetLecture();
      return this.leave();
    }
    keepLecture({ relay, token, number: lecturer.number, asked: asking?.asked });
    drawSoon(this.draw);
    redrawDialog();
  }

  draw = () => {
    if (!this.isLed) return;
    setLectureControls(
      html`<button class="quiet class-ask" @click=${() => this.chooseQuestion().catch(noticeError)}>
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
    return openQuestions(shownRuns(this.shell)[0]?.session?.view.protocol, (name) => {
      const asked = { ...name, poll: randomId(), votes: [], isOpen: true, reached: 0 };
      loadQuestion(name).then((question) => this.ask(question, asked), noticeError);
    });
  }

  /** @param {import("./question.js").LoadedQuestion} question @param {import("./asking.js").Asked} asked */
  ask(question, asked) {
    if (this.asking || !this.isLed) return question.run.close();
    for (const { session } of shownRuns(this.shell)) session?.pause();
    this.asking = new Asking(question, asked, {
      onChange: () => this.changed(),
      onClose: () => {
        this.asking = null;
        this.changed();
      },
    });
  }

  async end() {
    const { runs, board } = this.slide?.content ?? {};
    await endLecture(this.lecturer, board?.protocol ?? runs?.[0]?.scenario.protocol);
    this.leave();
  }

  /** @param {boolean} [hasMoved] whether another tab has taken over */
  leave(hasMoved = false) {
    if (!this.isLed) return;
    this.leading.abort();
    this.giveUpLead();
    clearInterval(this.timer);
    this.lecturer.close();
    this.asking?.dialog.close();
    closeDialog();
    stopLeadingHere();
    lectureControls("top").remove();
    setLectureControls(null);
    this.onLeave(hasMoved);
  }
}
