// Starts the single-file page (tools/single.js): unpacks the embedded files, and serves them in place of a server.
(async () => {
  const PLACE = "https://synod.invalid/";
  /** @type {Record<string, string>} */
  const files = JSON.parse(document.getElementById("files")?.textContent ?? "{}");
  /** @type {Record<string, string>} */
  const types = { js: "text/javascript", wasm: "application/wasm", json: "application/json" };

  /** Each file, by its address. @type {Record<string, Blob>} */
  const blobs = {};
  await Promise.all(
    Object.entries(files).map(async ([path, packed]) => {
      const letters = atob(packed);
      const bytes = new Uint8Array(letters.length);
      for (let k = 0; k < bytes.length; k++) bytes[k] = letters.charCodeAt(k);
      const whole = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
      const type = types[path.split(".").at(-1) ?? ""] ?? "";
      blobs[PLACE + path] = new Blob([await new Response(whole).arrayBuffer()], { type });
    }),
  );

  // Modules name each other by their addresses.
  const map = document.createElement("script");
  map.type = "importmap";
  const imports = Object.entries(blobs).map(([address, blob]) => [address, URL.createObjectURL(blob)]);
  map.textContent = JSON.stringify({ imports: Object.fromEntries(imports) });
  document.head.append(map);

  const folder = location.href.split(/[?#]/)[0].replace(/[^/]*$/, "");
  window.fetch = async (input) => {
    const address = String(input instanceof Request ? input.url : input);
    const blob = blobs[address.replace(folder, PLACE).split("?")[0]];
    return new Response(blob, { status: blob ? 200 : 404 });
  };

  // A worker of a file has another origin than its page, and cannot open the page's blob URLs. So its first message
  // brings the blobs themselves.
  const prelude = `{
    const blobs = new Promise((done) =>
      addEventListener("message", (event) => (event.stopImmediatePropagation(), done(event.data)), { once: true }));
    const blobAt = async (address) => (await blobs)[String(address).split("?")[0]];
    self.fetch = async (address) => new Response(await blobAt(address));
    self.importHeld = async (address) => import(URL.createObjectURL(await blobAt(address)));
  }`;
  window.Worker = class extends Worker {
    /** @param {string | URL} address */
    constructor(address) {
      const script = blobs[String(address)];
      super(script ? URL.createObjectURL(new Blob([prelude, script], { type: types.js })) : address);
      if (script) this.postMessage(blobs);
    }
  };
  await import(`${PLACE}main.js`);
})();
