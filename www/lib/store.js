// What a page shows of its data, in one place: commands change it here, and drawing code reads it here.

/** @template {object} T */
export class Store {
  /** @param {T} values @param {() => void} changed is called after each change */
  constructor(values, changed) {
    this.now = values;
    this.changed = changed;
  }

  /** @param {Partial<T>} change where it says what is so already, nothing changes */
  set(change) {
    const keys = /** @type {(keyof T)[]} */ (Object.keys(change));
    if (keys.every((key) => this.now[key] === change[key])) return;
    this.now = { ...this.now, ...change };
    this.changed();
  }
}
