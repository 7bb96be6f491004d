// Tracks recurring steps of a run. Playback stops for the first two steps of each kind, and fast-forwards through the
// rest.

/** How many steps of each kind playback stops for. */
const SHOWN_PER_KIND = 2;
/** A headline that recurs within this time belongs to the same step, in virtual milliseconds. */
const SAME_MS = 40;

/**
 * A step, and the interval during which it was the headline.
 * @typedef {{ headline: string, from: number, to: number }} Span
 */

export class Repeats {
  constructor() {
    /** Identifies the run that the steps belong to. */
    this.run = "";
    /** The first steps of each kind, in time order. @type {Map<string, Span[]>} */
    this.first = new Map();
    /** The step that was shown last. @type {Span | null} */
    this.last = null;
  }

  /** Clears the steps if the run is a different one, or the user has changed it. @param {string} run */
  follow(run) {
    if (run === this.run) return;
    this.run = run;
    this.first.clear();
    this.last = null;
  }

  /**
   * Whether enough steps of this kind come before this one. The result depends only on the time, not on how often the
   * user returns to it.
   * @param {string | undefined} kind undefined for a step that never counts as a repetition
   * @param {string} headline
   * @param {number} now in virtual milliseconds
   */
  isKnown(kind, headline, now) {
    if (kind === undefined) {
      this.last = null;
      return false;
    }
    const spans = this.first.get(kind) ?? [];
    const isSameStep = (/** @type {Span} */ each) =>
      each.headline === headline && now > each.from - SAME_MS && now < each.to + SAME_MS;
    this.last = [...(this.last ? [this.last] : []), ...spans].find(isSameStep) ?? {
      headline,
      from: now,
      to: now,
    };
    this.last.from = Math.min(this.last.from, now);
    this.last.to = Math.max(this.last.to, now);
    const known = spans.includes(this.last) ? spans : [...spans, this.last];
    const first = known.sort((a, b) => a.from - b.from).slice(0, SHOWN_PER_KIND);
    this.first.set(kind, first);
    return !first.includes(this.last);
  }
}
