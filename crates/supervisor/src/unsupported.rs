//! Replaces the module `virtual_time` on systems that it does not support.

use crate::{limits::Limits, mode::Mode, program::Launcher};
use std::io;

pub fn new(_seed: u64, _: Launcher, _node_count: usize, _: Limits) -> io::Result<Box<dyn Mode>> {
    Err(io::Error::new(io::ErrorKind::Unsupported, "virtual time needs Linux on x86-64"))
}

pub fn try_out() -> io::Result<()> {
    Err(io::Error::new(io::ErrorKind::Unsupported, "virtual time needs Linux on x86-64"))
}
