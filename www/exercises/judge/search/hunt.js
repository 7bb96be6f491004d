// The strategy for an exercise that describes its requests in the field `hunt`. It knows nothing else of the protocol.
// Each run has requests, crashes and partitions, and lost, repeated and late messages. It fails if it breaks the monitor's rules or the
// property. With a model, all answers must fit it. ../format.js has the fields.

import { duration } from "../../../lib/format.js";
import { range } from "../generators/script.js";
import { formatValue, matchesExpected } from "../judge.js";

/** @typedef {import("../format.js").Cluster | import("../format.js").RequestHunt} Hunt */
/** @typedef {import("./live-run.js").LiveRun} LiveRun */
/** @typedef {import("../rules/steps.js").Json} Json */

/** Requests and faults happen in this period, in milliseconds. Before it, the nodes can elect a leader. */
export const ACTIVE = { from: 300, to: 800 };
/** How long the nodes have to respond to the final reads. */
export const READ_MS = 200;
/** With a model, faults go on for longer. After them, a request must be answered within `ANSWER_MS`. */
const MODEL_ACTIVE_TO_MS = 3000;
const ANSWER_MS = 20_000;

const SITUATIONS = {
  overlap: "Two requests overlap",
  split: "A request comes while the network is split",
  lost: "A message is lost",
  twice: "A message arrives twice",
  late: "An old message arrives late",
  down: "A request comes while a node is down",
  restart: "A node restarts",
};

/** @param {Hunt} hunt @returns {import("./plan.js").Strategy} */
export function huntStrategy(hunt) {
  const { crashes = true, restarts = true } = "property" in hunt ? hunt : {};
  const all = range(hunt.nodes);
  const { down, restart, ...always } = SITUATIONS;
  return {
    situations: [
      ...Object.values(always),
      ...(crashes ? [down] : []),
      ...(crashes && restarts ? [restart] : []),
    ],
    length: [3, 14],
    setup: (random) => ({
      nodes: hunt.nodes,
      slowest_ms: 5 + random.below(40),
      loss: random.pick([0, 0, 0, 0.1, 0.3]),
      reorder: random.pick([0, 0.1, 0.3]),
    }),
    cluster: ({ nodes, slowest_ms, loss, reorder }) => ({
      nodes,
      network: { latency_ms: [3, slowest_ms], loss, reorder },
      clients: { attempts: "model" in hunt ? 100 : 8 },
      ...("model" in hunt && { model: hunt.model }),
    }),
    move(random) {
      const kind = random.weighted({
        request: 10,
        links: 3,
        release: 2,
        split: 2,
        heal: 1,
        crash: crashes ? 3 : 0,
      });
      const move = { kind, node: random.pick(all), pause_ms: random.pick([0, 2, 10, 30, 60, 120]) };
      if (kind === "request") return { ...move, request: random.below(1000) };
      if (kind === "links") return { ...move, fate: random.pick(["drop", "hold", "twice", "copy"]) };
      if (kind === "split") return { ...move, side: random.some(all, 1 + random.below(hunt.nodes - 1)) };
      return kind === "crash" ? { ...move, isBrief: random.chance(50) } : move;
    },
    simpler: (move) => (move.pause_ms > 10 ? [{ ...move, pause_ms: 10 }] : []),
    simplerSetups: (setup) =>
      ["loss", "reorder"].filter((it) => setup[it]).map((it) => ({ ...setup, [it]: 0 })),
    begin: (run, setup) => new Hunter(run, hunt, setup, restarts),
  };
}

class Hunter {
  /** What happens to every second message from or to each node. @type {Map<number, import("./live-run.js").Fate>} */
  fates = new Map();
  isSplit = false;

  /** @param {LiveRun} run @param {Hunt} hunt @param {Json} setup @param {boolean} restarts */
  constructor(run, hunt, setup, restarts) {
    this.run = run;
    this.hunt = hunt;
    this.setup = setup;
    this.restarts = restarts;
    this.end_ms = "model" in hunt ? MODEL_ACTIVE_TO_MS : ACTIVE.to;
    /** @type {string[]} */
    const lastInputs = [];
    run.onStep(({ node, kind, message }) => {
      const input = `${kind} ${String(message.type).slice(0, 20)}`;
      run.reach("inputs in a row", `${lastInputs[node]}, ${input}`);
      lastInputs[node] = input;
    });
    run.wait(ACTIVE.from);
    run.route = ({ from, to }) => {
      const fate = this.fates.get(from) ?? this.fates.get(to);
      if (!fate || run.random.chance(50)) return undefined;
      if (fate === "drop" || fate === "twice")
        run.reach(fate === "drop" ? SITUATIONS.lost : SITUATIONS.twice);
      return fate;
    };
  }

  /** @param {Json} move */
  play({ kind, node, pause_ms, request, fate, side, isBrief }) {
    const { run } = this;
    if (run.now >= this.end_ms) return;
    if (kind === "request") this.ask(node, request);
    else if (kind === "links") this.fates.set(node, fate);
    else if (kind === "release") this.release(run.random.some(run.held, 4));
    else if (kind === "crash") this.crash(node, isBrief);
    else if (kind === "split") this.isSplit = run.act({ do: "partition", groups: [side] });
    else {
      this.fates.clear();
      if (this.isSplit) run.act({ do: "heal" });
      this.isSplit = false;
    }
    run.wait(Math.min(pause_ms, this.end_ms - run.now));
  }

  /** @param {number} node @param {number} choice */
  ask(node, choice) {
    const { run, hunt } = this;
    if (run.requests.some(({ isDone }) => !isDone)) run.reach(SITUATIONS.overlap);
    if (this.isSplit) run.reach(SITUATIONS.split);
    if (range(run.nodes).some((it) => !run.isUp(it))) run.reach(SITUATIONS.down);
    if ("requests" in hunt) return run.request(node, hunt.requests[choice % hunt.requests.length]);
    const [count, key] = [run.requests.length, choice & 2 ? "x" : "y"];
    if (hunt.workload === "proposals") return run.request(node, { propose: `v${count}` });
    return run.request(node, choice & 1 ? { put: [key, count] } : { get: key });
  }

  /** @param {import("./live-run.js").Packet[]} packets */
  release(packets) {
    for (const packet of packets) if (this.run.release(packet)) this.run.reach(SITUATIONS.late);
  }

  /** A node that is down comes back. @param {number} node @param {boolean} isBrief */
  crash(node, isBrief) {
    const { run } = this;
    const staysDown = !this.restarts || (run.isUp(node) && !isBrief);
    if (staysDown) run.crash(node);
    else if (run.restart(node)) run.reach(SITUATIONS.restart);
  }

  finish() {
    const { run, hunt } = this;
    if ("model" in hunt) return this.demandAnswer();
    run.wait(ACTIVE.to - run.now);
    run.route = null;
    if (hunt.property === "convergence") return this.compareReads(hunt);
    run.wait(hunt.until_ms - run.now);
    for (const request of hunt.answers ? run.requests : []) {
      const expected = hunt.answers?.[hunt.requests.indexOf(request.op)];
      if (request.result === null || !request.isAnswered || matchesExpected(request.result, expected))
        continue;
      const text = `The answer to ${formatValue(request.op)} was ${formatValue(request.result)}.`;
      run.fail(hunt.demands, `${text} Expected: ${formatValue(expected)}.`, { request });
    }
    // The property allows a node to stay silent, so code that never answers would do no harm.
    if (run.seeksStall) this.demandAnswer();
  }

  endFaults() {
    this.run.calm();
    if (this.setup.loss) this.run.act({ do: "link", loss: 0 });
    this.release(this.run.held);
  }

  demandAnswer() {
    this.endFaults();
    const request = this.ask(this.run.random.below(this.run.nodes), 0);
    const rule = `Once all faults have ended, a request gets an answer within ${duration(ANSWER_MS)}.`;
    // Without a model, a client gives up before that time.
    const isServed = () => ("model" in this.hunt ? request.isDone : request.isAnswered);
    this.run.demand(isServed, ANSWER_MS, { rule, what: "an answer", request });
  }

  /** @param {import("../format.js").RequestHunt} hunt */
  compareReads({ read, until_ms, demands }) {
    const { run } = this;
    this.endFaults();
    run.wait(until_ms - READ_MS - run.now);
    const reads = range(run.nodes).map((node) => run.request(node, read));
    for (const request of reads)
      run.demand(() => request.isAnswered, READ_MS, { rule: demands, what: "an answer", request });
    const other = reads.find(({ result }) => !matchesExpected(result, reads[0].result));
    if (!other) return;
    const [first, second] = [reads[0], other].map(
      ({ node, result }) => `${formatValue(result)} at node ${node}`,
    );
    run.fail(demands, `The answer to ${formatValue(read)} was ${first}, but ${second}.`, { request: other });
  }
}
