//! One wasm module of the page. The crates beside this file share it. Modules that are built together link one compilation of
//! the library, and the linker keeps the code that each needs. The crate's features choose the bindings of `src/web`.

#[cfg(feature = "hunt")]
use synod::hunt;
#[cfg(feature = "position")]
use synod::position;
#[cfg(feature = "text")]
use synod::text;
#[cfg(any(feature = "runs", feature = "position"))]
#[allow(unused_imports)] // Each module uses only some of them, in src/web.
use synod::{base, check, protocol, scenario, sim};
// The checker's module does without the library, which then need not wait for the whole checker.
#[cfg(feature = "check")]
use {synod_check as check, synod_types as base};

#[path = "../../src/web/mod.rs"]
pub mod web;

#[cfg(target_arch = "wasm32")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

/// Returns a registry with the protocol that this crate is named after.
#[cfg(all(feature = "runs", not(feature = "hunt")))]
fn registry() -> synod::Registry {
    synod::Registry::of(const { &[scenario::builtin_protocol_for_runs(env!("CARGO_CRATE_NAME"))] })
}

/// Returns the protocols of the hunt's module. It has no interpreter, so it cannot run custom nodes.
#[cfg(feature = "hunt")]
fn registry() -> synod::Registry {
    synod::Registry::builtin().without("custom")
}
