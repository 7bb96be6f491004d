// The verbs of ./build.sh.
import { existsSync, rmSync } from "node:fs";
import { needNode } from "../www/system/node-version.js";
import { Failure } from "../www/system/script.js";
import { needChromium, needPackages, needRust } from "./needs.js";
import { Steps, endCommands, must, say } from "./run.js";

const BENCHES = [
  "raft",
  "paxos",
  "pbft",
  "kv",
  "locks",
  "hunt",
  "explore",
  "position",
  "text",
  "check",
  "histories",
  "raft-logs",
  "challenges",
  "programs",
  "exercises",
  "experiments",
  "features",
  "frames",
  "play",
  "relay",
  "released",
];
const BENCHES_IN_BROWSER = ["exercises", "experiments", "features", "frames", "relay"];

/** `word` is the one argument that a verb may get. @type {Record<string, { help: string, word?: string, run: (args: string[]) => Promise<void> }>} */
const verbs = {
  serve: {
    help: "builds the web app quickly and serves it on 127.0.0.1 ($PORT, or 8080, or the next free one); rebuilds as you save",
    run: async () => (await import("./dev-server.js")).serve(),
  },
  build: {
    help: "the optimised wasm modules into www/pkg, and the web app with them into dist; with local, sooner and a little larger, as cargo install does",
    word: "local",
    run: async ([local]) => (await import("./build.js")).build(local ? "release" : "published"),
  },
  single: {
    help: "the web app as one file that opens by a double click: dist/synod.html",
    run: async () => {
      await verbs.build.run([]);
      await (await import("./single.js")).makeSingle("dist", "dist/synod.html");
      say("The web app is in one file: dist/synod.html");
    },
  },
  release: {
    help: "writes the crates, the npm package, the site, the single file and this machine's CLI into release/; with npm, only that package",
    word: "npm",
    run: async ([npm]) => (await import("./release.js")).release({ isNpmOnly: Boolean(npm) }),
  },
  test: {
    help: "the default suite; with a folder of tests, such as raft or editor, that part in full; with all, every part (docs/internals/testing.md has more)",
    run: async (kinds) => (await import("./tests.js")).test(kinds),
  },
  bench: {
    help: `every benchmark, or only the kinds named: ${BENCHES.join(" ")} (QUICK=1 repeats the comparison of text libraries less often)`,
    run: bench,
  },
  lint: { help: "formatting, clippy, docs, ESLint, types of the web app, Python, shell scripts", run: lint },
  fmt: { help: "formats everything", run: format },
  clean: {
    help: "removes what was built here (installed tools stay where they are)",
    run: async () => {
      for (const made of [
        "dist",
        "release",
        "www/pkg",
        "node_modules",
        "test-results",
        "benches/lock-service/target",
        "benches/peers/node_modules",
        "benches/peers/target",
        "benches/relay/yjs/node_modules",
      ])
        rmSync(made, { recursive: true, force: true });
      await must("cargo", ["clean", "--quiet"]);
    },
  },
  help: { help: "this", run: async () => console.log(usage()) },
};

const usage = () =>
  [
    "usage: ./build.sh VERB",
    ...Object.entries(verbs).map(([name, { help }]) => `  ${name.padEnd(7)} ${help}`),
    "Each verb first installs what is missing, in the locked version: tools into $SYNOD_CACHE (by default ~/.cache/synod),",
    "and npm packages into node_modules. On Debian, the tests name each missing system package, and install it with apt.",
  ].join("\n");

/** @param {string[]} kinds */
async function bench(kinds) {
  const wanted = kinds.length > 0 ? kinds : BENCHES;
  for (const kind of wanted)
    if (!BENCHES.includes(kind)) throw new Failure(`There is no benchmark of kind “${kind}”.`);
  await verbs.build.run([]);
  if (wanted.some((kind) => BENCHES_IN_BROWSER.includes(kind)))
    await new Steps(1).take("Looking for Chromium", needChromium);
  for (const kind of wanted) {
    if (["benches", "crates/oracles/benches"].some((folder) => existsSync(`${folder}/${kind}.rs`)))
      await must("cargo", ["bench", "--quiet", "-p", "synod", "-p", "synod-oracles", "--bench", kind], {
        SYNOD_PAGE: "none",
      });
    if (existsSync(`benches/${kind}.mjs`)) await must("node", [`benches/${kind}.mjs`]);
  }
  if (wanted.includes("text")) await must("npm", ["run", "--silent", "--prefix", "benches/peers", "bench"]);
}

async function lint() {
  await needRust({ wasm: true });
  const { lint, lintFailure } = await import("./lint.js");
  const failed = await lint((await import("./build.js")).build("draft"));
  if (failed.length > 0) throw new Failure(lintFailure(failed));
}

async function format() {
  await needRust({ wasm: false });
  await needPackages();
  await must("cargo", ["fmt", "--all"]);
  await must("prettier", ["--log-level", "warn", "--write", "."]);
}

// Vite would follow this setting, and serve a page without its live parts, or publish one with them.
delete process.env.NODE_ENV;

const [name = "help", ...args] = process.argv.slice(2);
const verb = verbs[name.replace(/^-+(h|help)$/, "help")];
try {
  needNode();
  if (!verb) throw new Failure(`There is no verb “${name}”.\n${usage()}`);
  if (args.length > 0 && !["test", "bench"].includes(name) && args.join(" ") !== verb.word) {
    const allowed = verb.word ? `only the argument “${verb.word}”` : "no arguments";
    throw new Failure(`The verb “${name}” takes ${allowed}, but got “${args.join(" ")}”.`);
  }
  await verb.run(args);
} catch (error) {
  endCommands();
  if (!(error instanceof Failure)) throw error;
  console.error(`build.sh: ${error.message}`);
  process.exitCode = 1;
}
