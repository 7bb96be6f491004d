//! The values that Synod's simulator and its history checker share: virtual time, client numbers, and the error for
//! invalid input.
//!
//! You rarely need this crate itself. `synod::base` and `synod_check` re-export its types.

mod invalid;
mod printable;
mod strict;
mod time;
mod unique;
#[doc(hidden)]
pub mod words;

#[doc(hidden)]
pub use invalid::join;
pub use invalid::{InvalidValue, ScenarioError};
#[doc(hidden)]
pub use printable::{escaped_markup, printable, printable_lines};
#[doc(hidden)]
pub use strict::unexpected;
pub use time::Micros;
#[doc(hidden)]
pub use unique::{Unique, unique};

/// The number of a client, from 0.
pub type ClientId = u32;
