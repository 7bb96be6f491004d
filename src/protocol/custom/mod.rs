//! Nodes whose code is given with the scenario: somebody writes the handlers, and the world runs them like any core.
//!
//! The core itself knows no language. It hands each input to a [`Program`], which answers with the node's next state and
//! with what the node wants done. A state is a number that the program gives out. The same state and input always lead to
//! the same answer, so that a clone of a node is a number, and a run can be walked back, branched and repeated.
//!
//! Messages, operations, answers and what is saved are JSON texts. What a node does not save is gone after a crash.

mod commands;
mod handle;
mod invariants;
mod json;
mod message;
mod milestone;
mod node;
mod op;
mod options;
mod program;
mod setup;
mod view;
mod words;

pub use invariants::Invariants;
pub use json::Json;
pub use message::Message;
pub use milestone::Milestone;
pub use node::{Custom, Disk, Timer};
pub use op::{Op, Reply};
pub use options::{Language, Model, Options, Part};
pub use program::{HandlerInput, Program, Start, set_program};
pub use view::View;
