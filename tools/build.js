// `./build.sh build`: the optimised modules into www/pkg, and the page with them into dist.
import { existsSync } from "node:fs";
import { compileModules, useModules, wrapModules, writeImports, writeTypes } from "./modules.js";
import { bindgenPath, compileBindgen, hasPackages, installPackages, needRust } from "./needs.js";
import { writeCrateNotices } from "./notices.js";
import { hashSources, isPageCurrent, stampPage } from "./page-stamp.js";
import { Steps } from "./run.js";

/** @param {import("./modules.js").Profile} [profile] */
export async function build(profile = "published") {
  await needRust({ wasm: true });
  const sources = hashSources();
  const packages = hasPackages();
  const bindgen = existsSync(bindgenPath());
  const steps = new Steps(2 + (packages ? 0 : 1) + (bindgen ? 0 : 1));
  await Promise.all([
    packages || steps.take("Installing the npm packages", installPackages),
    bindgen || steps.take("Compiling wasm-bindgen (once)", compileBindgen),
    steps.take(
      profile === "draft" ? "Compiling the wasm modules" : "Compiling and optimising the wasm modules",
      (step) => compileModules(step, profile),
    ),
  ]);
  await steps.take("Making the page", async (step) => {
    // The default suite compiles the native library meanwhile, mostly on one core. This work can wait for the other core.
    step.isLowPriority = profile === "draft";
    await wrapModules(step, profile);
    useModules(profile);
    await writeTypes(step);
    writeImports();
    await writeCrateNotices();
    if (isPageCurrent(profile, sources)) return;
    await step.run(process.execPath, ["node_modules/vite/bin/vite.js", "build", "www"]);
    stampPage(profile, sources);
  });
}
