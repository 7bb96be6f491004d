// Synod's relay under the load of load.mjs, with its default limits. The frames are those of docs/reference/relay-protocol.md.
// The payloads are random bytes: the relay cannot tell, and real users encrypt on their own machines.
import { createHash, generateKeyPairSync, randomBytes, sign } from "node:crypto";
import { once } from "node:events";
import { WebSocket } from "ws";
import { startRelay } from "../../tests/relay/program.js";

const FRAME = { join: 2, append: 3, record: 17, loaded: 19, refused: 25 };
const ROLE = { reader: 0, writer: 1 };
/** About one typed letter with its nonce, tag and signature. */
const PAYLOAD_BYTES = 160;

/** @param {string} label @param {Buffer[]} parts */
const hashOf = (label, ...parts) => createHash("sha256").update(label).update(Buffer.concat(parts)).digest();

/** @param {number} value */
const uint32 = (value) => Buffer.of(value >> 24, value >> 16, value >> 8, value);

/** The owner and the writers have the same key here. */
function newRoom() {
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  const raw = publicKey.export({ type: "spki", format: "der" }).subarray(-32);
  return { name: hashOf("synod/room", raw, raw).toString("hex"), publicKeys: [raw, raw], privateKey };
}

/** @returns {Promise<import("./load.mjs").Server>} */
export async function startSynod() {
  const relay = await startRelay();
  /** @type {ReturnType<typeof newRoom>[]} */
  const rooms = [];
  return {
    pid: Number(relay.child?.pid),
    join: (seat) => connect(relay.url, (rooms[seat.room] ??= newRoom()), seat),
    stop: () => relay.stop(),
  };
}

/**
 * @param {string} url
 * @param {ReturnType<typeof newRoom>} room
 * @param {import("./load.mjs").Seat} seat
 * @returns {Promise<import("./load.mjs").Client>}
 */
async function connect(url, room, { id, isWriter, onUpdate }) {
  // A lost connection shows as missing updates.
  const socket = new WebSocket(`${url}.relay/rooms/${room.name}`).on("error", () => {});
  const loaded = new Promise((done) =>
    socket.on("message", (/** @type {Buffer} */ frame) => {
      if (frame[0] === FRAME.record) onUpdate(frame.readUInt32BE(9), frame.readUInt32BE(13));
      else if (frame[0] === FRAME.loaded) done(null);
      else if (frame[0] === FRAME.refused) throw new Error(`The relay refuses: ${frame.subarray(6)}`);
    }),
  );
  const [hello] = await once(socket, "message");
  const digestOf = (/** @type {Buffer} */ frame) => hashOf("synod/frame", hello.subarray(2, 34), frame);
  if (isWriter) {
    const join = Buffer.concat([Buffer.of(FRAME.join, ROLE.writer), ...room.publicKeys, uint32(0)]);
    socket.send(Buffer.concat([join, sign(null, digestOf(join), room.privateKey)]));
  } else socket.send(Buffer.of(FRAME.join, ROLE.reader));
  await loaded;
  return {
    socket,
    prepare(turn) {
      const payload = [uint32(id), uint32(turn), randomBytes(PAYLOAD_BYTES - 8)];
      const frame = Buffer.concat([Buffer.of(FRAME.append), uint32(turn + 1), ...payload]);
      return Buffer.concat([frame, digestOf(frame).subarray(0, 8)]);
    },
  };
}
