// Some tests repeat one check for many chapters, protocols or colours. CI runs a sample of them, and `./build.sh test long` runs the rest.

/** Marks a test as long, unless it belongs to the sample. @param {boolean} isInSample */
export const longUnless = (isInSample) => (isInSample ? {} : { tag: "@long" });
