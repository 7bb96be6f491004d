// A copy of the page's sources and tools, for tests that change files.
import { cpSync, mkdirSync, mkdtempSync, readdirSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";

const COPIED =
  "tools www src/protocol src/text crates/wasm examples Cargo.toml Cargo.lock LICENSE-MIT package.json package-lock.json";

/** Returns the folder of the copy, which the caller removes. */
export function copyCheckout() {
  // Users' folders have blanks in their names.
  const root = mkdtempSync(join(tmpdir(), "synod checkout-"));
  for (const path of COPIED.split(" ")) cpSync(path, join(root, path), { recursive: true });
  // With a link to the whole folder, an `npm ci` in the copy would empty the original.
  mkdirSync(join(root, "node_modules"));
  for (const name of readdirSync("node_modules").filter((name) => !name.startsWith(".")))
    symlinkSync(resolve("node_modules", name), join(root, "node_modules", name));
  cpSync("package-lock.json", join(root, "node_modules/.installed.json"));
  return root;
}

/** Node's arguments that make dist from www and www/pkg. */
export const BUILD_PAGE = ["node_modules/vite/bin/vite.js", "build", "www"];
