// A question on a student's screen.

import { html } from "../../../lib/dom.js";
import { recall, remember } from "../../../lib/session.js";
import { Mirror } from "../../../common/lecture/mirror.js";
import { nextVote, readVote } from "../../../common/lecture/poll.js";
import { inline } from "../article/prose.js";
import { QuestionView } from "./question.js";

/** The `localStorage` key of the latest vote. All tabs share it, so a browser has one vote. */
const VOTE = "synod-lecture-vote";

export class Answering {
  /** @type {import("../../../common/lecture/slide.js").Position | null} */
  target = null;
  /** @type {number[] | null} */
  counts = null;

  /** @param {import("./question.js").LoadedQuestion} question @param {string} poll @param {import("../../../common/lecture/follower.js").Follower} follower */
  constructor(question, poll, follower) {
    const { run } = question;
    this.poll = poll;
    this.follower = follower;
    run.unlock();
    const mirror = new Mirror(run.session, (index) => run.tour.goTo(index));
    /** @type {QuestionView} */
    this.view = new QuestionView(question, {
      tick: (realNow) => void (this.target && mirror.tick(this.target, realNow)),
      counts: () => this.counts,
      footer: () => html`<p class="class-feedback" role="status">${this.feedback}</p>`,
      student: { chosen: () => this.vote?.answer ?? -1, choose: (answer) => this.choose(answer) },
    });
    if (this.vote) follower.vote(this.vote);
  }

  get vote() {
    return readVote(recall(VOTE, "localStorage"), this.poll) ?? readVote(this.follower.lastVote, this.poll);
  }

  /** @param {import("../../../common/lecture/slide.js").Slide} slide */
  show({ content, positions }) {
    [this.target, this.counts] = [positions[0], content.question?.counts ?? null];
    this.view.redraw();
  }

  /** @param {number} answer */
  choose(answer) {
    if (this.counts) return;
    const vote = nextVote(this.vote, this.poll, answer);
    remember(VOTE, vote, "localStorage");
    this.follower.vote(vote);
    this.view.redraw();
  }

  get feedback() {
    const { view, follower } = this;
    const guess = view.data.guesses[this.vote?.answer ?? -1];
    if (!view.isAsked) return "";
    if (guess && view.isSolved)
      return view.run.isRight(guess) ? "You were right." : inline(`No. ${guess.why}`);
    if (this.counts) return "The vote is closed.";
    if (!guess) return "Point at your answer. It is anonymous.";
    const isConnected = follower.connection.state === "open" && follower.hasLecturer;
    return isConnected
      ? "You can still change your answer."
      : "Your answer will be sent when the connection returns.";
  }
}
