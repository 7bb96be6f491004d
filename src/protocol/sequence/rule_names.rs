//! The rules that a node names as it applies them. Authors' files select events by these names, so they must stay.

use crate::base::{DescribeChoices, Schema};

/// What a node has just done.
#[derive(Clone, Copy, DescribeChoices, Schema)]
#[schemars(rename = "SequenceRule", rename_all = "snake_case")]
pub(super) enum Rule {
    /// It ignores edits that it has.
    IgnoreKnownEdits,
    /// It sends the edits that another node lacks.
    SendMissingEdits,
    /// It applies an insertion of another node.
    InsertLetters,
    /// It applies a deletion of another node.
    HideLetters,
    /// It applies another node's undoing of a deletion.
    RestoreLetters,
    /// It applies edits that had come early.
    ApplyWaitingEdits,
    /// It orders two insertions at one place by their neighbours.
    OrderByNeighbours,
    /// It orders two insertions that have the same neighbours.
    BreakTie,
    /// It places an insertion after a deleted letter.
    PlaceAfterTombstone,
    /// It refuses a client's edit.
    RefuseEdit,
    /// It answers a retry without executing it again.
    RepeatResponse,
}
