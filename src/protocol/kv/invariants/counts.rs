//! What is counted but not promised: stale reads, and the four session guarantees within a key
//! (Terry et al., *Session Guarantees for Weakly Consistent Replicated Data*, 1994).

/// What is counted. If a guarantee can hold or be broken, the two counts stand side by side.
#[derive(Clone, Copy)]
pub(super) enum Count {
    Reads,
    StaleReads,
    OwnWriteSeen,
    OwnWriteMissed,
    ReadForward,
    ReadBackward,
    WritesInOrder,
    WritesOutOfOrder,
    WriteAfterRead,
    WriteBeforeRead,
    LostToTimestamp,
    LostWithDisk,
}

/// The names that reports show, in the order of [`Count`].
pub(super) const NAMES: &[&str] = &[
    "reads",
    "stale reads",
    "own writes seen",
    "own writes missed",
    "reads gone on",
    "reads gone back",
    "writes in their order",
    "writes out of order",
    "writes after what was read",
    "writes before what was read",
    "writes lost to a later timestamp",
    "writes lost with a disk",
];

#[derive(Clone, Debug, Default)]
pub(super) struct Counts([u64; NAMES.len()]);

impl Counts {
    pub(super) fn add(&mut self, count: Count) {
        self.0[count as usize] += 1;
    }

    /// Counts whether a guarantee was kept, if there was something to keep.
    pub(super) fn add_guarantee(&mut self, kept: Option<bool>, [yes, no]: [Count; 2]) {
        if let Some(kept) = kept {
            self.add(if kept { yes } else { no });
        }
    }

    pub(super) fn list(&self) -> Vec<u64> {
        self.0.to_vec()
    }
}
