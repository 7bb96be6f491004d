//! Nodes whose code comes with the scenario. A user writes the handlers, and the simulator runs them like any core.
//!
//! The simulator goes back in time by cloning nodes. A student's Python object lives in another runtime, where Rust cannot clone it.
//!
//! The core knows no programming language. It passes each input to a [`Program`], which returns the node's next state and
//! its commands. A state is a number that the program assigns. The same state and input always give the same result. So a
//! clone of a node is only a number, and a run can be rewound, branched and repeated.
//!
//! For example, a node in state 7 gets a message, and the program returns state 8 and one send. A branch from before that message
//! still has the number 7, and can give the same node another input.
//!
//! Messages, operations, responses and saved data are JSON texts. A crash erases what a node has not saved.
//!
//! The page's program is `www/exercises/runtime/program.js`. A native caller must supply one with [`set_program`].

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
pub use options::{Model, Options, Part};
pub use program::{HandlerInput, Program, Start, set_program};
pub use view::View;
