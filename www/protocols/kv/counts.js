// What is promised to clients under the run's quorums, and how often it was kept.

import { html } from "../../lib/dom.js";
import { table } from "../../lib/table.js";
import { region } from "../common/parts.js";

/** A run has all its options written out, also the defaults. @param {ProtocolOptions} options */
export const kvOptions = (options) =>
  /** @type {Required<import("../../pkg/types.js").KvOptions>} */ (options);

/** What the quorums promise. @param {ProtocolOptions} options */
export function promise(options) {
  const { n, r, w, sloppy, clocks, resolver } = kvOptions(options);
  const sum = `R + W = ${r + w}, N = ${n}`;
  if (resolver === "lww")
    return `${sum}. Last writer wins: only the write with the latest timestamp is sure to stay.`;
  if (r + w <= n)
    return `${sum}. A read may ask only nodes that do not have the latest write yet, so it can return an old value.`;
  if (sloppy) return `${sum}, but other nodes may take a write, so a read can still return an old value.`;
  if (clocks === "server_vv")
    return `${sum}. Plain vectors with one entry per node lose no write, but they keep versions that were already replaced.`;
  if (clocks === "client_vv")
    return `${sum}. Plain vectors with one entry per client lose a write if the client reuses a number.`;
  return `${sum}. While the ring stays the same, no read misses a write that was confirmed before the read began. If a write has reached only some nodes, one read may find it and the next one may not.`;
}

/**
 * The properties that are watched, as far as these options promise them: a quorum that need not meet another
 * says nothing, and the last writer's timestamp may take the place of any write.
 * @param {string[]} names
 * @param {ProtocolOptions} options
 */
export function claims(names, options) {
  const { n, r, w, sloppy, clocks, resolver } = kvOptions(options);
  const meet = !sloppy && r + w > n && clocks === "dvv" && resolver !== "lww";
  return names
    .filter((name) => meet || name !== "quorum intersection")
    .map((name) =>
      resolver === "lww" && name === "acknowledged is never lost" ? `${name} but to a later timestamp` : name,
    );
}

/** @param {import("./diagram.js").Of} of */
export function drawCounts({ moment, height }) {
  const tallies = moment.tallies();
  const { resolver } = moment.options;
  const of = (/** @type {string} */ name) => tallies.find((tally) => tally.name === name)?.count ?? 0;
  const broken = (/** @type {string} */ name, words = "") =>
    html`<span class=${of(name) ? "broken" : "soft"}>${of(name)} ${words}</span>`;
  const upToDate = resolver === "lww" ? "Reads that return the latest timestamp" : "Reads up to date";
  const rows = [
    [upToDate, of("reads") - of("stale reads"), broken("stale reads", "stale")],
    ["Read your writes", of("own writes seen"), broken("own writes missed", "missed it")],
    ["Monotonic reads", of("reads gone on"), broken("reads gone back", "went back")],
    ["Monotonic writes", of("writes in their order"), broken("writes out of order", "out of order")],
    [
      "Writes follow reads",
      of("writes after what was read"),
      broken("writes before what was read", "came before"),
    ],
    ["Writes lost to a later timestamp", broken("writes lost to a later timestamp"), ""],
  ];
  if (of("writes lost with a disk"))
    rows.push(["Writes lost with a disk", broken("writes lost with a disk"), ""]);
  const content = html`${table(rows, { kind: "kv-counts" })}
    <p class="note">${promise(moment.options)}</p>`;
  return region("kv-scroll", "Counts", content, height);
}
