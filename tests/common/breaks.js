// Counts the breaks that long work gives the browser (www/lib/tasks.js).

/**
 * Runs the work on a clock that gains 10 ms at each reading.
 * @param {import("node:test").TestContext} t
 * @param {() => Promise<unknown>} work
 */
export async function breaksIn(t, work) {
  let now = 0;
  t.mock.method(performance, "now", () => (now += 10));
  const { mock } = t.mock.method(MessagePort.prototype, "postMessage");
  await work();
  return mock.callCount();
}
