//! The lock manager's safety properties, checked against the facts that its replicas report.
//!
//! Every replica reports facts in log order. The first report of each fact goes to an independent
//! model, the [`Oracle`]. The other replicas must report the same fact.

use super::committed::Committed;
use super::oracle::{AGREE, Broken, ENDS, LEASE_LASTS, NAMES, Oracle, at_lock};
use super::storage::NO_ENTRY;
use super::timeouts::WaitTimeouts;
use super::{Clocks, Fact, LockOp, LockTable, Stamp};
use crate::base::checks::{of_node, partition_point, report, report_about};
use crate::base::{Digest, Micros, NodeId, RequestId, Seq, Subject, Violation};
use crate::protocol::machine::{Service, Watch};
use serde_json::Value;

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
    /// Violations by clients that are not reported yet.
    by_clients: Vec<Broken>,
    committed: Committed,
    /// Whether replicas have disagreed. Then no table is the committed one.
    has_diverged: bool,
}

impl LockWatch {
    fn progress_of(&mut self, node: NodeId) -> &mut Progress {
        of_node(&mut self.progress, node)
    }

    /// The position of the first fact of entry `index` or a later entry.
    fn first_of(&self, index: u64) -> u64 {
        let is_earlier = |place| self.reports.at(place).is_some_and(|first| first.index < index);
        partition_point(self.reports.start()..self.reports.end(), is_earlier)
    }

    /// Reports that an entry has other effects on `node` than where it was applied `first`.
    fn diverges(&mut self, node: NodeId, first: NodeId, what: String, found: &mut Vec<Violation>) {
        *self.progress_of(node) = Progress::Diverged;
        self.has_diverged = true;
        let than = if first == node { "before".to_owned() } else { format!("on node {first}") };
        report(found, AGREE, &[node, first], format!("On node {node}, {what} than {than}"));
    }

    /// Reports the pending violations of `node` and of clients.
    fn report(&mut self, node: NodeId, found: &mut Vec<Violation>) {
        if self.by_clients.is_empty() && self.oracle.broken.is_empty() {
            return;
        }
        for (which, text, subject) in self.by_clients.drain(..) {
            report_about(found, which, &[], text, subject);
        }
        for (which, text, subject) in self.oracle.broken.drain(..) {
            report_about(found, which, &[node], text, subject);
        }
    }

    /// A node begins to apply an entry. The facts of the newest entry are complete once another
    /// node or a later entry follows, so the oracle can then check them as a whole.
    fn begin_entry(&mut self, node: NodeId, index: u64, found: &mut Vec<Violation>) {
        if index > self.index || node != self.first {
            self.oracle.check_entry();
            self.report(self.first, found);
        }
        if index > self.index {
            (self.index, self.first) = (index, node);
        }
    }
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
                    let what = format!("entry {} has fewer effects", first.index);
                    self.diverges(node, first.node, what, found);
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
                let subject = at_lock(lock, &[client]);
                self.oracle.broken.push((ENDS, text, subject));
            }
        }
        self.report(node, found);
    }

    fn observe(&mut self, node: NodeId, index: u64, fact: &Fact, found: &mut Vec<Violation>) {
        // A separate storage has no replicas.
        if index == NO_ENTRY {
            self.oracle.observe(fact);
            return self.report(node, found);
        }
        let Progress::At(place) = *self.progress_of(node) else { return };
        let digest = Digest::of(fact);
        match self.reports.at(place) {
            Some(first) if (first.index, first.digest) == (index, digest) => {
                *self.progress_of(node) = Progress::At(place + 1);
            }
            Some(&first) => {
                let what = format!("entry {index} has a different effect");
                self.diverges(node, first.node, what, found);
            }
            None => {
                self.reports.push(FirstReport { index, digest, node });
                *self.progress_of(node) = Progress::At(place + 1);
                self.oracle.observe(fact);
                self.timeouts.observe(fact);
            }
        }
        self.report(node, found);
    }

    fn goes_on_from(&mut self, node: NodeId, index: u64) {
        *self.progress_of(node) = Progress::At(self.first_of(index + 1));
    }

    fn crashing(&mut self, applied: u64, table: &LockTable) {
        self.committed.keep(applied, table);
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
            self.by_clients.push((LEASE_LASTS, text, Subject::default().clients([id.client])));
        }
    }

    fn cluster_facts(&self, service: &Service<'_, LockTable>, query: &Value) -> Value {
        let newer = |known| self.committed.after(known, &service.machines).cloned();
        super::facts::answer(service, |known| newer(known).filter(|_| !self.has_diverged), query)
    }

    fn weight(&self) -> usize {
        size_of::<Self>() + self.reports.weight() + self.oracle.weight() + self.timeouts.weight()
    }
}
