// `./build.sh build`: the optimised modules into www/pkg, and the page with them into dist.
import * as modules from "./modules.js";
import { needBuildTools, needRust } from "./needs.js";
import { writeCrateNotices } from "./notices.js";
import { hashSources, isPageCurrent, stampPage } from "./page-stamp.js";
import { Steps } from "./run.js";

/**
 * @param {modules.Profile} [profile]
 * @param {{ isCore?: boolean }} [how] with `isCore`, the page gets neither the side tools' modules nor the exercises' files
 */
export async function build(profile = "published", { isCore = false } = {}) {
  await needRust({ wasm: true });
  const sources = hashSources();
  const names = isCore ? modules.CORE_MODULES : modules.moduleNames;
  const mode = isCore ? "core" : "production";
  await needBuildTools(`Compiling ${profile === "draft" ? "" : "and optimising "}the wasm modules`, (step) =>
    profile === "draft" ? modules.compileDrafts(step, names) : modules.compileModules(step, profile),
  );
  await new Steps(1).take("Making the page", async (step) => {
    // The default suite compiles the native library meanwhile, mostly on one core. This work can wait for the other core.
    step.isLowPriority = profile === "draft";
    await modules.wrapModules(step, profile, names);
    modules.useModules(profile);
    await modules.writeTypes(step);
    modules.writeImports();
    await writeCrateNotices();
    const variant = isCore ? mode : profile;
    if (isPageCurrent(variant, sources)) return;
    await step.run(process.execPath, ["node_modules/vite/bin/vite.js", "build", "www", "--mode", mode]);
    stampPage(variant, sources);
  });
}
