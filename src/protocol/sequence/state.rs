//! The state of a node: what is on disk, and what a crash erases.

use super::{Milestone, Mutant, Options, Reply, name_of};
use crate::base::{ClientId, Context, Effects, Micros, NodeId, Timers, explain};
use crate::text::{Anchor, Replica, Version};
use std::collections::BTreeMap;
use std::sync::Arc;

/// What survives a crash.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// The document with its history; nothing on an empty disk.
    pub document: Option<Arc<Replica>>,
    /// The version vector that the node announces. Only a mutant makes it differ from the
    /// document's version.
    pub known: Version,
    /// The newest request of each client and the answer to it, by which retries are recognised.
    pub sessions: Arc<BTreeMap<ClientId, (u64, Reply)>>,
}

/// A node's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Timers)]
pub enum Timer {
    /// The next comparison with another node is due.
    AntiEntropy,
}

/// What a node knows about another node.
#[derive(Clone, Debug)]
pub(super) struct PeerState {
    pub node: NodeId,
    /// The last version vector that the other node sent. Each keyframe copies one for each pair of nodes.
    pub version: Option<Arc<Version>>,
    /// Whether both had the same version, and this node has not changed since.
    pub in_sync: bool,
}

/// One node: a replica of the text.
#[derive(Clone, Debug)]
pub struct Sequence {
    pub(super) id: NodeId,
    pub(super) options: Arc<Options>,
    pub(super) document: Arc<Replica>,
    /// The document's version vector, kept so that no message has to compute it.
    pub(super) known: Version,
    pub(super) sessions: Arc<BTreeMap<ClientId, (u64, Reply)>>,
    /// Each client's cursor. A crash erases them.
    pub(super) cursors: Arc<BTreeMap<ClientId, Anchor>>,
    /// The other nodes, in order.
    pub(super) others: Vec<PeerState>,
    /// Counts comparisons, to choose the next node.
    pub(super) compared: usize,
}

/// The effects of one input.
pub(super) type Out = Effects<Sequence>;

impl Sequence {
    /// A node starts with the document on its disk, or with an empty one.
    pub(super) fn start(
        options: &Arc<Options>,
        disk: Disk,
        ctx: &mut Context,
        out: &mut Out,
    ) -> Sequence {
        let reborn = disk.document.is_none() && ctx.now > Micros::ZERO;
        let document = disk.document.unwrap_or_else(|| {
            // A replica that has lost its disk does not know which ids it has used. Under its old
            // name, new edits would get the ids of old ones. So it takes a new name from its clock,
            // which never shows the same time twice (Almeida et al. 2014, on actors that come
            // back).
            let mut born = ctx.now;
            if options.is(Mutant::ReusedName) {
                born = Micros::ZERO;
                explain::left_out(|| reborn);
            }
            let mut fresh = Replica::new(name_of(ctx.id, born));
            fresh.leave_out(options.omission());
            Arc::new(fresh)
        });
        if reborn {
            let name = super::edits::shown_name(document.name());
            out.milestone(Milestone::Reborn { name });
        }
        let span = options.anti_entropy;
        if span > Micros::ZERO {
            out.set_timer(Timer::AntiEntropy, ctx.between(Micros(1), span));
        }
        let others = ctx.members.iter().filter(|node| **node != ctx.id);
        let heard = |node: &NodeId| PeerState { node: *node, version: None, in_sync: false };
        let others: Vec<PeerState> = others.map(heard).collect();
        Sequence {
            id: ctx.id,
            options: Arc::clone(options),
            document,
            known: disk.known,
            sessions: disk.sessions,
            cursors: Arc::default(),
            // Each node starts with its neighbour, so that they do not all ask the same node.
            compared: others.iter().filter(|other| other.node < ctx.id).count(),
            others,
        }
    }

    /// The node's replica of the document.
    pub fn document(&self) -> &Replica {
        &self.document
    }

    /// The version vector that the node announces.
    pub fn known(&self) -> &Version {
        &self.known
    }

    /// Updates the node's version after the document has changed.
    pub(super) fn update_version(&mut self) {
        let version = self.document.version();
        debug_assert!(
            version.covers(&self.known) || self.options.is(Mutant::VersionOverwritten),
            "the version vector never falls"
        );
        self.known.join(&version);
        for other in &mut self.others {
            other.in_sync = false;
        }
        // Oster et al. 2006: a deleted letter must stay as a tombstone, because concurrent insertions
        // may refer to it.
        if self.options.is(Mutant::TombstonesDropped) {
            explain::left_out(|| self.document.id_ranges().any(|(_, is_visible)| !is_visible));
            Arc::make_mut(&mut self.document).forget_deleted();
        }
    }
}
