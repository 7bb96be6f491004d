//! The rules that a node names as it applies them. Authors' files select events by these names, so they must stay.

use crate::base::{DescribeChoices, Schema};

/// What a node has just done.
#[derive(Clone, Copy, DescribeChoices, Schema)]
#[schemars(rename = "PaxosRule", rename_all = "snake_case")]
pub(super) enum Rule {
    /// As acceptor, it refuses to promise a ballot.
    RefusePrepare,
    /// It promises the ballot that it promised last once more.
    PromiseAgain,
    /// It promises nothing to a rival while the leader's lease runs.
    HonourLease,
    /// It accepts a value.
    AcceptValue,
    /// It accepts a value that it has accepted in the same ballot.
    AcceptAgain,
    /// It refuses a value, because it has promised a higher ballot.
    RefuseAccept,
    /// In a simpler design, it keeps the first value that it accepted.
    KeepFirstValue,
    /// In a simpler design, it ignores a ballot below that of its vote.
    KeepLaterBallot,
    /// As proposer, it counts a promise.
    CountPromise,
    /// It ignores a promise for an earlier ballot.
    IgnoreOldPromise,
    /// It ignores a promise that it has counted.
    IgnoreRepeatedPromise,
    /// A mutant counts a promise for an earlier ballot.
    CountOldPromise,
    /// It gives up its ballot.
    GiveUpBallot,
    /// Single-decree: it proposes a value that an acceptor has reported.
    AdoptReportedValue,
    /// Single-decree: no acceptor has reported a value, so it proposes its own.
    ProposeOwnValue,
    /// Single-decree: a mutant proposes its own value, although one was reported.
    IgnoreReportedValue,
    /// Single-decree: it answers a client with the value that it knows as chosen.
    AnswerKnownValue,
    /// Multi-Paxos: it sends a client to the leader.
    Redirect,
    /// Multi-Paxos: it answers a retry with the stored result.
    RepeatResult,
    /// Multi-Paxos: it gives a request a slot.
    AssignSlot,
    /// It gets a vote that it has counted.
    RepeatedVote,
    /// It refuses a leader with an earlier ballot.
    RefuseOldLeader,
}
