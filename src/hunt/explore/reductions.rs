//! The switches of the reductions.

/// The ways in which the search leaves out states. Every combination reaches the same states of the monitor, and so
/// the same verdict. Switch them off only to compare counts of states with another tool's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reductions {
    /// Drops a message that its receiver will always ignore.
    pub drop_ignored: bool,
    /// Delivers a message at once if its receiver only replies to it.
    pub reply_at_once: bool,
    /// Postpones a step that nobody else notices until the node's next step that somebody notices.
    pub postpone_unnoticed: bool,
    /// Skips a state if another one differs from it only by more messages.
    pub skip_covered: bool,
    /// Clears the variables of a node that only steps beyond the bounds would read.
    pub forget_unused: bool,
}

impl Reductions {
    /// The default.
    pub const ALL: Reductions = Reductions {
        drop_ignored: true,
        reply_at_once: true,
        postpone_unnoticed: true,
        skip_covered: true,
        forget_unused: true,
    };

    /// The search visits every state of the model.
    pub const NONE: Reductions = Reductions {
        drop_ignored: false,
        reply_at_once: false,
        postpone_unnoticed: false,
        skip_covered: false,
        forget_unused: false,
    };

    /// Only those of these reductions with which a breadth-first search still finds a shortest run.
    pub(super) fn for_shortest_runs(self) -> Reductions {
        Reductions { reply_at_once: false, postpone_unnoticed: false, skip_covered: false, ..self }
    }
}
