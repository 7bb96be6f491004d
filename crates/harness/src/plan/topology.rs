//! The neighbours that the workload `broadcast` suggests to each node.

use super::settings::Topology;
use std::collections::BTreeMap;

/// The field `topology` of the message of that type.
pub fn by_name(topology: Topology, names: &[String]) -> BTreeMap<&String, Vec<&String>> {
    if topology == Topology::Line && names.len() == 1 {
        return BTreeMap::new(); // As in Maelstrom.
    }
    let named = |node| {
        neighbours(topology, node, names.len()).into_iter().map(|other| &names[other]).collect()
    };
    names.iter().zip((0..names.len()).map(named)).collect()
}

/// The neighbours of `node` among `count` nodes, in Maelstrom's order.
fn neighbours(topology: Topology, node: usize, count: usize) -> Vec<usize> {
    let mut neighbours = match topology {
        Topology::Grid => grid(node, (count - 1).isqrt() + 1),
        Topology::Line => tree(node, 1),
        Topology::Total => (0..count).collect(),
        Topology::Tree | Topology::Tree2 => tree(node, 2),
        Topology::Tree3 => tree(node, 3),
        Topology::Tree4 => tree(node, 4),
    };
    neighbours.retain(|&other| other < count && other != node);
    neighbours
}

fn grid(node: usize, width: usize) -> Vec<usize> {
    let column = node % width;
    let right = (column + 1 < width).then(|| node + 1);
    let left = (column > 0).then(|| node - 1);
    [Some(node + width), node.checked_sub(width), right, left].into_iter().flatten().collect()
}

fn tree(node: usize, children: usize) -> Vec<usize> {
    let parent = node.checked_sub(1).map(|before| before / children);
    parent.into_iter().chain((1..=children).map(|child| node * children + child)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_topology_lists_its_neighbours_in_order() {
        let all =
            |topology| format!("{:?}", [0, 1, 2, 3, 4].map(|node| neighbours(topology, node, 5)));
        assert_eq!(all(Topology::Grid), "[[3, 1], [4, 2, 0], [1], [0, 4], [1, 3]]");
        assert_eq!(all(Topology::Line), "[[1], [0, 2], [1, 3], [2, 4], [3]]");
        assert_eq!(all(Topology::Tree), "[[1, 2], [0, 3, 4], [0], [1], [1]]");
        assert_eq!(all(Topology::Tree3), "[[1, 2, 3], [0, 4], [0], [0], [1]]");
        assert_eq!(neighbours(Topology::Total, 1, 3), [0, 2]);
        assert_eq!(neighbours(Topology::Grid, 12, 25), [17, 7, 13, 11]);
    }
}
