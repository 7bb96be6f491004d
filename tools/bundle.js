// Bundles a script into one file with Rolldown, the bundler inside Vite. Workers that cannot import need this.
import { build } from "rolldown";

/** The oldest browsers that the page supports, as in docs/guides/deploy.md and www/app/old-browser.js. Newer syntax is rewritten. */
export const TARGET = ["es2022", "chrome111", "edge111", "firefox125", "safari16.4"];

/**
 * Returns the minified script.
 * @param {string} input
 * @param {"esm" | "iife"} format
 * @param {Pick<import("rolldown").InputOptions, "plugins" | "external"> & { define?: Record<string, string> }} [options]
 */
export async function bundle(input, format, { define, ...options } = {}) {
  const { output } = await build({
    input,
    platform: "browser",
    transform: { target: TARGET, define },
    ...options,
    write: false,
    output: { format, minify: true, codeSplitting: false },
  });
  return output[0].code;
}
