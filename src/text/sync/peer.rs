//! What a tab knows about another tab.

use crate::text::{ReplicaId, Version};

/// Operations younger than this may still be on their way.
const TRAVEL_MS: u64 = 1000;

/// Another tab that has sent a message recently.
#[derive(Clone, Debug)]
#[non_exhaustive]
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
            sample: ours,
            sampled_at: now,
        }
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
