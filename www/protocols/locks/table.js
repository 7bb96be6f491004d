// The table of locks: who holds each, for how long the service and the client think, and who waits.

import { html, nothing } from "../../lib/dom.js";
import { duration } from "../../lib/format.js";
import { byName } from "../kv/events.js";
import { leaseOf, parting } from "./events.js";
import { more } from "../common/parts.js";

/** How many locks, holders of one, and clients of a queue are shown. */
const LOCKS = 12;
const HOLDERS = 6;
const QUEUE = 12;
/** How many of those stand at the end of a long queue. */
const NEWEST = 3;

/** @typedef {import("../../pkg/types.js").LockView} Lock */
/** @typedef {import("./events.js").Of} Of */

/** Who believes to hold a lock and does not: by name of the lock. @param {Of} of */
export function strangers({ node, beliefs }) {
  /** @type {Map<string, number[]>} */
  const found = new Map();
  for (const [client, { holds }] of beliefs)
    for (const [lock, token] of holds) {
      const known = node.view.machine.locks.find(({ name }) => name === lock);
      const held = known?.holders.some((holder) => holder.client === client && holder.token === token);
      if (!held) found.set(lock, [...(found.get(lock) ?? []), client]);
    }
  return found;
}

/** @param {Of} of */
export function drawTable(of) {
  const { machine } = of.node.view;
  const lost = strangers(of);
  const free = [...lost.keys()]
    .filter((name) => !machine.locks.some((lock) => lock.name === name))
    .map((name) => ({ name, holders: [], queue: [], waiting: 0 }));
  const all = [...machine.locks, ...free].sort((a, b) => byName(a.name, b.name));
  // Of more than can be shown those that most wait for come first.
  if (all.length > LOCKS) all.sort((a, b) => b.waiting - a.waiting);
  return html`${all.length === 0 ? html`<p class="note">No client holds a lock.</p>` : nothing}
    <ul class="locks-rows">
      ${all.slice(0, LOCKS).map((lock) => lockRow(of, lock, lost.get(lock.name) ?? []))}
    </ul>
    ${more(machine.lock_count + free.length - LOCKS)} ${storage(of)}`;
}

/** @param {Of} of @param {Lock} lock @param {number[]} lost */
function lockRow(of, lock, lost) {
  return html`<li>
    <b class="lock-name">${lock.name}</b>
    <div class="lock-body">
      ${lock.holders.slice(0, HOLDERS).map((holder) => holderRow(of, lock.name, holder))}
      ${more(lock.holders.length - HOLDERS, "share it")}
      ${lock.holders.length === 0 ? html`<p class="soft">free</p>` : nothing}
      ${lost.slice(0, HOLDERS).map((client) => strangerRow(of, lock.name, client))}
      ${more(lost.length - HOLDERS, "that think they hold it")}
      ${lock.waiting > 0 ? queueRow(of, lock) : nothing}
    </div>
  </li>`;
}

/** @param {Of} of @param {number} client */
function pauseButton({ data, beliefs }, client) {
  const paused = beliefs.get(client)?.paused;
  const press = () => data.callbacks.act({ do: paused ? "resume_client" : "pause_client", client });
  const action = paused ? "Resume" : "Pause";
  return html`<button class="hold" @click=${press} aria-label=${`${action} client ${client}`}>
    ${action}
  </button>`;
}

/** What a client believes, and what is left of its lease. @param {Of} of @param {number} client */
function leased({ data: { callbacks, now }, node, beliefs }, client) {
  const { options, script } = callbacks;
  const belief = beliefs.get(client);
  const left = leaseOf(node, client, belief, now, options, script);
  return { belief, left, careful: options.machine?.check_lease !== false };
}

/** @param {Of} of @param {string} lock @param {Lock["holders"][number]} holder */
function holderRow(of, lock, { client, mode, count, token }) {
  const { belief, left, careful } = leased(of, client);
  const knows = belief?.holds.get(lock) === token;
  const words = parting(lock, client, true, knows ? belief : undefined, left, careful);
  return html`<div class="holder">
    <span class="who">
      Client ${client}${belief?.paused ? html` <em>paused</em>` : nothing},
      ${mode === "shared" ? "shared" : "exclusive"}${count > 1 ? `, ${count} times` : ""}, token ${token}
    </span>
    ${pauseButton(of, client)} ${bars(left, knows, of.node.view.dials != null)}
    ${words ? html`<p class="parted">≠ ${words}</p>` : nothing}
  </div>`;
}

/**
 * @param {import("./events.js").Left} left
 * @param {boolean} knows whether the client has heard of its grant
 * @param {boolean} counts whether there is a leader, who looks at the clock
 */
function bars({ truth, believed, ttl }, knows, counts) {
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
    ${bar("service", "truth", truth, counts ? "not seen yet" : "no leader")}
    ${bar("client", "belief", knows ? believed : null, "no response yet")}
  </span>`;
}

/** @param {Of} of @param {string} lock @param {number} client */
function strangerRow(of, lock, client) {
  const { belief, left, careful } = leased(of, client);
  const still = belief?.paused
    ? ": it is paused and cannot check its clock"
    : left.believed && belief?.gives !== lock
      ? `, for another ${duration(left.believed)}`
      : "";
  return html`<div class="holder lost">
    <p class="parted">
      ≠ ${parting(lock, client, false, belief, left, careful)} (token ${belief?.holds.get(lock)})${still}
    </p>
    ${pauseButton(of, client)}
  </div>`;
}

/** @param {Of} of @param {Lock} lock */
function queueRow({ data, beliefs }, lock) {
  const open = (/** @type {number} */ client) => (/** @type {Event} */ event) => {
    const box = /** @type {HTMLElement} */ (event.currentTarget).getBoundingClientRect();
    data.callbacks.openClient(client, { x: box.right, y: box.top });
  };
  /** @param {Lock["queue"][number]} waiter */
  const item = ({ client, mode, upgrade }) =>
    html`<li>
      <button class="waiter" aria-label=${`Client ${client}`} @click=${open(client)}>${client}</button
      >${mode === "shared" ? " shared" : ""}${upgrade ? ", to be the only holder" : ""}${
        beliefs.get(client)?.paused ? html`<em> paused</em>` : nothing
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

/** @param {Of} of */
function storage({ node, events, data }) {
  const { resources: all } = node.view.machine;
  if (all.length === 0) return nothing;
  return html`<h2 class="locks-head">Storage</h2>
    <ul class="locks-rows">
      ${all.slice(0, LOCKS).map(({ name, value, token }) => {
        const refused = events.last("write_refused", data.position, (fact) => fact.resource === name)?.fact;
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
