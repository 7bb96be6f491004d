// Values from files, storage and other tabs can have any shape.

/** @param {unknown} value @returns {Record<string, unknown>} its fields; none if it is not an object */
export const fieldsOf = (value) =>
  typeof value === "object" && value !== null ? /** @type {Record<string, unknown>} */ (value) : {};

/** @param {unknown} value @returns {value is number} */
export const isInteger = (value) => Number.isSafeInteger(value);

/** @param {unknown} value @returns {value is Record<string, unknown>} */
export const isRecord = (value) => typeof value === "object" && value !== null && !Array.isArray(value);
