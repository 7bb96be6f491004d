// The crate `synod` compiles without features, with each one alone, and with all of them.
import test from "node:test";
import { METADATA, cargo } from "./cargo.js";

const features = Object.keys(METADATA.packages.find(({ name }) => name === "synod").features);

// Natively, cargo also checks the program if its feature is on.
const TARGETS = { natively: [], "for wasm": ["--lib", "--target", "wasm32-unknown-unknown"] };

for (const [where, target] of Object.entries(TARGETS)) {
  const check = (/** @type {string[]} */ ...args) => void cargo("check", "-p", "synod", ...target, ...args);
  test(`the crate compiles ${where} without features`, () => check("--no-default-features"));
  for (const feature of features)
    test(`the feature ${feature} compiles alone ${where}`, () =>
      check("--no-default-features", "--features", feature));
  test(`all features compile together ${where}`, () => check("--all-features"));
}
