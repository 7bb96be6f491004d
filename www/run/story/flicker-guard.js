// Keeps the words on screen true of the moment that is drawn, without letting them flicker. It may leave words out, but
// never keeps old ones.

/** While only time passes, the words are made again after this long. They may hold a countdown. In real milliseconds. */
const REFRESH_MS = 120;
/** Routine words that change faster than this cannot be read. A round of messages takes a little longer. */
const SEEN_MS = 600;
/** A fast reader needs this long for a word. */
const WORD_MS = 200;

export class FlickerGuard {
  /** @type {Story} */
  story = { headline: "", watch: "", mark: {}, isStep: false };
  /** Identifies what the story was made for, and when. */
  key = "";
  madeAt = -Infinity;
  /** The user's last action by then. @type {Player["acted"]} */
  acted = null;
  /** The latest words, and the times of their last two changes. */
  fields = {
    headline: { text: "", changes: [-Infinity, -Infinity] },
    watch: { text: "", changes: [-Infinity, -Infinity] },
  };

  /** Call this in each frame. Returns whether it has made `story` again. @param {Director} director its player's frame must have been read @param {number} realNow */
  update(director, realNow) {
    const { histories, position, playing: isMoving, version, scenario, acted } = director.player;
    const key = isMoving ? `${histories} ${position}` : `${histories} ${version} still`;
    const isDue = isMoving && (this.story.isStep || realNow - this.madeAt >= REFRESH_MS);
    if (key === this.key && !isDue) return false;
    [this.key, this.madeAt] = [key, realNow];
    const story = director.guide.story();
    const [headline, watch] = /** @type {const} */ (["headline", "watch"]).map((name) =>
      this.isRestless(name, story[name], realNow, isMoving && Boolean(story.calm)),
    );
    const isNew = story.watch !== this.story.watch || acted !== this.acted;
    const isFleeting = isMoving && story.isStanding && !story.isUrgent && isNew && !willLast(story, director);
    this.acted = acted;
    // The run's title is true at any time.
    this.story = headline
      ? { ...story, headline: scenario.title || director.view.title, watch: "" }
      : watch || isFleeting
        ? { ...story, watch: "" }
        : story;
    return true;
  }

  /** Whether routine words have changed twice in a short time, and have not stood still since. @param {"headline" | "watch"} name @param {string} text @param {number} realNow @param {boolean} isRoutine */
  isRestless(name, text, realNow, isRoutine) {
    const field = this.fields[name];
    if (!isRoutine) field.changes = [-Infinity, -Infinity];
    else if (text !== field.text) field.changes = [field.changes[1], realNow];
    field.text = text;
    const [earlier, later] = field.changes;
    return later - earlier < SEEN_MS && realNow - later < SEEN_MS;
  }
}

/**
 * Whether a sentence can be read before the next stop, which is likely to change it.
 * @param {Story} story
 * @param {Director} director
 */
function willLast({ watch }, { player, guide: { found } }) {
  return !found || found.isQuietUntil(player.now + watch.split(" ").length * WORD_MS * player.speed);
}
