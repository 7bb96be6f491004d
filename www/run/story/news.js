// From one piece of news of a run to the next.

/** Kinds of events that tell something; among how many steps the next one is looked for, and by how many events at a time the one before. */
const TELLING = ["milestone", "action", "violation"];
const STEPS_MAX = 20_000;
const BACK_EVENTS = 64;

/**
 * Goes to just after the next event that tells something, or to the one before: a fact that a node reports, something that is
 * done from outside, a violation. Answers whether there is one.
 * @param {Player} player
 * @param {1 | -1} way
 */
export function toNews(player, way) {
  const { position } = player;
  const isNews = (/** @type {TraceEvent} */ { id, kind }) =>
    TELLING.includes(kind) || id === player.historyViolation?.event;
  const newsOf = (/** @type {number} */ from, /** @type {number} */ to) =>
    (player.guard(() => player.simulation.trace(from, to)) ?? []).filter(isNews);
  for (let to = position - 1; way < 0 && to > 0; to -= BACK_EVENTS)
    for (const { id } of newsOf(Math.max(0, to - BACK_EVENTS), to).reverse()) {
      player.seekEvent(id);
      // All that happens in one step is shown at once, so the nearest event may be a part of what is shown.
      if (player.position < position) return true;
    }
  for (let n = 0; way > 0 && n < STEPS_MAX && !player.isOver && !player.dead; n++) {
    const from = player.position;
    const moved = player.step();
    if (moved === false) player.seek(player.last);
    if (!moved) return false;
    if (newsOf(from, player.position).length === 0) continue;
    player.jumped();
    return true;
  }
  return false;
}

/** Goes to just after the end of the latest request: its response, its refusal, or its client's timeout. @param {Player} player */
export function toResponse(player) {
  const eventsFrom = (/** @type {number} */ from) =>
    player.guard(() => player.simulation.trace(from, player.position)) ?? [];
  const asked = eventsFrom(Math.max(0, player.position - BACK_EVENTS)).findLast(
    ({ kind }) => kind === "request",
  );
  const ends = (/** @type {TraceEvent} */ { kind, client }) =>
    ["answer", "refused", "give_up"].includes(kind) && client === asked?.client;
  player.pause();
  for (let n = 0; n < STEPS_MAX; n++) {
    const from = player.position;
    if (!player.guard(() => player.simulation.step()) || eventsFrom(from).some(ends)) break;
  }
  player.jumped();
}
