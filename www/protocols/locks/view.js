// The lock manager as the page sees it: Raft's nodes and messages, with a table of locks on top.

import { counted } from "../../lib/format.js";
import { drawLocks } from "./diagram.js";
import { locksHeadline } from "./headline.js";
import { label } from "./labels.js";
import { leasesPicture } from "./leases-picture.js";
import { locksPicture } from "./locks-picture.js";
import { play } from "./play.js";
import { guaranteesOf } from "./scene.js";
import { timeline } from "./timeline.js";
import { waitsPicture } from "./waits-picture.js";
import { downWords, factsOf, nodeLook } from "../common/words.js";
import { raft } from "../raft/view.js";

/** @typedef {NodeDetail<import("./scene.js").LocksView>} LocksNode */

/** @type {OwnView} */
export const locks = {
  ...raft,
  play,
  timeline,
  node: look,
  headline: locksHeadline,
  explain,
  facts,
  notes: [
    [
      "Locks",
      [
        "Acquire and share wait in the lock's queue: first come, first served. Try does not wait. Click a lock to use it as any client. Click a client to pause it, to cut it off or to set its clock.",
        "Each grant has a fencing token, greater than every earlier one. Each lock protects the storage of the same name. A write to it carries a token.",
        "The leader counts a lease from the last time that it heard from the client. The client counts it from when it asked. Where the two disagree, a line with ≠ in the tables explains how.",
      ],
    ],
  ],
  pictures: { locks: locksPicture, waits: waitsPicture, leases: leasesPicture },
  label,
  tables: drawLocks,
  warn: {
    "machine.fencing": (options) =>
      options.machine?.fencing === false
        ? "The storage accepts any token. A client that was paused past its lease can overwrite what the next holder wrote."
        : null,
    "machine.detect": (options) =>
      options.machine?.detect === false
        ? "The service finds no deadlock. Deadlocked clients wait until one gives up or a session expires."
        : null,
  },
  asks,
  marks: { leadership: "an election is won", decision: "a lock is granted, or an entry is committed" },
};

const name = { name: "lock", label: "Lock", hint: "lock a" };
const token = { name: "token", label: "Fencing token", hint: "token", number: true };
const wait = {
  name: "timeout",
  label: "Longest wait in milliseconds (empty: no limit)",
  hint: "wait ms",
  number: true,
};
const lease = {
  name: "ttl",
  label: "Time to live of the session in milliseconds (empty: the default)",
  hint: "lease ms",
  number: true,
};
const value = { name: "value", label: "Value", hint: "value", number: true };

/** @typedef {Record<string, string>} Typed */

/** @param {Typed} of */
const named = (of) => of.lock?.trim() || "a";

/** A lock, and the terms on which it is asked for if they are unusual. @param {Typed} of @param {boolean} [shared] */
function terms(of, shared = false) {
  const given = {
    ...(shared ? { mode: "shared" } : {}),
    ...(of.timeout ? { timeout_ms: Number(of.timeout) } : {}),
    ...(of.ttl ? { ttl_ms: Number(of.ttl) } : {}),
  };
  return Object.keys(given).length > 0 ? [named(of), given] : [named(of)];
}

/** What clients can ask for. @returns {RequestKind[]} */
export function asks() {
  return [
    { verb: "acquire", fields: [name, wait, lease], op: (of) => ({ acquire: terms(of) }) },
    { verb: "share", fields: [name, wait, lease], op: (of) => ({ acquire: terms(of, true) }) },
    { verb: "try", fields: [name, lease], op: (of) => ({ try_acquire: terms(of) }) },
    { verb: "try to share", fields: [name, lease], op: (of) => ({ try_acquire: terms(of, true) }) },
    {
      verb: "release",
      fields: [name, { ...token, hint: "any token" }],
      op: (of) => ({ release: of.token ? [named(of), Number(of.token)] : [named(of)] }),
    },
    { verb: "renew", fields: [], op: () => "renew" },
    {
      verb: "write",
      fields: [name, token, value],
      op: (of) => ({ write: [named(of), Number(of.token || 1), Number(of.value || 1)] }),
    },
    { verb: "read", fields: [name], op: (of) => ({ read: named(of) }) },
    { verb: "inspect", fields: [name], op: (of) => ({ inspect: named(of) }) },
  ];
}

/** @param {NodeSummary} node @param {NodeDetail<any> | null} [detail] */
function look(node, detail) {
  return node.role === "storage"
    ? nodeLook(node, { label: "storage", spoken: "the storage" })
    : raft.node(node, detail);
}

/** @param {LocksNode} detail @param {number} [now] @param {ProtocolOptions} [options] @param {Details} [details] @param {Moment} [moment] */
function explain(detail, now, options = {}, details, moment) {
  if (detail.view.role === "storage")
    return detail.status === "crashed"
      ? [downWords(detail.id, ["its values", "its tokens"])]
      : [
          `Node ${detail.id} is the storage. It knows no locks and no leases, only the newest token of each value.`,
        ];
  const lines = raft.explain(detail, now, options, details, moment);
  const { view, status } = detail;
  const { lock_count: held, locks, sessions } = view.machine;
  if (status === "crashed" || sessions.length === 0) return lines;
  const waiting = locks.reduce((sum, lock) => sum + lock.waiting, 0);
  lines.push(
    `In its copy of the lock table, ${counted(held, "lock is", "locks are")} held and ${counted(waiting, "client waits", "clients wait")}.`,
  );
  if (view.role === "leader")
    lines.push(
      moment && !guaranteesOf(moment).expires_by_log
        ? "Each node ends leases by its own clock, because one rule is left out."
        : "Only the leader watches the clock. When a lease ends, the leader writes that into the log. Each node ends the session when it reaches that entry.",
    );
  return lines;
}

/** @param {LocksNode} detail */
function facts(detail) {
  const { machine } = detail.view;
  if (detail.view.role === "storage") {
    const values = machine.resources
      .slice(0, 8)
      .map(({ name, value, token }) => `${name} = ${value}, token ${token}`);
    return factsOf(detail, "storage", [["Values", values.join("; ") || "none"]]);
  }
  const rows = raft.facts(detail).filter(([name]) => name !== "Values");
  const shown = machine.locks.slice(0, 8).map(({ name, holders, waiting }) => {
    const who = holders.slice(0, 4).map((holder) => holder.client);
    const more = holders.length > 4 ? ` and ${holders.length - 4} more` : "";
    return `${name}: client ${who.join(", ")}${more}${waiting ? `, ${waiting} waiting` : ""}`;
  });
  rows.push(["Locks", shown.join("; ") || "none held"]);
  if (machine.lock_count > 8) rows.push(["More locks", String(machine.lock_count - 8)]);
  rows.push(["Newest token", machine.token === 0 ? "none yet" : String(machine.token)]);
  const open = machine.sessions.filter((session) => !session.expired).length;
  rows.push(["Sessions", machine.sessions.length >= 256 ? "256 or more" : String(open)]);
  return rows;
}
