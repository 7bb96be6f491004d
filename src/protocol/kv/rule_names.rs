//! The rules that a node names as it applies them. Authors' files select events by these names, so they must stay.

use crate::base::{DescribeChoices, Schema};

/// What a node has just done.
#[derive(Clone, Copy, DescribeChoices, Schema)]
#[schemars(rename = "KvRule", rename_all = "snake_case")]
pub(super) enum Rule {
    /// It receives the versions that it has.
    MergeEqual,
    /// It merges received versions with its own, and one side has them all.
    MergeOneAhead,
    /// It merges received versions with its own, and each side lacks some.
    MergeConcurrent,
    /// It merges received versions with its own by their timestamps.
    MergeByTimestamp,
    /// It drops replaced versions.
    DropVersions,
    /// It keeps several versions.
    KeepSiblings,
    /// It receives nothing new.
    KeepOwnVersions,
    /// It accepts a deletion.
    WriteTombstone,
    /// It refuses a write.
    RefuseWrite,
    /// It begins a read as coordinator.
    StartRead,
    /// It sends its versions of a key.
    ReportVersions,
    /// It counts a replica's response.
    CountResponse,
    /// It ignores a duplicate response, or one from a node that it did not ask.
    IgnoreExtraResponse,
    /// It asks other nodes in place of silent ones.
    AskStandIns,
    /// It refuses a request.
    RefuseRequest,
    /// It passes a request on, because it does not store the key.
    ForwardRequest,
    /// It answers a retry.
    RepeatResult,
    /// It sends the write of a retry again.
    ResendWrite,
    /// Its digest equals that of another node.
    SameData,
    /// Its digest differs from that of another node.
    DifferentData,
    /// It refuses a message that may be older than a removed tombstone.
    RefuseOldMessage,
    /// It does not agree to the removal of a tombstone.
    KeepTombstone,
}
