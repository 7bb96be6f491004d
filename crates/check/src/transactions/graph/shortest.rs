//! Finds a shortest cycle in a component.
//!
//! Each cycle has a highest node. So a breadth-first search from each node needs to visit only lower ones. Few edges lead back
//! in time, and thus most of these searches end at once.

use super::components::Components;
use super::{Graph, Label, Node, Pattern, State};
use crate::transactions::anomaly::{Class, Dependency};
use std::collections::BTreeMap;

/// Each member of a component adds this many steps to the limit of the search. That keeps the time linear.
const STEPS_PER_MEMBER: u64 = 40;

/// An edge of a cycle. It leads to the node of the next hop.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Hop {
    pub from: Node,
    pub label: Label,
}

/// Where to search, and for what.
#[derive(Clone, Copy)]
pub(crate) struct Scope<'a> {
    pub pattern: Pattern,
    pub components: &'a Components,
    /// The members of one component.
    pub members: &'a [State],
}

/// The end of a path.
#[derive(Clone, Copy)]
struct Visit {
    state: State,
    /// Whether the path has taken the one `rw` edge of a `G-single-item`.
    has_spent_rw: bool,
    length: u32,
    /// The index of the visit before this one, and the edge from there.
    previous: Option<(u32, Label)>,
}

pub(crate) struct CycleSearch<'a> {
    graph: &'a Graph,
    steps_left: u64,
    /// Whether a state was visited, before and after the path has spent its `rw` edge.
    is_visited: Vec<[bool; 2]>,
    visited: Vec<State>,
    queue: Vec<Visit>,
    targets: Vec<Node>,
}

impl<'a> CycleSearch<'a> {
    /// All searches in the graph share `spare_steps`.
    pub(crate) fn new(graph: &'a Graph, spare_steps: u64) -> CycleSearch<'a> {
        CycleSearch {
            graph,
            steps_left: spare_steps,
            is_visited: vec![[false; 2]; graph.state_count()],
            visited: Vec::new(),
            queue: Vec::new(),
            targets: Vec::new(),
        }
    }

    /// Returns the shortest cycle that it finds, and whether the search was complete. It finds a cycle in spite of the
    /// limit, except for `G-single-item`, which a component need not have.
    pub(crate) fn shortest(&mut self, scope: Scope<'_>) -> (Option<Vec<Hop>>, bool) {
        let mut best = None;
        // Cycles of two are the most common, and the cheapest to find.
        let mut is_complete = self.improve(scope, &mut best, (2, 2));
        if best.is_none() {
            is_complete &= self.improve(scope, &mut best, (3, u32::MAX));
        }
        if best.is_none() && !is_complete {
            let start = scope.members.iter().find(|state| !state.is_after_rw());
            best = start.and_then(|start| self.cycle_from(scope, *start, Node::MAX, u32::MAX));
        }
        (best.map(first_loop), is_complete)
    }

    /// Searches from each member, until it has a cycle of `length_min`. Returns false at the limit.
    fn improve(
        &mut self,
        scope: Scope<'_>,
        best: &mut Option<Vec<Hop>>,
        (length_min, mut length_max): (u32, u32),
    ) -> bool {
        self.steps_left += STEPS_PER_MEMBER * scope.members.len() as u64;
        for start in scope.members {
            if length_max < length_min {
                break;
            }
            if self.steps_left == 0 {
                return false;
            }
            if let Some(cycle) = self.cycle_from(scope, *start, start.node(), length_max) {
                length_max = cycle.len() as u32 - 1;
                *best = Some(cycle);
            }
        }
        true
    }

    /// The shortest way from `start` back to it that has no node above `highest`.
    fn cycle_from(
        &mut self,
        scope: Scope<'_>,
        start: State,
        highest: Node,
        length_max: u32,
    ) -> Option<Vec<Hop>> {
        self.visited.drain(..).for_each(|state| self.is_visited[state.index()] = [false; 2]);
        self.targets.clear();
        self.queue.clear();
        self.queue.push(Visit { state: start, has_spent_rw: false, length: 0, previous: None });
        let (graph, component) = (self.graph, scope.components.of(start));
        let is_single = scope.pattern.anomaly.class == Class::GSingle;
        let mut index = 0;
        while let Some(&from) = self.queue.get(index).filter(|visit| visit.length < length_max) {
            let edges = graph.edges.of(from.state.node());
            self.steps_left = self.steps_left.saturating_sub(edges.len() as u64);
            for edge in edges {
                let spends_rw = is_single && edge.label.kind == Dependency::Rw;
                let next = scope.pattern.follow(from.state, edge);
                let Some(next) = next.filter(|_| !(spends_rw && from.has_spent_rw)) else {
                    continue;
                };
                let has_spent_rw = from.has_spent_rw || spends_rw;
                let previous = Some((index as u32, edge.label));
                self.targets.push(edge.to);
                while let Some(node) = self.targets.pop() {
                    let (state, fork) = (State::new(node, next.is_after_rw()), graph.fork(node));
                    if state == start {
                        return Some(self.path_to(previous));
                    }
                    let is_allowed = node != start.node()
                        && fork.map_or(node, |fork| fork.lowest) <= highest
                        && scope.components.of(state) == component;
                    if !is_allowed || !self.visit(state, has_spent_rw) {
                        continue;
                    }
                    match fork {
                        Some(fork) => self.targets.extend(fork.children.iter().rev()),
                        None => self.queue.push(Visit {
                            state,
                            has_spent_rw,
                            length: from.length + 1,
                            previous,
                        }),
                    }
                }
            }
            index += 1;
        }
        None
    }

    /// Marks a state as visited. Returns false if it had that mark.
    fn visit(&mut self, state: State, has_spent_rw: bool) -> bool {
        let mark = &mut self.is_visited[state.index()][usize::from(has_spent_rw)];
        let is_new = !std::mem::replace(mark, true);
        if is_new {
            self.visited.push(state);
            self.steps_left = self.steps_left.saturating_sub(1);
        }
        is_new
    }

    fn path_to(&self, mut last: Option<(u32, Label)>) -> Vec<Hop> {
        let mut hops = Vec::new();
        while let Some((index, label)) = last {
            let visit = self.queue[index as usize];
            hops.push(Hop { from: visit.state.node(), label });
            last = visit.previous;
        }
        hops.reverse();
        hops
    }
}

/// The first simple cycle in a closed path, from its lowest node on.
///
/// A path may pass a node in two states. If it is a shortest path, it does so only to keep two `rw` edges apart. The loop
/// between the two visits then begins and ends with other edges, and is a cycle of the same pattern.
fn first_loop(mut hops: Vec<Hop>) -> Vec<Hop> {
    let mut seen = BTreeMap::new();
    let inner =
        hops.iter().enumerate().find_map(|(index, hop)| Some(seen.insert(hop.from, index)?..index));
    if let Some(inner) = inner {
        hops = hops[inner].to_vec();
    }
    let lowest = (0..hops.len()).min_by_key(|index| hops[*index].from);
    hops.rotate_left(lowest.unwrap_or(0));
    hops
}
