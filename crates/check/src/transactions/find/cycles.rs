//! Finds the worst cycles of each component.
//!
//! Each pattern allows more edges than those that are worse. If a component has no cycle of a worse pattern, each of its cycles
//! is exactly of this pattern. Otherwise the worse cycle already rules out each level that this pattern could rule out.

use super::cases::{Case, Findings};
use crate::transactions::anomaly::{Anomaly, Class, Order, Source};
use crate::transactions::graph::components::Components;
use crate::transactions::graph::shortest::{CycleSearch, Hop, Scope};
use crate::transactions::graph::{Graph, Node, Pattern, State};

/// The steps that the searches for short cycles may take, beyond those that the size of the components allows.
const SPARE_STEPS: u64 = 30_000_000;

/// The cycles that need the same components.
const FAMILIES: [&[Class]; 4] =
    [&[Class::G0], &[Class::G1c], &[Class::GSingle, Class::GNonadjacent], &[Class::G2]];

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
    let any = Components::find(graph, widest(Class::G2), None);
    if any.count == 0 {
        return;
    }
    let without_rw = Components::find(graph, widest(Class::G1c), Some(&any));
    let mut rounds: Vec<_> =
        sources.iter().flat_map(|source| Order::ALL.map(|order| (*source, order))).collect();
    // A level that respects real time and trusts the order of a process also trusts real time.
    rounds.retain(|round| *round != (Source::Process, Order::Realtime));
    let mut finder =
        Finder { graph, search: CycleSearch::new(graph, SPARE_STEPS), found: Vec::new(), findings };
    for (done, &(source, order)) in rounds.iter().enumerate() {
        on_progress(done as f64 / rounds.len() as f64);
        let pattern = |class| Pattern { anomaly: Anomaly { order, class }, source };
        for family in FAMILIES {
            let within = if family[0] <= Class::G1c { &without_rw } else { &any };
            if within.count > 0 {
                let components = Components::find(graph, pattern(family[0]), Some(within));
                family.iter().for_each(|class| finder.search_each(&components, pattern(*class)));
            }
        }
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
    /// Searches each component that has no worse cycle.
    fn search_each(&mut self, components: &Components, pattern: Pattern) {
        let open = self.without_worse_cycle(components, pattern);
        if open.is_empty() {
            return;
        }
        let members = components.members(self.graph);
        let mut nodes = Vec::new();
        for members in open.into_iter().map(|component| members.of(component)) {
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

    fn without_worse_cycle(&self, components: &Components, pattern: Pattern) -> Vec<u32> {
        let mut has_worse = vec![false; components.count as usize];
        for (other, nodes) in &self.found {
            if other.source <= pattern.source && other.anomaly.is_as_bad_as(pattern.anomaly) {
                let known = nodes.iter().filter_map(|node| components.of(State::new(*node, false)));
                known.for_each(|component| has_worse[component as usize] = true);
            }
        }
        (0..components.count).filter(|component| !has_worse[*component as usize]).collect()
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
