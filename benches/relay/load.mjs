// The load generator. All messages are made before the clock starts, and a receiver reads only a message's number.
// A delay counts from the time at which the message was due. So a late generator cannot hide a delay.
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { performance } from "node:perf_hooks";
import { setTimeout as sleep } from "node:timers/promises";

/**
 * @typedef {object} Client
 * @property {(turn: number) => Uint8Array} prepare makes the client's message for a turn
 * @property {import("ws").WebSocket} socket
 *
 * @typedef {object} Seat
 * @property {number} id
 * @property {number} room
 * @property {boolean} isWriter
 * @property {(sender: number, turn: number) => void} onUpdate
 *
 * @typedef {object} Server
 * @property {number} pid
 * @property {(seat: Seat) => Promise<Client>} join
 * @property {() => Promise<void>} stop
 *
 * @typedef {{ rooms: number, members: number, writers: number, seconds: number }} Load members and writers are per room
 */

const TURN_MS = 500;
/** These first turns are delivered and counted, but not timed: they warm up Node's compiler. */
const WARM_UP_TURNS = 4;
/** An update is missing if it has not arrived this long after the last one was sent. */
const DRAIN_MS = 10_000;

/** Counts and times the deliveries. */
class Deliveries {
  count = 0;
  /** Deliveries that were repeated, out of order, or in the wrong room. */
  wrong = 0;
  /** @type {number[]} */
  delays = [];
  start = 0;

  /** The golden ratio spreads the writers evenly over a turn. @param {number} sender @param {number} turn */
  dueAt(sender, turn) {
    return this.start + (turn + ((sender * 0.6180339887) % 1)) * TURN_MS;
  }

  /** @param {number} id @param {Load} load @returns {Seat} */
  seat(id, { members, writers }) {
    const room = Math.floor(id / members);
    const nextTurns = new Array(writers).fill(0);
    /** @type {Seat["onUpdate"]} */
    const onUpdate = (sender, turn) => {
      if (sender === id) return;
      if (nextTurns[sender - room * members]++ === turn) this.count++;
      else this.wrong++;
      if (turn >= WARM_UP_TURNS) this.delays.push(performance.now() - this.dueAt(sender, turn));
    };
    return { id, room, isWriter: id % members < writers, onUpdate };
  }
}

/** Lets each writer send two updates a second. @param {Server} server @param {Load} load */
export async function measure(server, load) {
  const deliveries = new Deliveries();
  const turns = WARM_UP_TURNS + (load.seconds * 1000) / TURN_MS;
  const plan = [];
  for (let id = 0; id < load.rooms * load.members; id++) {
    const seat = deliveries.seat(id, load);
    const { socket, prepare } = await server.join(seat);
    for (let turn = 0; seat.isWriter && turn < turns; turn++)
      plan.push({ socket, at: deliveries.dueAt(id, turn), message: prepare(turn) });
  }
  plan.sort((a, b) => a.at - b.at);
  const before = performance.eventLoopUtilization();
  const lags = [];
  deliveries.start = performance.now();
  for (const { socket, at, message } of plan) {
    const lag = () => performance.now() - deliveries.start - at;
    while (lag() < 0) await sleep(-lag());
    lags.push(lag());
    socket.send(message);
  }
  const { utilization } = performance.eventLoopUtilization(before);
  const expected = plan.length * (load.members - 1);
  const deadline = performance.now() + DRAIN_MS;
  while (deliveries.count < expected && performance.now() < deadline) await sleep(10);
  return {
    expected,
    delivered: deliveries.count,
    wrong: deliveries.wrong,
    delayMs: spread(deliveries.delays),
    memoryMib: memoryOf(server.pid),
    generator: { utilization, lagMs: spread(lags) },
  };
}

/** @param {number[]} values */
export function spread(values) {
  const sorted = Float64Array.from(values).sort();
  const at = (/** @type {number} */ share) => sorted[Math.ceil(share * sorted.length) - 1] ?? NaN;
  return { median: at(0.5), p99: at(0.99), max: at(1) };
}

/** Returns the resident memory in MiB: the peak on Linux, and the current size elsewhere. @param {number} pid */
function memoryOf(pid) {
  const status = `/proc/${pid}/status`;
  const kib = existsSync(status)
    ? /VmHWM:\s*(\d+)/.exec(readFileSync(status, "utf8"))?.[1]
    : execFileSync("ps", ["-o", "rss=", "-p", String(pid)], { encoding: "utf8" });
  return Number(kib) / 1024;
}
