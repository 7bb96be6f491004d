//! The rules that a node names as it applies them. Authors' files select events by these names, so they must stay.

use crate::base::{DescribeChoices, Schema};

/// What a node has just done.
#[derive(Clone, Copy, DescribeChoices, Schema)]
#[schemars(rename = "RaftRule", rename_all = "snake_case")]
pub(super) enum Rule {
    /// It gives its vote.
    GrantVote,
    /// It ignores a request for a vote, because it has heard from a leader recently.
    ProtectLeader,
    /// It refuses its vote. The event also has the first of the next four reasons that applies.
    RefuseVote,
    /// The candidate's term is older.
    RefuseVoteOlderTerm,
    /// It has voted for another node in this term.
    RefuseVoteAlreadyVoted,
    /// Its own log ends in a later term.
    RefuseVoteLaterLastTerm,
    /// Its own log ends in the same term, and is longer.
    RefuseVoteLongerLog,
    /// It gives its pre-vote.
    GrantPreVote,
    /// It refuses a pre-vote for a term that it has reached.
    RefusePreVoteOlderTerm,
    /// It refuses a pre-vote, because it has heard from a leader recently.
    RefusePreVoteHasLeader,
    /// It refuses a pre-vote, because its own log is newer.
    RefusePreVoteLogBehind,
    /// It counts a vote.
    CountVote,
    /// It ignores a vote that it has counted.
    IgnoreCountedVote,
    /// It accepts an append.
    AcceptAppend,
    /// The accepted append carries entries.
    AddEntries,
    /// One of these entries is a command.
    AddCommands,
    /// It stores an entry that it did not have.
    StoreEntry,
    /// It gets a leader's first message.
    FollowLeader,
    /// It learns from the leader that more entries are committed.
    LearnCommit,
    /// It refuses an append, for one of the next two reasons.
    RefuseAppend,
    /// The sender's term is older.
    RefuseAppendOlderTerm,
    /// It lacks the entry before the new ones.
    RefuseAppendMismatch,
    /// As leader, it notes how far a follower's log matches.
    CountStored,
    /// As leader, it learns that a follower's log does not match.
    BackUp,
    /// A majority has an entry of an older term, which it may not commit by counting.
    WaitForOwnTerm,
    /// It gets a request that is no read.
    ReceiveWrite,
    /// It gets a read.
    ReceiveRead,
    /// It sends a client to the leader.
    Redirect,
    /// It answers a retry with the stored result.
    RepeatResult,
    /// It adds a request to its log.
    AppendCommand,
    /// A read waits until an entry of the leader's own term is committed.
    ReadWaitsForCommit,
    /// A read waits until a majority confirms the leader.
    ReadWaitsForRound,
    /// It asks the followers to confirm that it still leads.
    BeginReadRound,
    /// It refuses a request while it hands over its office.
    RefuseDuringTransfer,
    /// It refuses a change of members until an entry of its own term is committed.
    ChangeWaitsForCommit,
    /// As leader, it gives up adding a node that does not catch up.
    GiveUpJoin,
    /// It is far behind, so it asks for pre-votes before it raises its term.
    AskFirstWhileBehind,
    /// It takes a later term from a message.
    AdoptTerm,
    /// It ignores a response from an older term.
    IgnoreOldResponse,
    /// The run's mutant has decided otherwise than correct Raft.
    LeftOut,
}
