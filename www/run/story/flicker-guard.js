// Keeps the words on screen true of the moment that is drawn. It leaves out a sentence that would be gone before it is read,
// but never keeps an old one. The headline always shows. If that flashes, the view must give those states one headline.

/** @import { Director } from "./director.js" */

/** While only time passes, the words are made again after this long. They may hold a countdown. In real milliseconds. */
const REFRESH_MS = 120;
/** A fast reader needs this long for a word. */
const WORD_MS = 200;

export class FlickerGuard {
  /** @type {Caption} */
  story = { headline: "", watch: "", mark: {}, isStep: false };
  /** Identifies what the story was made for, and when. */
  key = "";
  madeAt = -Infinity;
  /** The user's last action by then. @type {Player["acted"]} */
  acted = null;

  /** Call this in each frame. Returns whether it has made `story` again. @param {Director} director its player's frame must have been read @param {number} realNow */
  update(director, realNow) {
    const { histories, position, playing: isMoving, version, acted } = director.player;
    const key = isMoving ? `${histories} ${position}` : `${histories} ${version} still`;
    const isDue = isMoving && (this.story.isStep || realNow - this.madeAt >= REFRESH_MS);
    if (key === this.key && !isDue) return false;
    [this.key, this.madeAt] = [key, realNow];
    const story = director.guide.story();
    const isNew = story.watch !== this.story.watch || acted !== this.acted;
    const isFleeting = isMoving && story.isStanding && !story.isUrgent && isNew && !willLast(story, director);
    this.acted = acted;
    this.story = isFleeting ? { ...story, watch: story.lasting ?? "" } : story;
    return true;
  }
}

/**
 * Whether a sentence can be read before the next stop, which is likely to change it.
 * @param {Caption} story
 * @param {Director} director
 */
function willLast({ watch }, { player, guide: { found } }) {
  return !found || found.isQuietUntil(player.now + watch.split(" ").length * WORD_MS * player.speed);
}
