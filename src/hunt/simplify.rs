//! Shrinking passes that simplify nodes, network, options, operations and times.

use super::changes::{with_one_behaviour_less, without_last_argument, without_node};
use super::manual::{STEP_TIME, at_step};
use super::shrink::Shrinker;
use crate::base::{Micros, Ratio};
use crate::scenario::{Network, Scenario};
use serde_json::Value;

impl Shrinker<'_> {
    /// Removes nodes, down to the smallest cluster for which the protocol claims safety.
    pub(super) fn fewer_nodes(&mut self, best: &mut Scenario) {
        'again: while usize::from(best.nodes) > self.registry.nodes_min(best) && !self.is_over() {
            for gone in (0..best.nodes).rev() {
                if let Some(changed) = without_node(self.registry, best, gone)
                    && self.take(best, changed)
                {
                    continue 'again;
                }
            }
            return;
        }
    }

    pub(super) fn simplify_network(&mut self, best: &mut Scenario) {
        if !best.sites.is_empty() {
            self.take(best, Scenario { sites: Vec::new(), ..best.clone() });
        }
        let plain = Network { manual: best.network.manual, ..Network::default() };
        let mut changed = best.clone();
        changed.network = plain;
        // If the default network loses the violation, reset one setting at a time.
        if best.network != plain && !self.take(best, changed) {
            let changes: [fn(&mut Network); 4] = [
                |network| network.loss = Ratio::ZERO,
                |network| network.duplicate = Ratio::ZERO,
                |network| network.reorder = Ratio::ZERO,
                |network| network.latency = [Micros::from_ms(10); 2],
            ];
            for change in changes {
                let mut changed = best.clone();
                change(&mut changed.network);
                self.take(best, changed);
            }
        }
        for seed in 1..=3 {
            if best.seed > seed {
                let mut changed = best.clone();
                changed.seed = seed;
                self.take(best, changed);
            }
        }
    }

    /// Resets each option that the violation does not need.
    pub(super) fn simplify_options(&mut self, best: &mut Scenario) {
        let Value::Object(options) = best.options.clone() else {
            return;
        };
        for name in options.keys().filter(|name| *name != "mutant") {
            let mut changed = best.clone();
            if let Value::Object(options) = &mut changed.options {
                options.remove(name);
            }
            self.take(best, changed);
        }
        let plain = crate::sim::Clients {
            count: best.clients.count,
            workload: best.clients.workload.clone(),
            ..crate::sim::Clients::default()
        };
        // With default settings a client could give up, which would look like a liveness violation.
        if !self.breach.is_liveness() {
            let mut changed = best.clone();
            changed.clients = plain;
            self.take(best, changed);
        }
        if best.clients.count == 0 {
            let mut changed = best.clone();
            changed.clients.workload = None;
            self.take(best, changed);
        }
    }

    /// Removes optional arguments that the violation does not need, last first.
    pub(super) fn simplify_operations(&mut self, best: &mut Scenario) {
        for place in 0..best.script.len() {
            while !self.is_over()
                && let Some(changed) = without_last_argument(best, place)
                && self.take(best, changed)
            {}
        }
    }

    /// Rounds the script's times to 10 ms, or else to 1 ms.
    pub(super) fn tidy_times(&mut self, best: &mut Scenario) {
        if best.network.manual {
            let mut changed = best.clone();
            let actions = best.script.iter().map(|entry| entry.0.action.clone());
            changed.script = actions.zip(1..).map(|(a, tick)| at_step(a, tick)).collect();
            changed.until = Micros(STEP_TIME.0 * (changed.script.len() as u64 + 1));
            self.take(best, changed);
            return;
        }
        for grain in [10_000, 1_000] {
            let mut changed = best.clone();
            for entry in &mut changed.script {
                entry.0.at = Micros((entry.0.at.0 + grain / 2) / grain * grain);
                entry.0.after = 0;
            }
            changed.until = Micros(changed.until.0.div_ceil(grain) * grain);
            if self.take(best, changed) {
                return;
            }
        }
    }

    /// Removes the Byzantine behaviours that the violation does not need.
    pub(super) fn fewer_ways(&mut self, best: &mut Scenario) {
        let mut place = 0;
        while place < best.script.len() && !self.is_over() {
            let less = with_one_behaviour_less(best, place);
            if !less.into_iter().any(|changed| self.take(best, changed)) {
                place += 1;
            }
        }
    }
}
