//! Lengthens the election timeout while a disk is slow. An election needs two syncs in a row.

use std::collections::BTreeMap;
use synod::base::{Micros, NodeId};

/// Each such time that a sync takes adds the usual timeout once more.
const SYNC_STEP: Micros = Micros::from_ms(60);
const FACTOR_MAX: u64 = 30;
/// The disk of a silent node counts for this long.
const REMEMBERED: Micros = Micros::from_ms(15_000);

/// The time of a sync at each node, and when the node has reported it.
#[derive(Default)]
pub struct Pace(BTreeMap<NodeId, (Micros, Micros)>);

impl Pace {
    pub fn note(&mut self, node: NodeId, sync: Micros, now: Micros) {
        self.0.insert(node, (sync, now));
        self.0.retain(|_, (_, at)| now.since(*at) < REMEMBERED);
    }

    fn slowest(&self) -> (Micros, NodeId) {
        self.0.iter().map(|(node, (sync, _))| (*sync, *node)).max().unwrap_or_default()
    }

    pub fn factor(&self) -> u64 {
        FACTOR_MAX.min(1 + self.slowest().0.0 / SYNC_STEP.0)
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
