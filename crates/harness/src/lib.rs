//! The command `synod test`. It tests programs that speak the protocol of Jepsen's Maelstrom, replays their runs, and
//! shrinks their failures. docs/guides/test-a-program.md is its manual.
//!
//! A fault of a distributed program often shows once in many runs, and is then hard to see again. So all choices of a run are
//! data, in a *plan*, and the nodes run in virtual time (the crate `synod-supervisor`). For example, a run of 500 requests
//! has a stale read. Its plan replays it, and `shrink` leaves out requests and faults while the failure stays.
//!
//! What must stay true: in virtual time, a plan and a program decide the run. Replay and shrinking both rely on that.
//!
//! A test goes through these modules, each of which uses only those before it:
//!
//! | module | what it does |
//! |---|---|
//! | `plan` | holds the flags, faults and requests that decide a run |
//! | `net` | carries messages, and provides the services |
//! | `clients` | generates requests, and writes the history |
//! | `run` | connects those with the nodes' processes, and fills a [`recording`] |
//! | `verdict` | judges the run, and explains a failure from its messages |
//! | `shrink` | searches for a smaller plan with the same failure |
//! | `hunt` | searches for a failure with scripts that react to the traffic |
//! | `command` | reads the command line, prints the result, and writes `store/` with the [`report`] |
//!
//! ```no_run
//! let arguments = synod_harness::command().get_matches();
//! let exit = synod_harness::test(&arguments, &|_, line| println!("{}", line.escape_debug()), None);
//! std::process::exit(exit as i32);
//! ```

mod clients;
mod command;
mod edn;
mod hunt;
mod net;
mod parallel;
mod plan;
mod random;
#[doc(hidden)]
pub mod recording;
#[doc(hidden)]
pub mod report;
mod run;
#[doc(hidden)]
pub mod shell;
mod shrink;
mod text;
mod time;
mod verdict;

pub use command::{Exit, Print, Tone, command, test};

// Only our own crates need these.
#[doc(hidden)]
pub use command::{interruptible, parse_shard};

use synod_check::workloads::Workload;
