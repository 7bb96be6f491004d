// Runs inside the page, before the page's own scripts and before Playwright's clock. It adds `window.probe`.
//
// The clock is paused, but loading, storage and compression still take real time. If the clock moved meanwhile, a slow machine
// would see time-outs and frames that a fast one does not. So the probe counts that work, and moves the clock only while none is
// under way. To the page, every machine is then infinitely fast.

export function installProbe() {
  // Students' code runs in a frame without an origin.
  if (origin === "null") return;
  const realFrame = requestAnimationFrame.bind(window);
  const wrap = (owner, name, around) => {
    const real = owner[name];
    owner[name] = function (...args) {
      return around.call(this, (...given) => real.apply(this, given), ...args);
    };
  };
  const after = (owner, name, look) =>
    wrap(owner, name, function (real, ...args) {
      const result = real(...args);
      look.call(this, result, ...args);
      return result;
    });

  // Each tab, reload and frame gets its own random numbers. `window.name` survives a reload, and is no part of the storage.
  window.name = String(Number(window.name) + 1);
  const seeded = (seed) => () => {
    let bits = (seed = (seed + 0x9e3779b9) | 0);
    for (const factor of [0x21f0aaad, 0x735a2d97]) bits = Math.imul(bits ^ (bits >>> 15), factor);
    return ((bits ^ (bits >>> 15)) >>> 0) / 2 ** 32;
  };
  const seed = 2 * Number(window.name) + (window === top ? 0 : 100 * ++top.probe.frameCount);
  Math.random = seeded(seed);
  const secret = seeded(seed + 1);
  crypto.getRandomValues = (array) => {
    const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
    bytes.set(bytes.map(() => 256 * secret()));
    return array;
  };
  Object.defineProperty(navigator, "platform", { value: "Linux" });

  // Work that takes real time.
  const pending = new Set();
  let [started, needsFrame] = [0, true];
  const track = (promise) => {
    const done = Promise.allSettled([promise]).then(() => pending.delete(done));
    pending.add(done);
    started++;
    return promise;
  };
  const event = (target, ...types) =>
    new Promise((done) => types.forEach((type) => target.addEventListener(type, done, { once: true })));
  for (const [owner, ...names] of [
    [window, "fetch", "createImageBitmap"],
    [Response.prototype, "arrayBuffer", "blob", "bytes", "json", "text"],
    [Blob.prototype, "arrayBuffer", "bytes", "text"],
    [ReadableStreamDefaultReader.prototype, "read"],
    [WebAssembly, "instantiate", "instantiateStreaming", "compile", "compileStreaming"],
    [HTMLImageElement.prototype, "decode"],
    [IDBFactory.prototype, "databases"],
    [LockManager.prototype, "query"],
    [StorageManager.prototype, "estimate", "persist", "persisted"],
    [SubtleCrypto.prototype, "digest"],
    [CacheStorage.prototype, "keys", "delete"],
    [ServiceWorkerContainer.prototype, "getRegistration", "getRegistrations"],
    [Element.prototype, "requestFullscreen"],
    [Document.prototype, "exitFullscreen"],
  ])
    for (const name of names) if (owner[name]) after(owner, name, track);
  // `import` is syntax, so camera.js writes this name in its place.
  window.imporT = (address) => track(import(new URL(address, document.baseURI).href));
  after(FontFaceSet.prototype, "add", (_, face) => track(face.loaded.then(() => (needsFrame = true))));
  for (const name of ["open", "deleteDatabase"])
    after(IDBFactory.prototype, name, (request) => track(event(request, "success", "error", "blocked")));
  after(IDBDatabase.prototype, "transaction", (transaction) =>
    track(event(transaction, "complete", "abort")),
  );
  wrap(HTMLCanvasElement.prototype, "toBlob", (real, use, ...rest) => {
    track(new Promise((done) => real(done, ...rest)).then(use));
  });
  // A lock may be held for good. The browser answers in order, so a later question shows that it has seen the request.
  after(LockManager.prototype, "request", () => navigator.locks.query());
  // In the same way, a message has reached the other channels when it has reached one more.
  wrap(BroadcastChannel.prototype, "postMessage", function (real, message) {
    const listener = new BroadcastChannel(this.name);
    real(message);
    track(event(listener, "message").then(() => listener.close()));
  });
  // Only the worker of positions answers each question once. Those that wait for another one have to say for what.
  window.Worker = class extends Worker {
    constructor(address, options) {
      super(address, options);
      if (!String(address).includes("position")) return;
      const waiting = [];
      after(this, "postMessage", () => track(new Promise((done) => waiting.push(done))));
      after(this, "terminate", () => waiting.splice(0).forEach((done) => done()));
      this.addEventListener("message", () => waiting.shift()?.());
    }
  };

  // The page cuts long work into tasks with a message to itself (www/lib/tasks.js).
  const UntrackedChannel = MessageChannel;
  window.MessageChannel = class extends MessageChannel {
    constructor() {
      super();
      after(this.port2, "postMessage", () => track(event(this.port1, "message")));
    }
  };

  const nextTask = () =>
    new Promise((done) => {
      const { port1, port2 } = new UntrackedChannel();
      port1.onmessage = () => done(port1.close());
      port2.postMessage(null);
    });
  // A new frame first holds a blank document. If anybody reads the frame that early, this script runs then, and not again:
  // the real document gets the same window. So the probe sets up each document when it first meets it.
  let watched;
  function watchDocument() {
    if (watched === document) return;
    watched = document;
    // Chromium then paints nothing, which saves time. The layout and the pointer's targets stay.
    const unpainted = new CSSStyleSheet();
    unpainted.replaceSync("html, dialog, ::backdrop { opacity: 0 !important }");
    document.adoptedStyleSheets = [unpainted];
    const everything = { subtree: true, childList: true, attributes: true, characterData: true };
    new MutationObserver(() => (needsFrame = true)).observe(document, everything);
  }
  watchDocument();

  /** Waits until no work is under way, and the browser has reported new sizes and scroll positions. It does that in a real frame. */
  async function idle() {
    watchDocument();
    for (let seen = -1; seen !== started || pending.size > 0;) {
      seen = started;
      await Promise.all(pending);
      await nextTask();
      if (!needsFrame || pending.size > 0) continue;
      needsFrame = false;
      await new Promise(realFrame).then(nextTask);
    }
  }

  // What leaves the page, and what it has said without showing it.
  const sent = [];
  navigator.clipboard.writeText = async (text) => void sent.push(`copied: ${(probe.copied = text)}`);
  const blobs = new Map();
  after(URL, "createObjectURL", (address, blob) => blobs.set(address, blob));
  wrap(HTMLAnchorElement.prototype, "click", function (real) {
    if (!this.download) return real();
    const { download } = this;
    const isText = !/\.(png|zip|gz|synod)$/.test(download);
    const lines = (text) => (isText ? `, ${text.split("\n").length} lines: ${text.slice(0, 80)}` : "");
    const blob = blobs.get(this.href);
    probe.saved = { name: download, blob };
    blob.text().then((text) => sent.push(`saved: ${download}${lines(text)}`));
  });
  window.open = (address) => void sent.push(`opened: ${address}`);
  window.print = () => {
    dispatchEvent(new Event("beforeprint"));
    sent.push(`printed: ${document.body.textContent.length > 0}`);
    dispatchEvent(new Event("afterprint"));
  };
  addEventListener(
    "error",
    ({ message }) => /ResizeObserver/.test(message) || sent.push(`error: ${message}`),
  );
  addEventListener("unhandledrejection", ({ reason }) => sent.push(`error: ${reason}`));

  // What each canvas was told to draw since it was cleared. Coordinates depend on the machine's fonts, so they are left out.
  const painted = new WeakMap();
  const pen = CanvasRenderingContext2D.prototype;
  const marksOf = ({ canvas }) => painted.get(canvas) ?? painted.set(canvas, []).get(canvas);
  after(pen, "clearRect", function () {
    painted.delete(this.canvas);
  });
  for (const name of ["fill", "fillRect", "stroke", "strokeRect", "fillText"])
    after(pen, name, function (_, text) {
      const isLine = name.startsWith("stroke");
      const style = [
        isLine ? `${this.strokeStyle} ${this.lineWidth.toFixed(1)}px` : this.fillStyle,
        isLine && this.getLineDash().length > 0 && "dashed",
        this.globalAlpha < 1 && "faint",
      ];
      marksOf(this).push([[name, ...style].filter(Boolean).join(" "), name === "fillText" ? text : null]);
    });

  /** One line for each kind of mark, with its words or its number. */
  const summary = (title, marks) =>
    [...Map.groupBy(marks, ([kind]) => kind)].map(([kind, all]) => {
      const words = all[0][1] === null ? `× ${all.length}` : all.map(([, text]) => text).join(" | ");
      return `${title} ${kind}: ${words}`;
    });
  const isShown = (element) => element.checkVisibility({ visibilityProperty: true });
  const shown = (selector) => [...document.querySelectorAll(selector)].filter(isShown);
  const placeOf = (element) => `#${element.closest("[id]")?.id ?? ""}`;
  const labelOf = (element) =>
    (element.ariaLabel ?? element.labels?.[0]?.textContent ?? element.textContent)
      .replace(/\s+/g, " ")
      .trim();
  const nameOf = (element) => `${element.role ?? element.localName} "${labelOf(element).slice(0, 50)}"`;

  const CONTROLS =
    "a[href], button, input, select, textarea, summary, [role=button], [tabindex], .cm-content";
  const topmost = () => shown("[role=menu]").at(-1) ?? shown("dialog:modal").at(-1) ?? document;
  const controls = () => [...topmost().querySelectorAll(CONTROLS)].filter(isShown);

  /** Finds a place of walk.js. A whole name comes before the start of one. */
  function find({ name, nth }) {
    const all = controls();
    const named = (fits) => all.filter((element) => fits(labelOf(element)));
    const found = name.startsWith("$ ")
      ? shown(name.slice(2))
      : [...named((label) => label === name), ...named((label) => label !== name && label.startsWith(name))];
    if (found[nth - 1]) return found[nth - 1];
    const labels = new Set(all.map((element) => labelOf(element).slice(0, 24)));
    throw new Error(`There is no “${name}”, only: ${[...labels].reverse().join(" | ")}`);
  }

  /** The pictures are hidden from the accessibility tree. Their own stills have the details. */
  const pictures = () => [
    ...shown("canvas").flatMap((canvas) => summary(`${placeOf(canvas)} canvas`, painted.get(canvas) ?? [])),
    ...shown(".art:not(:empty)").flatMap((layer) => {
      const words = [...layer.querySelectorAll("text")].map((text) => text.textContent);
      const shapes = layer.querySelectorAll(":not(g, text, tspan)").length;
      const title = `${placeOf(layer)} ${layer.dataset.layer ?? "overlay"}`;
      return shapes + words.length > 0 ? [`${title}: ${[`${shapes} shapes`, ...words].join(" | ")}`] : [];
    }),
  ];

  /** Classes and data attributes choose the styles, such as those of a selected node or of the presentation view. */
  function styles() {
    const classes = shown("[class]:not(svg, .art *, .cm-layer *, .rust-code *)").flatMap((element) => [
      ...element.classList,
    ]);
    const data = [document.documentElement, document.body].flatMap(({ dataset }) => Object.entries(dataset));
    // CodeMirror numbers the classes that it generates.
    const names = [...classes.filter((name) => /^[a-z]/.test(name)), ...data.map((pair) => pair.join("="))];
    return [...new Set(names)].sort();
  }

  function focus() {
    const { activeElement: element } = document;
    if (!element || element === document.body) return "nowhere";
    if (!element.isContentEditable || getSelection().rangeCount === 0) return nameOf(element);
    const [selected, before] = [getSelection().getRangeAt(0), new Range()];
    before.setStart(element, 0);
    before.setEnd(selected.startContainer, selected.startOffset);
    return `${nameOf(element)}, at: ${String(before).slice(-15)}‹${String(selected).slice(0, 50)}›`;
  }

  /** The tree has no text of an editor, and none of its marks. */
  function textOf(node) {
    const inner = node.data ?? [...node.childNodes].map(textOf).join("");
    if (node.matches?.(".cm-line")) return `${inner}\n`;
    return node.localName === "span" && node.className ? `[${node.className}: ${inner}]` : inner;
  }

  /** The probes of this page and of its frames, once those have loaded. The second editor is such a frame. */
  async function probes() {
    const frames = [...document.querySelectorAll("iframe[src]:not([sandbox])")];
    for (const frame of frames)
      if (frame.contentDocument.URL === "about:blank" || frame.contentDocument.readyState !== "complete")
        await event(frame, "load");
    return [probe, ...frames.flatMap((frame) => frame.contentWindow?.probe ?? [])];
  }

  const probe = (window.probe = {
    frameCount: 0,
    idle,
    find,
    pointAt(place) {
      const element = find(place);
      element.scrollIntoView({ block: "nearest", inline: "nearest", behavior: "instant" });
      const { x, y, width, height } = element.getBoundingClientRect();
      return [x + place.x * width, y + place.y * height];
    },
    wheel(how) {
      const target = document.elementFromPoint(how.clientX, how.clientY);
      if (!target.dispatchEvent(new WheelEvent("wheel", { ...how, bubbles: true, cancelable: true }))) return;
      let box = target;
      while (box.parentElement && !/auto|scroll/.test(getComputedStyle(box).overflowY))
        box = box.parentElement;
      box.scrollBy({ left: how.deltaX, top: how.deltaY, behavior: "instant" });
    },
    clipboard({ type, text }) {
      const clipboardData = new DataTransfer();
      if (type === "paste") clipboardData.setData("text/plain", text || probe.copied);
      document.activeElement.dispatchEvent(
        new ClipboardEvent(type, { clipboardData, bubbles: true, cancelable: true }),
      );
      if (type !== "paste") navigator.clipboard.writeText(clipboardData.getData("text/plain"));
    },
    drop(file) {
      const { name, blob = Uint8Array.from(file.bytes) } = file ?? probe.saved;
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([blob], name));
      dispatchEvent(new DragEvent("drop", { dataTransfer }));
    },
    /** `page.clock` does the same, but it needs a round trip, and leaves a script behind for each later reload. */
    move: (ms) => window.__pwClock.controller.fastForward(ms).catch(reportError),
    /** Moves the clock by each of these times. In each move, a timer fires at most once. */
    async pass(times) {
      needsFrame = true;
      for (const ms of [...times, 0]) {
        await idle();
        const all = await probes();
        if (all.length > 1) for (const each of [...all.slice(1), probe]) await each.idle();
        if (ms > 0) for (const each of all) await each.move(ms);
      }
    },
    editors: () =>
      shown(".cm-content")
        .map((editor) => textOf(editor).trimEnd().split("\n"))
        .flat()
        .map((line) => `editor: ${line}`),
    read: () => ({
      title: document.title,
      address: location.hash,
      headline: shown("h1")[0]?.textContent ?? "",
      focus: focus(),
      scrolled: shown("html, body :not(svg *, .rust-code)")
        .filter((element) => element.scrollHeight > element.clientHeight && element.scrollTop > 0)
        .map(placeOf),
      stored: [localStorage, sessionStorage].flatMap((storage) =>
        Object.keys(storage)
          .map((key) => key.replaceAll(/[\da-f]{8,}/g, "ID"))
          .sort(),
      ),
      styles: styles(),
      pictures: [
        ...pictures(),
        ...probe.editors(),
        ...shown("iframe:not([sandbox])").flatMap((frame) =>
          frame.contentWindow.probe.editors().map((line) => `second ${line}`),
        ),
      ],
      sent: sent.splice(0),
    }),
  });
}
