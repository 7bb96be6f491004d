// What follows a broken rule of `DistributedLockManager`: clients ask for each lock, at this leader and at the next one.

import { Cluster } from "./cluster.js";

/** It has no part in any other run. */
const STRANGER = "ida";
/** Only the locks of the latest calls matter. */
const LOCKS_MAX = 3;
/** How long the clients wait for their answers, in milliseconds. */
const ANSWER_MS = 100;

/** @type {import("../../judge/search/sequels.js").Sequel} */
export function locksSequel(run) {
  const cluster = new Cluster(run, (node) => run.request(node, { timeout: true }));
  /** @type {import("../monitor/class.js").LockWatcher} */
  const { calls } = run.monitor;
  const locks = [...new Set(calls.map(({ lock }) => lock).reverse())].filter(Boolean).slice(0, LOCKS_MAX);
  // A waiter learns of its grant only if it asks again.
  const askForAll = () => {
    const leader = cluster.awaitLeader();
    const requests = locks.map((acquire) =>
      run.request(leader, { acquire, by: run.monitor.holders.get(acquire) ?? STRANGER }),
    );
    run.until(() => requests.every(({ isDone }) => isDone), ANSWER_MS);
  };
  run.calm();
  if (run.random.chance(50)) askForAll();
  cluster.failOver(cluster.awaitLeader(), { how: "crash", next: run.random.pick(["other", "restarted"]) });
  askForAll();
}
