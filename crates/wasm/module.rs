//! One wasm module of the page. The crates beside this file share it. Each links the same compilation of the library, and the
//! linker keeps the code that the module needs. The crate's features choose the bindings of `src/web`.

#[cfg(feature = "hunt")]
use synod::hunt;
#[cfg(feature = "position")]
use synod::position;
#[cfg(feature = "text")]
use synod::text;
#[cfg(not(feature = "check"))]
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

/// Returns a registry with the custom nodes. Their module hunts them too.
#[cfg(feature = "custom")]
fn registry() -> synod::Registry {
    synod::Registry::of(const { &[scenario::builtin_protocol("custom")] })
}

/// Returns the protocols of the hunt's module. It has no interpreter, so it cannot run custom nodes.
#[cfg(all(feature = "hunt", not(feature = "custom")))]
fn registry() -> synod::Registry {
    synod::Registry::builtin().without("custom")
}
