//! A node as others see it: in full for the inspector, and in a few numbers for the picture.

use super::message::{Message, Phase, Shown};
use super::slot::Slot;
use super::{Digest, Misbehaviour, Pbft, RoleName};
use crate::base::wiring::summary;
use crate::base::{NodeId, Schema};
use crate::protocol::machine::{KvMachine, KvOutput, Session};
use serde::Serialize;

/// A view shows at most this many sequence numbers.
const NUMBERS_SHOWN: u64 = 24;

/// A node in full.
#[derive(Clone, Debug, PartialEq, Serialize, Schema)]
#[schemars(rename = "PbftView")]
pub struct View {
    /// The name of the replica's role.
    pub role: &'static str,
    /// The replica that the node runs as. A twin has the number of the replica that it copies.
    pub replica: NodeId,
    /// The replica's view, or the one that it wants.
    pub view: u64,
    /// That view's primary.
    pub primary: NodeId,
    /// How many replicas there are.
    pub replicas: usize,
    /// How many faulty replicas they tolerate: f.
    pub faults: usize,
    /// How many make a certificate.
    pub quorum: usize,
    /// The low watermark: the last stable checkpoint.
    pub low: u64,
    /// The high watermark.
    pub high: u64,
    /// The last number executed.
    pub executed: u64,
    /// The checkpoints whose states it keeps.
    pub checkpoints: Vec<CheckpointView>,
    /// The newest numbers of its log.
    pub log: Vec<SlotView>,
    /// The requests that the replica knows and has not executed.
    pub waiting: Vec<String>,
    /// During a view change: the replicas that ask for the same view.
    pub view_changes: Option<Vec<NodeId>>,
    /// The replica's current view-change timeout, in milliseconds.
    pub patience_ms: f64,
    /// The state that the replica asks the others for.
    pub fetching: Option<u64>,
    /// Whether the replica has ever misbehaved.
    pub faulty: bool,
    /// How it misbehaves now.
    pub conduct: Vec<&'static str>,
    /// The replicas that this one colludes with.
    pub allies: Vec<NodeId>,
    /// The replicated machine.
    pub machine: KvMachine,
    /// The newest operation of each client.
    pub sessions: Vec<SessionView>,
}

/// One number of a log.
#[derive(Clone, Debug, PartialEq, Serialize, Schema)]
pub struct SlotView {
    /// The number.
    pub seq: u64,
    /// The digest in its pre-prepare, if it has one.
    pub digest: Option<Digest>,
    /// The request; `nothing` for the null request.
    pub text: String,
    /// The operation, without the client.
    pub op: String,
    /// The replicas whose prepares match; the primary counts as one by its pre-prepare.
    pub prepares: Vec<NodeId>,
    /// The replicas whose commits match.
    pub commits: Vec<NodeId>,
    /// The replicas whose votes name another digest.
    pub against: Vec<NodeId>,
    /// Whether the request is prepared.
    pub prepared: bool,
    /// Whether the request is committed here.
    pub committed: bool,
    /// Whether the request is executed.
    pub executed: bool,
    /// The last view in which the request was prepared here.
    pub prepared_in: Option<u64>,
}

/// A checkpoint.
#[derive(Clone, Debug, PartialEq, Serialize, Schema)]
pub struct CheckpointView {
    /// The number.
    pub seq: u64,
    /// The digest of the state there.
    pub digest: Digest,
    /// The replicas that announced the same digest.
    pub by: Vec<NodeId>,
    /// Whether the checkpoint is stable.
    pub stable: bool,
}

/// A client's newest operation.
#[derive(Clone, Debug, PartialEq, Serialize, Schema)]
#[schemars(rename = "PbftSessionView")]
pub struct SessionView {
    /// The client.
    pub client: u32,
    /// The timestamp of its newest operation that was executed.
    pub timestamp: u64,
    /// The result of that operation.
    pub result: String,
}

impl View {
    pub(super) fn of(pbft: &Pbft) -> View {
        let disk = &pbft.disk;
        let session = |&Session { client, serial, output }: &Session<KvOutput>| {
            let result = output.map_or_else(String::new, |it| it.to_string());
            SessionView { client, timestamp: serial, result }
        };
        View {
            role: RoleName::NAMES[pbft.role() as usize],
            replica: pbft.me,
            view: disk.view,
            primary: pbft.primary(),
            replicas: pbft.replicas,
            faults: pbft.faults(),
            quorum: pbft.quorum(),
            low: pbft.low(),
            high: pbft.high(),
            executed: disk.executed,
            checkpoints: checkpoints(pbft),
            log: log(pbft),
            waiting: pbft.waiting.iter().map(|request| Shown(Some(request)).to_string()).collect(),
            view_changes: disk.changing.then(|| pbft.supporters().collect()),
            patience_ms: pbft.view_timeout().as_ms(),
            fetching: pbft.fetching.map(|fetching| fetching.checkpoint.seq),
            faulty: pbft.is_faulty(),
            conduct: pbft.conduct().names(Misbehaviour::NAMES).collect(),
            allies: pbft.liar.iter().flat_map(|liar| liar.allies().iter()).collect(),
            machine: pbft.machine().clone(),
            sessions: disk.state.sessions.iter().map(session).collect(),
        }
    }
}

fn checkpoints(pbft: &Pbft) -> Vec<CheckpointView> {
    let announced = |seq: &u64, digest: &Digest| {
        let all = pbft.announced.get(seq).into_iter().flatten();
        let same = all.filter(|sealed| sealed.body().digest == *digest);
        same.map(|sealed| sealed.sender()).collect()
    };
    let kept = pbft.disk.checkpoints.iter();
    kept.map(|(seq, (digest, _))| CheckpointView {
        seq: *seq,
        digest: *digest,
        by: match pbft.disk.stable_proof.first() {
            Some(proof) if proof.body().seq == *seq => {
                pbft.disk.stable_proof.iter().map(|sealed| sealed.sender()).collect()
            }
            _ => announced(seq, digest),
        },
        stable: *seq <= pbft.low(),
    })
    .collect()
}

fn log(pbft: &Pbft) -> Vec<SlotView> {
    let last = pbft.last_slot();
    let first = (last + 1).saturating_sub(NUMBERS_SHOWN).max(pbft.low() + 1);
    let slots = (first..=last).filter_map(|seq| Some((seq, pbft.slot(seq)?)));
    slots.map(|(seq, slot)| slot_view(pbft, seq, slot)).collect()
}

fn slot_view(pbft: &Pbft, seq: u64, slot: &Slot) -> SlotView {
    let digest = slot.digest();
    let names = |phase, matching: bool| -> Vec<NodeId> {
        let votes = slot.votes(phase).iter();
        let votes = votes.filter(|vote| (Some(vote.body().digest) == digest) == matching);
        votes.map(|vote| vote.sender()).collect()
    };
    let ordered = slot.pre_prepare.as_ref();
    let request = ordered.map(|sealed| sealed.body().request.as_deref());
    let unknown = || "unknown".to_owned();
    let mut prepares: Vec<NodeId> = ordered.map(|sealed| sealed.sender()).into_iter().collect();
    prepares.extend(names(Phase::Prepare, true));
    let mut against: Vec<NodeId> = names(Phase::Prepare, false);
    against.extend(names(Phase::Commit, false));
    against.sort();
    against.dedup();
    SlotView {
        seq,
        digest,
        text: request.map_or_else(unknown, |request| Shown(request).to_string()),
        op: request.map_or_else(unknown, |request| {
            request.map_or_else(|| "nothing".to_owned(), |it| it.op().to_string())
        }),
        prepares,
        commits: names(Phase::Commit, true),
        against,
        prepared: slot.prepared,
        committed: slot.committed,
        executed: seq <= pbft.disk.executed,
        prepared_in: slot.certificate.as_ref().map(|proof| proof.pre_prepare.body().view),
    }
}

summary! {
    /// The epoch is the view plus one, as in messages. The prepares and commits are those for the
    /// first number that is not executed. The primary's pre-prepare counts as a prepare.
    fn summary(pbft: &Pbft) {
        let open = pbft.disk.executed + 1;
        let slot = pbft.slot(open).filter(|slot| slot.pre_prepare.is_some());
        let votes = |phase| slot.map_or(0, |slot| pbft.matching(slot, phase).count());
        [
            role: pbft.role() as u8,
            epoch: pbft.disk.view + 1,
            view: pbft.disk.view,
            replica: pbft.me.0,
            quorum: pbft.quorum(),
            executed: pbft.disk.executed,
            low: pbft.low(),
            high: pbft.high(),
            number: if slot.is_some() { open } else { 0 },
            prepares: votes(Phase::Prepare) + usize::from(slot.is_some()),
            commits: votes(Phase::Commit),
            waiting: pbft.waiting.len(),
            view_changes: if pbft.disk.changing { pbft.supporters().count() } else { 0 },
            conduct: pbft.conduct().0,
            faulty: u8::from(pbft.is_faulty()),
            twin: u8::from(pbft.has_twin()),
        ]
    }
}

/// How many bytes a clone does not share. Most are lists of pointers.
pub(super) fn weight(pbft: &Pbft) -> usize {
    size_of::<Pbft>()
        + pbft.disk.slots.len() * 8
        + pbft.waiting.len() * 8
        + pbft.replicas * 8
        + pbft.early.len() * size_of::<Message>()
        + pbft.disk.checkpoints.len() * 96
        + pbft.announced.values().map(|all| 40 + all.len() * 8).sum::<usize>()
}
