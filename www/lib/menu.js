// A pop-up menu. The arrow keys move through it, and closing it restores the focus.

import { ChevronDown } from "lucide";
import { html, nothing, render } from "./dom.js";
import { icon } from "./icons.js";

/**
 * @typedef {object} MenuItem
 * @property {string} label
 * @property {string} [hint] a key or a remark, shown on the right
 * @property {string} [about] a line below the label
 * @property {string} [group] a heading, which the items of that group share
 * @property {boolean} [disabled] it only looks and sounds so; `run` can say why
 * @property {boolean} [danger]
 * @property {boolean} [checked] makes the item a checkbox
 * @property {boolean} [isRare] whether the item is hidden until the user asks for more
 * @property {() => void} run
 */

/** The distance between a menu and the point at which it opens, in pixels. */
const GAP = 12;
/** The least distance between a menu and the edges of the window. */
const MARGIN = 8;

/** @type {HTMLElement | null} */
let host = null;
/** @type {HTMLElement | SVGElement | null} */
let opener = null;

/**
 * @param {{ x: number, y: number, beside?: DOMRect, title: string, text?: string, isAnswer?: boolean, items: MenuItem[] }} menu
 *   `beside`: what the menu is about, and must leave in sight. `isAnswer`: the text is what the user has asked for
 */
export function openMenu({ x, y, beside, title, text, isAnswer = false, items }) {
  closeMenu(false);
  const active = document.activeElement;
  opener = active instanceof HTMLElement || active instanceof SVGElement ? active : null;
  const menu = (host = Object.assign(document.createElement("section"), {
    className: "menu",
    ariaLabel: "Menu",
  }));
  document.body.append(menu);
  const [usual, rare] = [false, true].map((isRare) =>
    items.filter((item) => Boolean(item.isRare) === isRare),
  );
  const words = text
    ? html`<span id="menu-text" class=${isAnswer ? "answer" : nothing}>${text}</span>`
    : nothing;
  const draw = (/** @type {unknown} */ rest) => {
    render(
      html`<div class="menu-head"><b>${title}</b>${words}</div>
        <div role="menu" aria-label=${title} aria-describedby=${text ? "menu-text" : nothing}>
          ${drawGroups(usual)}${rest}
        </div>`,
      menu,
    );
    if (beside) placeBeside(menu, beside);
    else place(menu, x, y);
  };
  const showRare = () => {
    draw(rare.map(drawItem));
    buttons()[usual.length].focus();
  };
  const more = html`<button role="menuitem" class="soft" @click=${showRare}>
    <span>More</span>${icon(ChevronDown)}
  </button>`;
  draw(rare.length > 1 ? more : rare.map(drawItem));
  host.addEventListener("keydown", onKey);
  document.addEventListener("pointerdown", onOutside, true);
  buttons()[0]?.focus();
}

export const isMenuOpen = () => host !== null;

/** @param {MenuItem[]} items */
function drawGroups(items) {
  return [...new Set(items.map(({ group }) => group))].map((group) => {
    const drawn = items.filter((item) => item.group === group).map(drawItem);
    if (!group) return drawn;
    return html`<div role="group" aria-label=${group}>
      <p aria-hidden="true">${group}</p>
      ${drawn}
    </div>`;
  });
}

/** @param {MenuItem} item */
function drawItem({ label, about, hint, danger, disabled, checked, run }) {
  const choose = () => {
    closeMenu();
    run();
  };
  return html`<button
    role=${checked === undefined ? "menuitem" : "menuitemcheckbox"}
    aria-disabled=${disabled || nothing}
    aria-checked=${checked ?? nothing}
    class=${danger ? "danger" : ""}
    @click=${choose}
  >
    <span>${label}${about ? html` <small>${about}</small>` : nothing}</span
    >${hint ? html`<kbd>${hint}</kbd>` : nothing}
  </button>`;
}

/**
 * A button that opens a menu below itself.
 * @param {unknown} label
 * @param {() => MenuItem[]} items called when the menu opens
 * @param {{ kind?: string, title?: string, id?: string }} [how] `kind`: the CSS class; `title`: the menu's heading
 */
export function menuButton(label, items, { kind, title = String(label), id } = {}) {
  const open = (/** @type {Event} */ { currentTarget }) => {
    const { left, bottom } = /** @type {HTMLElement} */ (currentTarget).getBoundingClientRect();
    openMenu({ x: left - GAP, y: bottom + GAP + 4, title, items: items() });
  };
  return html`<button id=${id ?? nothing} class=${kind ?? nothing} aria-haspopup="menu" @click=${open}>
    ${label} ${icon(ChevronDown)}
  </button>`;
}

/** @param {boolean} [restoreFocus] whether to restore the previous focus */
function closeMenu(restoreFocus = true) {
  if (!host) return;
  host.remove();
  host = null;
  document.removeEventListener("pointerdown", onOutside, true);
  if (restoreFocus && opener?.isConnected) opener.focus();
}

/** @returns {HTMLButtonElement[]} */
function buttons() {
  return host ? [...host.querySelectorAll("button")] : [];
}

/** @param {HTMLElement} menu @param {number} x @param {number} y */
function place(menu, x, y) {
  const { width } = menu.getBoundingClientRect();
  moveTo(menu, x + width + GAP > innerWidth ? x - width - GAP : x + GAP, y - GAP);
}

/**
 * Puts a menu to the right or left of a box. A phone may have room on neither side. The menu then takes the larger room
 * above or below, and scrolls if it must.
 * @param {HTMLElement} menu
 * @param {DOMRect} box
 */
function placeBeside(menu, { left, right, top, bottom }) {
  const width = menu.offsetWidth + MARGIN;
  if (right + width + MARGIN <= innerWidth) return moveTo(menu, right + MARGIN, top);
  if (left - width >= MARGIN) return moveTo(menu, left - width, top);
  const below = innerHeight - bottom;
  menu.style.maxHeight = `${Math.min(innerHeight, Math.max(top, below)) - 2 * MARGIN}px`;
  moveTo(menu, left, below > top ? bottom + MARGIN : top - MARGIN - menu.offsetHeight);
}

/**
 * Moves a menu as near to a place as the window allows.
 * @param {HTMLElement} menu
 * @param {number} left
 * @param {number} top
 */
function moveTo({ style, offsetWidth, offsetHeight }, left, top) {
  style.left = `${Math.max(MARGIN, Math.min(left, innerWidth - offsetWidth - MARGIN))}px`;
  style.top = `${Math.max(MARGIN, Math.min(top, innerHeight - offsetHeight - MARGIN))}px`;
}

/** @param {KeyboardEvent} event */
function onKey(event) {
  const all = buttons();
  const at = all.indexOf(/** @type {HTMLButtonElement} */ (document.activeElement));
  const go = (/** @type {number} */ to) => all[(to + all.length) % all.length]?.focus();
  if (event.key === "Escape" || event.key === "Tab") closeMenu();
  else if (event.key === "ArrowDown") go(at + 1);
  else if (event.key === "ArrowUp") go(at - 1);
  else if (event.key === "Home") go(0);
  else if (event.key === "End") go(all.length - 1);
  else return;
  event.preventDefault();
  event.stopPropagation();
}

/** @param {PointerEvent} event */
function onOutside(event) {
  if (host && event.target instanceof Node && !host.contains(event.target)) closeMenu(false);
}
