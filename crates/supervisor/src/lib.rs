//! Runs copies of a program as child processes, and exchanges lines of text with them.
//!
//! A [`Cluster`] knows lines and time, and nothing of what the lines mean. In [`Time::Virtual`] it
//! also owns the clocks, the random numbers and the thread order of its processes, so one seed
//! gives one run. It is no sandbox: the program has the user's rights.
//!
//! ```no_run
//! use std::time::Duration;
//! use synod_supervisor::{Cluster, Limits, Program, Time};
//!
//! let program = Program::new("sh", ["-c", "read name; sleep 3600; echo Hello, $name"]);
//! let mut cluster = Cluster::new(Time::Virtual { seed: 1 }, program, 1, Limits::default())?;
//! cluster.start(0)?;
//! cluster.send(0, "world");
//! while let Some(event) = cluster.advance(Duration::from_secs(7200))? {
//!     println!("{:?}: {:?}", event.time, event.kind);
//! }
//! # std::io::Result::Ok(())
//! ```

// Only our own crates need this one.
#![doc(hidden)]

mod cluster;
mod event;
#[cfg(unix)]
mod guard;
mod limits;
mod lines;
mod mode;
mod program;
mod real_time;
#[cfg_attr(not(all(target_os = "linux", target_arch = "x86_64")), path = "unsupported.rs")]
mod virtual_time;

pub use cluster::{Cluster, Time, virtual_time_support};
pub use event::{Event, EventKind, Flood, OutsideContact};
pub use limits::Limits;
pub use program::Program;
