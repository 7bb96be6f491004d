//! The default suite skips these tests.

mod forged;
mod order;
