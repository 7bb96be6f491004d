// The kinds of work that this build has. Their code is fetched only for a list, a backup or an export.

/** @type {Record<string, () => Promise<import("./backup.js").Source>>} */
export const KINDS = {};

/** @param {typeof KINDS} kinds by their names */
export const addKinds = (kinds) => void Object.assign(KINDS, kinds);
