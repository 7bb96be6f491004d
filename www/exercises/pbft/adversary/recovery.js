// The end of a run of PBFT in which the honest nodes must make progress.

import { duration } from "../../../lib/format.js";

/** How long the honest nodes may take in the end, and the interval at which their timers are hurried. */
const FINISH_MS = 20_000;
const HURRY_MS = 100;
/** The wait ends sooner if so many further views have failed. */
const VIEWS_MAX = 14;
/** Or if so many views in a row have begun, and no further request is done. Each such view costs more than the last. */
const IDLE_VIEWS_MAX = 3;

/**
 * All held messages arrive, and the honest nodes must execute all requests. A liar goes on sending false proofs,
 * and view changes in the names of others.
 * @param {import("./adversary.js").Adversary} adversary
 */
export function recover(adversary) {
  const { run, board, forge } = adversary;
  const [liar] = board.liars;
  const claim = liar === undefined ? null : adversary.lies.falseAsk("forged", liar, adversary.view + 1);
  adversary.openNetwork();
  for (const packet of [...run.held]) run.release(packet);
  adversary.request(run.random.pick(board.honest));
  const requests = run.requests.filter(({ op }) => op.write);
  const waiting = () => requests.find(({ id }) => board.executions(id) <= board.faulty);
  const lastView = Math.max(...board.nodes.map(({ view }) => view));
  let [next_ms, hurried, lied] = [run.now + HURRY_MS, 0, 0];
  const isDone = () => {
    if (run.now < next_ms) return !waiting();
    next_ms = run.now + HURRY_MS;
    const views = board.honest.map((node) => board.nodes[node].view);
    const last = Math.max(...views);
    if (claim && lied <= last) {
      lied = last + 1;
      const message = forge.adopted(forge.changed(claim.message, { view: lied }), liar);
      forge.post(liar, [{ ...claim, message }], board.honest);
      const primary = board.primaryOf(lied);
      const others = board.honest.filter((node) => node !== primary);
      const forged = others.map((from) => ({ message: forge.changed(message, { from }) }));
      if (!board.isLiars(lied)) forge.post(liar, forged, [primary]);
      return false;
    }
    // Timers that grow without a limit would bring the nodes into one view. The adversary does that for them.
    const behind = board.honest.filter((_, at) => views[at] < last);
    for (const node of behind.length > 0 || hurried++ > run.nodes ? behind : board.honest) {
      if (!board.isWaiting(node)) adversary.request(node, false);
      else run.timeout(node, forge.isFree ? "election" : undefined);
    }
    return false;
  };
  const rule = `Once all messages arrive, more than f honest nodes execute each request within ${duration(FINISH_MS)} and ${VIEWS_MAX} views, and before ${IDLE_VIEWS_MAX} views in a row begin in vain.`;
  let [answers, answeredView] = [0, lastView];
  const isHopeless = () => {
    const views = board.honest.map((node) => board.nodes[node].view);
    const total = requests.filter(({ id }) => board.executions(id) > board.faulty).length;
    if (total > answers) [answers, answeredView] = [total, Math.max(lastView, ...views)];
    const first = Math.min(...views);
    const idle = board.decided.filter(({ view }) => view > answeredView && view < first);
    return first > lastView + VIEWS_MAX || new Set(idle.map(({ view }) => view)).size >= IDLE_VIEWS_MAX;
  };
  run.demand(isDone, FINISH_MS, {
    rule,
    what: "the requests to be executed",
    request: waiting,
    isHopeless,
  });
}
