// Lists what the views import from outside their own folders.
import { readFileSync } from "node:fs";
import { posix } from "node:path";
import { filesBelow } from "../../www/system/files.js";

const IMPORT = /^(?:import|export) (?:([^;"]*?) from )?"(\.[^"]*)"/gm;

/** Returns lines such as "www/lib/dom.js html", sorted. `root` is a checkout. */
export function importsOfViews(root = ".") {
  const files = filesBelow(`${root}/www/protocols`).filter((path) => /\/.*\.js$/.test(path));
  const lines = files.flatMap((path) => {
    const source = readFileSync(`${root}/www/protocols/${path}`, "utf8");
    return [...source.matchAll(IMPORT)].flatMap(([, names = "*", specifier]) => {
      const file = posix.join("www/protocols", path, "..", specifier);
      if (file.startsWith(`www/protocols/${path.split("/")[0]}/`)) return [];
      return names.match(/[\w$*]+(?: as [\w$]+)?/g).map((name) => `${file} ${name.split(" ")[0]}`);
    });
  });
  return [...new Set(lines)].sort();
}
