// Seeded random choices, for generators and strategies.

export class Random {
  #state;

  /** @param {number} seed */
  constructor(seed) {
    // Neighbouring seeds would begin with similar numbers.
    this.#state = Math.imul(seed ^ (seed << 13), 0x9e3779b1);
  }

  /** A whole number from 0 up to, but without, the limit. This is a linear congruential generator. @param {number} limit */
  below = (limit) => {
    this.#state = (Math.imul(this.#state, 1664525) + 1013904223) >>> 0;
    return Math.floor((this.#state / 2 ** 32) * limit);
  };

  /** A seed for another generator. */
  nextSeed() {
    return this.below(2 ** 31);
  }

  /** @template T @param {readonly T[]} items */
  pick(items) {
    return items[this.below(items.length)];
  }

  /** @param {number} percent */
  chance(percent) {
    return this.below(100) < percent;
  }

  /** @template T @param {readonly T[]} items */
  shuffled(items) {
    const rest = [...items];
    return items.map(() => rest.splice(this.below(rest.length), 1)[0]);
  }

  /** So many different items. @template T @param {readonly T[]} items @param {number} count */
  some(items, count) {
    return this.shuffled(items).slice(0, Math.max(0, count));
  }

  /** One of the keys, each as often as its weight says. @template {string} K @param {Record<K, number>} weights whole numbers */
  weighted(weights) {
    const entries = /** @type {[K, number][]} */ (Object.entries(weights));
    let rest = this.below(entries.reduce((sum, [, weight]) => sum + weight, 0));
    return (entries.find(([, weight]) => (rest -= weight) < 0) ?? entries[0])[0];
  }
}
