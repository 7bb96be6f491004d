// A generated history for the benches of the checker in wasm.

/** Clients that are never idle put and get; each operation takes effect between call and return. */
export function madeUp(
  /** @type {number} */ count,
  /** @type {number} */ clients,
  /** @type {number} */ keys,
) {
  let state = 12345;
  const random = (/** @type {number} */ most) => {
    state = (Math.imul(state, 1103515245) + 12345) >>> 0;
    return (state >>> 8) % most;
  };
  const free = Array.from({ length: clients }, () => 0);
  const effects = Array.from({ length: count }, (_, n) => {
    const process = n % clients;
    const call = free[process] + 1 + random(20);
    const effect = call + random(1000);
    const end = (free[process] = effect + random(1000));
    return { n, process, call, effect, return: end + 1 };
  });
  effects.sort((a, b) => a.effect - b.effect || a.n - b.n);
  /** @type {Record<string, number | null>} */
  const held = {};
  const operations = effects.map(({ n, process, call, return: end }) => {
    const key = `k${random(keys)}`;
    const put = random(2) === 0;
    if (put) held[key] = n;
    return {
      process,
      key,
      call,
      return: end + 1,
      ...(put ? { op: "put", value: n } : { op: "get", result: held[key] ?? null }),
    };
  });
  // A process does one thing at a time: what ends a moment later still ends before the next call.
  for (const operation of operations) operation.return -= 1;
  return JSON.stringify({ version: 1, model: "map", operations });
}
