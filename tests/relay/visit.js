// One short visit to a room, for tests of how a relay is set up.
import { WebSocket } from "ws";
import { RoomConnection } from "../../www/lib/relay/connection.js";
import { readToken, tokenOf } from "../../www/lib/relay/keys.js";

/**
 * Connects once, and appends the values if the room opens. Returns the connection's state and the loaded values.
 * @param {{ address: string, WebSocket?: unknown }} server
 */
export async function visit(server, keys, ...values) {
  let [room, loaded] = [undefined, []];
  await new Promise((done) => {
    room = new RoomConnection({
      relay: server.address,
      WebSocket: server.WebSocket ?? WebSocket,
      keys,
      onLoad: (all) => (loaded = all),
      onState: () => room?.state !== "connecting" && done(),
    });
  });
  try {
    if (room.state === "open") for (const value of values) await room.append(value);
    return { state: room.state, loaded };
  } finally {
    room.close();
  }
}

/** Visits as a reader, who cannot create the room. */
export const read = (server, keys) => visit(server, readToken(tokenOf(keys, "read")));
