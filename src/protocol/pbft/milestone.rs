//! The facts that a replica reports.

use super::digest::Digest;
use crate::base::{DescribeFacts, NodeId, RequestId, Schema, counted};
use crate::protocol::machine::KvOutput;
use serde::Serialize;
use std::sync::Arc;

/// A fact that a node reports. Only the monitor sees the quiet ones. Of the facts that every
/// replica reports, the timeline marks only those of the primary.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, DescribeFacts, Schema)]
#[schemars(rename = "PbftMilestone")]
#[serde(rename_all = "snake_case")]
pub enum Milestone {
    /// As primary, the replica gives a number to a request (section 4.2).
    #[describe(Step)]
    #[predicate("gives number {seq} in view {view} to operation {} of client {}",
        request.serial, request.client)]
    Ordered {
        /// The view.
        view: u64,
        /// The number.
        seq: u64,
        /// The request.
        request: RequestId,
    },
    /// The replica has prepared a request: no correct replica can prepare another one for this
    /// number and view (section 4.2).
    #[describe(Step)]
    #[sentence("Request number {seq} of view {view} is prepared at node {node}")]
    Prepared {
        /// The view.
        view: u64,
        /// The number.
        seq: u64,
        /// The request's digest.
        digest: Digest,
    },
    /// A request is committed at the replica: every later view will have it there (section 4.2).
    #[describe(Decision, class = if *primary { Decision } else { Step })]
    #[sentence("Request number {seq} is committed at node {node}")]
    Committed {
        /// The view.
        view: u64,
        /// The number.
        seq: u64,
        /// The request's digest.
        digest: Digest,
        /// The replica is the primary.
        primary: bool,
    },
    /// The replica learns that another replica has a different request for a number.
    #[describe(Step)]
    #[predicate("hears from node {by} that number {seq} of view {view} belongs to another request")]
    Conflict {
        /// The view.
        view: u64,
        /// The number.
        seq: u64,
        /// That replica.
        by: NodeId,
    },
    /// The replica skips a request that it has already executed (section 4.1).
    #[describe(Step)]
    #[predicate("skips number {seq}: operation {} of client {} has already been executed",
        request.serial, request.client)]
    DuplicateSkipped {
        /// The request.
        request: RequestId,
        /// The duplicate's number.
        seq: u64,
    },
    /// The replica leaves its view and asks for another (section 4.4).
    #[describe(Leadership)]
    #[predicate("leaves its view and asks for view {view}")]
    ViewChangeStarted {
        /// The view that the replica asks for.
        view: u64,
    },
    /// A view begins at the replica (section 4.4).
    #[describe(Leadership, class = if *primary { Leadership } else { Step })]
    #[predicate(if *primary, "begins view {view} as its primary{}", kept(*chosen, *nulls))]
    #[predicate("enters view {view}{}", kept(*chosen, *nulls))]
    ViewEntered {
        /// The view.
        view: u64,
        /// The replica is the primary.
        primary: bool,
        /// How many numbers the view begins with.
        chosen: u32,
        /// How many of them have the null request.
        nulls: u32,
    },
    /// The replica refuses a new view that does not follow from what its view changes show (section
    /// 4.4).
    #[describe(Leadership)]
    #[predicate(
        "refuses to enter view {view}: the new view from node {by} does not match the view \
        changes"
    )]
    NewViewRefused {
        /// The view.
        view: u64,
        /// The primary of that view.
        by: NodeId,
    },
    /// A checkpoint becomes stable, and the replica deletes the log up to there (section 4.3).
    #[describe(Change, class = if *primary { Change } else { Step })]
    #[predicate("has a stable checkpoint at number {seq}, and deletes its log up to there")]
    Stable {
        /// The checkpoint.
        seq: u64,
        /// The digest of the state.
        digest: Digest,
        /// The replica is the primary.
        primary: bool,
    },
    /// The replica copies a state that enough other replicas have confirmed.
    #[describe(Change)]
    #[predicate("copies the state after number {seq} from node {from}")]
    StateFetched {
        /// The checkpoint.
        seq: u64,
        /// The digest of the state.
        digest: Digest,
        /// The replica that sent it.
        from: NodeId,
    },
    /// The replica has executed a sequence number.
    #[describe(Quiet)]
    #[predicate("executes number {}", _0.seq)]
    Executed(Arc<Execution>),
    /// The replica has taken a checkpoint.
    #[describe(Quiet)]
    #[predicate("takes a checkpoint at number {seq}")]
    CheckpointTaken {
        /// The checkpoint.
        seq: u64,
        /// The digest of the state.
        digest: Digest,
    },
    /// The replica misbehaves from now on.
    #[describe(Quiet)]
    #[predicate("starts to misbehave")]
    Misbehaves,
}

/// What a replica executed.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Schema)]
#[schemars(rename = "PbftExecution")]
pub struct Execution {
    /// The number.
    pub seq: u64,
    /// The digest of what was executed.
    pub digest: Digest,
    /// The request. `None` is the null request.
    pub request: Option<RequestId>,
    /// The result. `None` if the request was executed before, or is the null request.
    pub result: Option<KvOutput>,
}

/// ", with 2 numbers kept and 1 left empty".
fn kept(chosen: u32, nulls: u32) -> String {
    let numbers = |count| counted(count, "number");
    match (chosen - nulls.min(chosen), nulls) {
        (0, 0) => String::new(),
        (kept, 0) => format!(", with {} kept from before", numbers(kept)),
        (0, nulls) => format!(", with {} left empty", numbers(nulls)),
        (kept, nulls) => {
            format!(", with {} kept from before and {nulls} left empty", numbers(kept))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::Milestone as _;

    #[test]
    fn facts_are_plain_sentences() {
        let sentence = |milestone: Milestone| milestone.sentence(NodeId(2));
        let entered = |primary, chosen, nulls| {
            sentence(Milestone::ViewEntered { view: 1, primary, chosen, nulls })
        };
        assert_eq!(entered(true, 0, 0), "Node 2 begins view 1 as its primary");
        assert_eq!(
            entered(false, 3, 1),
            "Node 2 enters view 1, with 2 numbers kept from before and 1 left empty"
        );
        assert_eq!(entered(false, 1, 0), "Node 2 enters view 1, with 1 number kept from before");
        assert_eq!(
            sentence(Milestone::ViewChangeStarted { view: 1 }),
            "Node 2 leaves its view and asks for view 1"
        );
        assert!(size_of::<Milestone>() <= 64);
    }
}
