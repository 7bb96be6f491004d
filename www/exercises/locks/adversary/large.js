// Large runs of a lock manager, for both styles. Their sizes exceed the round numbers at which code tends to set a limit.

import { range } from "../../judge/generators/script.js";

/** @typedef {import("./clients.js").Clients} Clients */

const QUEUE = 70;
const CYCLE = 35;
const DEPTH = 18;
const WEB = 7;

/** @param {string} name @param {number} count */
export const numbered = (name, count) => range(count).map((at) => `${name}${at + 1}`);

/** Sends requests that all wait in the log together. @param {Clients} clients @param {[owner: string, lock: string][]} pairs @param {number} [lease] */
export function acquireAll(clients, pairs, lease) {
  for (const [owner, lock] of pairs) clients.send("acquire", owner, lock, lease);
  clients.check();
}

/** @param {Clients} clients */
export function restartAll(clients) {
  clients.failOver(clients.cluster.awaitLeader(), { how: "restart all", next: "other" });
  clients.check();
}

/** A holder acquires its lock many times, and a long queue waits. Half of it comes at once. @param {Clients} clients */
export function longQueue(clients) {
  const owners = clients.run.random.shuffled(numbered("guest", QUEUE));
  for (const _ of range(DEPTH)) clients.call("acquire", "ann", "door");
  for (const owner of owners.slice(0, QUEUE / 2)) clients.call("acquire", owner, "door");
  acquireAll(
    clients,
    owners.slice(QUEUE / 2).map((owner) => [owner, "door"]),
  );
  restartAll(clients);
  clients.drain(["door"]);
}

/** Each owner holds a lock, and asks for that of the next one, in any order. @param {Clients} clients */
export function longCycle(clients) {
  const [owners, locks] = [numbered("guest", CYCLE), numbered("room", CYCLE)];
  for (const at of range(CYCLE)) clients.call("acquire", owners[at], locks[at]);
  for (const at of clients.run.random.shuffled(range(CYCLE)))
    clients.call("acquire", owners[at], locks[(at + 1) % CYCLE]);
  clients.check();
  clients.drain(locks);
}

/** Owners wait for each other on many paths, but in no cycle. Then a cycle closes through each of them in turn. @param {Clients} clients */
export function denseWeb(clients) {
  const { random } = clients.run;
  const [owners, locks, desks] = ["guest", "room", "desk"].map((name) => numbered(name, WEB));
  for (const at of range(WEB)) clients.call("acquire", owners[at], locks[at]);
  // Those that others wait for join a queue first, so no grant can close a cycle.
  for (const to of random.shuffled(range(WEB)))
    for (const from of range(to).reverse())
      if (from === to - 1 || random.chance(60)) clients.call("acquire", owners[from], locks[to]);
  for (const at of random.shuffled(range(WEB))) {
    clients.call("acquire", `clerk${at}`, desks[at]);
    clients.call("acquire", owners[at], desks[at]);
    clients.call("acquire", `clerk${at}`, locks[0]);
    clients.check();
    clients.drain([desks[at]]);
  }
  clients.drain(locks);
}
