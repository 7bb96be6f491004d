/** @param {string} file */
export const isInCi = (file) => file.includes("released");
