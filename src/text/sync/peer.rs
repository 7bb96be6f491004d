//! What a tab knows about another tab.

use crate::text::{ReplicaId, Version};

/// Operations younger than this may still be on their way.
const TRAVEL_MS: u64 = 1000;
/// The limit of questions about one digest. Two tabs may be unable to accept each other's annotations.
const QUESTIONS_MAX: u32 = 32;

/// Another tab that has sent a message recently.
#[derive(Clone, Debug)]
pub struct Peer {
    /// The peer's replica.
    pub name: ReplicaId,
    /// Whether the peer was on the channel before this tab.
    pub was_first: bool,
    /// The last version that the peer has announced.
    pub version: Version,
    pub(super) heard_at: u64,
    /// The time of our ping, until the peer sends any message.
    pub(super) pinged_at: Option<u64>,
    /// When we will send the peer the operations that it has asked for.
    pub(super) answer_at: Option<u64>,
    /// How many of our operations the peer lacks although they had time to arrive.
    pub(super) lag: u64,
    /// The peer's digest, if that is a reason to ask.
    pub(super) open_digest: Option<i64>,
    /// How often we have asked about that digest.
    pub(super) questions: u32,
    /// Our version at `sampled_at`. The lag counts only these operations.
    sample: Version,
    sampled_at: u64,
}

impl Peer {
    pub(super) fn new(name: ReplicaId, was_first: bool, ours: Version, now: u64) -> Peer {
        Peer {
            name,
            was_first,
            version: Version::new(),
            heard_at: now,
            pinged_at: None,
            answer_at: None,
            lag: 0,
            open_digest: None,
            questions: 0,
            sample: ours,
            sampled_at: now,
        }
    }

    pub(super) fn set_open_digest(&mut self, digest: Option<i64>) {
        if self.open_digest != digest {
            (self.open_digest, self.questions) = (digest, 0);
        }
    }

    /// Whether we want to ask the peer for its annotations.
    pub(super) fn has_other_annotations(&self) -> bool {
        self.open_digest.is_some() && self.questions < QUESTIONS_MAX
    }

    /// Records a message of this peer, with its version if the message has one.
    pub(super) fn hear(&mut self, version: Option<&Version>, ours: &Version, now: u64) {
        self.heard_at = now;
        self.pinged_at = None;
        let Some(version) = version else { return };
        self.version = version.clone();
        let lag = version.behind(&self.sample);
        if now >= self.sampled_at + TRAVEL_MS {
            (self.lag, self.sample, self.sampled_at) = (lag, ours.clone(), now);
        } else {
            self.lag = self.lag.min(lag);
        }
    }
}
