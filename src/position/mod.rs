//! Set up a position of Raft, Paxos or the key-value store, and ask what can happen.
//!
//! A position is what the nodes keep on their disks. The answers assume that no message is under way, and that all nodes have
//! restarted. Each answer has a reason. In Raft and Paxos, each "can" also has a run, which is replayed on the real protocol
//! before it is returned. `docs/reference/positions.md` in the repository describes the text and the answers.
//!
//! This is Figure 8 (c) of the Raft paper. Entry 2 is on a majority, and can still be lost:
//!
//! ```
//! use synod::position::{Position, Question};
//!
//! let position = Position::parse("raft", "S1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3")?;
//! let answers = position.analyse();
//! assert_eq!(answers.summary["possible"], true);
//! assert_eq!(answers.summary["safe_up_to"], 1);
//!
//! let lose = Question::Lose { index: 2, term: 2 };
//! println!("{}", answers.finding(&lose).unwrap().reason.why);
//! let scenario = position.run(&lose)?.scenario;
//! assert_eq!(synod::run(&scenario, synod::BUDGET)?.verdict, synod::Verdict::Ok);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! The positions in [`raft`], [`paxos`] and [`kv`] give the same answers with types of their own.

mod analysis;
mod answer;
mod any;
mod error;
pub mod kv;
pub mod limits;
mod moment;
mod names;
pub mod paxos;
mod question;
pub mod quiz;
pub mod raft;
mod read;
mod readings;
mod script;

pub use analysis::{Analysis, analyse};
pub use answer::{Answers, Cell, Finding, Headline, Reason};
#[doc(hidden)]
pub use any::text_of;
pub use any::{Position, Reading};
pub use error::{NoRun, PositionError};
pub use names::Names;
pub use question::Question;
pub use readings::Alternative;
pub use script::{BuiltRun, Step};

// Only our own crates need these.
#[doc(hidden)]
pub use {
    any::PROTOCOLS,
    moment::{Capture, of_run},
};
