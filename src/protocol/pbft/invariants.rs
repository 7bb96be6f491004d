//! PBFT's safety properties. They are checked at each milestone of a correct replica. Faulty
//! replicas may report anything.

use super::{Digest, Execution, Milestone, Pbft, Replicas, Reply, Request, Stamp};
use crate::base::checks::{numbered, report_about};
use crate::base::{Monitor, NodeId, RequestId, Seq, Subject, Violation, explain};
use crate::protocol::machine::{KvOp, KvOutput};
use std::collections::BTreeMap;
use std::sync::Arc;

numbered!(PROPERTIES {
    AGREEMENT = "agreement",
    STATE_AGREEMENT = "state agreement",
    AUTHENTICITY = "request authenticity",
    AT_MOST_ONCE = "at-most-once execution",
    CERTIFICATES = "certificate validity",
    REPLIES = "reply correctness",
});

/// A number and a view.
type Place = (u64, u64);

/// A client's operation.
#[derive(Clone, Copy, Debug, Default)]
struct Operation {
    digest: Digest,
    /// The first result of a correct replica, and the number that the operation had there.
    result: Option<(KvOutput, u64)>,
    /// The result that the client accepted before that, and the replica that sent it.
    accepted: Option<(KvOutput, NodeId)>,
}

/// The replicas that prepared a request for one number of one view.
#[derive(Clone, Copy, Debug)]
struct PreparedBy {
    digest: Digest,
    first: NodeId,
    by: Replicas,
}

/// What the checks remember of a run.
#[derive(Clone, Debug, Default)]
pub struct Invariants {
    /// Replicas that have misbehaved at some time.
    faulty: Replicas,
    /// Nodes that have lost their disk, and so do not know what they promised.
    without_disk: Vec<NodeId>,
    /// For each number, what was executed first, and by which replica.
    executed: Seq<Option<(Digest, NodeId)>>,
    /// For each client, by serial number.
    operations: Vec<Seq<Operation>>,
    prepared: BTreeMap<Place, PreparedBy>,
    /// The state at each checkpoint, the first replica that had it, and all that had it.
    states: BTreeMap<u64, (Digest, NodeId, Replicas)>,
    /// The newest operation of each client that each node has executed.
    newest: BTreeMap<(NodeId, u32), u64>,
}

/// Certificates and states are remembered for this many sequence numbers.
const REMEMBERED: u64 = 4_000;

impl Monitor<Pbft> for Invariants {
    const NAMES: &'static [&'static str] = PROPERTIES;

    fn observe(
        &mut self,
        node: NodeId,
        core: &Pbft,
        milestone: &Milestone,
        found: &mut Vec<Violation>,
    ) {
        if core.is_faulty() || self.without_disk.contains(&node) {
            self.faulty.add(core.replica());
            return;
        }
        match milestone {
            Milestone::Executed(execution) => self.check_execution(node, execution, found),
            Milestone::Prepared { view, seq, digest } => {
                self.check_prepared(core.replica(), (*seq, *view), *digest, found);
            }
            Milestone::Committed { view, seq, digest, .. } => {
                self.check_committed(core, (*seq, *view), *digest, found)
            }
            Milestone::CheckpointTaken { seq, digest }
            | Milestone::StateFetched { seq, digest, .. } => {
                self.check_state(core.replica(), *seq, *digest, found);
            }
            Milestone::Stable { seq, digest, .. } => self.check_stable(core, *seq, *digest, found),
            _ => {}
        }
    }

    fn asked(&mut self, id: RequestId, op: &KvOp, stamp: &Stamp) {
        let client = id.client as usize;
        if self.operations.len() <= client {
            self.operations.resize_with(client + 1, || Seq::starting_at(1));
        }
        let request = Request::new(id, op.clone(), Arc::clone(stamp));
        let digest = request.digest();
        explain::note("digest", || digest);
        let operations = &mut self.operations[client];
        while operations.end() < id.serial && operations.len() < REMEMBERED as usize {
            operations.push(Operation::default());
        }
        if operations.end() == id.serial {
            operations.push(Operation { digest, ..Operation::default() });
        }
    }

    fn answered(&mut self, id: RequestId, reply: &Reply, found: &mut Vec<Violation>) {
        let answer = reply.0.body();
        if answer.read_only {
            // Only the check of the history covers a read that was not ordered.
            return;
        }
        let accepted = (answer.result, reply.0.sender());
        let Some(operation) = self.operation_mut(id) else { return };
        match operation.result {
            Some(known) => check_reply(id, accepted, known, found),
            // Correct replicas may still execute it.
            None => operation.accepted = Some(accepted),
        }
    }

    fn weight(&self) -> usize {
        let operations = self.operations.iter().map(|seq| seq.len() % 256);
        size_of::<Self>()
            + operations.sum::<usize>() * size_of::<Operation>()
            + self.executed.len() % 256 * size_of::<Option<(Digest, NodeId)>>()
            + self.prepared.len() * 80
            + self.states.len() * 64
            + self.newest.len() * 24
    }

    fn crashed(&mut self, node: NodeId, disk_lost: bool) {
        if disk_lost && !self.without_disk.contains(&node) {
            self.without_disk.push(node);
        }
    }
}

impl Invariants {
    pub(super) fn has_lost_disk(&self, node: NodeId) -> bool {
        self.without_disk.contains(&node)
    }

    fn operation_mut(&mut self, id: RequestId) -> Option<&mut Operation> {
        self.operations.get_mut(id.client as usize)?.at_mut(id.serial)
    }

    /// Correct replicas execute the same request at each number (section 4.5.1). A client has sent
    /// it, and no replica executes it twice.
    fn check_execution(&mut self, node: NodeId, execution: &Execution, found: &mut Vec<Violation>) {
        let &Execution { seq, digest, request, result } = execution;
        while self.executed.end() <= seq {
            self.executed.push(None);
        }
        if let Some(known) = self.executed.at_mut(seq) {
            let (first, by) = *known.get_or_insert((digest, node));
            if first != digest {
                let what = format!("different requests as number {seq}: {first} and {digest}");
                let does = ["executes two", "execute"];
                contradict(found, AGREEMENT, [by, node], does, &what, about(seq));
            }
        }
        let Some(id) = request else { return };
        if self.operation_mut(id).is_none_or(|operation| operation.digest != digest) {
            let text = format!(
                "Node {node} executes an operation as number {seq} that client {} never asked for",
                id.client
            );
            report_about(found, AUTHENTICITY, &[node], text, about(seq).clients([id.client]));
        }
        let Some(result) = result else { return };
        let last = self.newest.entry((node, id.client)).or_insert(0);
        if *last >= id.serial {
            let text = format!(
                "Node {node} executes operation {} of client {} a second time, as number {seq}",
                id.serial, id.client
            );
            report_about(found, AT_MOST_ONCE, &[node], text, about(seq).clients([id.client]));
        }
        *last = (*last).max(id.serial);
        if let Some(operation) = self.operation_mut(id)
            && operation.result.is_none()
        {
            operation.result = Some((result, seq));
            if let Some(accepted) = operation.accepted {
                check_reply(id, accepted, (result, seq), found);
            }
        }
    }

    /// "If prepared(m, v, n, i) is true then prepared(m', v, n, j) is false for any non-faulty
    /// replica j (including i = j) and any m' such that D(m') is not D(m)" (section 4.2).
    fn check_prepared(
        &mut self,
        who: NodeId,
        (seq, view): Place,
        digest: Digest,
        found: &mut Vec<Violation>,
    ) {
        let known = self.prepared.entry((seq, view)).or_insert(PreparedBy {
            digest,
            first: who,
            by: Replicas::default(),
        });
        if known.digest == digest {
            known.by.add(who);
        } else {
            // A replica that has prepared both requests contradicts itself.
            let other = if known.by.has(who) { who } else { known.first };
            let what = format!("different requests for number {seq} of view {view}");
            let does = ["has prepared two", "have prepared"];
            let subject = about(seq).epoch(view).case("two_prepared");
            contradict(found, CERTIFICATES, [other, who], does, &what, subject);
        }
        while let Some((&(oldest, _), _)) = self.prepared.first_key_value()
            && oldest + REMEMBERED < seq
        {
            self.prepared.pop_first();
        }
    }

    /// A request that is committed at a correct replica "will commit locally at f + 1 or more
    /// non-faulty replicas eventually", since as many have prepared it (section 4.2). So every
    /// quorum of a view change includes one of them.
    fn check_committed(
        &self,
        core: &Pbft,
        (seq, view): Place,
        digest: Digest,
        found: &mut Vec<Violation>,
    ) {
        let known = self.prepared.get(&(seq, view));
        if known.is_some_and(|known| known.digest != digest) {
            // This was reported when the request was prepared.
            return;
        }
        let have = self.correct(known.map(|known| known.by).unwrap_or_default());
        let needed = in_every_quorum(core);
        if have < needed {
            let node = core.id();
            let text = format!(
                "Number {seq} of view {view} is committed at node {node}, but prepared at too few \
                 correct replicas: {have} of the {needed} needed"
            );
            let subject = about(seq).epoch(view).case("committed_early");
            report_about(found, CERTIFICATES, &[node], text, subject);
        }
    }

    /// How many replicas of a set have always been correct.
    fn correct(&self, by: Replicas) -> usize {
        by.iter().filter(|id| !self.faulty.has(*id)).count()
    }

    /// Correct replicas have the same state after the same number.
    fn check_state(&mut self, who: NodeId, seq: u64, digest: Digest, found: &mut Vec<Violation>) {
        let (known, first, by) =
            self.states.entry(seq).or_insert((digest, who, Replicas::default()));
        if *known == digest {
            by.add(who);
        } else {
            let nodes = [if by.has(who) { who } else { *first }, who];
            let what = format!("different states at number {seq}");
            contradict(found, STATE_AGREEMENT, nodes, ["has two", "have"], &what, about(seq));
        }
        while let Some((&oldest, _)) = self.states.first_key_value()
            && oldest + REMEMBERED < seq
        {
            self.states.pop_first();
        }
    }

    /// Enough correct replicas have reached a stable checkpoint that every quorum includes one. It
    /// can send the state to the others (section 4.3).
    fn check_stable(&self, core: &Pbft, seq: u64, digest: Digest, found: &mut Vec<Violation>) {
        let known = self.states.get(&seq).filter(|(known, ..)| *known == digest);
        let have = self.correct(known.map(|(.., by)| *by).unwrap_or_default());
        let needed = in_every_quorum(core);
        if have < needed {
            let node = core.id();
            let text = format!(
                "Node {node} treats its checkpoint at number {seq} as stable, but too few \
                 correct replicas have that state: {have} of the {needed} needed"
            );
            report_about(found, CERTIFICATES, &[node], text, about(seq).case("stable_early"));
        }
    }
}

/// The subject of a violation at a sequence number.
fn about(seq: u64) -> Subject {
    Subject::default().slot(seq)
}

/// The smallest number of replicas such that every quorum includes one of them: f + 1 of 3f + 1.
fn in_every_quorum(core: &Pbft) -> usize {
    (core.replicas() + 1).saturating_sub(core.quorum())
}

/// The result that a client accepts is that of correct replicas.
fn check_reply(
    RequestId { client, serial }: RequestId,
    (accepted, from): (KvOutput, NodeId),
    (known, seq): (KvOutput, u64),
    found: &mut Vec<Violation>,
) {
    if accepted != known {
        let text = format!(
            "Client {client} believes that operation {serial} returned “{accepted}”, but correct \
             replicas returned “{known}”"
        );
        report_about(found, REPLIES, &[from], text, about(seq).clients([client]));
    }
}

/// Reports two nodes that contradict each other, or one that contradicts itself. `does` has the
/// verb for one node and for two.
fn contradict(
    found: &mut Vec<Violation>,
    invariant: usize,
    [one, other]: [NodeId; 2],
    does: [&str; 2],
    what: &str,
    subject: Subject,
) {
    if one == other {
        report_about(found, invariant, &[one], format!("Node {one} {} {what}", does[0]), subject);
    } else {
        let text = format!("Nodes {one} and {other} {} {what}", does[1]);
        report_about(found, invariant, &[one, other], text, subject);
    }
}
