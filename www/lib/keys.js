// One table of commands makes the keys, the controls and the help.

import { takesText } from "./dom.js";

/**
 * @typedef {object} Command
 * @property {string} id
 * @property {string} label
 * @property {string} group
 * @property {string[]} keys as `KeyboardEvent.key`; with "Shift+" or "Ctrl+" before it
 * @property {() => void} run
 * @property {() => boolean} [when]
 */

/** The name of a pressed key as the table writes it. @param {KeyboardEvent} event */
export function keyName(event) {
  const key = event.key === " " ? "Space" : event.key;
  const shift = event.shiftKey && key.length > 1 ? "Shift+" : "";
  return `${event.ctrlKey || event.metaKey ? "Ctrl+" : ""}${shift}${key}`;
}

/** @param {string} key a key as a reader finds it on the keyboard */
export function keyCap(key) {
  /** @type {Record<string, string>} */
  const caps = { ArrowLeft: "←", ArrowRight: "→", ArrowUp: "↑", ArrowDown: "↓", Escape: "Esc" };
  return key.replace(/\w+$/, (name) => caps[name] ?? name).replaceAll("+", " ");
}

/**
 * Runs commands by their keys, except while text is being typed or a control uses the key itself.
 * @param {() => Command[]} commands
 */
export function listenForKeys(commands) {
  // Who clicks a button and then presses the space bar means the run; who has reached the button by Tab means the button.
  let tabbed = false;
  document.addEventListener("pointerdown", () => (tabbed = false), true);
  document.addEventListener("keydown", (event) => event.key === "Tab" && (tabbed = true), true);
  // A button acts when the key comes up.
  let taken = false;
  document.addEventListener("keyup", (event) => {
    if (event.key === " " && taken) event.preventDefault();
    taken = false;
  });
  document.addEventListener("keydown", (event) => {
    if (event.defaultPrevented || event.altKey || document.querySelector("dialog[open]")) return;
    const name = keyName(event);
    if (event.target instanceof Element && keepsKey(event.target, name, tabbed)) return;
    // A letter counts also with Shift or Caps Lock.
    const key = name.length === 1 ? name.toLowerCase() : name;
    const command = commands().find((c) => c.keys.includes(key) && (c.when?.() ?? true));
    if (!command) return;
    event.preventDefault();
    taken = name === "Space";
    command.run();
  });
}

/**
 * Whether the focused element needs a key for itself. After a click, the keys of playback go to the run.
 * @param {Element} target
 * @param {string} name of the key
 * @param {boolean} tabbed whether the focus came there by the keyboard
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
