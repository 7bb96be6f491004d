//! Links many nodes to many others with few edges.

use super::{GraphBuilder, Label, Node};
use std::ops::Range;

/// Up to this number of targets, plain edges are cheaper than forks.
const PLAIN_MAX: usize = 2;

/// A row of targets. Its forks are made when the first edge needs them.
pub(crate) struct Fan {
    targets: Vec<Node>,
    /// `tails[n]` stands for the last `n + 1` targets.
    tails: Vec<Node>,
    /// A segment tree: `tree[n]` stands for `tree[2 * n]` and `tree[2 * n + 1]`, and the second half is the targets.
    tree: Vec<Node>,
}

impl Fan {
    pub(crate) fn new(targets: Vec<Node>) -> Fan {
        Fan { targets, tails: Vec::new(), tree: Vec::new() }
    }

    /// Links `from` to each target except itself. The targets must be sorted and distinct.
    pub(crate) fn link_others(&mut self, graph: &mut GraphBuilder, from: Node, label: Label) {
        let own = self.targets.binary_search(&from).ok();
        self.link_tail(graph, from, 0, [own, None], label);
    }

    /// Links `from` to the targets from the index `start` on, except those at the indexes `gaps`.
    pub(crate) fn link_tail(
        &mut self,
        graph: &mut GraphBuilder,
        from: Node,
        mut start: usize,
        mut gaps: [Option<usize>; 2],
        label: Label,
    ) {
        gaps.sort_unstable();
        for gap in gaps.into_iter().flatten() {
            if gap >= start {
                self.link_range(graph, from, start..gap, label);
                start = gap + 1;
            }
        }
        self.link_range(graph, from, start..self.targets.len(), label);
    }

    fn link_range(
        &mut self,
        graph: &mut GraphBuilder,
        from: Node,
        range: Range<usize>,
        label: Label,
    ) {
        let count = self.targets.len();
        if range.len() <= PLAIN_MAX {
            self.targets[range].iter().for_each(|to| graph.link(from, *to, label));
        } else if range.end == count {
            for length in self.tails.len()..range.len() {
                self.tails
                    .push(graph.fork(self.targets[count - 1 - length], self.tails.last().copied()));
            }
            graph.link(from, self.tails[range.len() - 1], label);
        } else {
            self.make_tree(graph);
            let (mut low, mut high) = (count + range.start, count + range.end);
            while low < high {
                if low % 2 == 1 {
                    graph.link(from, self.tree[low], label);
                }
                if high % 2 == 1 {
                    graph.link(from, self.tree[high - 1], label);
                }
                (low, high) = (low.div_ceil(2), high / 2);
            }
        }
    }

    fn make_tree(&mut self, graph: &mut GraphBuilder) {
        if self.tree.is_empty() {
            self.tree = self.targets.repeat(2);
            for index in (1..self.targets.len()).rev() {
                self.tree[index] = graph.fork(self.tree[2 * index], Some(self.tree[2 * index + 1]));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::transactions::Dependency;

    #[test]
    fn the_edges_stand_for_exactly_the_chosen_targets() {
        let mut random = fastrand::Rng::with_seed(1);
        for _ in 0..2000 {
            let count = random.u32(1..40);
            let [start, one, two] = [(); 3].map(|()| random.u32(..count));
            let mut graph = GraphBuilder::new(count as usize + 1);
            let gaps = [one, two].map(|gap| Some(gap as usize));
            let label = Label::observed(Dependency::Rw, 0);
            Fan::new((0..count).collect()).link_tail(
                &mut graph,
                count,
                start as usize,
                gaps,
                label,
            );
            let graph = graph.finish();
            let mut open: Vec<Node> = graph.edges.of(count).iter().map(|edge| edge.to).collect();
            let mut reached = Vec::new();
            while let Some(node) = open.pop() {
                match graph.fork(node) {
                    Some(fork) => open.extend(fork.children),
                    None => reached.push(node),
                }
            }
            reached.sort_unstable();
            assert_eq!(
                reached,
                Vec::from_iter((start..count).filter(|it| ![one, two].contains(it)))
            );
        }
    }
}
