// `tsc` checks this file, and nothing runs it. A circular type would make the read-only types accept anything, without an error.

/** @param {import("../../www/run/session/session.js").Session} session */
export function changeWithoutCommand({ player, director, guide }) {
  // @ts-expect-error
  player.seek(0);
  // @ts-expect-error
  player.playing = true;
  // @ts-expect-error
  player.edits.undo();
  // @ts-expect-error
  director.goTo(0);
  // @ts-expect-error
  director.player.pause();
  // @ts-expect-error
  guide.step(1);
}
