//! The state of a node: what is on disk, and what a crash erases.

use super::{
    Actor, Beat, Bits, Context, Item, Key, Member, Milestone, Mutant, Options, Ring, Table, Tree,
    WriteId, position_of,
};
use crate::base::{Context as NodeContext, Effects, Micros, NodeId, RequestId, Timers, explain};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

/// What survives a crash. All times are by the node's own clock.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// When the node first started with this disk. `None` for an empty disk.
    pub born: Option<Micros>,
    /// When the node took the name under which it numbers its writes.
    pub named: Micros,
    /// How many writes the node has numbered.
    pub writes: u64,
    /// How many heartbeats the node has sent since this disk was empty.
    pub beat: u64,
    /// The members that the node knows.
    pub table: Arc<Table>,
    /// The keys that the node stores, with their versions.
    pub store: Tree,
    /// The keys that the node has to hand over.
    pub owed: Arc<BTreeMap<Key, Owed>>,
    /// The keys of which only tombstones are left, each with the heartbeat at which that began.
    pub graves: Arc<BTreeMap<Key, u64>>,
    /// The keys with conflicting versions.
    pub conflicts: Arc<BTreeSet<Key>>,
    /// The keys whose tombstones are about to be removed. Messages about them are refused if they may
    /// be from before the heartbeat given here.
    pub bars: Arc<BTreeMap<Key, u64>>,
}

/// A key that a node has to hand over.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Owed {
    /// The receivers.
    pub to: Vec<NodeId>,
    /// The node's heartbeat when it last sent the key; 0 before that.
    pub sent: u64,
}

/// The timers of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Timers)]
pub enum Timer {
    /// The next heartbeat is due, and other regular work.
    Gossip,
    /// The next comparison with another node is due.
    AntiEntropy,
    /// The coordinator's timeout (`patience_ms`): replicas have not responded in time.
    Patience,
}

/// A node that a call asks. If it stands in for another node, that one too.
pub(super) type Asked = (NodeId, Option<NodeId>);

/// A request for which this node is the coordinator.
#[derive(Clone, Debug)]
pub(super) struct Call {
    pub number: u64,
    pub id: RequestId,
    pub key: Key,
    pub kind: CallKind,
    /// The nodes that were asked, this one included.
    pub asked: Vec<Asked>,
    pub responded: Vec<NodeId>,
    /// The client has its response.
    pub done: bool,
    /// Other nodes were asked in place of those that had not responded.
    pub asked_stand_ins: bool,
    /// When the call times out.
    pub due: Micros,
}

#[derive(Clone, Debug)]
pub(super) enum CallKind {
    Write {
        /// What the client knows once it has the response.
        context: Arc<Context>,
        write: WriteId,
    },
    Read {
        /// For each node that has responded, the digest of its versions; 0 if it has none.
        digests: Vec<u64>,
        /// The versions of all of them.
        merged: Option<Arc<Item>>,
    },
}

/// A vote about removing a tombstone.
#[derive(Clone, Debug)]
pub(super) struct Vote {
    pub round: u64,
    pub digest: Bits,
    /// The nodes that have agreed in this round.
    pub agreed: Vec<NodeId>,
    /// The heartbeat at which the other nodes were last asked.
    pub asked: u64,
}

/// One node of the store.
#[derive(Clone, Debug)]
pub struct Kv {
    pub(super) id: NodeId,
    pub(super) options: Arc<Options>,
    pub(super) disk: Disk,
    pub(super) ring: Arc<Ring>,
    /// The time of the last input, by the node's own clock.
    pub(super) now: Micros,
    /// For each node, when there was last a sign that it was up.
    pub(super) alive: Vec<Micros>,
    /// The nodes that seem to be down, in order.
    pub(super) suspects: Vec<NodeId>,
    pub(super) calls: VecDeque<Call>,
    pub(super) next_call: u64,
    /// When the timer for calls is due, if it is set.
    pub(super) call_timer: Option<Micros>,
    pub(super) votes: BTreeMap<Key, Vote>,
    /// How many comparisons this node has started.
    pub(super) compared: u64,
    /// Whether the context in a response covers its write wherever a vector can. That holds from format version 3 on.
    pub(super) covers_writes: bool,
}

/// The effects of one input.
pub(super) type Out = Effects<Kv>;

impl Kv {
    /// A node starts with what is on its disk. Its timers begin at random, so that the nodes do not act in
    /// step.
    pub(super) fn start(
        options: &Arc<Options>,
        mut disk: Disk,
        ctx: &mut NodeContext,
        out: &mut Out,
    ) -> Kv {
        let is_empty = disk.born.is_none();
        if is_empty {
            // A replica that has lost its disk does not know how many writes it has numbered. The
            // vectors of the others contain its old counter. If it started again from 1 under its old
            // name, its new writes would look as if they were known (Almeida et al. 2014, on actors
            // that come back; Riak's vnode epochs). So it takes a name that it has never had: the time
            // by its clock, which never shows the same time twice. Its first name is time zero.
            disk.born = Some(ctx.now);
            if !options.is(Mutant::ReusedReplicaId) {
                disk.named = ctx.now;
            }
            explain::left_out(|| disk.named != ctx.now);
            disk.table = Arc::new(Table::of(ctx.members));
        }
        let born = disk.born.unwrap_or_default();
        let own = Arc::make_mut(&mut disk.table).entry(ctx.id);
        own.beat = Beat { born, count: disk.beat };
        let kv = Kv {
            id: ctx.id,
            options: Arc::clone(options),
            ring: Arc::new(ring_of(&disk.table, options)),
            now: ctx.now,
            alive: Vec::new(),
            suspects: Vec::new(),
            calls: VecDeque::new(),
            // Late responses to calls from before a crash must not count for new calls. The clock of a
            // node never goes back, so these numbers are new.
            next_call: ctx.now.0,
            call_timer: None,
            votes: BTreeMap::new(),
            compared: 0,
            covers_writes: ctx.version >= 3,
            disk,
        };
        if is_empty && ctx.now > Micros::ZERO {
            let name = kv.actor().to_string();
            let joins = !ctx.members.contains(&ctx.id);
            out.milestone(Milestone::Reborn { name, joins });
        }
        out.set_timer(Timer::Gossip, ctx.between(Micros(1), options.gossip));
        if options.anti_entropy > Micros::ZERO {
            out.set_timer(Timer::AntiEntropy, ctx.between(Micros(1), options.anti_entropy));
        }
        kv
    }

    /// The node's own number.
    pub fn id(&self) -> NodeId {
        self.id
    }

    /// The node's options.
    pub fn options(&self) -> &Options {
        &self.options
    }

    /// The ring that the node knows.
    pub fn ring(&self) -> &Ring {
        &self.ring
    }

    /// The members that the node knows.
    pub fn table(&self) -> &Table {
        &self.disk.table
    }

    /// The keys that the node stores, with their versions.
    pub fn store(&self) -> &Tree {
        &self.disk.store
    }

    /// The versions that the node has of `key`.
    pub fn item(&self, key: &str) -> Option<&Arc<Item>> {
        self.disk.store.get(position_of(key), key)
    }

    /// The nodes that seem to be down, in order.
    pub fn suspects(&self) -> &[NodeId] {
        &self.suspects
    }

    /// The keys that the node has to hand over.
    pub fn owed(&self) -> &BTreeMap<Key, Owed> {
        &self.disk.owed
    }

    /// How many writes the node has numbered.
    pub fn writes(&self) -> u64 {
        self.disk.writes
    }

    /// The name under which the node numbers its writes.
    pub fn actor(&self) -> Actor {
        Actor::replica(self.id, self.disk.named)
    }

    /// Whether the node belongs to the ring.
    pub fn is_member(&self) -> bool {
        self.table().get(self.id).is_some_and(Member::is_in)
    }

    /// The nodes that store the keys at `position`.
    pub(super) fn replicas(&self, position: u64) -> &[NodeId] {
        self.ring.replicas(position)
    }

    /// Whether this node stores the keys at `position`.
    pub(super) fn keeps(&self, position: u64) -> bool {
        self.replicas(position).contains(&self.id)
    }

    pub(super) fn is_suspect(&self, node: NodeId) -> bool {
        self.suspects.binary_search(&node).is_ok()
    }

    /// The newest heartbeat of this node.
    pub(super) fn beat(&self) -> Beat {
        Beat { born: self.disk.born.unwrap_or_default(), count: self.disk.beat }
    }

    /// The newest heartbeat of another node that this one knows.
    pub(super) fn beat_of(&self, node: NodeId) -> Beat {
        self.disk.table.get(node).map_or_else(Beat::default, |member| member.beat)
    }
}

/// The ring of the members in a table.
pub(super) fn ring_of(table: &Table, options: &Options) -> Ring {
    Ring::new(&table.ring(), options.virtual_nodes, options.n as usize)
}
