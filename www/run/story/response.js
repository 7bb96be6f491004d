// Goes to the end of a request that a table has just made.

import { ENDS } from "./requests.js";

/** How many events before the present the request may be, and how many steps its end may take. */
const BACK_EVENTS = 64;
const STEPS_MAX = 20_000;

/** Goes to just after the end of the latest request: its response, its refusal, or its client's timeout. @param {Player} player */
export function toResponse(player) {
  const eventsFrom = (/** @type {number} */ from) =>
    player.guard(() => player.simulation.trace(from, player.position)) ?? [];
  const asked = eventsFrom(Math.max(0, player.position - BACK_EVENTS)).findLast(
    ({ kind }) => kind === "request",
  );
  const ends = (/** @type {TraceEvent} */ { kind, client }) =>
    ENDS.includes(kind) && client === asked?.client;
  player.pause();
  for (let n = 0; n < STEPS_MAX; n++) {
    const from = player.position;
    if (!player.guard(() => player.simulation.step()) || eventsFrom(from).some(ends)) break;
  }
  player.jumped();
}
