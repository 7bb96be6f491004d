// Starts the single-file page (tools/single.js): unpacks the embedded files, and serves them in place of a server.
(async () => {
  const PLACE = "https://synod.invalid/";
  /** @type {Record<string, string>} */
  const files = JSON.parse(document.getElementById("files")?.textContent ?? "{}");
  /** @type {Record<string, string>} */
  const types = { js: "text/javascript", wasm: "application/wasm", json: "application/json" };

  /** Each file as a blob, by its address. @type {Record<string, string>} */
  const blobs = {};
  await Promise.all(
    Object.entries(files).map(async ([path, packed]) => {
      const letters = atob(packed);
      const bytes = new Uint8Array(letters.length);
      for (let k = 0; k < bytes.length; k++) bytes[k] = letters.charCodeAt(k);
      const whole = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
      const type = types[path.split(".").at(-1) ?? ""] ?? "";
      blobs[PLACE + path] = URL.createObjectURL(
        new Blob([await new Response(whole).arrayBuffer()], { type }),
      );
    }),
  );

  // Modules name each other by their addresses.
  const map = document.createElement("script");
  map.type = "importmap";
  map.textContent = JSON.stringify({ imports: blobs });
  document.head.append(map);

  const { fetch, Worker } = window;
  const folder = location.href.split(/[?#]/)[0].replace(/[^/]*$/, "");
  window.fetch = (input) => {
    const address = String(input instanceof Request ? input.url : input);
    const blob = blobs[address.replace(folder, PLACE).split("?")[0]];
    return blob ? fetch(blob) : Promise.resolve(new Response(null, { status: 404 }));
  };

  // A worker has no import map, so it gets the addresses in a prelude.
  const prelude = `const blobs = ${JSON.stringify(blobs)}, plain = self.fetch;
    self.fetch = (address) => plain(blobs[String(address)]);
    self.importHeld = (address) => import(blobs[String(address).split("?")[0]]);`;
  window.Worker = class extends Worker {
    /** @param {string | URL} address */
    constructor(address) {
      const script = blobs[String(address)];
      const source = `${prelude}\nimportScripts(${JSON.stringify(script)});`;
      super(script ? URL.createObjectURL(new Blob([source], { type: types.js })) : address);
    }
  };
  await import(`${PLACE}main.js`);
})();
