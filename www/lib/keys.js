// Keyboard shortcuts. One table of commands defines the keys, the controls and the help.

import { takesText } from "./dom.js";

/**
 * @typedef {object} Command
 * @property {string} id
 * @property {string} label
 * @property {string} [group] its heading in the help
 * @property {string[]} keys as `KeyboardEvent.key`; with "Shift+" or "Ctrl+" before it
 * @property {() => void} run
 * @property {() => boolean} [when]
 */

/** A command without its action. @param {string} id @param {string} label @param {string[]} keys */
export const binding = (id, label, ...keys) => ({ id, label, keys });

/** The commands that several pages have. Each has the same label and the same keys on all of them. */
export const COMMON = {
  play: binding("play", "Play or pause", "Space"),
  next: binding("next", "Next step", "ArrowDown", "PageDown"),
  previous: binding("previous", "Back", "ArrowUp", "PageUp"),
  on: binding("on", "Next event", "ArrowRight", "."),
  back: binding("back", "Previous event", "ArrowLeft", ","),
  start: binding("start", "Go to the start", "Home"),
  undo: binding("undo", "Undo", "Ctrl+Z"),
  redo: binding("redo", "Redo", "Ctrl+Shift+Z", "Ctrl+Y"),
  face: binding("face", "Timeline: on or off", "t"),
  present: binding("present", "Present", "f"),
  leave: binding("leave", "Leave the presentation view", "Escape"),
  share: binding("share", "Share", "s"),
  help: binding("help", "Help", "?"),
};

/** The commands that enter and leave the presentation view. @param {() => boolean} presents @param {(presents: boolean) => void} set */
export const presenting = (presents, set) => [
  { ...COMMON.present, run: () => set(!presents()) },
  { ...COMMON.leave, run: () => set(false), when: presents },
];

/** The commands as Present has them: all four arrows go from step to step, as in slides. @param {Command[]} commands */
export function asSlides(commands) {
  /** @type {Record<string, string>} */
  const arrows = { next: "ArrowRight", previous: "ArrowLeft" };
  return commands.map(({ id, keys, ...rest }) => {
    const others = keys.filter((key) => !Object.values(arrows).includes(key));
    return { ...rest, id, keys: others.concat(arrows[id] ?? []) };
  });
}

/** Whether a pressed key belongs to one of these commands. @param {KeyboardEvent} event @param {(keyof typeof COMMON)[]} ids */
export const isKeyOf = (event, ...ids) =>
  !event.altKey && ids.some((id) => COMMON[id].keys.includes(keyName(event)));

/** The name of a pressed key, in the form of `Command.keys`. @param {KeyboardEvent} event */
export function keyName(event) {
  const key = event.key === " " ? "Space" : event.key;
  const hasCtrl = event.ctrlKey || event.metaKey;
  const shift = event.shiftKey && (key.length > 1 || hasCtrl) ? "Shift+" : "";
  // With Ctrl, the case of a letter depends on the system and on Caps Lock.
  return `${hasCtrl ? "Ctrl+" : ""}${shift}${hasCtrl && key.length === 1 ? key.toUpperCase() : key}`;
}

/** The label of a key, as printed on the keyboard. @param {string} key */
export function keyCap(key) {
  /** @type {Record<string, string>} */
  const caps = { ArrowLeft: "←", ArrowRight: "→", ArrowUp: "↑", ArrowDown: "↓", Escape: "Esc" };
  return key.replace(/\w+$/, (name) => caps[name] ?? name).replaceAll("+", " ");
}

/**
 * Runs commands on their keys, unless the user is typing or the focused control needs the key.
 * @param {() => Command[]} commands
 */
export function listenForKeys(commands) {
  // After a click on a button, the space bar controls playback. After Tab, it presses the focused button.
  let tabbed = false;
  document.addEventListener("pointerdown", () => (tabbed = false), true);
  document.addEventListener("keydown", (event) => event.key === "Tab" && (tabbed = true), true);
  // The space bar presses a button on keyup, so cancel that too if a command has used the key.
  let taken = false;
  document.addEventListener("keyup", (event) => {
    if (event.key === " " && taken) event.preventDefault();
    taken = false;
  });
  document.addEventListener("keydown", (event) => {
    if (event.defaultPrevented || event.altKey || document.querySelector("dialog[open]")) return;
    const name = keyName(event);
    if (event.target instanceof Element && keepsKey(event.target, name, tabbed)) return;
    // Letters match regardless of Shift and Caps Lock.
    const key = name.length === 1 ? name.toLowerCase() : name;
    const command = commands().find((c) => c.keys.includes(key) && (c.when?.() ?? true));
    if (!command) return;
    event.preventDefault();
    taken = name === "Space";
    command.run();
  });
}

/**
 * The tab to which a key leads in a row of tabs, if it is one of their keys. The browser then leaves the key alone.
 * @template T
 * @param {KeyboardEvent} event
 * @param {T[]} tabs
 * @param {T} current
 */
export function tabAfterKey(event, tabs, current) {
  const at = tabs.indexOf(current);
  const to = { ArrowLeft: at - 1, ArrowRight: (at + 1) % tabs.length, Home: 0, End: -1 }[event.key];
  if (to === undefined || event.altKey || event.metaKey) return undefined;
  event.preventDefault();
  return tabs.at(to);
}

/**
 * Whether the focused element needs a key for itself. After a click, the keys of playback go to the run.
 * @param {Element} target
 * @param {string} name of the key
 * @param {boolean} tabbed whether the user moved the focus with the keyboard
 */
function keepsKey(target, name, tabbed) {
  if (target instanceof HTMLSelectElement) return tabbed;
  if (takesText(target)) return true;
  if (name === "Enter" || (name === "Space" && tabbed))
    return target.closest("button, a, summary, [role=button], input") !== null;
  if (!name.includes("Arrow")) return false;
  if (target.closest("[role=slider], [role=tablist], [role=menu]")) return true;
  return tabbed && target.closest("[role=group], input, .rows") !== null;
}
