// The error if the history checker could not be fetched.

/** @type {import("./histories/judge.js").CheckError} */
export const NOT_LOADED = {
  message: "The checker could not be loaded. Check the connection, then try again.",
  missing: true,
};
