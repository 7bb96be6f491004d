//! What is counted but not promised: stale reads, and the four session guarantees within a key
//! (Terry et al., *Session Guarantees for Weakly Consistent Replicated Data*, 1994).

use crate::base::checks::numbered;

// If a guarantee can hold or be broken, the count for "broken" follows the one for "kept".
numbered!(pub(super) NAMES {
    READS = "reads",
    STALE_READS = "stale reads",
    OWN_WRITE_SEEN = "own writes seen",
    OWN_WRITE_MISSED = "own writes missed",
    READ_FORWARD = "reads gone on",
    READ_BACKWARD = "reads gone back",
    WRITES_IN_ORDER = "writes in their order",
    WRITES_OUT_OF_ORDER = "writes out of order",
    WRITE_AFTER_READ = "writes after what was read",
    WRITE_BEFORE_READ = "writes before what was read",
    LOST_TO_TIMESTAMP = "writes lost to a later timestamp",
    LOST_WITH_DISK = "writes lost with a disk",
});

pub(super) type Counts = [u64; NAMES.len()];

/// Counts whether a guarantee was kept, if it applied.
pub(super) fn count_guarantee(counts: &mut Counts, kept: Option<bool>, count_of_kept: usize) {
    if let Some(kept) = kept {
        counts[count_of_kept + usize::from(!kept)] += 1;
    }
}
