// The published crates.

/** The crates that `synod` depends on. */
export const PARTS = ["types", "macros", "check", "supervisor", "harness", "python", "relay"].map(
  (name) => `synod-${name}`,
);

export const CRATES = [...PARTS, "synod"];

/** Cargo's arguments that select all of them. */
export const PACKAGES = CRATES.flatMap((crate) => ["--package", crate]);
