//! The default suite skips these tests.

mod fuzzed;
mod robust;
