//! Lengthens the election timeout while a disk is slow. An election needs two syncs in a row.
//!
//! The timeout grows at once, but shrinks only after the disks have been clearly faster for a while. Otherwise a disk whose
//! syncs take about one step would change it again and again, and fill the log.

use std::collections::BTreeMap;
use synod::base::{Micros, NodeId};

/// Each such time that a sync takes adds the usual timeout once more.
const SYNC_STEP: Micros = Micros::from_ms(60);
const FACTOR_MAX: u64 = 30;
/// The disk of a silent node counts for this long. A longer timeout stays for as long.
const REMEMBERED: Micros = Micros::from_ms(15_000);

#[derive(Default)]
pub struct Pace {
    /// The time of a sync at each node, and when the node has reported it.
    syncs: BTreeMap<NodeId, (Micros, Micros)>,
    /// How often the usual timeout is added, and when a sync has last come near to needing that.
    steps: u64,
    needed: Micros,
}

impl Pace {
    pub fn note(&mut self, node: NodeId, sync: Micros, now: Micros) {
        self.syncs.insert(node, (sync, now));
        self.syncs.retain(|_, (_, at)| now.since(*at) < REMEMBERED);
        let slowest = self.slowest().0.0.min(FACTOR_MAX * SYNC_STEP.0);
        if slowest * 3 / 2 >= self.steps * SYNC_STEP.0 {
            self.needed = now;
        } else if now.since(self.needed) >= REMEMBERED {
            (self.steps, self.needed) = (0, now);
        }
        self.steps = self.steps.max(slowest / SYNC_STEP.0);
    }

    fn slowest(&self) -> (Micros, NodeId) {
        self.syncs.iter().map(|(node, (sync, _))| (*sync, *node)).max().unwrap_or_default()
    }

    pub fn factor(&self) -> u64 {
        FACTOR_MAX.min(1 + self.steps)
    }

    /// What node `id` logs when the factor changes.
    pub fn sentence(&self, id: NodeId) -> String {
        let (sync, node) = self.slowest();
        match self.factor() {
            1 => format!("Node {id} has its usual timeouts again."),
            factor => format!(
                "Node {id} makes its timeouts {factor} times as long: the disk of node {node} is slow, and needs {} ms for a sync.",
                sync.0 / 1_000
            ),
        }
    }
}
