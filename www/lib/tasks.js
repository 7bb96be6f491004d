// Cuts long work into tasks, so that the browser can draw and answer keys between them.

/** How long to work without a break, in real milliseconds. */
export const SLICE_MS = 40;

/** Lets the browser work. Unlike a timer, a message is not delayed in a hidden tab. @returns {Promise<void>} */
export function nextTask() {
  const { port1, port2 } = new MessageChannel();
  port2.postMessage(null);
  return new Promise((resolve) => (port1.onmessage = () => resolve(port1.close())));
}

/** For a `for await` loop that may take long. @template T @param {Iterable<T>} items */
export async function* inSlices(items) {
  let since = performance.now();
  for (const item of items) {
    yield item;
    if (performance.now() - since < SLICE_MS) continue;
    await nextTask();
    since = performance.now();
  }
}
