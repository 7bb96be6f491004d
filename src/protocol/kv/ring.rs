//! The ring: which nodes store which keys (DeCandia et al., *Dynamo: Amazon's Highly Available
//! Key-value Store*, 2007, section 4.2).
//!
//! Keys and nodes have positions on a circle of 2^64 positions. A node has several, its *virtual
//! nodes*, so that if it leaves, many others share its keys. The first `n` different nodes clockwise
//! from a key's position store the key: its *preference list*.

use crate::base::{Digest, NodeId, mix};
use std::collections::BTreeSet;
use std::hash::Hasher;
use std::sync::Arc;

/// The ring of some members. All nodes that know the same members compute the same ring.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Ring {
    /// Sorted by position.
    tokens: Vec<(u64, NodeId)>,
    /// For each token, the nodes that store the keys after the token before it, up to this one.
    replicas: Vec<Box<[NodeId]>>,
    members: Box<[NodeId]>,
}

/// A range of positions whose keys have the same replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Range<'a> {
    /// The first position.
    pub from: u64,
    /// The last position.
    pub to: u64,
    /// The nodes that store its keys, the preferred coordinator first.
    pub replicas: &'a [NodeId],
}

impl Ring {
    /// The ring of `members`, each with `virtual_nodes` tokens, where `n` nodes store each key.
    pub fn new(members: &[NodeId], virtual_nodes: u32, n: usize) -> Ring {
        let mut tokens: Vec<(u64, NodeId)> = members
            .iter()
            .flat_map(|node| (0..virtual_nodes).map(|k| (token(*node, k), *node)))
            .collect();
        tokens.sort_unstable();
        tokens.dedup_by_key(|(position, _)| *position);
        let mut ring = Ring { tokens, replicas: Vec::new(), members: members.into() };
        ring.replicas =
            (0..ring.tokens.len()).map(|place| ring.walk_from(place).take(n).collect()).collect();
        ring
    }

    /// The nodes that belong to it, in order.
    pub fn members(&self) -> &[NodeId] {
        &self.members
    }

    /// The virtual nodes, in order of position.
    pub fn tokens(&self) -> &[(u64, NodeId)] {
        &self.tokens
    }

    /// The place of the first token at or after `position`.
    fn place(&self, position: u64) -> usize {
        let place = self.tokens.partition_point(|(at, _)| *at < position);
        if place < self.tokens.len() { place } else { 0 }
    }

    /// All members, each once, clockwise from the token at `place`.
    fn walk_from(&self, place: usize) -> impl Iterator<Item = NodeId> + '_ {
        let (after, before) = (&self.tokens[place..], &self.tokens[..place]);
        let mut seen = BTreeSet::new();
        after.iter().chain(before).map(|(_, node)| *node).filter(move |node| seen.insert(*node))
    }

    /// All members, each once, clockwise from `position`: the preference list, then the nodes that
    /// take the place of those that cannot be reached.
    pub fn walk(&self, position: u64) -> impl Iterator<Item = NodeId> + '_ {
        self.walk_from(self.place(position))
    }

    /// The nodes that store the keys at `position`, the preferred coordinator first.
    pub fn replicas(&self, position: u64) -> &[NodeId] {
        self.replicas.get(self.place(position)).map_or(&[], |list| list)
    }

    /// The ranges, in order of position. The one that goes through zero comes in two parts.
    pub fn ranges(&self) -> impl Iterator<Item = Range<'_>> {
        let ends = self.tokens.iter().map(|(at, _)| *at).chain([u64::MAX]);
        // The first token also has the keys after the last token.
        let replicas = self.replicas.iter().chain(self.replicas.first());
        let mut next = Some(0);
        ends.zip(replicas).filter_map(move |(to, replicas)| {
            let from = std::mem::replace(&mut next, to.checked_add(1))?;
            Some(Range { from, to, replicas })
        })
    }

    /// The ranges whose keys both `a` and `b` store. Adjacent ranges are joined.
    pub fn common(&self, a: NodeId, b: NodeId) -> Arc<[(u64, u64)]> {
        let mut common: Vec<(u64, u64)> = Vec::with_capacity(self.tokens.len() / 2 + 1);
        for range in self.ranges() {
            if !range.replicas.contains(&a) || !range.replicas.contains(&b) {
                continue;
            }
            match common.last_mut() {
                Some((_, to)) if to.checked_add(1) == Some(range.from) => *to = range.to,
                _ => common.push((range.from, range.to)),
            }
        }
        common.into()
    }
}

/// The position of a node's `k`-th virtual node.
fn token(node: NodeId, k: u32) -> u64 {
    mix(Digest::of(&(0x746f_6b65_u32, node, k)))
}

/// The position of a key.
pub fn position_of(key: &str) -> u64 {
    let mut digest = Digest::default();
    for chunk in key.as_bytes().chunks(8) {
        // Little-endian. Copying a few bytes is a slow call in wasm.
        digest.write_u64(chunk.iter().rfold(0, |word, byte| word << 8 | u64::from(*byte)));
    }
    digest.write_u64(key.len() as u64);
    // Positions are compared from the highest bit on, so the bits must be spread evenly.
    mix(digest.finish())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn nodes(count: usize) -> Vec<NodeId> {
        NodeId::first(count).collect()
    }

    #[test]
    fn preference_lists_have_n_different_nodes() {
        for members in 1..=9 {
            for n in 1..=members {
                let ring = Ring::new(&nodes(members), 8, n);
                for key in 0..200 {
                    let position = position_of(&format!("key {key}"));
                    let replicas = ring.replicas(position);
                    assert_eq!(replicas.len(), n);
                    let walk: Vec<NodeId> = ring.walk(position).collect();
                    assert_eq!((&walk[..n], walk.len()), (replicas, members));
                }
            }
        }
        let empty = Ring::new(&[], 8, 3);
        assert!(empty.replicas(7).is_empty() && empty.walk(7).next().is_none());
        assert_eq!(empty.ranges().count(), 0);
    }

    #[test]
    fn ranges_cover_the_ring_once() {
        let ring = Ring::new(&nodes(5), 8, 3);
        let mut next = Some(0);
        for range in ring.ranges() {
            assert_eq!(Some(range.from), next);
            next = range.to.checked_add(1);
            for position in [range.from, range.to] {
                assert_eq!(ring.replicas(position), range.replicas);
            }
        }
        assert_eq!(next, None);
        let (a, b) = (NodeId(1), NodeId(4));
        let both = |position: u64| {
            let replicas = ring.replicas(position);
            replicas.contains(&a) && replicas.contains(&b)
        };
        let common = ring.common(a, b);
        for key in 0..2_000 {
            let position = position_of(&format!("key {key}"));
            let within = |(from, to): &(u64, u64)| (*from..=*to).contains(&position);
            assert_eq!(common.iter().any(within), both(position));
        }
        assert_eq!(common, ring.common(b, a));
    }

    #[test]
    fn keys_are_spread_over_the_nodes() {
        let ring = Ring::new(&nodes(5), 64, 3);
        let mut counts = [0u32; 5];
        for key in 0..10_000 {
            for node in ring.replicas(position_of(&format!("key {key}"))) {
                counts[node.index()] += 1;
            }
        }
        assert!(counts.iter().all(|count| (4_200..7_800).contains(count)), "{counts:?}");
    }

    #[test]
    fn a_new_node_takes_its_share_and_moves_no_other_key() {
        let (before, after) = (Ring::new(&nodes(5), 32, 1), Ring::new(&nodes(6), 32, 1));
        let mut moved = 0;
        for key in 0..10_000 {
            let position = position_of(&format!("key {key}"));
            let (old, new) = (before.replicas(position)[0], after.replicas(position)[0]);
            if old != new {
                assert_eq!(new, NodeId(5), "only to the new node");
                moved += 1;
            }
        }
        assert!((800..2_700).contains(&moved), "{moved} of 10,000, a sixth");
    }
}
