//! The default suite skips these tests.

mod seeds;
