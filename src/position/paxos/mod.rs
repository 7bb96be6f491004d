//! Positions of single-decree Paxos.
//!
//! A position shows only each acceptor's last promise and vote, and a later vote hides an earlier one. So many histories fit
//! it, and an answer must hold for all of them. For example, two of three acceptors show a vote for A in ballot 2: A is chosen.
//! If they show A in the ballots 2 and 3, it is chosen only in the histories in which both voted in one ballot.
//!
//! Each verdict follows from counting acceptors, so none is ever "not decided". Only the shortest history needs a search.
//! `contradiction.rs`, `choice.rs` and `future.rs` have the proofs.
//!
//! | file | its job |
//! |---|---|
//! | `position.rs`, `votes.rs` | the typed promises and votes, and what can be read off them |
//! | `contradiction.rs` | whether the position has a history, and which cells rule one out |
//! | `events.rs` | the same for typed events, which are the only history |
//! | `choice.rs` | whether a value was chosen in every history, in some, or in none |
//! | `future.rs`, `past.rs`, `headline.rs` | the answers, with their reasons |
//! | `search.rs` | the votes of a shortest history |
//! | `numbering.rs` | which real ballots stand for the typed ones |
//! | `plan.rs` | whole ballots, with their proposers and quorums |
//! | `run.rs`, `steps.rs` | a plan on the real cores, and the words of its steps |

mod choice;
mod contradiction;
mod events;
mod future;
mod headline;
mod numbering;
mod past;
mod plan;
mod position;
mod run;
mod search;
mod steps;
mod votes;

pub(super) use events::Event;
pub use future::Future;
pub use past::Past;
pub use position::*;
