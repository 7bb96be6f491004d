// Starts the single-file page (tools/single.js): unpacks the embedded files, and serves them in place of a server.
(async () => {
  const PLACE = "https://synod.invalid/";
  // The mark that www/lib/single-file.js reads.
  Object.assign(window, { SYNOD_SINGLE_FILE: true });
  /** @type {Record<string, string>} */
  const files = JSON.parse(document.getElementById("files")?.textContent ?? "{}");
  /** @type {Record<string, string>} */
  const types = { js: "text/javascript", wasm: "application/wasm", json: "application/json" };

  const unpack = async (/** @type {string} */ path) => {
    const letters = atob(files[path]);
    const bytes = new Uint8Array(letters.length);
    for (let k = 0; k < bytes.length; k++) bytes[k] = letters.charCodeAt(k);
    const whole = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
    const type = types[path.split(".").at(-1) ?? ""] ?? "";
    return new Blob([await new Response(whole).arrayBuffer()], { type });
  };

  /** Each file, by its address. Python and the Rust source are unpacked only when they are fetched. @type {Record<string, Blob>} */
  const blobs = {};
  const early = Object.keys(files).filter((path) => !/^(python|src)\//.test(path));
  await Promise.all(early.map(async (path) => (blobs[PLACE + path] = await unpack(path))));

  // Modules name each other by their addresses.
  const map = document.createElement("script");
  map.type = "importmap";
  const imports = Object.entries(blobs).map(([address, blob]) => [address, URL.createObjectURL(blob)]);
  map.textContent = JSON.stringify({ imports: Object.fromEntries(imports) });
  document.head.append(map);

  const folder = location.href.split(/[?#]/)[0].replace(/[^/]*$/, "");
  window.fetch = async (input) => {
    const address = String(input instanceof Request ? input.url : input);
    const placed = address.replace(folder, PLACE).split("?")[0];
    const path = placed.replace(PLACE, "");
    const blob = blobs[placed] ?? (Object.hasOwn(files, path) ? await unpack(path) : undefined);
    return new Response(blob, { status: blob ? 200 : 404 });
  };

  // A worker of a file has another origin than its page. It cannot open the page's blob URLs, and in WebKit it cannot read a
  // posted Blob either. So its first message brings a port, at which it asks the page for the bytes of each file.
  const prelude = `{
    self.SYNOD_SINGLE_FILE = true;
    const page = new Promise((done) =>
      addEventListener("message", (event) => (event.stopImmediatePropagation(), done(event.ports[0])), { once: true }));
    self.fetch = async (address) => {
      const { port1, port2 } = new MessageChannel();
      (await page).postMessage(String(address), [port2]);
      const { data } = await new Promise((done) => (port1.onmessage = done));
      port1.close();
      return new Response(data.bytes, { status: data.status, headers: { "content-type": data.type } });
    };
  }`;
  /** @param {MessageEvent<string>} request the address of a file that a worker needs */
  const sendFile = async ({ data: address, ports: [reply] }) => {
    const response = await fetch(address);
    const bytes = await response.arrayBuffer();
    reply.postMessage({ bytes, status: response.status, type: response.headers.get("content-type") }, [
      bytes,
    ]);
  };
  window.Worker = class extends Worker {
    #files = new MessageChannel();

    /** @param {string | URL} address */
    constructor(address) {
      const script = blobs[String(address)];
      super(script ? URL.createObjectURL(new Blob([prelude, script], { type: types.js })) : address);
      if (!script) return;
      this.#files.port1.onmessage = sendFile;
      this.postMessage(null, [this.#files.port2]);
    }

    terminate() {
      this.#files.port1.close();
      super.terminate();
    }
  };
  await import(`${PLACE}main.js`);
})();
