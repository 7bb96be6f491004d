//! The default suite skips these tests.

#[cfg(feature = "hunt")]
mod hunted;
mod seeds;
