//! Checks histories of transactions for isolation anomalies, with the names of Jepsen's Elle.
//!
//! [`judge_file`](crate::judge_file) recognises such a history. [`CheckOptions`](crate::CheckOptions) chooses the level.
//!
//! Trying every order of the transactions takes exponential time. But what they read proves parts of the order. The graph has an
//! edge from T to U if U overwrites T's write (ww), reads it (wr), or overwrites what T has read (rw). A cycle rules out every
//! serial order, and the kinds of its edges say which levels it breaks. Below, each transaction misses the other's append: two rw edges.
//!
//! What must stay true: an edge is added only where the history proves it, so that a reported cycle is never a guess.
//!
//! `find` goes through the history key by key, checks each read, and adds the edges to a `graph`. The graph's strongly
//! connected components decide each level in linear time. Only the search for a shortest cycle has a limit. `explain` turns
//! the smallest cases into sentences and excerpts. The test `transactions` compares with a judge that tries every order.
//!
//! ```
//! use synod_check::transactions::Level;
//! use synod_check::{Answer, CheckOptions, judge_file};
//!
//! let history = b"
//!     {:process 0, :type :invoke, :value [[:r :x nil] [:append :y 1]]}
//!     {:process 1, :type :invoke, :value [[:r :y nil] [:append :x 1]]}
//!     {:process 0, :type :ok, :value [[:r :x []] [:append :y 1]]}
//!     {:process 1, :type :ok, :value [[:r :y []] [:append :x 1]]}";
//! let options = CheckOptions { consistency: Level::Serializable.into(), ..Default::default() };
//! let judgement = judge_file(history, &options).unwrap();
//! assert_eq!(judgement.verdict, Answer::No);
//!
//! let found = judgement.transactions.unwrap();
//! assert_eq!(found.anomalies[0].common_name, "write skew");
//! assert_eq!(found.strongest, [Level::StrongSnapshotIsolation]);
//! ```

mod anomaly;
mod explain;
mod find;
mod graph;
mod index;
mod level;
mod picture;
mod result;
mod verdict;

pub use crate::read::transactions::Workload;
pub use anomaly::{Anomaly, Dependency};
pub(crate) use explain::text::example_lines;
pub use level::{Consistency, Level};
pub use result::{
    AnomalyRecord, EdgeRecord, ElleResult, Example, LevelJudgement, StepRecord,
    TransactionJudgement, TransactionRecord,
};
pub(crate) use verdict::judge;

/// What the caller wants to know.
#[derive(Clone, Copy)]
pub(crate) struct Request {
    pub consistency: Consistency,
    /// Whether a very long cycle gets its excerpt of the history too.
    pub long_excerpts: bool,
}
