// Only `./build.sh test long` runs the browser tests with the tag `@long`.

/** Marks one of many similar tests as long, unless it belongs to the sample. @param {boolean} isInSample */
export const longUnless = (isInSample) => (isInSample ? {} : { tag: "@long" });
