// Tests that repeat one check many times run a sample in CI. `./build.sh test long` sets SYNOD_LONG, and they run whole.

/** The options of a test that only `./build.sh test long` runs. */
export const LONG = { skip: !process.env.SYNOD_LONG && "a long test" };

/** A sample has one case in so many. */
export const ONE_IN = process.env.SYNOD_LONG ? 1 : 4;

/** The cases to run. The first one is always among them. @template T @param {T[]} cases */
export const sampleOf = (cases) => cases.filter((_, k) => k % ONE_IN === 0);
