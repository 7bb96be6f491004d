// The table of locks: who holds each, for how long the service and the client think, and who waits.

import { html, nothing } from "../../lib/dom.js";
import { duration } from "../../lib/format.js";
import { byName } from "../kv/events.js";
import { believedToken, factsOf, isReleasing, leaseLeft, whyUncounted } from "./scene.js";
import { more } from "../common/parts.js";

/** How many locks, holders of one, and clients of a queue are shown. */
const LOCKS = 12;
const HOLDERS = 6;
const QUEUE = 12;
/** How many of those stand at the end of a long queue. */
const NEWEST = 3;

/** @typedef {import("../../pkg/types.js").LockView} Lock */
/** @typedef {import("./scene.js").Scene} Scene */
/** @typedef {import("../../pkg/types.js").LockBelief} Belief */
/** @typedef {{ scene: Scene, controls: TableControls }} Of */

/** The beliefs of the clients that think they hold a lock and do not, by the lock's name. @param {Scene} scene */
export function strangers({ table, beliefs }) {
  /** @type {Map<string, Belief[]>} */
  const found = new Map();
  for (const [client, belief] of beliefs)
    for (const { lock, token } of belief.holds) {
      const known = table.locks.find(({ name }) => name === lock);
      const held = known?.holders.some((holder) => holder.client === client && holder.token === token);
      if (!held) found.set(lock, [...(found.get(lock) ?? []), belief]);
    }
  return found;
}

/** @param {Scene} scene @param {TableControls} controls */
export function drawTable(scene, controls) {
  const { table } = scene;
  const of = { scene, controls };
  const lost = strangers(scene);
  const free = [...lost.keys()]
    .filter((name) => !table.locks.some((lock) => lock.name === name))
    .map((name) => ({ name, holders: [], queue: [], waiting: 0 }));
  const all = [...table.locks, ...free].sort((a, b) => byName(a.name, b.name));
  // Of more than can be shown those that most wait for come first.
  if (all.length > LOCKS) all.sort((a, b) => b.waiting - a.waiting);
  return html`${all.length === 0 ? html`<p class="note">No client holds a lock.</p>` : nothing}
    <ul class="locks-rows">
      ${all.slice(0, LOCKS).map((lock) => lockRow(of, lock, lost.get(lock.name) ?? []))}
    </ul>
    ${more(table.lock_count + free.length - LOCKS)} ${storage(scene)}`;
}

/** @param {Of} of @param {Lock} lock @param {Belief[]} lost */
function lockRow(of, lock, lost) {
  return html`<li>
    <b class="lock-name">${lock.name}</b>
    <div class="lock-body">
      ${lock.holders.slice(0, HOLDERS).map((holder) => holderRow(of, lock.name, holder))}
      ${more(lock.holders.length - HOLDERS, "share it")}
      ${lock.holders.length === 0 ? html`<p class="soft">free</p>` : nothing}
      ${lost.slice(0, HOLDERS).map((belief) => strangerRow(of, lock.name, belief))}
      ${more(lost.length - HOLDERS, "that think they hold it")}
      ${lock.waiting > 0 ? queueRow(of, lock) : nothing}
    </div>
  </li>`;
}

/** @param {Of} of @param {number} client */
function pauseButton({ scene, controls }, client) {
  const paused = scene.moment.pausedClients.has(client);
  const press = () => controls.act({ do: paused ? "resume_client" : "pause_client", client });
  const action = paused ? "Resume" : "Pause";
  return html`<button class="hold" @click=${press} aria-label=${`${action} client ${client}`}>
    ${action}
  </button>`;
}

/** @param {Of} of @param {string} lock @param {Lock["holders"][number]} holder */
function holderRow(of, lock, { client, mode, count, token }) {
  const { beliefs, moment } = of.scene;
  const belief = believedToken(beliefs.get(client), lock) === token ? beliefs.get(client) : undefined;
  const words = holderWords(lock, client, belief);
  return html`<div class="holder">
    <span class="who">
      Client ${client}${moment.pausedClients.has(client) ? html` <em>paused</em>` : nothing},
      ${mode === "shared" ? "shared" : "exclusive"}${count > 1 ? `, ${count} times` : ""}, token ${token}
    </span>
    ${pauseButton(of, client)} ${bars(of.scene, client, belief)}
    ${words ? html`<p class="parted">≠ ${words}</p>` : nothing}
  </div>`;
}

/** Says where a holder's belief differs from the table, or returns "". @param {string} lock @param {number} client @param {Belief | undefined} belief about this grant */
function holderWords(lock, client, belief) {
  if (!belief) return `client ${client} does not know yet that it holds ${lock}`;
  if (belief.trusts) return "";
  return `client ${client} no longer trusts its lease; the service still counts it as the holder of ${lock}`;
}

/** Says what a client thinks of a lock that it has lost. @param {Scene} scene @param {string} lock @param {Belief} belief */
export function strangerWords(scene, lock, belief) {
  const { client, trusts, left_ms: left, is_paused: isPaused } = belief;
  const token = `(token ${believedToken(belief, lock)})`;
  const paused = isPaused ? ": it is paused and cannot check its clock" : "";
  if (isReleasing(scene, client, lock))
    return `client ${client} has released ${lock}, and waits for the response ${token}${paused}`;
  if (!trusts) return `client ${client} held ${lock} and no longer trusts its lease ${token}`;
  const rest = left > 0 ? `, for another ${duration(left)}` : "";
  return `client ${client} still thinks it holds ${lock} ${token}${paused || rest}`;
}

/** Draws a holder's lease as the service counts it, and as the client does. @param {Scene} scene @param {number} client @param {Belief | undefined} belief about this grant */
function bars(scene, client, belief) {
  const lease = leaseLeft(scene, client);
  const ttl = scene.table.sessions.find((each) => each.client === client)?.ttl_ms ?? lease?.whole ?? 1;
  /** @param {string} name @param {string} kind @param {number | null} ms @param {string} none */
  const bar = (name, kind, ms, none) =>
    html`<span class=${`lease ${kind}`}>
      <span class="name">${name}</span>
      <span class="track"
        ><i ?hidden=${!ms} style=${`width: ${ms === null ? 0 : Math.min(100, (100 * ms) / ttl)}%`}></i
      ></span>
      <span class="figures">${ms === null ? none : ms > 0 ? duration(ms) : "over"}</span>
    </span>`;
  return html`<span class="leases">
    ${bar("service", "truth", lease?.left ?? null, whyUncounted(scene))}
    ${bar("client", "belief", belief?.left_ms ?? null, "no response yet")}
  </span>`;
}

/** @param {Of} of @param {string} lock @param {Belief} belief */
function strangerRow(of, lock, belief) {
  return html`<div class="holder lost">
    <p class="parted">≠ ${strangerWords(of.scene, lock, belief)}</p>
    ${pauseButton(of, belief.client)}
  </div>`;
}

/** @param {Of} of @param {Lock} lock */
function queueRow({ scene, controls }, lock) {
  const open = (/** @type {number} */ client) => (/** @type {Event} */ event) => {
    const box = /** @type {HTMLElement} */ (event.currentTarget).getBoundingClientRect();
    controls.openClient(client, { x: box.right, y: box.top });
  };
  /** @param {Lock["queue"][number]} waiter */
  const item = ({ client, mode, upgrade }) =>
    html`<li>
      <button class="waiter" aria-label=${`Client ${client}`} @click=${open(client)}>${client}</button
      >${mode === "shared" ? " shared" : ""}${upgrade ? ", to be the only holder" : ""}${
        scene.moment.pausedClients.has(client) ? html`<em> paused</em>` : nothing
      }
    </li>`;
  const { queue, waiting } = lock;
  // A long queue shows both ends: who gets the lock next, and who has just come. The view of a very long one lacks its end.
  const isLong = waiting > QUEUE;
  const last = isLong && queue.length === waiting ? queue.slice(-NEWEST) : [];
  const first = isLong ? queue.slice(0, QUEUE - 1 - last.length) : queue;
  return html`<div class="queue">
    <span class="soft">waiting: ${waiting === 1 ? "client" : "clients"}</span>
    <ol>
      ${first.map(item)}
      ${isLong ? html`<li class="soft">and ${waiting - first.length - last.length} more</li>` : nothing}
      ${last.map(item)}
    </ol>
  </div>`;
}

/** @param {Scene} scene */
function storage(scene) {
  const { resources: all } = scene;
  if (all.length === 0) return nothing;
  const refusals = factsOf(scene, "write_refused");
  return html`<h2 class="locks-head">Storage</h2>
    <ul class="locks-rows">
      ${all.slice(0, LOCKS).map(({ name, value, token }) => {
        const refused = refusals.findLast(({ fact }) => fact.resource === name)?.fact;
        return html`<li>
          <b class="lock-name">${name}</b>
          <div class="lock-body">
            ${value === null ? "nothing written" : `holds ${value}`}, newest token seen ${token}
            ${
              refused
                ? html`<p class="parted">
                    × last rejected: client ${refused.client}'s write with token ${refused.token}, because
                    token ${refused.newest} was already seen
                  </p>`
                : nothing
            }
          </div>
        </li>`;
      })}
    </ul>
    ${more(all.length - LOCKS)}`;
}
