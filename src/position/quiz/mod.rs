//! Quizzes: instructive positions from a seed, each with a question that one answers by pointing.
//!
//! A question is hard because a common wrong rule gives the wrong answer to it. Each topic lists such rules, and the
//! generator deals random positions until one of them fails. The right answer always comes from the analysis.
//!
//! ```
//! use synod::position::quiz::{Order, generate};
//!
//! let quiz = generate(&Order::new("raft", 7))?;
//! let task = &quiz.tasks[0];
//! println!("{}{}", task.text, task.prompt);
//! assert!(task.judge(&task.solution.picked)?.is_right);
//! # Ok::<(), synod::position::PositionError>(())
//! ```
//!
//! To add a kind of question, implement `Topic`, and add it to its protocol's `SYLLABUS`. That changes the quizzes of existing
//! seeds, and so the sheets that lecturers have printed. `tests/data/quizzes.json` pins some of them.

mod dice;
mod kv;
mod order;
mod paxos;
mod raft;
mod task;
mod topic;

pub use order::{Order, Quiz, generate};
pub use task::{Choice, Level, Remark, Solution, Task, Verdict};

// Only our own crates need these.
#[doc(hidden)]
pub use order::judge;
