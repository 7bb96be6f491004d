// Virtual time and a `BroadcastChannel` in it. Both replace the globals until the test ends.

export class World {
  time = 0;
  due = [];
  channels = new Set();
  /** All messages that were posted. */
  posted = [];

  constructor(t, seed = 1) {
    this.seed = seed;
    const world = this;
    class Channel {
      constructor(name) {
        this.name = name;
        world.channels.add(this);
      }
      postMessage(data) {
        world.posted.push(structuredClone(data));
        world.broadcast(this.name, data, this);
      }
      close() {
        world.channels.delete(this);
      }
    }
    const { BroadcastChannel, setTimeout, clearTimeout, performance } = globalThis;
    t.after(() => Object.assign(globalThis, { BroadcastChannel, setTimeout, clearTimeout, performance }));
    Object.assign(globalThis, {
      BroadcastChannel: Channel,
      setTimeout: (run, ms) => this.after(run, ms),
      clearTimeout: (timer) => this.cancel(timer),
      performance: { now: () => this.time },
    });
  }

  random = () => {
    this.seed = (Math.imul(this.seed, 1664525) + 1013904223) >>> 0;
    return this.seed / 2 ** 32;
  };

  after(run, ms) {
    const timer = { at: this.time + ms, run };
    this.due.splice(this.due.findLastIndex(({ at }) => at <= timer.at) + 1, 0, timer);
    return timer;
  }

  cancel(timer) {
    this.due = this.due.filter((each) => each !== timer);
  }

  broadcast(name, message, sender) {
    for (const channel of this.channels) {
      const data = structuredClone(message);
      if (channel !== sender && channel.name === name) this.after(() => channel.onmessage?.({ data }), 1);
    }
  }

  pass(ms) {
    const end = this.time + ms;
    while (this.due[0]?.at <= end) {
      const { at, run } = this.due.shift();
      this.time = at;
      run();
    }
    this.time = end;
  }
}
