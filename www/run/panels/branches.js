// Branches of the run: the one that is shown, those that are kept, and two of them compared.

import { html, nothing, onFirstClick, valueOf } from "../../lib/dom.js";
import { choice } from "../../lib/fields.js";
import { duration } from "../../lib/format.js";
import { memoizeLast } from "../../lib/memo.js";
import { firstDifference } from "../../lib/search.js";
import { table } from "../../lib/table.js";
import { compareAddress } from "../links/address.js";
import { writeRoute } from "../links/address-bar.js";
import { pageAddress } from "../links/route.js";
import { playOf } from "../player/shared.js";
import { copyText } from "../../lib/copying.js";
import { openDialog, redrawDialog } from "../../lib/dialog.js";
import { notice } from "../../lib/notices.js";

/**
 * @typedef {import("../session/playground.js").Part<
 *   "deleteBranch" | "hash" | "link" | "markBranchEnd" | "pause" | "player" | "renameBranch" | "showBranch"
 *   | "view"
 * >} Session
 */

/** Switches to a branch, and says in the address whether it is the own cluster. Returns whether it can be shown. @param {Session} session @param {number} id */
export function showBranch(session, id) {
  const { hash } = session;
  return session.showBranch(id, () => session.hash !== hash && writeRoute(session.hash));
}

/** @param {Session} session */
export function drawBranchName(session) {
  const { branch, branches } = session.player;
  // A fresh start of the own cluster leaves a branch that is no variant of this run.
  const others = branches.filter((other) => other !== branch && (session.player.isOwn || !other.isOwn));
  if (others.length === 0 || (session.player.isOwn && branch.parent === null)) return nothing;
  const name =
    branch.parent === null ? `“${branch.name}”` : `Your branch: ${branch.name.replace(/^You /, "")}`;
  return html`<span title=${branch.name}>${name}</span>
    <button class="link" @click=${() => openBranches(session)}>Branches (${branches.length})</button>
    <button class="link" @click=${() => void openBeside(session, lastPair(session.player))}>
      Side by side
    </button>`;
}

/** The branch that was left, or any other one, and the one that is shown. @param {Player} player */
function lastPair({ branch, branches, current }) {
  const left =
    branches.find(({ id }) => id === branch.parent) ?? branches.findLast(({ id }) => id !== current);
  return [left?.id ?? current, current];
}

/** Shows two branches with one clock. @param {Session} session @param {number[]} pair */
async function openBeside(session, pair) {
  const { player } = session;
  session.pause();
  session.markBranchEnd();
  const branches = pair.map((wanted) => player.branches.find(({ id }) => id === wanted) ?? player.branch);
  const [left, right] = branches.map(({ scenario, name, end_ms, isOwn }) => ({
    ...scenario,
    title: name,
    // One's own cluster has no end, so its scenario has only the default one.
    until_ms: Math.max(isOwn ? 0 : Number(scenario.until_ms ?? 0), Math.ceil(end_ms)),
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
  session.markBranchEnd();
  let pair = lastPair(player);
  /** @type {ReturnType<typeof memoizeLast<ReturnType<typeof compare>>>} */
  const compared = memoizeLast();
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
      if (showBranch(session, branch.id)) close();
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
    const { rows, differs } = compared(`${player.version} ${pair}`, () => compare(session, pair));
    const head = ["", picker(0, "First branch"), picker(1, "Second branch")];
    return html`<section>
      <h2>Compare</h2>
      ${table(rows, { kind: "compare", head })}
      <p class="note">${differs}</p>
      <div class="actions">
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
        If you go back and change something, Synod keeps the old run here. It also keeps a run that you have
        changed when you open another scenario.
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

/** What two branches came to, each at its end, and where they part. @param {Session} session @param {number[]} pair */
function compare({ player, view }, [left, right]) {
  return player.atEnd(left, (a) =>
    player.atEnd(right, (b) => {
      const rows = outcomeRows([a, b].map((sim) => outcomeOf(sim.report(), view)));
      const same = firstDifference(a, b);
      const [first, second] = [a, b].map((sim) => {
        const [event] = sim.trace(same, same + 1);
        return event ? `${event.text} (${event.at_ms.toFixed(1)} ms)` : "no more events";
      });
      const differs =
        same === a.length && same === b.length
          ? "They are the same run."
          : `The first ${same} events are the same. Next on the left: ${first}. Next on the right: ${second}.`;
      return { rows, differs };
    }),
  );
}

/** What a branch came to, in words: only what its protocol has. @typedef {[name: string, words: string][]} Outcome */

/** The rows of a table with a column for each outcome. @param {Outcome[]} outcomes */
export function outcomeRows(outcomes) {
  const names = new Set(outcomes.flat().map(([name]) => name));
  return [...names].map((name) => [name, ...outcomes.map((outcome) => new Map(outcome).get(name))]);
}

/** @param {RunReport} report @param {View} view @returns {Outcome} */
export function outcomeOf({ final, availability, violations, end_ms }, view) {
  const up = final.filter(({ status }) => status === "up");
  return [
    ...((up.length > 0 && view.outcome?.(up)) || []),
    ["Answered", `${availability.answered} of ${availability.asked} requests`],
    ["Violations", violations[0]?.text ?? "none"],
    ["Runs for", duration(end_ms)],
  ];
}
