// Just enough of a browser for the playground's own code to run in Node: an address, storage, events, a clock and frames.
// Import this file before any file of the page.
//
// There is no DOM. An element accepts every call, and remembers only what is assigned to it and the template that lit-html
// was asked to render into it. So tests can read a panel's words and press its buttons. Layout, focus and pointers need a
// real browser.
import { register } from "node:module";
import { treeOf } from "./markup.js";

const ORIGIN = "http://localhost/";

/** Returns an object whose unknown members are such objects too. It can be called, and counts as 0 and as an empty list. */
export function anything(known = {}) {
  const members = { then: undefined, [Symbol.iterator]: () => [].values(), [Symbol.toPrimitive]: () => 0 };
  Object.assign(members, known);
  return new Proxy(function () {}, {
    get: (_, name) => (name in members ? members[name] : (members[name] = anything())),
    set: (_, name, value) => Reflect.set(members, name, value),
    apply: () => anything(),
    construct: () => anything(),
  });
}

function storageOf(items) {
  const methods = {
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, text) => items.set(key, text),
    removeItem: (key) => items.delete(key),
  };
  const getOwnPropertyDescriptor = () => ({ enumerable: true, configurable: true });
  return new Proxy(methods, { ownKeys: () => [...items.keys()], getOwnPropertyDescriptor });
}

/** Listeners that modules add when they are imported. They serve all windows. */
const lasting = new EventTarget();
let clock = 0;
let pendingFrame = null;
/** The window whose globals are in place. */
let current = null;

export class Window {
  events = new EventTarget();
  timers = new Map();
  /** The template in each element that has one. */
  rendered = new Map();
  /** The text of each notice that was shown, and of those that the page has removed again. */
  notices = [];
  removedNotices = [];

  /** `local` and `session` are the items of the two storages. `type` says how the user has come here. */
  constructor(hash, { local = new Map(), session = new Map(), type = "navigate" } = {}) {
    Object.assign(this, { local, session, type, location: new URL(hash, ORIGIN) });
    const dialog = this.element({
      open: false,
      showModal: () => (dialog.open = true),
      close: () => (dialog.open = false),
    });
    const showNotice = (box) => {
      this.notices.push(box.dataset.text);
      box.remove = () => this.removedNotices.push(box.dataset.text);
    };
    const elements = new Map([
      ["notices", this.element({ append: showNotice })],
      // The list of steps has no id of its own.
      [
        "story",
        this.element({ clientWidth: 1232, clientHeight: 120, append: (list) => elements.set("list", list) }),
      ],
      ["dialog", dialog],
    ]);
    this.document = anything({
      baseURI: ORIGIN,
      body: anything({ dataset: { page: "run" }, classList: anything({ contains: () => false }) }),
      addEventListener: (type, listener) => this.events.addEventListener(type, listener),
      createElement: () => this.element(),
      getElementById: (id) => elements.get(id) ?? elements.set(id, this.element()).get(id),
      querySelector: (selector) => (selector === "dialog[open]" ? null : anything()),
    });
    this.focus();
  }

  /** It has no width, so the page paints nothing on its stage. */
  element(known = {}, hasChildren = true) {
    // lit-html keeps an object under this name in each host, and calls it with each new template.
    const part = new Proxy({}, { get: () => (template) => this.rendered.set(element, template) });
    const element = anything({
      clientWidth: 0,
      ...known,
      children: Array.from({ length: 4 }, () => (hasChildren ? this.element({}, false) : anything())),
      _$litPart$: part,
    });
    return element;
  }

  /** Returns what was last rendered into an element. */
  read(element) {
    return treeOf(this.rendered.get(element));
  }

  /** The menu that was opened last. */
  get menu() {
    return this.read([...this.rendered.keys()].findLast(({ className }) => className === "menu"));
  }

  /** The page's code sees this window from now on. */
  focus() {
    if (current === this) return;
    // The store has no database here. It leaves its work in the window's `localStorage`, and reads that of the next one.
    if (current) lasting.dispatchEvent(new Event("pagehide"));
    current = this;
    const { document, location, events } = this;
    const [localStorage, sessionStorage] = [this.local, this.session].map(storageOf);
    const addEventListener = (...args) => events.addEventListener(...args);
    for (const [name, value] of Object.entries({
      document,
      location,
      localStorage,
      sessionStorage,
      addEventListener,
    }))
      Object.defineProperty(globalThis, name, { value, configurable: true, writable: true });
    forgetWork();
    lasting.dispatchEvent(new Event("hashchange"));
  }

  /** Goes to another address, as a link does. */
  navigate(hash) {
    this.focus();
    this.location.hash = hash;
    lasting.dispatchEvent(new Event("hashchange"));
  }

  dispatch(type, fields = {}) {
    this.events.dispatchEvent(Object.assign(new Event(type), fields));
  }

  /** Lets some real time pass, and draws a frame if the page has asked for one. */
  frame(ms = 40) {
    clock += ms;
    for (const [id, { due, run }] of [...this.timers]) if (due <= clock && this.timers.delete(id)) run();
    const draw = pendingFrame;
    pendingFrame = null;
    draw?.(clock);
  }
}

/** The page's content, by its path on the server. */
export const served = new Map();

Object.assign(globalThis, {
  document: anything(),
  window: globalThis,
  parent: globalThis,
  innerWidth: 1280,
  innerHeight: 720,
  devicePixelRatio: 1,
  addEventListener: (...args) => lasting.addEventListener(...args),
  history: { replaceState: (_, __, href) => (location.href = href) },
  scrollTo() {},
  CSS: { escape: String },
  matchMedia: () => anything({ matches: false }),
  getComputedStyle: () =>
    anything({
      position: "absolute",
      fontSize: 15,
      paddingLeft: 8,
      paddingRight: 8,
      paddingTop: 8,
      paddingBottom: 8,
    }),
  requestAnimationFrame: (draw) => ((pendingFrame = draw), 1),
  cancelAnimationFrame: () => (pendingFrame = null),
  setTimeout(run, ms, ...args) {
    const id = Symbol();
    current.timers.set(id, { due: clock + ms, run: () => run(...args) });
    return id;
  },
  clearTimeout: (id) => current?.timers.delete(id),
  reportError(error) {
    throw error;
  },
  async fetch({ pathname }) {
    return new Response(served.get(pathname.slice(1)));
  },
});
for (const name of ["Element", "HTMLElement", "HTMLButtonElement", "HTMLTemplateElement", "SVGElement"])
  globalThis[name] = class {};
for (const name of ["ResizeObserver", "MutationObserver", "DOMRect", "Path2D"]) globalThis[name] = anything();
performance.now = () => clock;
performance.getEntriesByType = () => [{ type: current.type }];

const { forgetWork } = await import("../../../www/lib/work/store.js");

/** Lets Node import what only Vite can: the address of a file. This slows down all later imports. */
export function allowAssets() {
  const hook = `export const load = (url, context, next) =>
    url.endsWith("?url") ? { format: "module", source: "export default ''", shortCircuit: true } : next(url);`;
  register(`data:text/javascript,${encodeURIComponent(hook)}`);
}
