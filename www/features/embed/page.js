// A run embedded in another page: headline, sentence, picture, steps and a link to the full page. position.js embeds a position.

import { ExternalLink } from "lucide";
import { html, nothing, render } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { listenForKeys } from "../../lib/keys.js";
import { lessonLink, momentAddress } from "../../run/links/address.js";
import { greetingOf } from "../../run/links/greeting.js";
import { namesPosition, withFields } from "../../run/links/route.js";
import { unpackRun } from "../../run/links/share.js";
import { DefaultOffer } from "../../run/panels/earlier-default.js";
import { simulateVisibly } from "../../run/panels/progress.js";
import { TIMELINE } from "../../run/picture/paint.js";
import { Scene, timeKeys } from "../../run/scene.js";
import { openingOf } from "../../run/story/headline.js";
import { SceneTimeline } from "../../run/scene/scene-timeline.js";

/** How long a run goes on after a reader's action, or after a link's moment beyond its end. In virtual milliseconds. */
const AFTER_MS = 1000;

export class EmbedPage {
  #defaultOffer = new DefaultOffer();

  /** @param {HTMLElement} host */
  constructor(host) {
    this.host = host;
    this.words = Object.assign(document.createElement("header"), { className: "embed-words" });
    const stage = document.createElement("main");
    host.append(this.words, stage);
    /** Loads when a link first names a position. @type {import("./position.js").EmbeddedPosition | null} */
    this.position = null;
    /** The address of the position that the next run comes from, and of the one that the shown run has come from. */
    this.back = { next: "", shown: "" };
    /** The picture that the link asks for; "" lets the steps choose. */
    this.view = "";
    /** @type {Scene} */
    this.scene = new Scene(stage, {
      actions: (node) => this.scene.faultItems(node),
      cuts: true,
      moves: true,
      tick: (realNow) => this.tick(realNow),
      acted: () => this.extend(),
      drawn: () => void (this.view === TIMELINE && this.timeline.draw()),
      more: () =>
        html`${this.back.shown ? html`<button class="scene-back" @click=${() => (location.hash = this.back.shown)}>Position</button>` : nothing}<button
            class="quiet scene-more"
            title="Open in Synod"
            @click=${() => void this.openWhole()}
          >
            <span>Open in Synod</span> ${icon(ExternalLink)}
          </button>`,
    });
    this.timeline = new SceneTimeline(this.scene);
    listenForKeys(() => (host.hidden || stage.hidden ? [] : timeKeys(this.scene)));
  }

  /** Opens a link, and pauses: a course page may show several runs. Throws if the link is invalid. @param {Route} route */
  async go(route) {
    const { run, protocol, lesson } = route;
    this.drawWords(route);
    this.back = { next: "", shown: this.back.next };
    this.scene.host.hidden = namesPosition(route);
    if (this.scene.host.hidden) return this.openPosition(route);
    this.position?.host.remove();
    this.view = route.view ?? "";
    this.host.classList.toggle("shows-timeline", this.view === TIMELINE);
    this.scene.state.set({ picture: this.view });
    this.timeline.diagram.reset();
    if (run !== null) {
      const shared = await unpackRun(run);
      const { scenario, now_ms, position, ahead_ms, play } = shared;
      if (!("lesson" in shared)) return this.open(scenario, { at_ms: now_ms, position, ahead_ms, play });
      const { lessonOfLink } = await import("../../common/lesson/format.js");
      const wrong = await this.scene.showLesson(await lessonOfLink(shared, run), route);
      if (wrong) throw new Error(wrong);
      return;
    }
    if (!protocol || !lesson) throw new Error("The link is damaged: it names no run.");
    const wrong = await this.scene.openLesson(protocol, lesson, route);
    if (wrong) throw new Error(wrong);
    if (route.at !== null && this.scene.player?.isOver) this.extend();
  }

  /** @param {Route} route */
  async openPosition(route) {
    this.scene.session?.pause();
    const { EmbeddedPosition } = await import("./position.js");
    // The address may have changed during loading.
    if (!this.scene.host.hidden) return;
    this.position ??= new EmbeddedPosition((back) => (this.back.next = back));
    this.host.append(this.position.host);
    await this.position.go(route);
  }

  /** @param {Route} route */
  drawWords(route) {
    const said = greetingOf(route);
    render(
      said
        ? html`${said.title ? html`<h1>${said.title}</h1>` : nothing}
          ${said.note ? html`<p>${said.note}</p>` : nothing}`
        : nothing,
      this.words,
    );
    this.scene.headline.setAttribute("role", "heading");
    this.scene.headline.setAttribute("aria-level", said?.title ? "2" : "1");
    // The keyboard must be able to scroll a long note.
    this.words.tabIndex = said ? 0 : -1;
  }

  /** @param {Scenario} scenario @param {{ at_ms: number, position?: number, ahead_ms?: number, play?: SharedPlay }} how */
  async open(scenario, how) {
    const { hash } = location;
    await simulateVisibly(
      { scenario, end: Math.max(how.at_ms, how.ahead_ms ?? 0) },
      () => location.hash !== hash,
    );
    if (location.hash !== hash) return;
    const wrong = await this.scene.open(scenario, how);
    if (wrong) throw new Error(wrong);
    this.#defaultOffer.show([scenario], how.at_ms, ([other]) => void this.open(other, how));
    this.scene.session?.pause();
    this.scene.restart = () => this.open(scenario, how);
    if (this.scene.player?.until === Infinity) this.extend();
  }

  /** Gives the run an end that leaves time for the effects of what has just happened. */
  extend() {
    const { session } = this.scene;
    if (!session) return;
    const { now, until } = session.player;
    session.endAt(Math.max(now + AFTER_MS, until < Infinity ? until : 0));
  }

  /** Advances playback. It stops at the end, and Play there starts again. @param {number} realNow */
  tick(realNow) {
    const { session } = this.scene;
    if (!session) return;
    const { player, director } = session;
    if (player.playing && (director.guide.isRecap || player.goesOn)) {
      if (director.steps.length > 0) session.showStep(0);
      else session.seek(openingOf(player.scenario));
    }
    session.playOn(realNow);
  }

  /** Opens the run at its current state in a new tab. */
  async openWhole() {
    const { player, director } = this.scene;
    if (!player || !director) return;
    this.scene.session?.pause();
    open(
      lessonLink(director, this.view) || withFields(await momentAddress(player), { view: this.view }),
      "_blank",
      "noopener",
    );
  }
}
