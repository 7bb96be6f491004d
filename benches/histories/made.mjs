// Generates long histories, line by line, as Jepsen writes them.

/** @typedef {{ type: string, f: string, value: string }} Event */
/** @typedef {(most: number) => number} Random a whole number below `most` */
/**
 * An operation yields its call, then null when it has taken effect, and returns its end.
 * @typedef {(process: number, random: Random) => Generator<Event | null, Event>} Operation
 */

/** Lets clients take turns at random. @param {number} count @param {number} clients @param {Operation} operation */
function* interleaved(count, clients, operation) {
  let state = 12345;
  /** @type {Random} */
  const random = (most) => {
    state = (Math.imul(state, 1103515245) + 12345) >>> 0;
    return Math.floor((state / 2 ** 32) * most);
  };
  /** @type {(ReturnType<Operation> | null)[]} */
  const open = Array(clients).fill(null);
  for (let [index, time, begun] = [0, 0, 0]; index < 2 * count; time += random(100_000)) {
    const process = random(clients);
    if (!open[process] && begun++ >= count) continue;
    const { done, value: event } = (open[process] ??= operation(process, random)).next();
    if (done) open[process] = null;
    if (event)
      yield `{:index ${index++}, :time ${time}, :type :${event.type}, :process ${process}, :f :${event.f}, :value ${event.value}}\n`;
  }
}

/**
 * Linearizable reads, writes and swaps on 100 registers, each with ten clients. Few values need a search.
 * @param {number} count @param {number} values
 */
export function registers(count, values) {
  /** @type {(number | "nil")[]} */
  const held = Array(100).fill("nil");
  let written = 0;
  return interleaved(count, 1000, function* (process, random) {
    const key = process % held.length;
    const f = /** @type {const} */ (["read", "read", "write", "cas"])[random(4)];
    const [from, to] = [held[key], written++ % values];
    const argument = { read: "nil", write: to, cas: `[${from} ${to}]` }[f];
    yield { type: "invoke", f, value: `[${key} ${argument}]` };
    const found = held[key];
    const type = f === "cas" && found !== from ? "fail" : "ok";
    if (f !== "read" && type === "ok") held[key] = to;
    yield null;
    return { type, f, value: `[${key} ${f === "read" ? found : argument}]` };
  });
}

/**
 * List-append transactions of one to four steps by ten clients, on ten keys at a time. A key gets 32 appends.
 * @param {number} count
 * @param {"serializable" | "snapshot" | "none"} isolation `none` reads snapshots too, but aborts nothing
 */
export function transactions(count, isolation) {
  let keys = 0;
  const fresh = () => ({ key: keys++, appends: 0, committed: /** @type {number[]} */ ([]) });
  const active = Array.from({ length: 10 }, fresh);
  return interleaved(count, 10, function* (_, random) {
    const steps = Array.from({ length: 1 + random(4) }, () => {
      const place = random(active.length);
      const list = active[place];
      const element = random(2) === 0 ? ++list.appends : null;
      if (element === 32) active[place] = fresh();
      return { list, element, snapshot: list.committed, read: "nil" };
    });
    const event = (/** @type {string} */ type) => {
      const texts = steps.map(({ list, element, read }) =>
        element ? `[:append ${list.key} ${element}]` : `[:r ${list.key} ${read}]`,
      );
      return { type, f: "txn", value: `[${texts.join(" ")}]` };
    };
    yield event("invoke");
    const hasConflict = steps.some((step) => step.element && step.list.committed !== step.snapshot);
    if (isolation === "snapshot" && hasConflict) return event("fail");
    for (const step of steps) {
      const { list, element } = step;
      if (element) {
        list.committed = [...list.committed, element];
        for (const other of steps) if (other.list === list) other.snapshot = [...other.snapshot, element];
      } else step.read = `[${(isolation === "serializable" ? list.committed : step.snapshot).join(" ")}]`;
    }
    yield null;
    return event("ok");
  });
}
