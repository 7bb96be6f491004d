// When the socket reconnects. The timers and the WebSocket are mocks.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Socket } from "../../www/lib/relay/socket.js";

function setUp(t) {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const [page, made] = [new EventTarget(), []];
  Object.assign(globalThis, { document: page, addEventListener: page.addEventListener.bind(page) });
  class WebSocket {
    bufferedAmount = 0;
    close = () => (this.isClosed = true);
    constructor() {
      made.push(this);
    }
  }
  const socket = new Socket("ws://mock/", { WebSocket }, { onMessage() {}, onQuiet() {}, onDown() {} });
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

test("a slow upload keeps the connection, and a stuck one ends it", (t) => {
  const { made, tick } = setUp(t);
  const [first] = made;
  first.onmessage({ data: new ArrayBuffer(1) });
  for (first.bufferedAmount = 1e6; first.bufferedAmount > 1e5; first.bufferedAmount -= 1e5) tick(10_000);
  tick(10_000);
  assert.ok(!first.isClosed);
  tick(10_000);
  assert.ok(first.isClosed);
});
