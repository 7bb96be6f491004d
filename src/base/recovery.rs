//! How far a cluster has recovered from its faults. The hunt watches this over time.

use super::core::NodeId;
use synod_types::Micros;

/// The state of a cluster at one moment, and what its protocol promises from there on if the network is timely.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Recovery {
    /// Whether the protocol promises to recover with these options and with the nodes that run.
    pub(crate) is_promised: bool,
    /// Whether too many members are down for a response, even if clients were told that they have left.
    pub(crate) lacks_members: bool,
    /// The greatest latency of a network that is timely for these options.
    pub(crate) latency: Micros,
    /// The greatest latency of the links of one distant node. Zero if the protocol promises nothing on an uneven
    /// network, or with a limited bandwidth.
    pub(crate) distant_latency: Micros,
    /// The size of the snapshot that a member may need. With a limited bandwidth, it adds to the bound.
    pub(crate) snapshot_bytes: u32,
    /// While the members change: the time that the change may take, in addition to the bound.
    pub(crate) change: Option<Micros>,
    /// The longest time for which a node waits before it gives up its leader. A wait that began during a fault may
    /// still depose a leader.
    pub(crate) timeout: Micros,
    /// The time within which each member takes part and catches up.
    pub(crate) bound: Micros,
    /// The leader that works, with its term, ballot or view.
    pub(crate) leader: Option<(NodeId, u64)>,
    /// The names of the operations that may ask a leader to step down.
    pub(crate) handovers: &'static [&'static str],
    /// The running members.
    pub(crate) members: Vec<Member>,
}

/// A running member of a cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Member {
    pub id: NodeId,
    pub standing: Standing,
    /// How many operations the member has applied, where that compares between members. Otherwise 0.
    pub progress: u64,
    /// The view that the member has asked for, and to whose predecessors it cannot return. Otherwise 0.
    pub asks_for: u64,
    /// The view that the member asks for if its running timer expires. Otherwise 0.
    pub may_ask_for: u64,
}

/// Whether a member takes part.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Standing {
    #[default]
    TakesPart,
    /// It takes part, but its data differs from that of another member. That is normal while clients write.
    Differs,
    /// It does not follow the leader, waits for a snapshot or for its vote, or does not work with another running member.
    Absent,
}

impl Member {
    /// A member that takes part or is absent.
    pub(crate) fn new(id: NodeId, takes_part: bool, progress: u64) -> Member {
        let standing = if takes_part { Standing::TakesPart } else { Standing::Absent };
        Member { id, standing, progress, ..Member::default() }
    }
}
