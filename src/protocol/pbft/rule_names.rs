//! The rules that a node names as it applies them. Authors' files select events by these names, so they must stay.

use crate::base::{DescribeChoices, Schema};

/// What a node has just done.
#[derive(Clone, Copy, DescribeChoices, Schema)]
#[schemars(rename = "PbftRule", rename_all = "snake_case")]
pub(super) enum Rule {
    /// It refuses a false message, for one of the next eleven reasons.
    RefuseMessage,
    /// The client did not sign the request.
    RefuseUnsignedRequest,
    /// The signature is invalid.
    RefuseBadSignature,
    /// The authenticator is invalid.
    RefuseBadAuthenticator,
    /// A view change has invalid proofs.
    RefuseBadProofs,
    /// The digest does not match the request.
    RefuseOtherDigest,
    /// A pre-prepare does not come from the primary.
    RefuseNotPrimary,
    /// A null request is part of no new view.
    RefuseNullRequest,
    /// It has another request for the same number.
    RefuseSecondRequest,
    /// A new view has too few view changes.
    RefuseFewChanges,
    /// A new view has an invalid view change.
    RefuseBadChange,
    /// A new view does not match its view changes.
    RefuseWrongChoice,
    /// It refuses a state that does not match its checkpoint.
    RefuseFalseState,
    /// As backup, it passes a request on to the primary.
    RelayRequest,
    /// It answers a retry with the stored reply.
    RepeatReply,
    /// It answers a read without ordering it.
    ReadAtOnce,
    /// It accepts a pre-prepare, and sends its prepare.
    SendPrepare,
    /// It keeps a message whose number is above its window.
    KeepForNextWindow,
    /// It executes a number.
    Execute,
    /// A client has a reply, and needs more that match.
    AwaitReplies,
    /// Its timer ends, and it asks for the next view.
    SuspectPrimary,
    /// A view has not begun in time, and it asks for the one after that.
    SkipView,
    /// Its timer ends, but it is behind. It asks for what it lacks before it suspects the primary.
    CatchUpFirst,
    /// It asks for a later view, because enough others do.
    JoinViewChange,
    /// As the new primary, it begins its view.
    BeginView,
    /// It accepts the new view of a primary.
    AcceptNewView,
    /// It has made no progress, and tells the others what it has.
    AskAgain,
    /// It has restarted, and tells the others what it has.
    AskAfterRestart,
    /// It tells a replica that may be behind what it has.
    TellSilentReplica,
    /// It sends what another replica may lack.
    SendAgain,
    /// It asks for the state at a checkpoint.
    FetchState,
}
