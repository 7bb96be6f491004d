//! The default suite skips these tests.

mod liars;
mod seeds;
