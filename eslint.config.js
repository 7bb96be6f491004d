// ESLint's recommended rules, for `./build.sh lint`.
//
// tools/eslint-suppressions.json counts, by file and rule, the findings of the code that was written before these rules.
// They fail nothing, but one more finding does. Never add to that file.
import js from "@eslint/js";
import { defineConfig, includeIgnoreFile } from "eslint/config";
import globals from "globals";
import { fileURLToPath } from "node:url";

export default defineConfig(
  includeIgnoreFile(fileURLToPath(new URL(".gitignore", import.meta.url))),
  // Samples, and the exercises' code, whose globals come from the sandbox.
  { ignores: ["tests/data", "www/content"] },
  js.configs.recommended,
  {
    // Many files run both in a browser and in Node, and so do the functions of a browser test.
    languageOptions: { globals: { ...globals.browser, ...globals.node } },
    // As for `tsc`, a name that starts with `_` is meant to be unused.
    rules: { "no-unused-vars": ["error", { argsIgnorePattern: "^_", ignoreRestSiblings: true }] },
  },
);
