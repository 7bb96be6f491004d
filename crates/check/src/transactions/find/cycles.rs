//! Finds the worst cycles of each component.
//!
//! Each pattern allows more edges than those that are worse. If a component has no cycle of a worse pattern, each of its cycles
//! is exactly of this pattern. Otherwise the worse cycle already rules out each level that this pattern could rule out.

use super::cases::{Case, Findings};
use crate::transactions::anomaly::{Anomaly, Class, Order, Source};
use crate::transactions::graph::components::Components;
use crate::transactions::graph::shortest::{CycleSearch, Hop, Scope};
use crate::transactions::graph::{Graph, Node, Pattern};

/// The steps that the searches for short cycles may take, beyond those that the size of the components allows.
const SPARE_STEPS: u64 = 30_000_000;

/// The cycles that are worse than `G2-item`. Those of one family have the same components.
const FAMILIES: [&[Class]; 3] =
    [&[Class::G0], &[Class::G1c], &[Class::GSingle, Class::GNonadjacent]];

/// Searches once for each of `sources`, with the edges of that source and of all before it.
pub(super) fn find(
    graph: &Graph,
    sources: &[Source],
    findings: &mut Findings,
    on_progress: &dyn Fn(f64),
) {
    let widest = |class| Pattern {
        anomaly: Anomaly { order: Order::Realtime, class },
        source: Source::Realtime,
    };
    let any = Components::find(graph, widest(Class::G2), |_| true);
    if any.count == 0 {
        return;
    }
    let without_rw =
        Components::find(graph, widest(Class::G1c), |node| any.of_node(node).is_some());
    let mut rounds: Vec<_> =
        sources.iter().flat_map(|source| Order::ALL.map(|order| (*source, order))).collect();
    // A level that respects real time and trusts the order of a process also trusts real time.
    rounds.retain(|round| *round != (Source::Process, Order::Realtime));
    let mut finder =
        Finder { graph, search: CycleSearch::new(graph, SPARE_STEPS), found: Vec::new(), findings };
    for (done, &(source, order)) in rounds.iter().enumerate() {
        on_progress(done as f64 / rounds.len() as f64);
        let pattern = |class| Pattern { anomaly: Anomaly { order, class }, source };
        let tangles = match done + 1 == rounds.len() {
            true => &any,
            false => {
                &Components::find(graph, pattern(Class::G2), |node| any.of_node(node).is_some())
            }
        };
        finder.search_tangles(tangles, &without_rw, pattern);
    }
}

struct Finder<'a> {
    graph: &'a Graph,
    search: CycleSearch<'a>,
    /// For each pattern so far, a node of each component that has such a cycle.
    found: Vec<(Pattern, Vec<Node>)>,
    findings: &'a mut Findings,
}

impl Finder<'_> {
    /// Finds the worst cycles in the components of all edges of one round.
    fn search_tangles(
        &mut self,
        tangles: &Components,
        without_rw: &Components,
        pattern: impl Fn(Class) -> Pattern,
    ) {
        for family in FAMILIES {
            let (worst, takes_rw) = (pattern(family[0]), family[0] > Class::G1c);
            let has_worse = self.has_worse_cycle(tangles, worst);
            if has_worse.contains(&false) && (takes_rw || without_rw.count > 0) {
                let components = Components::find(self.graph, worst, |node| {
                    (takes_rw || without_rw.of_node(node).is_some())
                        && tangles.of_node(node).is_some_and(|tangle| !has_worse[tangle as usize])
                });
                family.iter().for_each(|class| self.search_each(&components, pattern(*class)));
            }
        }
        self.search_each(tangles, pattern(Class::G2));
    }

    /// Searches each component that has no worse cycle.
    fn search_each(&mut self, components: &Components, pattern: Pattern) {
        let has_worse = self.has_worse_cycle(components, pattern);
        if !has_worse.contains(&false) {
            return;
        }
        let members = components.members(self.graph);
        let mut nodes = Vec::new();
        let open = (0..components.count).filter(|component| !has_worse[*component as usize]);
        for members in open.map(|component| members.of(component)) {
            match self.search.shortest(Scope { pattern, components, members }) {
                (Some(hops), is_shortest) => {
                    nodes.extend(members.iter().find(|it| !it.is_after_rw()).map(|it| it.node()));
                    self.report(hops, is_shortest);
                }
                (None, false) => self.findings.unfinished.push(pattern),
                (None, true) => {}
            }
        }
        self.found.push((pattern, nodes));
    }

    /// For each component, whether a cycle that is worse than the pattern was found in it.
    fn has_worse_cycle(&self, components: &Components, pattern: Pattern) -> Vec<bool> {
        let mut has_worse = vec![false; components.count as usize];
        for (other, nodes) in &self.found {
            if other.source <= pattern.source && other.anomaly.is_as_bad_as(pattern.anomaly) {
                let known = nodes.iter().filter_map(|node| components.of_node(*node));
                known.for_each(|component| has_worse[component as usize] = true);
            }
        }
        has_worse
    }

    fn report(&mut self, hops: Vec<Hop>, is_shortest: bool) {
        let kinds: Vec<_> = hops.iter().map(|hop| hop.label.kind).collect();
        let source = hops.iter().map(|hop| hop.label.source).max().unwrap_or(Source::Observed);
        self.findings.add(
            Anomaly::of_cycle(&kinds),
            source,
            hops.len(),
            Case::Cycle { hops, is_shortest },
        );
    }
}
