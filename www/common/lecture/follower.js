// A student's connection. It keeps the lecturer's latest slide, and sends the student's vote. It draws nothing.

import { RoomConnection } from "../../lib/relay/connection.js";
import { fieldsOf, isInteger } from "../../lib/unchecked.js";
import { isSlide } from "./slide.js";

export class Follower {
  /** @type {import("./slide.js").Slide | null} */
  slide = null;
  /** The numbers of the latest message and of the latest snapshot. */
  number = 0;
  base = 0;
  /** Identifies the lecturer's connection. @type {unknown} */
  since = null;
  hasLecturer = true;
  /** Whether the lecturer's latest slide has an unknown format. */
  isUnreadable = false;
  /** @type {import("./poll.js").Vote | null} */
  lastVote = null;

  /** @param {import("./lecturer.js").Room} room with a reader's keys @param {() => void} onChange */
  constructor(room, onChange) {
    this.connection = new RoomConnection({
      ...room,
      onState: onChange,
      onLoad: (values) => {
        values.forEach((value) => this.receive(value));
        this.sendVote();
        onChange();
      },
      onRecord: (value) => {
        const { since } = this;
        this.receive(value);
        if (since !== this.since) this.sendVote();
        onChange();
      },
      onMembers: ({ writers }) => {
        this.hasLecturer = writers > 0;
        onChange();
      },
    });
  }

  /** @param {unknown} value signed by the lecturer */
  receive(value) {
    const { number, base, since, content, positions } = fieldsOf(value);
    if (!isInteger(number) || number <= this.number || (!content && base !== this.base)) return;
    const slide = { content: content ? parsed(content) : this.slide?.content, positions: parsed(positions) };
    this.number = number;
    this.slide = isSlide(slide) ? slide : null;
    this.isUnreadable = !this.slide;
    if (content) [this.base, this.since] = [number, since];
  }

  /** Sends a vote now, and again after either side has reconnected. @param {import("./poll.js").Vote} vote */
  vote(vote) {
    this.lastVote = vote;
    this.sendVote();
  }

  sendVote() {
    const { lastVote, slide, connection } = this;
    if (lastVote && lastVote.poll === slide?.content.question?.poll && connection.state === "open")
      connection.signal(lastVote);
  }

  close() {
    this.connection.close();
  }
}

/** @param {unknown} json @returns {unknown} */
function parsed(json) {
  try {
    return JSON.parse(String(json));
  } catch {
    return null;
  }
}
