//! Strongly connected components, by Tarjan's algorithm without recursion. They decide every verdict.

use super::groups::Groups;
use super::{Graph, Node, Pattern, State};

/// A state that the search has not reached.
const NEW: u32 = 0;
/// A finished state has this mark plus the number of its component. An open state has its height on the stack.
const FINISHED: u32 = 1 << 31;
/// A finished state that lies on no cycle.
const ALONE: u32 = u32::MAX;

/// The components that have a cycle.
pub(crate) struct Components {
    marks: Vec<u32>,
    pub count: u32,
}

/// A state on the path of the depth-first search.
struct Frame {
    state: State,
    next_edge: u32,
    /// The lowest mark that the state is known to reach.
    lowest: u32,
}

impl Components {
    /// Finds the components for a pattern, among the nodes that `is_included` accepts.
    pub(crate) fn find(
        graph: &Graph,
        pattern: Pattern,
        is_included: impl Fn(Node) -> bool,
    ) -> Components {
        let mut marks = vec![ALONE; graph.state_count()];
        for (node, both) in (0..).zip(marks.as_chunks_mut::<2>().0) {
            if is_included(node) {
                both.fill(NEW);
            }
        }
        let mut found = Components { marks, count: 0 };
        let (mut path, mut open) = (Vec::new(), Vec::new());
        // Most edges lead to later transactions. So the path stays short if the search begins with the last one.
        for root in (0..graph.real_count).rev().map(|node| State::new(node, false)) {
            if found.marks[root.index()] == NEW {
                path.push(found.enter(root, &mut open));
            }
            while let Some(frame) = path.last_mut() {
                if let Some(next) = found.next_new(graph, pattern, frame) {
                    path.push(found.enter(next, &mut open));
                    continue;
                }
                let Frame { state, lowest, .. } = *frame;
                path.pop();
                if lowest == found.marks[state.index()] {
                    found.finish(&open[lowest as usize - 1..]);
                    open.truncate(lowest as usize - 1);
                } else if let Some(parent) = path.last_mut() {
                    parent.lowest = parent.lowest.min(lowest);
                }
            }
        }
        found
    }

    /// The component of a state, if that has a cycle.
    pub(crate) fn of(&self, state: State) -> Option<u32> {
        let mark = self.marks[state.index()];
        (FINISHED..ALONE).contains(&mark).then(|| mark - FINISHED)
    }

    /// The component of a node that was not entered by `rw`. Most patterns have no other state.
    pub(crate) fn of_node(&self, node: Node) -> Option<u32> {
        self.of(State::new(node, false))
    }

    /// The states of the real nodes of each component, in ascending order.
    pub(crate) fn members(&self, graph: &Graph) -> Groups<State> {
        let states = (0..2 * graph.real_count).map(State);
        Groups::new(self.count as usize, states.filter_map(|state| Some((self.of(state)?, state))))
    }

    fn enter(&mut self, state: State, open: &mut Vec<State>) -> Frame {
        open.push(state);
        self.marks[state.index()] = open.len() as u32;
        Frame { state, next_edge: 0, lowest: open.len() as u32 }
    }

    fn finish(&mut self, states: &[State]) {
        let mark = if states.len() == 1 { ALONE } else { FINISHED + self.count };
        self.count += u32::from(mark != ALONE);
        states.iter().for_each(|state| self.marks[state.index()] = mark);
    }

    /// Follows the remaining edges of a frame, until one leads to a new state.
    fn next_new(&self, graph: &Graph, pattern: Pattern, frame: &mut Frame) -> Option<State> {
        let (from, first) = (frame.state, frame.next_edge as usize);
        let mut visit = |next: Option<State>| {
            frame.next_edge += 1;
            match self.marks[next?.index()] {
                NEW => return next,
                mark => frame.lowest = frame.lowest.min(mark),
            }
            None
        };
        match graph.fork(from.node()) {
            Some(fork) => {
                let state = |child: &Node| Some(State::new(*child, from.is_after_rw()));
                fork.children[first..].iter().map(state).find_map(visit)
            }
            None => graph.edges.of(from.node())[first..]
                .iter()
                .find_map(|edge| visit(pattern.follow(from, edge))),
        }
    }
}
