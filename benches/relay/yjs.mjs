// Yjs's server under the load of load.mjs. Its packages are in yjs/, because it brings an older version of `ws`.
// It stays at 0.1.1: version 0.1.5 has no LevelDB, and mixes two prereleases of Yjs 14, so that it applies no update.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { WebSocket } from "ws";
import { freePort } from "../../tests/relay/program.js";

export const YJS_FOLDER = "benches/relay/yjs";
const loadPackage = createRequire(resolve(YJS_FOLDER, "package.json"));
/** The first two bytes of a message with an update. */
const [SYNC, UPDATE] = [0, 2];

/** @param {{ stores: boolean }} how whether it writes to LevelDB @returns {Promise<import("./load.mjs").Server>} */
export async function startYjs({ stores }) {
  const port = await freePort();
  const folder = mkdtempSync(join(tmpdir(), "synod-yjs-"));
  const child = spawn(process.execPath, [`${YJS_FOLDER}/node_modules/@y/websocket-server/src/server.js`], {
    env: { HOST: "127.0.0.1", PORT: String(port), YPERSISTENCE: stores ? folder : undefined },
    stdio: ["ignore", "pipe", "inherit"],
  });
  process.on("exit", () => child.kill());
  const ended = once(child, "exit");
  for await (const line of createInterface({ input: child.stdout })) if (line.startsWith("running")) break;
  return {
    pid: Number(child.pid),
    join: (seat) => connect(`ws://127.0.0.1:${port}/room-${seat.room}`, seat),
    async stop() {
      child.kill();
      await ended;
      rmSync(folder, { recursive: true });
    },
  };
}

/** @param {string} url @param {import("./load.mjs").Seat} seat @returns {Promise<import("./load.mjs").Client>} */
async function connect(url, { id, onUpdate }) {
  const { createDecoder, readVarUint } = loadPackage("lib0/decoding");
  const socket = new WebSocket(url).on("error", () => {}); // A lost connection shows as missing updates.
  await once(socket, "message");
  socket.on("message", (/** @type {Buffer} */ bytes) => {
    if (bytes[0] !== SYNC || bytes[1] !== UPDATE) return;
    const decoder = createDecoder(bytes);
    // The length and two counts follow, one byte each. Then come the client and its clock.
    decoder.pos = 5;
    onUpdate(readVarUint(decoder), readVarUint(decoder));
  });
  const doc = new (loadPackage("yjs").Doc)();
  doc.clientID = id;
  let message = new Uint8Array();
  doc.on(
    "update",
    (/** @type {Uint8Array} */ update) => (message = Uint8Array.of(SYNC, UPDATE, update.length, ...update)),
  );
  return {
    socket,
    prepare(turn) {
      doc.getText().insert(turn, "x");
      return message;
    },
  };
}
