//! What a replica waits for, as the page shows it.

use super::{Digest, Pbft, Phase};
use crate::base::{NodeId, Schema};
use serde::Serialize;

/// The next thing that a replica needs. `from` lists the replicas whose messages it has.
#[derive(Serialize, Schema)]
#[schemars(rename = "PbftWait")]
#[serde(tag = "for", rename_all = "snake_case")]
pub(super) enum Wait {
    /// A quorum that asks for its view.
    ViewChanges { view: u64, from: Vec<NodeId> },
    /// The primary's new view. With MACs, the primary itself waits for acknowledgements.
    NewView { view: u64, primary: NodeId },
    /// The state at a checkpoint.
    State { seq: u64 },
    /// Matching prepares. The primary's pre-prepare counts as one.
    Prepares { seq: u64, digest: Digest, from: Vec<NodeId> },
    /// Matching commits.
    Commits { seq: u64, digest: Digest, from: Vec<NodeId> },
    /// A pre-prepare for number `seq`, although it has one for the later number `next`.
    Gap { seq: u64, next: u64, digest: Digest },
    /// As primary: a stable checkpoint, since it has used all numbers up to `high`.
    Window { high: u64 },
    /// A number for a request that it knows.
    Number { request: String, primary: NodeId },
}

/// `None` if the replica is idle.
pub(super) fn wait_of(pbft: &Pbft) -> Option<Wait> {
    let (view, primary, seq) = (pbft.disk.view, pbft.primary(), pbft.executed() + 1);
    if pbft.disk.changing {
        let from: Vec<NodeId> = pbft.supporters().collect();
        return Some(match from.len() < pbft.quorum() {
            true => Wait::ViewChanges { view, from },
            false => Wait::NewView { view, primary },
        });
    }
    if let Some(fetching) = pbft.fetching {
        return Some(Wait::State { seq: fetching.checkpoint.seq });
    }
    let ordered = (seq..=pbft.last_slot()).find_map(|next| {
        let slot = pbft.slot(next)?;
        Some((next, slot, slot.digest()?))
    });
    Some(match ordered {
        Some((next, _, digest)) if next > seq => Wait::Gap { seq, next, digest },
        Some((_, slot, digest)) if slot.prepared => {
            Wait::Commits { seq, digest, from: pbft.voters(seq, Phase::Commit) }
        }
        Some((.., digest)) => {
            Wait::Prepares { seq, digest, from: pbft.voters(seq, Phase::Prepare) }
        }
        None => {
            let request = pbft.waiting.front()?.id().to_string();
            match pbft.is_primary() && pbft.disk.last_assigned >= pbft.high() {
                true => Wait::Window { high: pbft.high() },
                false => Wait::Number { request, primary },
            }
        }
    })
}
