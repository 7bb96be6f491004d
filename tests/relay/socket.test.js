// When the socket reconnects. The timers and the WebSocket are mocks.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Socket } from "../../www/lib/relay/socket.js";

function setUp(t, hooks) {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const [page, made] = [new EventTarget(), []];
  Object.assign(globalThis, { document: page, addEventListener: page.addEventListener.bind(page) });
  class WebSocket {
    close = () => (this.isClosed = true);
    constructor() {
      made.push(this);
    }
  }
  const socket = new Socket(
    "ws://mock/",
    { WebSocket },
    { onMessage() {}, onQuiet() {}, onDown() {}, bytesAhead: () => 0, ...hooks },
  );
  t.after(() => socket.close());
  return {
    socket,
    made,
    tick: (ms) => t.mock.timers.tick(ms),
    fire: (name) => page.dispatchEvent(new Event(name)),
  };
}

test("the delays grow to a limit, and vary", (t) => {
  const { made, tick } = setUp(t);
  const delays = Array.from({ length: 14 }, (_, k) => {
    made[k].onclose();
    let ms = 0;
    for (; !made[k + 1] && ms < 20_000; ms += 10) tick(10);
    return ms;
  });
  assert.ok(delays[0] <= 250);
  assert.ok(delays.slice(6).every((ms) => ms >= 5000 && ms <= 10_000));
  assert.ok(new Set(delays.slice(6)).size > 1);
});

test("the browser's events end the delay, until the socket is closed", (t) => {
  const { socket, made, fire, tick } = setUp(t);
  for (const event of ["online", "visibilitychange", "pageshow"]) {
    made.at(-1).onclose();
    fire(event);
  }
  assert.equal(made.length, 4);
  socket.close();
  fire("online");
  tick(60_000);
  assert.equal(made.length, 4);
});

test("a ping may wait behind a slow upload, but not behind a stuck one", (t) => {
  const { made, tick } = setUp(t, { bytesAhead: () => 400_000 });
  const [first] = made;
  first.onmessage({ data: new ArrayBuffer(1) });
  tick(10_000);
  tick(200_000);
  assert.ok(!first.isClosed);
  tick(10_000);
  assert.ok(first.isClosed);
});

test("a page that only receives still shows the server that it is there", (t) => {
  let [now, pings] = [0, 0];
  t.mock.method(performance, "now", () => now);
  const { socket, made } = setUp(t, { onQuiet: () => socket.send(pings++) });
  socket.send();
  for (; now < 100_000; now += 3000) made[0].onmessage({ data: new ArrayBuffer(1) });
  assert.equal(pings, 3);
});
