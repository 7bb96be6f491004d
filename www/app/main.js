// Starts the simulator and the page, and keeps them in step with the address.

import { Search, SunMoon } from "lucide";
import { openSearch } from "../common/search/search.js";
import { byId, html, render } from "../lib/dom.js";
import { drawNow, frames } from "../lib/frames.js";
import { binding, listenForKeys } from "../lib/keys.js";
import { once } from "../lib/once.js";
import { recall, remember } from "../lib/session.js";
import { listenForFiles } from "./files/listen.js";
import { drawNav, titleOf } from "./nav.js";
import { loadFonts } from "../lib/fonts.js";
import { icon } from "../lib/icons.js";
import { prefer } from "../lib/preferences.js";
import { setWords, showDefinitions } from "../lib/terms.js";
import { allowTranslation } from "../lib/translation.js";
import { TITLES } from "../run/catalog/titles.js";
import { IS_SINGLE_FILE, loadAdvice } from "../lib/single-file.js";
import { mayBeDamaged, onRoute, parseRoute, routeHash } from "../run/links/route.js";
import { onStart } from "../run/play/start.js";
import { Playground } from "../features/playground/page.js";
import { loadProtocol, setViews } from "../run/catalog/views.js";
import { loadView, viewOf } from "./views.js";
import { setLooks } from "../common/position/looks.js";
import { loadLook } from "../protocols/positions.js";
import { greetingOf, wrongIn } from "../run/links/greeting.js";
import { closeDialog } from "../lib/dialog.js";
import { openGreeting } from "../features/playground/panels/greeting.js";
import {
  CODE_DECLINED,
  dropOfAddress,
  dropPassing,
  errorWords,
  hasAddressFailed,
  notice,
  noticeError,
} from "../lib/notices.js";
import { currentVisit, writeRoute } from "../run/links/address-bar.js";
import { fetchProtocol } from "../run/links/fetch-protocol.js";
import { isServedByOpen } from "../run/links/served-file.js";
import { keepOffline, noteFailedLink } from "./offline/offline.js";
import { reload } from "./reload.js";
import { panicForTest } from "../wasm/simulator.js";
import { followErasure } from "../lib/work/erase.js";
import { hasFailed, onFailure, openWork } from "../lib/work/store.js";
import { PAGES, hooks } from "./pages.js";
import "./extras.js";

/** The protocol that opens if the address names none. */
const OPENING = "raft";
/** The page of the address "#/". */
const FRONT_DOOR = "home";

// The legend leaves the bar above it free, however many rows that has.
new ResizeObserver(([{ borderBoxSize }]) =>
  document.body.style.setProperty("--under", `${borderBoxSize[0].blockSize}px`),
).observe(byId("spacetime-bar"));

// The bar of a playlist grows with its note, and the page begins below it.
new ResizeObserver(([{ borderBoxSize }]) =>
  document.body.style.setProperty("--lecture", `${borderBoxSize[0].blockSize}px`),
).observe(byId("lecture"));

setViews({ loadView, viewOf });
setLooks(loadLook);
allowTranslation();
showDefinitions(byId("definition"));
loadFonts();
followErasure();
render(html`${icon(Search)} <span>Search</span>`, byId("open-search"));
byId("open-search").addEventListener("click", openSearch);
// A frame and the presentation view have no top bar.
const hasTopBar = () => byId("open-search").offsetParent !== null;
listenForKeys(() => [{ ...binding("search", "Search", "/"), run: openSearch, when: hasTopBar }]);
render(icon(SunMoon), byId("theme"));
byId("theme").addEventListener("click", () => {
  const { dataset } = document.documentElement;
  dataset.theme = dataset.theme === "dark" ? "light" : "dark";
  prefer("theme", dataset.theme);
});

let failure = new AbortController();
onFailure(() => {
  failure.abort();
  failure = new AbortController();
  const words = "This browser's storage is full or blocked. Your latest work may get lost when you leave.";
  const actions = [{ label: "Back it up", run: () => void (location.hash = routeHash("work")) }];
  if (hasFailed()) notice(words, { bad: true, stays: true, actions, signal: failure.signal });
});

/** The storage key of the run that was open before a reload. */
const LEFT_RUN = "synod-left-run";

export class Shell {
  /** What "Play from here" has left for the playground. @type {import("../run/play/start.js").Start | undefined} */
  start;
  /** The other pages, once the user has opened them. @type {import("./pages.js").Pages} */
  pages = {};
  constructor() {
    /** @type {Playground | null} */
    this.run = null;
    /** The page that is shown: "run", or a key of PAGES. */
    this.shown = "";
    /** The address of the last requested run. @type {string | null} */
    this.asked = null;
    /** Counts address changes. */
    this.turns = 0;
    /** Whether a moment of a playlist is shown. */
    this.presents = false;
    /** Resolves when the page has followed the last change of the address. */
    this.opening = Promise.resolve();
  }

  /** Opens the address that the user has asked for. If it fails, a later build may know it. @param {Route} route */
  async follow(route) {
    const [{ hash }, visit] = [location, currentVisit()];
    noteFailedLink(null);
    await this.show(route);
    if (visit === currentVisit() && hasAddressFailed()) noteFailedLink(hash);
  }

  /**
   * Opens a route, and first shows its title and note. If that fails, it shows the error and the start page.
   * @param {Route} route
   * @param {Route} [asked] the damaged or failed route that this one replaces
   * @returns {Promise<void>}
   */
  async show(route, asked = route) {
    const turn = ++this.turns;
    closeDialog();
    if (mayBeDamaged(location.hash)) route = await repaired(route);
    await hooks.opening().catch(noticeError);
    if (!["", FRONT_DOOR, "embed"].includes(route.page)) await openWork();
    if (turn !== this.turns) return;
    const presentedOn = this.presenter?.now.presents && this.shown;
    const wrong = wrongIn(route) || (await this.open(route).catch(wordsOf));
    // The address may have changed during loading.
    if (turn !== this.turns) return;
    if (wrong) {
      const { hash } = location;
      const isRefused = wrong === CODE_DECLINED;
      const ask = { label: "Show the code again", run: () => void (location.hash = hash) };
      notice(wrong, { bad: true, stays: true, actions: isRefused ? [ask] : [] });
      // If the start page itself fails, there is no fallback.
      if (hash === routeHash("")) return;
      // The user has declined to run the code. The link stays in the history, in case they change their mind.
      if (!writeRoute(routeHash(""), { changesPage: true, addsEntry: isRefused })) return;
      return this.show(parseRoute(location.hash), asked);
    }
    hooks.opened(this, asked);
    // The presentation view goes on from a position to its runs, and back.
    if (presentedOn && presentedOn !== this.shown) this.presenter?.set({ presents: true });
    // The workbench shows a failure beside its run.
    const said = route.failure === null ? greetingOf(route) : null;
    if (said?.title) document.title = `${said.title} – Synod`;
    if (said && this.shown !== "embed") this.greet(said);
  }

  /** The playground's session, while that page is shown. */
  get session() {
    return this.shown === "run" ? this.run?.session : undefined;
  }

  /** The state of the shown run or position. @returns {{ now: { presents: boolean }, set(change: { presents: boolean }): void } | undefined} */
  get presenter() {
    return { run: this.run?.layout, position: this.pages.position?.view.state }[this.shown];
  }

  /** Pauses playback while the user reads a link's title and note. @param {{ title: string, note: string }} said */
  greet(said) {
    const { turns } = this;
    const session = { run: this.session, compare: this.pages.compare?.pair?.session }[this.shown];
    const plays = session?.player.playing;
    session?.pause();
    openGreeting(said, () => void (plays && turns === this.turns && session?.play()));
  }

  /**
   * Opens a route. Returns an error message, or nothing.
   * @param {Route} route
   * @returns {Promise<string | void>}
   */
  async open(route) {
    const name = route.page || FRONT_DOOR;
    const kind = Object.hasOwn(PAGES, name) ? name : "run";
    if (kind === "run" && !Object.hasOwn(TITLES, name)) return `There is no page “${name}” here.`;
    if (this.shown !== kind) this.turnTo(kind);
    // The second editor hides the navigation before its own code has arrived.
    document.body.classList.toggle("beside", kind === "editor" && route.beside);
    document.title = titleOf(name);
    if (kind === "run") {
      const { session, turns } = this;
      const showsOther = session && (session.info.name !== name || !session.player.sim);
      setWords(byId("loading"), showsOther ? `Loading ${TITLES[name]}…` : "");
      return this.showRun(route).finally(() => turns === this.turns && setWords(byId("loading"), ""));
    }
    drawNav(kind);
    const { load, hasTexts } = PAGES[name];
    try {
      if (hasTexts) await (await import("../wasm/text.js")).startTexts();
      const Page = await load();
      this.pages[name] ??= new Page(byId(name));
    } catch (error) {
      return this.drawMissing(name, error);
    }
    // The address may have changed during loading.
    if (this.shown === kind && routeIs(route)) await this.pages[name].go(route);
  }

  /**
   * Shows an error in place of a page whose code failed to load. Browsers remember a failed import, so only a reload
   * helps.
   * @param {string} name
   * @param {unknown} error
   */
  drawMissing(name, error) {
    console.error(error);
    render(
      html`<div class="missing" role="alert">
        <h1>${PAGES[name].name} could not be loaded</h1>
        <p>${errorWords(error)}</p>
        <p>${loadAdvice("reload the page")} The run that you had open comes back when you return to it.</p>
        <button @click=${() => void reload(() => this.keepRun())}>Reload the page</button>
      </div>`,
      byId(name),
    );
  }

  /** The run that was left comes back after a reload, with its page. */
  async keepRun() {
    const link = this.run?.session.player.isOwn ? undefined : await this.run?.link();
    if (link) remember(LEFT_RUN, new URL(link, location.href).hash);
  }

  /** The address that a reload must open, if the current one is not enough. The own cluster keeps itself. */
  link() {
    return this.session?.player.isOwn === false ? this.run?.link() : undefined;
  }

  /** @param {string} kind */
  turnTo(kind) {
    dropPassing();
    // In a narrow window, all pages share the scroll position of the document.
    if (this.shown) scrollTo(0, 0);
    if (this.shown === "run") this.run?.leave();
    this.presents = false;
    this.shown = kind;
    document.body.dataset.page = kind;
    for (const other of Object.keys(PAGES)) byId(other).hidden = other !== kind;
  }

  /** @param {Route} route @returns {Promise<string | void>} */
  async showRun(route) {
    const left = String(recall(LEFT_RUN) ?? "");
    if (left && route.query === "" && writeRoute(left)) {
      remember(LEFT_RUN, null);
      return this.showRun(parseRoute(left));
    }
    const protocol = route.page;
    const before = this.asked;
    this.asked = location.hash || "#/";
    drawNav(protocol);
    try {
      await loadProtocol(protocol);
    } catch (error) {
      const back = this.run?.session.player.sim ? this.run.session.hash : before;
      this.asked = null;
      if (back === null) throw error;
      notice(`${TITLES[protocol]} cannot be fetched. ${errorWords(error)}`, { bad: true, stays: true });
      // So that its link can be followed again.
      if (!routeIs(route) || !writeRoute(back, { changesPage: true })) return;
      return this.showRun(parseRoute(location.hash));
    }
    // The address may have changed during loading.
    if (!routeIs(route)) return;
    this.run ??= new Playground(protocol, drawNav);
    const { start } = this;
    this.start = undefined;
    return this.run.go(route, start?.cluster.protocol === protocol ? start : undefined);
  }
}

async function start() {
  const shell = new Shell();
  onStart((start) => (shell.start = start));
  Object.assign(window, { synod: Object.assign(faceOf(shell), { openFiles: listenForFiles(shell) }) });
  const keep = once(() => keepOffline(() => shell.link()));
  // A phone that only follows a lecture may pay for its data, so it fetches only what it shows.
  const storePage = () => {
    if (IS_SINGLE_FILE || isServedByOpen() || shell.shown === "follow") return;
    // The page does not wait for this.
    keep().catch((error) => console.warn("Synod cannot work offline here:", error));
  };
  onRoute((route) => {
    dropOfAddress();
    shell.opening = shell.follow(route).then(storePage);
  });
  shell.opening = shell.follow(parseRoute(location.hash));
  hooks.started(shell);
  await shell.opening;
  storePage();
}

/** Repairs the address, and returns its route. Without the code for that, it stays as it is. @param {Route} route */
async function repaired(route) {
  const module = await import("../run/links/repair.js").catch(console.warn);
  if (!module || !routeIs(route)) return route;
  const hash = module.repairLink(location.hash);
  if (hash !== location.hash) writeRoute(hash, { changesPage: true, state: history.state });
  return parseRoute(location.hash);
}

/** Tells the user about an error. The console gets the details. @param {unknown} error */
function wordsOf(error) {
  console.error(error);
  return errorWords(error);
}

/** Returns whether the address still has this route. @param {Route} route */
function routeIs(route) {
  return JSON.stringify(parseRoute(location.hash)) === JSON.stringify(route);
}

/**
 * Creates `window.synod`, the interface for scripts and tests. It first draws any pending frame, so callers see the current
 * state. It inherits from the shell's pages, so each appears in it by name once the user has opened it. The web app itself
 * never reads it. `kept` and `openFiles` are private: only our own tests use them.
 * @param {Shell} shell
 */
function faceOf(shell) {
  const run = () => {
    drawNow();
    return shell.run;
  };
  return {
    __proto__: shell.pages,
    get page() {
      return run();
    },
    get player() {
      return run()?.session.player;
    },
    get simulation() {
      const page = run();
      return page?.session.player.sim && followed(page.session.player.sim, page.redraw);
    },
    get route() {
      return parseRoute(location.hash);
    },
    /** How many frames the page has drawn. */
    get frames() {
      return frames.count;
    },
    load: async (/** @type {Scenario} */ scenario) => {
      if (!shell.run) {
        // Another page is open, and no run exists yet.
        const { protocol = "" } = scenario;
        writeRoute(routeHash(Object.hasOwn(TITLES, protocol) ? protocol : OPENING), { changesPage: true });
        await shell.show(parseRoute(location.hash));
      }
      const wrong = (await fetchProtocol(scenario)) || shell.run?.sessionFor(scenario).open(scenario);
      if (wrong) throw new Error(wrong);
    },
    link: () => shell.run?.link(),
    kept: () => import("../lib/work/backup.js"),
    panicForTest: () => {
      const player = shell.run?.session.player;
      player?.guard(() => panicForTest(player.info.name));
    },
  };
}

/**
 * Wraps the simulator for outside scripts. After each of their calls, the page reads its state again.
 * @param {Simulation} sim
 * @param {() => void} look
 */
function followed(sim, look) {
  return new Proxy(sim, {
    get(target, name) {
      const found = Reflect.get(target, name, target);
      if (typeof found !== "function") return found;
      return (/** @type {unknown[]} */ ...given) => {
        look();
        return found.apply(target, given);
      };
    },
  });
}

start().catch((error) => {
  byId("headline").textContent = "The simulator could not be started";
  byId("watch").textContent = "";
  render(
    html`${errorWords(error)} <button @click=${() => location.reload()}>Reload the page</button>`,
    byId("watch"),
  );
});
