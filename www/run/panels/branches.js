// Branches of the run: the one that is shown, those that are kept, and the way to the comparison of two.

import { html, nothing, onFirstClick, valueOf } from "../../lib/dom.js";
import { choice } from "../../lib/fields.js";
import { table } from "../../lib/table.js";
import { compareAddress } from "../links/address.js";
import { pageAddress } from "../links/route.js";
import { playOf } from "../player/shared.js";
import { differingSettings } from "../words/settings.js";
import { workVisibly } from "./progress.js";
import { copyText } from "../../lib/copying.js";
import { openDialog, redrawDialog } from "../../lib/dialog.js";
import { notice } from "../../lib/notices.js";

/**
 * @typedef {import("../session/playground.js").Part<
 *   "deleteBranch" | "link" | "pause" | "player" | "renameBranch" | "runsToCompare" | "showBranch"
 * >} Session
 */

/** @param {Session} session */
export function drawBranchName(session) {
  const { branch, branches } = session.player;
  // A fresh start of the own cluster leaves a branch that is no variant of this run.
  const others = branches.filter((other) => other !== branch && (session.player.isOwn || !other.isOwn));
  if (others.length === 0 || (session.player.isOwn && branch.parent === null)) return nothing;
  const name =
    branch.parent === null ? `“${branch.name}”` : `Your branch: ${branch.name.replace(/^You /, "")}`;
  const isChange = isChangeIn(session.player, lastPair(session.player));
  return html`<span title=${branch.name}>${name}</span>
    <button class="link" @click=${() => openBranches(session)}>Branches (${branches.length})</button>
    <button
      class=${isChange ? "chip before-after" : "link"}
      @click=${() => void openBeside(session, lastPair(session.player))}
    >
      ${isChange ? "Compare before and after" : "Side by side"}
    </button>`;
}

/**
 * Whether the second of two branches has come from the first by a change of settings.
 * @param {Player} player
 * @param {number[]} pair
 */
function isChangeIn({ info, branches }, pair) {
  const [first, second] = pair.map((id) => branches.find((branch) => branch.id === id));
  if (!first || second?.parent !== first.id) return false;
  return differingSettings(info, [first.scenario, second.scenario])[0].length > 0;
}

/** The branch that was left, or any other one, and the one that is shown. @param {Player} player */
function lastPair({ branch, branches, current }) {
  const left =
    branches.find(({ id }) => id === branch.parent) ?? branches.findLast(({ id }) => id !== current);
  return [left?.id ?? current, current];
}

/** Shows two branches with one clock. @param {Session} session @param {number[]} pair */
async function openBeside(session, pair) {
  session.pause();
  const [{ player }, { hash }] = [session, location];
  const isChange = isChangeIn(player, pair);
  const branches = await workVisibly(session.runsToCompare(pair, isChange), () => location.hash !== hash);
  if (!branches) return;
  // The comparison names the settings itself, and the name of the older branch may tell of an even older change.
  const [left, right] = branches.map(({ scenario, name }, k) => ({
    ...scenario,
    title: isChange ? `${k === 0 ? "Before" : "After"}: ${scenario.title ?? name}` : name,
  }));
  // Both pictures have the same parts.
  const shared = branches.map(playOf).find((play) => play?.cards);
  const plays = branches.map((branch) =>
    playOf({ ...branch, shared: branch.shared ?? (shared && { cluster: false, cards: true }) }),
  );
  location.hash = await compareAddress(left, right, player.now, plays);
}

/** @param {Session} session */
export function openBranches(session) {
  const { player } = session;
  let pair = lastPair(player);
  /** The branches that this dialog has deleted, the latest last. @type {{ branch: Branch, undo: () => void }[]} */
  const deleted = [];
  const name = (/** @type {Branch} */ branch) => {
    const rename = (/** @type {Event} */ event) => {
      session.renameBranch(branch, valueOf(event).trim());
      /** @type {HTMLInputElement} */ (event.currentTarget).value = branch.name;
    };
    return html`<input aria-label="Name of the branch" .value=${branch.name} @change=${rename} />`;
  };
  const actions = (/** @type {Branch} */ branch, /** @type {() => void} */ close) => {
    const show = () => {
      if (session.showBranch(branch.id)) close();
    };
    const forget = () => {
      pair = [player.current, player.current];
      deleted.push({ branch, undo: session.deleteBranch(branch.id) });
    };
    const copy = async () => {
      if (await copyText(pageAddress() + (await session.link(branch)))) notice("The link is copied.");
    };
    return html`<div class="actions">
      ${
        branch.id === player.current
          ? html`<span class="soft">shown now</span>`
          : html`<button @click=${show}>Show</button> <button @click=${onFirstClick(forget)}>Delete</button>`
      }
      <button @click=${copy}>Copy the link</button>
    </div>`;
  };
  const picker = (/** @type {0 | 1} */ place, /** @type {string} */ label) =>
    choice(
      label,
      pair[place],
      player.branches.map(({ id, name }) => [id, name]),
      (id) => {
        pair = pair.with(place, Number(id));
        redrawDialog();
      },
    );
  const comparison = () => {
    return html`<section>
      <h2>Compare</h2>
      <div class="actions branch-pair">
        ${picker(0, "First branch")} ${picker(1, "Second branch")}
        <button ?disabled=${pair[0] === pair[1]} @click=${() => void openBeside(session, pair)}>
          Show them side by side
        </button>
      </div>
    </section>`;
  };
  openDialog("Branches", (close) => {
    const { branches } = player;
    const rows = branches.map((branch) => [name(branch), origin(branch, branches), actions(branch, close)]);
    const head = ["Branch", "Starts from", html`<span class="hidden">Actions</span>`];
    return html`<h1>Branches</h1>
      <p class="soft">
        If you change a setting, or go back and change something, Synod keeps the old run here. It also keeps
        a run that you have changed when you open another scenario.
        ${player.isStored(player.branch) ? "" : "A reload keeps only the run that is shown."}
        ${fullWords(player)}
      </p>
      <section>
        ${table(rows, { kind: "compare", head })}
        <p class="note" role="status">${drawDeleted(player, deleted)}</p>
      </section>
      ${branches.length > 1 ? comparison() : nothing}`;
  });
}

/**
 * Offers to undo the latest deletion.
 * @param {Player} player
 * @param {{ branch: Branch, undo: () => void }[]} deleted
 */
function drawDeleted(player, deleted) {
  const branch = deleted.at(-1)?.branch;
  if (!branch) return nothing;
  return html`“${branch.name}” is deleted.
    ${player.isStored(branch) ? "“Your work” keeps it as an earlier version." : nothing}
    <button class="link" @click=${() => deleted.pop()?.undo()}>Undo</button>`;
}

/** Says which branch goes next, if the list is full. @param {Player} player */
export function fullWords(player) {
  const { nextToGo: next } = player;
  if (!next) return "";
  const fate = player.isStored(next) ? `moves “${next.name}” to “Your work”` : `removes “${next.name}”`;
  return `The list of branches is full. The next new branch ${fate}.`;
}

/** Where a branch comes from. @param {Branch} branch @param {Branch[]} branches */
function origin(branch, branches) {
  const parent = branches.find((other) => other.id === branch.parent);
  return parent ? `“${parent.name}” at ${branch.fork_ms.toFixed(1)} ms` : "the beginning";
}
