//! The lock manager's safety properties, checked against the facts that its replicas report.
//!
//! Every replica reports facts in log order. The first report of each fact goes to an independent
//! model, the [`Oracle`]. The other replicas must report the same fact.

use super::client::Stamp;
use super::clocks::Clocks;
use super::fact::Fact;
use super::op::LockOp;
use super::oracle::{AGREE, Broken, ENDS, LEASE_LASTS, NAMES, Oracle};
use super::table::LockTable;
use super::timeouts::WaitTimeouts;
use crate::base::{Digest, Micros, NodeId, RequestId, Seq, Violation};
use crate::protocol::machine::Watch;

/// The first report of a fact.
#[derive(Clone, Copy, Debug)]
struct FirstReport {
    index: u64,
    digest: u64,
    /// The node that reported it.
    node: NodeId,
}

/// A replica's position in the list of facts.
#[derive(Clone, Copy, Debug, Default)]
enum Progress {
    /// The replica has just started. The next entry that it applies decides its position.
    #[default]
    Starting,
    /// The index of the fact that the replica must report next.
    At(u64),
    /// The replica has reported a different fact.
    Diverged,
}

/// The monitor of all replicas of the lock table.
#[derive(Clone, Debug, Default)]
pub struct LockWatch {
    reports: Seq<FirstReport>,
    progress: Vec<Progress>,
    /// The newest entry that was applied, and the node that did so first.
    index: u64,
    first: NodeId,
    oracle: Oracle,
    timeouts: WaitTimeouts,
    broken: Vec<Broken>,
    /// Violations by clients that are not reported yet.
    by_clients: Vec<Broken>,
}

impl LockWatch {
    fn progress_of(&mut self, node: NodeId) -> &mut Progress {
        if self.progress.len() <= node.index() {
            self.progress.resize(node.index() + 1, Progress::Starting);
        }
        &mut self.progress[node.index()]
    }

    /// The position of the first fact of entry `index` or a later entry.
    fn first_of(&self, index: u64) -> u64 {
        let (mut low, mut high) = (self.reports.start(), self.reports.end());
        while low < high {
            let middle = low.midpoint(high);
            if self.reports.at(middle).is_some_and(|reports| reports.index < index) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        low
    }

    /// Reports that the facts of `node` differ from those of `first`.
    fn report_divergence(
        &mut self,
        node: NodeId,
        first: NodeId,
        text: String,
        found: &mut Vec<Violation>,
    ) {
        *self.progress_of(node) = Progress::Diverged;
        let mut nodes = vec![node, first];
        nodes.dedup();
        report(&mut vec![(AGREE, text)], &nodes, found);
    }

    /// Reports the pending violations of `node` and of clients.
    fn report(&mut self, node: NodeId, found: &mut Vec<Violation>) {
        report(&mut self.by_clients, &[], found);
        report(&mut self.broken, &[node], found);
    }

    /// A node begins to apply an entry. The facts of the newest entry are complete once another
    /// node or a later entry follows, so the oracle can then check them as a whole.
    fn begin_entry(&mut self, node: NodeId, index: u64, found: &mut Vec<Violation>) {
        if index > self.index || node != self.first {
            self.oracle.check_entry(&mut self.broken);
            self.report(self.first, found);
        }
        if index > self.index {
            (self.index, self.first) = (index, node);
        }
    }
}

fn report(broken: &mut Vec<Broken>, nodes: &[NodeId], found: &mut Vec<Violation>) {
    found.extend(broken.drain(..).map(|(invariant, text)| Violation {
        invariant,
        nodes: nodes.to_vec(),
        text,
    }));
}

/// The words for the earlier report by `other`, in a sentence about `node`.
fn earlier(node: NodeId, other: NodeId) -> String {
    if other == node { "before".to_owned() } else { format!("on node {other}") }
}

impl Watch<LockTable> for LockWatch {
    const NAMES: &'static [&'static str] = NAMES;

    fn applied(&mut self, node: NodeId, index: u64, found: &mut Vec<Violation>) {
        match *self.progress_of(node) {
            Progress::Starting => *self.progress_of(node) = Progress::At(self.first_of(index)),
            Progress::At(place) => {
                if let Some(&first) = self.reports.at(place)
                    && first.index < index
                {
                    let text = format!(
                        "On node {node}, entry {} has fewer effects than {}",
                        first.index,
                        earlier(node, first.node)
                    );
                    self.report_divergence(node, first.node, text, found);
                }
            }
            Progress::Diverged => {}
        }
        self.begin_entry(node, index, found);
        for (RequestId { client, serial }, timeout) in self.timeouts.overdue(node, index) {
            if let Some(lock) = self.oracle.waits_for(client, serial) {
                let text = format!(
                    "Client {client} still waits for lock {lock}, although its limit of {} ms has \
                     passed by the clock of the leader, node {node}",
                    timeout.as_ms()
                );
                self.broken.push((ENDS, text));
            }
        }
        self.report(node, found);
    }

    fn observe(&mut self, node: NodeId, index: u64, fact: &Fact, found: &mut Vec<Violation>) {
        let Progress::At(place) = *self.progress_of(node) else {
            return;
        };
        let digest = Digest::of(fact);
        match self.reports.at(place) {
            Some(first) if (first.index, first.digest) == (index, digest) => {
                *self.progress_of(node) = Progress::At(place + 1);
            }
            Some(&first) => {
                let text = format!(
                    "On node {node}, entry {index} has a different effect than {}",
                    earlier(node, first.node)
                );
                self.report_divergence(node, first.node, text, found);
            }
            None => {
                self.reports.push(FirstReport { index, digest, node });
                *self.progress_of(node) = Progress::At(place + 1);
                self.oracle.take(fact, &mut self.broken);
                self.timeouts.take(fact);
            }
        }
        self.report(node, found);
    }

    fn goes_on_from(&mut self, node: NodeId, index: u64) {
        *self.progress_of(node) = Progress::At(self.first_of(index + 1));
    }

    fn crashed(&mut self, node: NodeId) {
        *self.progress_of(node) = Progress::Starting;
    }

    fn proposed(&mut self, node: NodeId, term: u64, index: u64, now: Micros, clocks: &Clocks) {
        self.timeouts.proposed((term, node), index, now, clocks.checked());
    }

    fn asked(&mut self, id: RequestId, op: &LockOp, stamp: &Stamp) {
        self.timeouts.asked(id, op);
        if let Some((token, _)) = stamp.trusts
            && self.oracle.has_lost(id.client, token)
        {
            let text = format!(
                "Client {} still trusts its lease for token {token}, although the service has \
                 ended it, and requests: {op}",
                id.client
            );
            self.by_clients.push((LEASE_LASTS, text));
        }
    }

    fn weight(&self) -> usize {
        let ends =
            self.reports.len() % 256 * size_of::<FirstReport>() + self.reports.len() / 256 * 8;
        size_of::<Self>() + ends + self.oracle.weight() + self.timeouts.weight()
    }
}
