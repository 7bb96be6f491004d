// The comparison page: two runs side by side on one clock, each with its own picture, headline and steps, and their figures below.

import { EqualNot, RotateCcw } from "lucide";
import { copyText } from "../../lib/copying.js";
import { html, nothing, render, valueOf } from "../../lib/dom.js";
import { toggle } from "../../lib/fields.js";
import { inMs } from "../../lib/format.js";
import { icon } from "../../lib/icons.js";
import { COMMON, asSlides, listenForKeys, presenting } from "../../lib/keys.js";
import { menuButton } from "../../lib/menu.js";
import { notice } from "../../lib/notices.js";
import { Store } from "../../lib/store.js";
import { nextTask } from "../../lib/tasks.js";
import { lectureControls } from "../../common/lecture/controls.js";
import { writeRoute } from "../../run/links/address-bar.js";
import { momentAddress } from "../../run/links/address.js";
import { isInPlaylist } from "../../run/links/kept-playlists.js";
import { routeHash } from "../../run/links/route.js";
import { speedButton } from "../../run/panels/time-bar.js";
import { DefaultOffer } from "../../run/panels/earlier-default.js";
import { simulateVisibly, workVisibly } from "../../run/panels/progress.js";
import { drawSteps, drawTransport, nextMove, stepCount } from "../../run/panels/transport.js";
import { pictureName, picturesOf } from "../../run/picture/paint.js";
import { Scene } from "../../run/scene.js";
import { lessonsOf } from "../../run/story/lessons.js";
import { DETAILS, openDetails, resultsOf } from "./details.js";
import { DifferenceMarks, differencesOf } from "./differences.js";
import { NAMES, createFigures } from "./figures.js";
import { guidesOf, surelySameUntil } from "./guides.js";
import { goToPlace, placeFields, readRuns } from "./link.js";
import { Pair, findParting } from "./pair.js";
import { leaveButton } from "../../run/panels/leave-button.js";

/** How long the runs continue after their scenarios end, to show the effects of the last events. In virtual milliseconds. */
const AFTER_MS = 300;

export class ComparePage {
  #defaultOffer = new DefaultOffer();

  /** @param {HTMLElement} host */
  constructor(host) {
    this.host = host;
    /** Null while the runs load. @type {Pair | null} */
    this.pair = null;
    /** The table and the dots, and the time up to which they count. @type {HTMLElement | null} */
    this.figures = null;
    this.counted_ms = 0;
    /** The query of the address that is shown. @type {string | null} */
    this.query = null;
    /** Counts the links that were opened. */
    this.turns = 0;
    /** `view`: the picture that the user has chosen; "" lets the steps choose. */
    this.state = new Store({ view: "", presents: false, showsSpeed: false }, () => this.redraw());
    this.sides = NAMES.map((title, side) => this.createSide(title, side));
    this.draw();
    listenForKeys(() => (host.hidden || !this.pair ? [] : this.commandsOf(this.pair)));
  }

  /** The player that sets the time for both runs. */
  get clock() {
    return this.pair?.clock;
  }

  /** @param {string} title @param {number} side */
  createSide(title, side) {
    /** @type {Scene} */
    const scene = new Scene(document.createElement("div"), {
      tick: (realNow) => void (side === 0 && this.pair?.tick(realNow)),
      isAtStep: () => this.pair?.isAtStop === true,
      goToStop: ({ place }) => this.change(() => this.pair?.seek(place.now)),
      followed: () => this.follow(side),
      drawn: () => void (this.pair && marks.draw(this.pair.directors)),
      bar: () => this.drawSideSteps(side),
    });
    const marks = new DifferenceMarks(scene);
    // The keyboard must be able to scroll a long sentence.
    /** @type {HTMLElement} */ (scene.headline.parentElement).tabIndex = 0;
    return { scene, title, setup: "", results: /** @type {import("./details.js").Outcome} */ ([]) };
  }

  /** Opens a link. Throws if it is invalid. @param {Route} route */
  async go(route) {
    const turn = ++this.turns;
    this.state.set({ view: route.view ?? "", presents: isInPlaylist() });
    if (route.query === this.query && !isInPlaylist()) return this.redraw();
    // If this link fails halfway, it may already have replaced one of the runs.
    this.query = null;
    const { scenarios, now_ms, plays } = await readRuns(route);
    if (turn === this.turns) await this.open(scenarios, now_ms, route, plays);
  }

  /** @param {Scenario[]} scenarios @param {number} now_ms @param {Route} route @param {(SharedPlay | undefined)[]} [plays] */
  async open(scenarios, now_ms, route, plays = []) {
    const [{ turns, sides }, { hash }] = [this, location];
    this.pair?.session.pause();
    this.pair = null;
    const until = Math.max(now_ms, ...scenarios.map(({ until_ms }) => Number(until_ms ?? 0)));
    let end = until + AFTER_MS;
    const { protocol = "" } = scenarios[0];
    const isLeft = () => turns !== this.turns || location.hash !== hash;
    for (const [k, { scene }] of sides.entries()) {
      await simulateVisibly({ scenario: scenarios[k], end }, isLeft);
      if (isLeft()) return;
      const wrong = await scene.open(scenarios[k], { ahead_ms: end, play: plays[k] });
      // Opening has checked the run's whole history, which is enough for one task.
      await nextTask();
      if (turns !== this.turns) return;
      if (wrong) throw new Error(wrong);
      // A run that has reached the simulator's limit has said so.
      if (protocol !== "custom") end = Math.min(end, Number(scene.player?.end));
    }
    // A user's code runs only on request. Without the ready scenarios, the headlines come from the trace.
    const lessons = protocol === "custom" ? [] : await lessonsOf(protocol).catch(console.warn);
    if (turns !== this.turns) return;
    const loaded = sides.map(({ scene }) => /** @type {Player} */ (scene.player).scenario);
    const guides = lessons?.length ? guidesOf(loaded, lessons) : null;
    const sessions = sides.map((side, k) => {
      const session = /** @type {Pair["session"]} */ (side.scene.session);
      session.setLesson(guides?.[k]?.lesson);
      session.endAt(end);
      session.seek(end);
      Object.assign(side, { title: scenarios[k].title || NAMES[k], results: resultsOf(session.director) });
      return session;
    });
    const runs = sessions.map(({ player }) => player.simulation);
    const same_ms = protocol === "custom" ? 0 : surelySameUntil(loaded);
    const parting = await workVisibly(findParting(runs, same_ms), isLeft);
    if (parting === undefined) return;
    differencesOf(sessions.map(({ player }) => player)).forEach((words, k) => (sides[k].setup = words));
    this.counted_ms = Math.min(until, end);
    for (const session of sessions) session.seek(this.counted_ms);
    const directors = sessions.map(({ director }) => director);
    this.figures =
      protocol === "custom" ? null : createFigures(directors, this.counted_ms, (ms) => this.pauseAt(ms));
    const hasRecap = sides.map((_, k) => guides?.[k]?.isWhole === true);
    const pair = (this.pair = new Pair(sessions, hasRecap, end, now_ms, parting));
    this.query = route.query;
    this.#defaultOffer.show(scenarios, end, (others) => void this.open(others, now_ms, route, plays));
    const missing = goToPlace(pair, route);
    if (missing) notice(missing, { bad: true });
    if (pair.steps.length === 0 && route.at === null && route.step === null && !isInPlaylist())
      pair.session.play();
  }

  /** Changes the place or the picture, and writes both into the address. @param {() => void} change */
  change(change) {
    change();
    // A playlist recognises its moments by their addresses.
    if (!this.pair || isInPlaylist()) return;
    const own = { ...placeFields(this.pair), view: this.state.now.view };
    const fields = { ...Object.fromEntries(new URLSearchParams(this.query ?? "")), ...own };
    const hash = routeHash(
      "compare",
      Object.fromEntries(Object.entries(fields).filter(([, value]) => value)),
    );
    this.query = hash.slice(hash.indexOf("?") + 1);
    writeRoute(hash);
  }

  /** @param {number} ms */
  pauseAt(ms) {
    this.pair?.session.pause();
    this.change(() => this.pair?.seek(ms));
  }

  async copyLink() {
    this.change(() => this.pair?.session.pause());
    if (await copyText(location.href)) notice("The link is copied. It opens both runs at this moment.");
  }

  /** What Back and Next do. @param {Pair} pair */
  movesOf({ guide }) {
    const back = {
      label: "Back",
      isPossible: guide.hasPrevious,
      run: () => this.change(() => guide.step(-1)),
    };
    return [back, nextMove(guide, () => guide.glide(() => this.change(() => {})))];
  }

  /** @param {Pair} pair @returns {import("../../lib/keys.js").Command[]} */
  commandsOf(pair) {
    const { state } = this;
    const seek = (/** @type {number} */ ms) => this.change(() => pair.seek(ms));
    const [back, next] = this.movesOf(pair);
    const commands = [
      { ...COMMON.play, run: () => pair.session.togglePlay() },
      { ...COMMON.next, run: next.run, when: () => next.isPossible },
      { ...COMMON.previous, run: back.run, when: () => back.isPossible },
      // The two runs have different events, so these keys move by a millisecond.
      { ...COMMON.on, run: () => seek(pair.clock.now + 1) },
      { ...COMMON.back, run: () => seek(pair.clock.now - 1) },
      { ...COMMON.start, run: () => seek(0) },
      ...presenting(
        () => state.now.presents,
        (presents) => state.set({ presents }),
      ),
    ];
    return state.now.presents ? asSlides(commands) : commands;
  }

  redraw() {
    this.draw();
    for (const { scene } of this.sides) scene.player?.changed();
  }

  /** Runs in each frame of a side, before its picture is drawn. @param {number} side */
  follow(side) {
    const { state } = this.sides[side].scene;
    const picture = this.state.now.view || (this.pair?.pictureOf(side) ?? "");
    if (picture !== state.now.picture) state.set({ picture });
    this.draw();
  }

  draw() {
    const { pair, sides } = this;
    if (pair) this.figures?.style.setProperty("--now", String(Math.min(1, pair.clock.now / this.counted_ms)));
    const kinds = ["comparison", this.state.now.presents && "presented", pair?.steps.length && "guided"];
    render(
      html`<main class=${kinds.filter(Boolean).join(" ")}>
        <h1 class="hidden">Two runs side by side</h1>
        <div class="comparison-pair">
          ${sides.map(
            ({ title, setup, scene }) =>
              html`<section>
                <header>
                  <h2 title=${title}>${title}</h2>
                  <b title=${setup}>${setup}</b>
                </header>
                ${scene.host}
              </section>`,
          )}
        </div>
        ${pair ? this.figures : nothing}
        <div class="comparison-bar">${pair ? this.drawBar(pair) : nothing}</div>
      </main>`,
      this.host,
    );
  }

  /** @param {number} side */
  drawSideSteps(side) {
    const { pair } = this;
    if (!pair?.steps.length) return nothing;
    if (pair.directors[side].steps.length === 0)
      return html`<p>This run follows the steps of the other one.</p>`;
    const steps = drawSteps(pair.directors[side].guide, (step) =>
      this.change(() => pair.goToStep(side, step)),
    );
    return html`<div class="steps-host">${steps}</div>`;
  }

  /** @param {Pair} pair */
  drawBar(pair) {
    const [back, next] = this.movesOf(pair);
    return html`<div class="transport">
        ${drawTransport(pair.session, back, next)}
        <button
          aria-label="Start again"
          title="Start again"
          @click=${() => this.change(() => pair.restart())}
        >
          ${icon(RotateCcw)}
        </button>
      </div>
      <span class="comparison-count"
        >${pair.steps.length > 0 ? stepCount(pair) : inMs(pair.clock.now, 0)}</span
      >
      ${this.drawTime(pair)}
      <span class="comparison-key"><span>${icon(EqualNot)}</span> differs from the other run</span>
      <div class="comparison-tools">${this.drawTools(pair)}</div>`;
  }

  /** @param {Pair} pair */
  drawTime(pair) {
    const { clock } = pair;
    const seek = (/** @type {Event} */ event) => this.pauseAt(Number(valueOf(event)));
    return html`<div class="comparison-time">
      <input
        type="range"
        aria-label="Time of both runs"
        aria-valuetext=${inMs(clock.now, 0)}
        min="0"
        max=${pair.end}
        step="0.1"
        .value=${String(clock.now)}
        @input=${seek}
      />
      ${this.state.now.showsSpeed ? speedButton(pair.session) : nothing}
    </div>`;
  }

  /** @param {Pair} pair */
  drawTools(pair) {
    const { state } = this;
    if (state.now.presents)
      return [lectureControls("compare"), leaveButton(() => state.set({ presents: false }))];
    const { view, player } = pair.directors[0];
    const pictures = picturesOf(view, player.scenario.options);
    const shown = pictureName(view, player.scenario.options, state.now.view || pair.pictureOf(0));
    const buttons = pictures.map(([name, { title }]) =>
      toggle(title, name === shown, () => this.change(() => state.set({ view: name }))),
    );
    const tools = [
      { label: "Present", run: () => state.set({ presents: true }) },
      { label: "Copy the link", run: () => void this.copyLink() },
    ];
    const areHidden = () => this.host.querySelector(".comparison-tool")?.clientWidth === 0;
    return html`${pictures.length > 1 ? html`<div class="segments" role="group" aria-label="How the runs are shown">${buttons}</div>` : nothing}
    ${tools.map(({ label, run }) => html`<button class="quiet comparison-tool" @click=${run}>${label}</button>`)}
    ${menuButton("More", () => [...(areHidden() ? tools : []), ...this.moreItems(pair)], { kind: "quiet" })}`;
  }

  /** @param {Pair} pair @returns {import("../../lib/menu.js").MenuItem[]} */
  moreItems(pair) {
    const { parting, players } = pair;
    const { showsSpeed } = this.state.now;
    const openRun = async (/** @type {Player} */ player) => {
      pair.session.pause();
      location.hash = await momentAddress(player);
    };
    return [
      { label: DETAILS, run: () => openDetails(pair, this.sides) },
      ...(parting ? [{ label: "Go to the first difference", run: () => this.pauseAt(parting.at_ms) }] : []),
      { label: "Speed", checked: showsSpeed, run: () => this.state.set({ showsSpeed: !showsSpeed }) },
      ...players.map((player, k) => ({
        label: `Open the ${NAMES[k].toLowerCase()}`,
        run: () => void openRun(player),
      })),
    ];
  }
}
