//! A replica's state: what survives a crash, and the rest.

use super::conduct::Liar;
use super::lag::{Lag, Progress};
use super::slot::Slot;
use super::{
    Checkpoint, Digest, Keys, Message, Mutant, NewView, Options, Replicas, Request, Sealed,
    ViewChange,
};
use crate::base::quorum::{byzantine_faults, byzantine_quorum};
use crate::base::{Conduct, DescribeChoices, Micros, NodeId, RequestId, Timers, explain};
use crate::protocol::machine::{KvMachine, Replicated};
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

/// What survives a crash. In the paper, replicas keep all this in memory, and one that forgets it
/// is faulty. Here it is on disk, so that a crash alone makes no replica faulty.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// The replica's view, or the one that it asks for.
    pub view: u64,
    /// The replica has asked for this view, and the view has not begun.
    pub changing: bool,
    /// The last stable checkpoint: the low watermark (section 4.3). The log begins after it.
    pub(super) stable: Checkpoint,
    /// With signatures: the proof of that checkpoint.
    pub(super) stable_proof: Vec<Arc<Sealed<Checkpoint>>>,
    /// The log. The slot of number n is at index n - stable - 1.
    pub(super) slots: VecDeque<Arc<Slot>>,
    /// The last number executed.
    pub executed: u64,
    /// The machine and each client's last reply, after that number.
    pub(super) state: Replicated<KvMachine>,
    /// The states at the last stable checkpoint and at later ones.
    pub(super) checkpoints: BTreeMap<u64, (Digest, Replicated<KvMachine>)>,
    /// As primary: the last number assigned in this view.
    pub(super) last_assigned: u64,
    /// The replica's own view change to this view.
    pub(super) view_change: Option<Arc<Sealed<ViewChange>>>,
    /// The message that began this view.
    pub(super) new_view: Option<Arc<Sealed<NewView>>>,
    /// The checkpoint that the last new view starts from. With MACs it may not be stable yet.
    pub(super) start: Checkpoint,
    /// The replica has misbehaved at some time. No property has to hold for it from then on.
    pub(super) faulty: bool,
}

impl Disk {
    /// Whether this request, or a later one of its client, was executed.
    pub(super) fn has_executed(&self, id: RequestId) -> bool {
        let session = self.state.session(id.client);
        session.is_some_and(|session| session.serial >= id.serial)
    }
}

/// A replica's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Timers)]
pub enum Timer {
    /// A request was not executed, or a view did not begin, in time: ask for the next view (section
    /// 4.4).
    ViewChange,
    /// Nothing has changed for a while: tell the others what this replica has.
    Status,
    /// A slow faulty replica sends what it has held back.
    Late,
}

/// A replica's part in its view.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, DescribeChoices)]
pub enum RoleName {
    /// Gives the requests of its view their numbers.
    Primary,
    /// Follows the primary, and replaces it if it is too slow.
    Backup,
    /// Has left its view and waits for the next one.
    #[describe(name = "changing view")]
    Changing,
}

/// A state that the replica asks the others for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Fetching {
    pub checkpoint: Checkpoint,
    /// The replicas that confirm it. They are asked first.
    pub from: Replicas,
    /// The replicas that were asked. When all were, the next round begins.
    pub asked: Replicas,
}

/// The primary of a view: v mod n (section 4).
pub(super) fn primary_of(view: u64, replicas: usize) -> NodeId {
    NodeId((view % replicas as u64) as u16)
}

/// One node of PBFT.
#[derive(Clone, Debug)]
pub struct Pbft {
    /// The node.
    pub(super) id: NodeId,
    /// The replica that the node runs as. A twin runs as the replica that it copies.
    pub(super) me: NodeId,
    /// How many replicas there are: n.
    pub(super) replicas: usize,
    /// The nodes that run as other replicas.
    pub(super) others: Arc<[NodeId]>,
    pub(super) options: Arc<Options>,
    pub(super) keys: Arc<Keys>,
    pub(super) disk: Disk,
    /// The requests that the replica knows and has not executed, in the order of their arrival.
    /// Only the newest of each client.
    pub(super) waiting: VecDeque<Arc<Request>>,
    /// The request for which the timer runs (section 4.4).
    pub(super) awaited: Option<RequestId>,
    /// View changes since a request was last executed. Each doubles the timeout.
    pub(super) view_changes_in_a_row: u32,
    /// The checkpoints that replicas have announced, this one included.
    pub(super) announced: BTreeMap<u64, Vec<Arc<Sealed<Checkpoint>>>>,
    /// The newest view change of each replica.
    pub(super) changes: Vec<Option<Arc<Sealed<ViewChange>>>>,
    /// With MACs: the replicas that acknowledge each view change, by its sender and digest.
    pub(super) acks: BTreeMap<(NodeId, Digest), Replicas>,
    /// With MACs: a new view with view changes that others have yet to acknowledge.
    pub(super) unproven: Option<Arc<Sealed<NewView>>>,
    /// The timer runs until the view begins.
    pub(super) awaits_view: bool,
    /// Messages of views that have not begun here.
    pub(super) early: Vec<Message>,
    pub(super) fetching: Option<Fetching>,
    pub(super) status_timer_is_set: bool,
    /// The progress when the status timer was set.
    pub(super) progress_at_status: Progress,
    pub(super) lag: Lag,
    /// The last read of each client that was answered without being ordered.
    pub(super) reads: BTreeMap<u32, u64>,
    /// What a faulty replica needs to misbehave.
    pub(super) liar: Option<Box<Liar>>,
    /// The node's clock at its last input.
    pub(super) now: Micros,
}

impl Pbft {
    /// The node's number.
    pub fn id(&self) -> NodeId {
        self.id
    }

    /// The replica that the node runs as. A twin runs as the replica that it copies.
    pub fn replica(&self) -> NodeId {
        self.me
    }

    /// How many replicas there are: n.
    pub fn replicas(&self) -> usize {
        self.replicas
    }

    /// The replica's view, or the one that it asks for.
    pub fn view_number(&self) -> u64 {
        self.disk.view
    }

    /// Whether that view has begun here.
    pub fn is_active(&self) -> bool {
        !self.disk.changing
    }

    /// The last number that the replica has executed.
    pub fn executed(&self) -> u64 {
        self.disk.executed
    }

    /// The low watermark: the last stable checkpoint.
    pub fn low(&self) -> u64 {
        self.disk.stable.seq
    }

    /// The high watermark: the last number that the primary may assign.
    pub fn high(&self) -> u64 {
        self.disk.stable.seq + u64::from(self.options.window)
    }

    /// The replica's copy of the machine.
    pub fn machine(&self) -> &KvMachine {
        &self.disk.state.machine
    }

    /// The replica's last view change, if it has sent one.
    pub fn own_view_change(&self) -> Option<Arc<Sealed<ViewChange>>> {
        self.disk.view_change.clone()
    }

    /// Whether the replica has ever misbehaved, or shares its key with a twin. No property has to
    /// hold for it then.
    pub fn is_faulty(&self) -> bool {
        self.disk.faulty || self.has_twin()
    }

    /// Whether another node runs as the same replica.
    pub fn has_twin(&self) -> bool {
        self.options.twins.contains(&self.me)
    }

    /// The ways in which the replica misbehaves now.
    pub fn conduct(&self) -> Conduct {
        self.liar.as_ref().map_or(Conduct::HONEST, |liar| liar.conduct)
    }

    /// f: how many replicas may be faulty.
    pub fn faults(&self) -> usize {
        byzantine_faults(self.replicas)
    }

    /// How many replicas make a certificate: 2f + 1 when n = 3f + 1.
    pub fn quorum(&self) -> usize {
        byzantine_quorum(self.replicas)
    }

    /// How many prepares a prepared request needs. The primary sends none (section 4.2).
    pub(super) fn prepare_quorum(&self) -> usize {
        self.options.prepare_quorum(self.replicas)
    }

    /// How many commits a committed request needs (section 4.2).
    pub(super) fn commit_quorum(&self) -> usize {
        self.options.commit_quorum(self.replicas)
    }

    /// The primary of a view: v mod n (section 4).
    pub fn primary_of(&self, view: u64) -> NodeId {
        primary_of(view, self.replicas)
    }

    /// The primary of the replica's view.
    pub fn primary(&self) -> NodeId {
        self.primary_of(self.disk.view)
    }

    /// Whether the replica is the primary of its view.
    pub fn is_primary(&self) -> bool {
        self.primary() == self.me
    }

    /// The replica's role in its view.
    pub fn role(&self) -> RoleName {
        match (self.disk.changing, self.is_primary()) {
            (true, _) => RoleName::Changing,
            (false, true) => RoleName::Primary,
            (false, false) => RoleName::Backup,
        }
    }

    pub(super) fn is_replica(&self, id: NodeId) -> bool {
        id.index() < self.replicas
    }

    /// The replica that a node runs as.
    pub(super) fn replica_of(&self, node: NodeId) -> NodeId {
        self.options.identity(node, self.replicas)
    }

    /// The other nodes that run as this replica: the replica itself and its twins.
    pub(super) fn nodes_of(&self, replica: NodeId) -> impl Iterator<Item = NodeId> {
        self.others.iter().copied().filter(move |node| self.replica_of(*node) == replica)
    }

    /// The replicas that have asked for this replica's view.
    pub(super) fn supporters(&self) -> impl Iterator<Item = NodeId> {
        let changes = self.changes.iter().flatten();
        let same = changes.filter(|change| change.body().view == self.disk.view);
        same.map(|change| change.sender())
    }

    /// Whether a number lies between the watermarks (section 4.2).
    pub(super) fn in_window(&self, seq: u64) -> bool {
        self.low() < seq && seq <= self.high()
    }

    /// The index of a number's slot, if the number lies between the watermarks.
    fn index(&self, seq: u64) -> Option<usize> {
        self.in_window(seq).then(|| (seq - self.low() - 1) as usize)
    }

    pub(super) fn slot(&self, seq: u64) -> Option<&Slot> {
        self.disk.slots.get(self.index(seq)?).map(|slot| &**slot)
    }

    /// The slot of a number between the watermarks. It is created if it is missing.
    pub(super) fn slot_mut(&mut self, seq: u64) -> Option<&mut Slot> {
        let index = self.index(seq)?;
        if self.disk.slots.len() <= index {
            self.disk.slots.resize_with(index + 1, Arc::default);
        }
        self.disk.slots.get_mut(index).map(Arc::make_mut)
    }

    /// The number of the last slot.
    pub(super) fn last_slot(&self) -> u64 {
        self.low() + self.disk.slots.len() as u64
    }

    /// How long a request may take to be executed, or a view to begin (section 4.5.2).
    pub(super) fn view_timeout(&self) -> Micros {
        let mut doublings = self.view_changes_in_a_row.saturating_sub(1).min(16);
        if self.options.is(Mutant::NoDoubling) {
            explain::left_out(|| doublings > 0);
            doublings = 0;
        }
        Micros(self.options.view_timeout.0.saturating_mul(1 << doublings))
    }
}
