//! The program `synod`. It checks histories, runs scenarios, hunts for violations and serves the page.
//! docs/reference/commands.md is its manual.
#![allow(clippy::disallowed_types)] // Timeouts and progress use real time.

#[cfg(not(target_arch = "wasm32"))]
mod commands;

// Only the build script reads this crate's files, so Cargo would call it unused.
#[cfg(not(target_arch = "wasm32"))]
use synod_python as _;

/// A long history needs millions of small allocations. The system's allocator is slower at those.
#[cfg(not(target_arch = "wasm32"))]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    commands::main()
}

/// Cargo also builds this binary for the wasm tests, where it does nothing.
#[cfg(target_arch = "wasm32")]
fn main() {}
