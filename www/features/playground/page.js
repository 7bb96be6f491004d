// The playground. It shows one session (run/session), and draws the picture and the panels from it in each frame.
//
// A panel is a function that returns a template. Its type names the data and the commands of the session that it needs,
// and it gets whatever else it needs by name. It changes things only by calling those. No panel gets this page.
//
// To add a panel, say a button that heals all links:
//
//     1. Write it in panels/heal.js. `html` is in lib/dom.js, and the type `Part` in run/session/playground.js:
//
//            /** @param {Part<"act" | "canAct">} session */
//            export const drawHeal = (session) =>
//              html`<button ?hidden=${!session.canAct} @click=${() => session.act({ do: "heal" })}>Heal</button>`;
//
//     2. Give it an element in www/index.html, for example after that of "switches": <div id="heal"></div>
//     3. Import it here, and add `heal: drawHeal(session)` to `panels` in `drawPanels` below.
//
// The session's commands ask for the next frame themselves. While the run plays, panels are drawn only every PANEL_MS.
//
//     layout.js     which panels are open, of the few that the user can close; and the presentation view
//     input.js      the picture and its menus
//     keys.js       the keyboard
//     entries.js    the browser's Back
//     on-demand.js  the dialogs that are fetched when the first one opens
//     opening.js    from an address or a file to a run, and back to the address

import { byId, nothing, render } from "../../lib/dom.js";
import { drawDialog } from "../../lib/dialog.js";
import { drawSoon } from "../../lib/frames.js";
import { listenForKeys } from "../../lib/keys.js";
import { notice, noticeError } from "../../lib/notices.js";
import { setWords } from "../../lib/terms.js";
import { TITLES } from "../../run/catalog/titles.js";
import { currentVisit, writeRoute } from "../../run/links/address-bar.js";
import { pageAddress, routeHash, withFields } from "../../run/links/route.js";
import { drawBranchName, fullWords } from "../../run/panels/branches.js";
import { DefaultOffer } from "../../run/panels/earlier-default.js";
import { progressNotice, simulateVisibly } from "../../run/panels/progress.js";
import { StepList } from "../../run/panels/step-list.js";
import { TimeBar } from "../../run/panels/time-bar.js";
import { TIMELINE } from "../../run/picture/paint.js";
import { PlaygroundSession } from "../../run/session/playground.js";
import { fitStory } from "../../run/stage/fit.js";
import { protocolInfo } from "../../wasm/simulator.js";
import { isFramed, keepOverReload } from "./reload.js";
import { reportTrouble, takeOver } from "./failure.js";
import { Entries, returnToRun } from "./entries.js";
import { PlaygroundInput } from "./input.js";
import { shortcuts } from "./keys.js";
import { Layout, drawTabs, isPlaygroundShown } from "./layout.js";
import { withDialogs } from "./on-demand.js";
import { afterOpen, openOwnScenario, openRoute, writeRun, writeStep } from "./opening.js";
import { LimitWarning } from "./own.js";
import { drawAbout } from "./panels/about.js";
import { EventList } from "./panels/events.js";
import { drawMoves, drawNamedSteps, drawOpeners } from "./panels/foot.js";
import { drawPace, drawReturn, drawSlideNote } from "./panels/foot.js";
import { openGallery } from "./panels/gallery.js";
import { drawCrumbs, drawPictures, drawTools } from "./panels/head.js";
import { drawInspector } from "./panels/inspector.js";
import { drawRecap } from "./panels/recap.js";
import { SideColumn } from "./panels/side.js";
import { drawSituation } from "./panels/situation.js";
import { SpacetimePanel } from "./panels/spacetime.js";
import { drawSwitches } from "./panels/switches.js";
import { Tables } from "./panels/tables.js";
import { drawVerdict } from "./panels/verdict.js";

/** How often panels are drawn again while time goes on, in real milliseconds. */
const PANEL_MS = 220;

export class Playground {
  /** One for each protocol that the user has opened. @type {Map<string, PlaygroundSession>} */
  #sessions = new Map();
  #entries = new Entries();
  /** When the panels were drawn, and for which version of the player. */
  #drawn = { at: 0, version: -1 };
  /** The words on screen. @type {Caption | null} */
  #caption = null;
  /** Whether the user had changed the run in the address before the simulator failed. */
  #isUsersLink;
  #defaultOffer = new DefaultOffer();
  #changesOf;
  #onProtocol;

  /**
   * @param {string} protocol the one that opens first
   * @param {(protocol: string) => void} onProtocol is called when another protocol is shown
   */
  constructor(protocol, onProtocol) {
    const { branches, touched } = takeOver();
    const { redraw, refresh, openEvent, save } = this;
    const current = () => this.session;
    this.#isUsersLink = touched;
    this.#onProtocol = onProtocol;
    this.session = this.#newSession(protocol);
    this.session.adoptBranches(branches);
    this.#changesOf = keepOverReload(current);
    this.layout = new Layout(refresh);
    this.side = new SideColumn(current, this.layout);
    this.input = new PlaygroundInput(current, { redraw, inspector: this.layout.panel("inspect") });
    this.stepList = new StepList(
      byId("story"),
      () => this.session.director,
      (step) => this.session.goToFoundStep(step),
    );
    this.timeBar = new TimeBar(byId("timeline"), {
      seek: (ms) => this.session.pauseAt(ms),
      show: (branch) => this.session.showBranch(branch),
      redraw,
    });
    this.events = new EventList(byId("events"), current, openEvent);
    this.spacetime = new SpacetimePanel(current, { openEvent, save, redraw, refresh });
    this.tables = new Tables(current, {
      openEvent,
      refresh,
      openClient: (id, at) => this.input.openClient(id, at),
    });
    this.limit = new LimitWarning();
    // The headline is fitted to the window and to its font.
    addEventListener("resize", redraw);
    document.fonts.addEventListener("loadingdone", redraw);
    listenForKeys(() => (isPlaygroundShown() && this.session.player.sim ? this.shortcuts() : []));
    this.#enter();
  }

  // For users' scripts: docs/reference/links.md.

  /** @param {1 | -1} way */
  move(way) {
    this.session.step(way);
  }

  /** @param {string} picture */
  show(picture) {
    this.session.showPicture(picture);
  }

  /** @type {Layout["toggle"]} */
  togglePanel(name, open) {
    this.layout.toggle(name, open);
  }

  async link() {
    return withFields(pageAddress() + (await this.session.link()), this.#linkFields);
  }

  get #linkFields() {
    return { ...this.side.fields, clocks: this.spacetime.clocks };
  }

  // The commands that need more than the session.

  /** Goes to just after an event, and explains it in the inspector. @param {number} id */
  openEvent = (id) => {
    this.session.selectEvent(id);
    this.layout.reveal("inspect");
  };

  save = () => withDialogs((it) => it.openSaving(this.session, this.spacetime.diagram));

  share = () =>
    withDialogs((it) =>
      it.openSharing(this.session, {
        save: this.save,
        fields: this.#linkFields,
        open: (scenario) => openOwnScenario(scenario, this.sessionFor, true),
      }),
    );

  help = () => withDialogs((it) => it.openHelp(this.session, this.shortcuts()));

  /** @returns {import("../../lib/keys.js").Command[]} */
  shortcuts = () => {
    const { session, layout, input, events, openEvent, save, share, help } = this;
    const toggleEvents = () => {
      layout.toggle("events");
      if (layout.isOpen("events")) events.focus();
    };
    return shortcuts(session, layout, input, { openEvent, toggleEvents, save, share, help });
  };

  // Protocols and routes.

  /** Opens a route whose protocol is loaded. If its run is invalid, returns an error message and keeps the current run. @param {Route} route @param {import("../../run/play/start.js").Start} [start] */
  async go(route, start) {
    const [{ hash }, visit] = [location, currentVisit()];
    const bookmark = this.#entries.leave();
    if (Object.hasOwn(TITLES, route.page)) this.#switchTo(route.page);
    this.side.follow(route);
    this.spacetime.follow(route);
    // The page drew nothing while another page was shown.
    this.redraw();
    const { session, sessionFor } = this;
    const isLeft = () => session !== this.session || !isPlaygroundShown() || location.hash !== hash;
    const changed = session.comingSnapshot(this.#changesOf(hash, true));
    if (changed) await simulateVisibly(changed, isLeft);
    if (changed && isLeft()) return;
    const navigation = {
      isLeft,
      sessionFor,
      start,
      isUsersLink: this.#isUsersLink,
      isChanged: Boolean(changed),
    };
    const open = () => openRoute(session, route, navigation);
    // Back finds the run as the user left it, but a link to the same address opens it as it was sent.
    const error = await (bookmark && !changed ? returnToRun(session, bookmark, open, isLeft) : open());
    if (!error && route.run !== null) this.#isUsersLink = false;
    if (!error && visit === currentVisit()) this.#entries.arrive();
    if (session !== this.session) return error;
    if (!error) session.restoreChanges(this.#changesOf(hash));
    if (route.list === "scenarios" && session.player.isOwn && writeRoute(session.hash, { visit }))
      openGallery(session);
    if (!error && visit === currentVisit() && route.side === "rust") this.side.showCode(route.code ?? "");
    return error;
  }

  /** The user has gone to another page. */
  leave() {
    this.session.suspend();
    // The presentation view hides the navigation, and only this page can end it.
    this.layout.present(false);
    this.limit.hide();
  }

  /** Shows the session of a scenario's protocol, which must be loaded, and returns it. @param {Scenario} scenario */
  sessionFor = ({ protocol = "" }) => {
    if (Object.hasOwn(TITLES, protocol) && this.#switchTo(protocol)) {
      this.session.fetchLessons().catch(noticeError);
      this.#entries.add();
      writeRoute(routeHash(protocol), { changesPage: isPlaygroundShown() });
    }
    return this.session;
  };

  /** Shows a protocol's run as it was left. Returns false if it is shown already. @param {string} protocol */
  #switchTo(protocol) {
    if (protocol === this.session.info.name) return false;
    this.session.suspend();
    this.session = this.#sessions.get(protocol) ?? this.#newSession(protocol);
    this.#enter();
    return true;
  }

  #enter() {
    this.session.enter();
    this.spacetime.reset();
    this.#onProtocol(this.session.info.name);
    this.refresh();
  }

  /** @param {string} protocol */
  #newSession(protocol) {
    /** @type {import("../../run/session/session.js").Listener} */
    const listener = {
      onChange: this.redraw,
      onJump: this.refresh,
      isInterrupted: () => this.input.stage.isInUse(),
      onNotice: notice,
      onProgress: progressNotice(),
      onOpen: (scenario, how, isExact) => {
        if (!how.isVariant) this.#entries.add();
        afterOpen(session, scenario, how, isExact, this.#defaultOffer);
      },
      onTurn: () => void (this.#entries.add() && writeRun(session)),
      onStep: () => {
        writeStep(session);
        this.side.showCode("");
      },
      onAct(isBranch) {
        if (isBranch && !session.player.isOwn)
          notice("You changed the past. The old run is kept as a branch.");
      },
      onForgotten: (name, isKept) =>
        notice(`The oldest branch, “${name}”, ${isKept ? "has moved to “Your work”" : "is removed"}.`),
      onFull: () => notice(fullWords(session.player)),
      onTrouble: (kind, error) => reportTrouble(session, kind, error),
    };
    const session = new PlaygroundSession(protocolInfo(protocol), listener, isFramed());
    this.#sessions.set(protocol, session);
    return session;
  }

  // Drawing.

  redraw = () => drawSoon(this.draw);

  /** Draws all panels in the next frame, also while time goes on. */
  refresh = () => {
    this.#drawn = { at: -Infinity, version: -1 };
    this.redraw();
  };

  /** @type {import("../../lib/frames.js").Draw} */
  draw = (realNow) => {
    const { session, layout } = this;
    const { player, director } = session;
    const { stage } = this.input;
    if (!session.isLoaded || !isPlaygroundShown()) return;
    layout.showPicture(session.selection.picture);
    if (!session.tick(realNow)) return;
    const { version, playing } = player;
    this.#entries.note(session);
    session.updateCaption(realNow);
    const isNews = session.caption !== this.#caption && this.#drawCaption();
    const isDue = playing ? isNews || realNow - this.#drawn.at > PANEL_MS : version !== this.#drawn.version;
    if (isDue) {
      this.#drawn = { at: realNow, version };
      this.drawPanels();
    }
    if (!playing || isDue) {
      fitStory();
      this.#entries.writePicture(session, this.spacetime.clocks);
    }
    this.timeBar.draw(session, realNow, session.noReturn.result);
    const { picture, caption, selection } = session;
    const { presents } = layout.now;
    const node = layout.shows("inspect") ? selection.marked : -1;
    if (picture === TIMELINE) this.spacetime.draw();
    else stage.draw(director, caption, realNow, { picture, node, message: selection.message, presents });
    if (player.playing || (stage.isMoving && picture !== TIMELINE)) this.redraw();
  };

  /** Draws the headline, its sentence and the list beside it. Returns whether they have changed: the panels must show the same moment. */
  #drawCaption() {
    const { caption, director, view } = this.session;
    const before = this.#caption;
    this.#caption = caption;
    byId("story").classList.toggle("is-tall", director.steps.length === 0);
    const hasNewSteps = this.stepList.update(caption);
    setWords(byId("headline"), caption.headline, []);
    setWords(byId("watch"), caption.reason ?? caption.watch, caption.isStep ? [] : view.terms);
    for (const id of ["headline", "watch"]) byId(id).classList.toggle("broken", caption.broken === true);
    const isSame = caption.headline === before?.headline && caption.watch === before.watch;
    return hasNewSteps || !isSame || caption.reason !== before.reason;
  }

  drawPanels() {
    const { session, layout, input, openEvent, share, help } = this;
    const { nodeActions, messageActions, networkItems } = input;
    /** By the ids of their elements. */
    const panels = {
      crumbs: drawCrumbs(session, layout.panel("about")),
      faces: drawPictures(session),
      tools: drawTools({ present: () => layout.present(true), share, help }),
      situation: drawSituation(session),
      tabs: drawTabs(layout),
      recap: drawRecap(session),
      verdict: drawVerdict(session, openEvent, this.side.showBug),
      switches: drawSwitches(session),
      return: drawReturn(session),
      pace: drawPace(session),
      "branch-name": drawBranchName(session),
      transport: drawMoves(session),
      "slide-note": layout.now.presents ? drawSlideNote(session) : nothing,
      steps: drawNamedSteps(session),
      openers: drawOpeners(session, layout, { shortcuts: this.shortcuts, networkItems }),
      ...(layout.shows("about") && { about: drawAbout(session) }),
      ...(layout.shows("inspect") && {
        inspector: drawInspector(session, { openEvent, nodeActions, messageActions }),
      }),
    };
    this.side.draw();
    for (const [id, template] of Object.entries(panels)) render(template, byId(id));
    if (layout.shows("events")) this.events.draw();
    if (layout.shows("tables")) this.tables.draw();
    this.spacetime.drawLegend();
    this.limit.update(session);
    drawDialog();
  }
}
