//! The search of every run within bounds.

mod builtin;
mod oracles;
mod random;
mod toy;
mod traps;

use serde_json::Value;
use synod::hunt::explore::{Bounds, Outcome, Reductions, Search};

fn bounds(json: Value) -> Bounds {
    serde_json::from_value(json).expect("bounds")
}

fn search(json: Value) -> Search {
    Search::new(&bounds(json)).expect("valid bounds")
}

fn outcome(json: Value) -> Outcome {
    search(json).finish()
}

/// Every combination of reductions, from none to all.
fn combinations() -> impl Iterator<Item = Reductions> {
    (0..32).map(|bits| {
        let mut reductions = Reductions::NONE;
        reductions.drop_ignored = bits & 1 > 0;
        reductions.reply_at_once = bits & 2 > 0;
        reductions.postpone_unnoticed = bits & 4 > 0;
        reductions.skip_covered = bits & 8 > 0;
        reductions.forget_unused = bits & 16 > 0;
        reductions
    })
}
