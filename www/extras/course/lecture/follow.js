// The student's page: it shows what the lecturer shows, until the student branches off.

import { Link } from "lucide";
import { copyText } from "../../../lib/copying.js";
import { html, nothing, render } from "../../../lib/dom.js";
import { icon } from "../../../lib/icons.js";
import { listenForKeys } from "../../../lib/keys.js";
import { CODE_DECLINED, errorWords, notice } from "../../../lib/notices.js";
import { relayUrl } from "../../../lib/relay/address.js";
import { readToken, tokenOf } from "../../../lib/relay/keys.js";
import { Follower } from "../../../common/lecture/follower.js";
import { RUNS_MAX, paused } from "../../../common/lecture/slide.js";
import { currentVisit, writeRoute } from "../../../run/links/address-bar.js";
import { onRoute, pageAddress, routeHash } from "../../../run/links/route.js";
import { entrySecret, entryState, storeSecret, storedSecret } from "../../../run/links/secrets.js";
import { timeKeys } from "../../../run/scene.js";
import { Answering } from "./answering.js";
import { Consent } from "./consent.js";
import { FollowedRun } from "./followed-run.js";
import { loadQuestion } from "./question.js";
import "../styles.css";

/** @typedef {import("../../../common/lecture/slide.js").Slide} Slide */

/** A slide with another key must be loaded. @param {Slide} slide */
const keyOf = ({ content }) => content.question?.poll ?? JSON.stringify(content.board ?? content.runs);

/** The pages that a class cannot follow. @type {Map<string, string>} */
const ELSEWHERE = new Map([
  ["puzzle", "a puzzle"],
  ["exercises", "an exercise"],
  ["quiz", "a quiz"],
  ["editor", "the editor"],
  ["learn", "the course"],
]);

/** @param {string} page */
const elsewhereWords = (page) =>
  `The lecturer shows ${ELSEWHERE.get(page) ?? "another page"}, which you cannot follow here`;

/** How many hexadecimal digits the address has of the room's name. */
const ROOM_DIGITS = 12;

/** Returns the keys of a route's lecture, or null. They leave the address. Throws if they are invalid. @param {Route} route */
async function takeKeys({ query }) {
  const [fields, visit] = [new URLSearchParams(query), currentVisit()];
  const token = fields.get("key") ?? entrySecret() ?? (await storedSecret(`lecture/${fields.get("room")}`));
  if (token === null) return null;
  const secret = tokenOf(readToken(token), "read");
  const keys = readToken(secret);
  const room = keys.room.slice(0, ROOM_DIGITS);
  await storeSecret(`lecture/${room}`, secret);
  writeRoute(routeHash("follow", { room }), { visit, state: entryState(secret) });
  return keys;
}

const NO_LINK = html`<div class="missing" role="main">
  <h1>Follow a lecture</h1>
  <p>Scan your lecturer’s QR code, or open their whole link.</p>
</div>`;

export class FollowPage {
  /** @type {Follower | null} */
  follower = null;
  sides = Array.from({ length: RUNS_MAX }, () => new FollowedRun(() => this.branchOff()));
  /** The sides that are shown. @type {FollowedRun[]} */
  runs = [];
  /** Loads when the lecturer first shows the board. @type {import("./followed-position.js").FollowedPosition | null} */
  position = null;
  showsPosition = false;
  /** @type {Answering | null} */
  answering = null;
  /** The key of the loaded slide, and why it cannot be shown. */
  loaded = "";
  error = "";
  consent = new Consent();
  isLoading = false;
  isBranched = false;
  wasOpen = false;
  /** The link by which a neighbour can follow too. */
  link = "";

  /** @param {HTMLElement} host */
  constructor(host) {
    this.host = host;
    onRoute(({ page }) => void (page !== "follow" && this.leave()));
    listenForKeys(() => (this.isBranched && this.runs[0] ? timeKeys(this.runs[0].scene) : []));
  }

  /** Throws if the link is invalid. @param {Route} route */
  async go(route) {
    this.leave();
    const visit = currentVisit();
    const keys = await takeKeys(route);
    if (visit !== currentVisit()) return;
    if (keys === null) return void render(NO_LINK, this.host);
    this.link = pageAddress() + routeHash("follow", { key: tokenOf(keys) });
    const relay = relayUrl();
    if (!relay) throw new Error("The single file cannot follow a lecture. Open the lecturer’s own link.");
    this.follower = new Follower({ relay, keys }, () => void this.update());
    this.rejoin();
  }

  leave() {
    const { follower } = this;
    this.follower = null;
    follower?.close();
    this.consent.limitTo([]);
    this.display([], null);
  }

  rejoin() {
    [this.isBranched, this.loaded, this.consent.refused] = [false, "", null];
    void this.update();
  }

  branchOff() {
    if (this.isBranched || this.isLoading) return;
    this.isBranched = true;
    for (const run of this.runs) run.release();
    this.position?.release();
    this.draw();
  }

  /** Shows the lecturer's latest slide. It loads one slide at a time. @returns {Promise<void>} */
  async update() {
    const { follower } = this;
    const slide = follower?.slide;
    const isOpen = follower?.connection.state === "open";
    // The slide may have failed only because the server was away.
    if (isOpen && !this.wasOpen && this.error) this.loaded = "";
    this.wasOpen = isOpen;
    this.consent.limitTo(slide?.content.runs ?? []);
    this.draw();
    if (!slide || this.isBranched || this.isLoading) return;
    if (keyOf(slide) === this.loaded) {
      const isLive = isOpen && follower.hasLecturer;
      const shown = isLive ? slide : paused(slide);
      this.runs.forEach((run, k) => run.show(shown.positions[k]));
      return this.answering?.show(shown);
    }
    [this.isLoading, this.loaded] = [true, keyOf(slide)];
    await this.load(slide, follower).catch((error) => this.display([], null, errorWords(error)));
    this.isLoading = false;
    if (follower !== this.follower) this.display([], null);
    return this.update();
  }

  /** @param {Slide} slide @param {Follower} follower */
  async load({ content: { runs, question, board } }, follower) {
    if (board) return this.showPosition(board);
    if (question)
      return this.display([], new Answering(await loadQuestion(question), question.poll, follower));
    for (const [k, source] of runs.entries()) {
      await this.consent.require(source.scenario);
      this.sides[k].isAlone = runs.length === 1;
      await this.sides[k].open(source);
    }
    this.display(this.sides.slice(0, runs.length), null);
  }

  /** @param {import("../../../common/lecture/slide.js").SharedPosition} board */
  async showPosition(board) {
    const { FollowedPosition } = await import("./followed-position.js");
    this.position ??= new FollowedPosition();
    await this.position.open(board);
    this.display([], null);
    this.showsPosition = true;
  }

  /** @param {FollowedRun[]} runs @param {Answering | null} answering */
  display(runs, answering, error = "") {
    this.answering?.view.run.close();
    [this.runs, this.answering, this.error, this.showsPosition] = [runs, answering, error, false];
  }

  /** @param {Follower} follower @returns {[tone: string, words: string]} */
  statusOf({ connection: { state, why }, hasLecturer, isUnreadable, slide }) {
    if (state === "deleted") return ["", "The lecture has ended"];
    if (state === "connecting") return ["", "Connecting…"];
    if (state === "offline") return ["trouble", "No connection. Trying again…"];
    if (state === "refused") return ["trouble", why];
    if (isUnreadable) return ["trouble", "The lecturer has another version of Synod. Reload the page."];
    if (!slide || !hasLecturer) return ["trouble", "Waiting for the lecturer"];
    const { elsewhere } = slide.content;
    if (elsewhere && !this.isBranched) return ["trouble", elsewhereWords(elsewhere)];
    if (this.error) return ["trouble", "Not following"];
    if (!this.isBranched) return ["live", "Following the lecturer"];
    return slide.content.question ? ["trouble", "The lecturer asks a question"] : ["", "On your own"];
  }

  /** The lecture's link leads nowhere after its end, so the student takes the last run or position to a page of its own. */
  drawWayOut() {
    const last = this.showsPosition ? this.position : this.runs[0];
    if (!last) return html`<a class="button" href="#/">Synod</a>`;
    const open = async () => void (location.hash = await last.hash());
    return html`<button class="primary" @click=${open}>Open with all tools</button>`;
  }

  /** @param {Follower} follower */
  drawCopy({ connection }) {
    if (connection.state === "deleted") return nothing;
    const copy = async () => void ((await copyText(this.link)) && notice("The lecture’s link is copied."));
    return html`<button class="quiet" aria-label="Copy the link" title="Copy the link" @click=${copy}>
      ${icon(Link)}
    </button>`;
  }

  /** @param {Follower} follower */
  drawButton({ connection }) {
    if (connection.state === "deleted") return this.drawWayOut();
    if (!this.isBranched)
      return this.runs.length > 0 || this.showsPosition
        ? html`<button @click=${() => this.branchOff()}>Try it yourself</button>`
        : nothing;
    return html`<button class="primary" @click=${() => this.rejoin()}>Back to the lecture</button>`;
  }

  draw() {
    const { follower, runs, answering, error } = this;
    if (!follower) return;
    const [tone, status] = this.statusOf(follower);
    const empty = html`<div class="missing">
      <h1>${error || (tone === "live" ? "Loading the run…" : status)}</h1>
      ${error ? html`<button @click=${() => this.rejoin()}>${error === CODE_DECLINED ? "Show the code again" : "Try again"}</button>` : nothing}
    </div>`;
    const other = this.showsPosition ? this.position?.view.host : answering?.view.host;
    const isStale = follower.slide?.content.elsewhere && !this.isBranched && (other || runs.length > 0);
    render(
      html`<header class="follow-bar">
          <p class=${tone} role="status">${status}</p>
          ${this.drawCopy(follower)} ${this.drawButton(follower)}
        </header>
        <main class=${isStale ? "stale" : ""}>
          ${other ?? (runs.length > 0 ? runs.map(({ scene }) => scene.host) : empty)}
        </main>`,
      this.host,
    );
  }
}
