// A tag in a test's title or options chooses its suite. The default suite runs the tests with `@journey`: together they cover each
// route, the stored data and the sandbox. `./build.sh test all` adds those without a tag, and `./build.sh test long` those with `@long`.

/** Marks one of many similar tests as long, unless it belongs to the sample. @param {boolean} isInSample */
export const longUnless = (isInSample) => (isInSample ? {} : { tag: "@long" });
