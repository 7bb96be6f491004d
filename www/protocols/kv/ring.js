// The ring: where nodes and keys stand on it, and who keeps what.

import { toneOf } from "../../lib/color.js";
import { html, svg } from "../../lib/dom.js";
import { listed, nodesListed } from "../../lib/format.js";
import { kvOptions } from "./counts.js";

/** How thick the ring is, and how far inside its keys stand. */
const BAND = 16;
const INSIDE = BAND + 6;

/** @typedef {{ key: string, position: number, replicas: number[], conflict: boolean }} Kept */

/** A point of a circle; 0 is at the top, and the ring goes clockwise. @param {number} share @param {number} radius */
function onCircle(share, radius) {
  const angle = (share - 0.25) * 2 * Math.PI;
  return { x: Math.cos(angle) * radius, y: Math.sin(angle) * radius };
}

/** @param {number} from @param {number} to @param {number} radius */
function arc(from, to, radius) {
  const [a, b] = [onCircle(from, radius), onCircle(to, radius)];
  const wide = (to - from + 1) % 1 > 0.5 ? 1 : 0;
  return `M${a.x.toFixed(2)} ${a.y.toFixed(2)}A${radius} ${radius} 0 ${wide} 1 ${b.x.toFixed(2)} ${b.y.toFixed(2)}`;
}

/**
 * The keys that some nodes hold, each once, with who keeps it as the first of them says.
 * @param {NodeDetail<KvView>[]} nodes
 * @returns {Kept[]}
 */
export function keptKeys(nodes) {
  /** @type {Map<string, Kept>} */
  const kept = new Map();
  for (const node of nodes)
    for (const { key, position, replicas, conflict } of node.view.keys) {
      const known = kept.get(key);
      if (known) known.conflict ||= conflict;
      else kept.set(key, { key, position, replicas, conflict });
    }
  return [...kept.values()].sort((a, b) => a.position - b.position);
}

/** @param {import("./diagram.js").Of} of */
export function drawRing({ key, height, width, moment, controls, choose }) {
  const { nodes } = controls;
  const seer = nodes.find(({ status, view }) => status === "up" && view.tokens.length > 0) ?? nodes[0];
  const tokens = seer?.view.tokens ?? [];
  if (tokens.length === 0) return html`<p class="note">The ring has no nodes.</p>`;
  const kept = keptKeys(nodes);
  const chosen = kept.find((each) => each.key === key);
  const side = Math.min(height, width * 0.62);
  const radius = side / 2 - 34;
  /** Whether a number fits beside the one before. */
  const isLabelled = (/** @type {number} */ k) =>
    tokens.length <= 64 && (k === 0 || tokens[k][0] - tokens[k - 1][0] > 0.012);
  const places = seer.view.members.length * kvOptions(moment.options).virtual_nodes;
  const all = tokens.length >= places;
  // The first range begins at the last token, on the other side of zero: if that is among those shown.
  const before = (/** @type {number} */ k) => (k > 0 || all ? (tokens.at(k - 1)?.[0] ?? 0) : 0);
  const lines = Math.max(3, Math.floor((height - 52) / 19));
  const owners = [...new Set(tokens.map(([, node]) => node))].sort((a, b) => a - b);
  // Of more than have room those that keep the chosen key come first.
  const keeps = (/** @type {number} */ node) => Number(chosen?.replicas.includes(node) ?? false);
  if (owners.length > lines) owners.sort((a, b) => keeps(b) - keeps(a));
  const box = `${-side / 2} ${-side / 2} ${side} ${side}`;
  const label = `The ring of nodes ${listed(seer.view.members)}, with ${kept.length} keys.`;
  return html`<div class="kv-ring">
    <svg viewBox=${box} width=${side} height=${side} role="img" aria-label=${label}>
      ${tokens.map(
        ([at, node], k) =>
          svg`<path class=${`range tone-${toneOf(node + 1)}`} stroke-width=${BAND} d=${arc(before(k), at, radius)}>
          <title>node ${node} is the first to store keys in this part</title>
        </path>`,
      )}
      ${tokens.map(([at, node], k) => {
        const [inner, outer] = [onCircle(at, radius - BAND / 2 - 2), onCircle(at, radius + BAND / 2 + 2)];
        const text = onCircle(at, radius + BAND / 2 + 11);
        return svg`${tokens.length <= 128 ? svg`<path class="tick" d=${`M${inner.x} ${inner.y}L${outer.x} ${outer.y}`} />` : ""}
          ${isLabelled(k) ? svg`<text class="owner" x=${text.x} y=${text.y + 4}>${node}</text>` : ""}`;
      })}
      ${kept.map(({ key: name, position, replicas, conflict }) => {
        const at = onCircle(position, radius - INSIDE);
        const state = `${name === key ? "chosen" : ""} ${conflict ? "conflict" : ""}`;
        return svg`<circle class=${`key ${state}`} cx=${at.x} cy=${at.y} r=${name === key ? 5.5 : 3.5} @click=${() => choose(name)}>
          <title>${name}: kept by ${nodesListed(replicas)}</title>
        </circle>`;
      })}
      ${chosen && (all || chosen.position <= (tokens.at(-1)?.[0] ?? 0)) ? way(chosen, tokens, radius - INSIDE) : ""}
    </svg>
    <div class="kv-ring-words">
      ${
        chosen
          ? html`<p>
              <b>${chosen.key}</b> is kept by ${nodesListed(chosen.replicas)}: the next
              ${chosen.replicas.length} different nodes clockwise.
            </p>`
          : html`<p>Each key is kept by the next different nodes clockwise from its place.</p>`
      }
      ${all ? "" : html`<p class="note">The first ${tokens.length} of ${places} places are drawn.</p>`}
      <ul class="kv-nodes">
        ${owners.slice(0, lines).map((node) => {
          const here = nodes.find(({ id }) => id === node);
          const stored = kept.filter(({ replicas }) => replicas.includes(node)).length;
          const owes = here?.view.keys.filter(({ owed }) => owed.length > 0).length ?? 0;
          return html`<li class=${`tone-${toneOf(node + 1)}`}>
            <i></i> node ${node} stores ${stored}${owes ? html`, ${owes} to hand over` : ""}
          </li>`;
        })}
      </ul>
    </div>
  </div>`;
}

/**
 * The way from a key clockwise to those who keep it.
 * @param {Kept} chosen
 * @param {[number, number][]} tokens
 * @param {number} radius
 */
export function way({ position, replicas }, tokens, radius) {
  const places = tokens.filter(([, node]) => node === replicas.at(-1)).map(([at]) => at);
  const last = places.find((at) => at >= position) ?? places[0] ?? position;
  return svg`<path class="way" d=${arc(position, last, radius)} />`;
}
