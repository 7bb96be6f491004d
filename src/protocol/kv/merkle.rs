//! The data of a node as a Merkle tree over the ring (Merkle 1988; Dynamo, section 4.7).
//!
//! The tree divides the ring into sixteen parts, each part again into sixteen, and so on. A leaf has
//! a few keys. Each part has the sum of the digests of its items. So two nodes need one number to see
//! whether they have the same data. If they do not, they find what differs by going down the tree
//! where the sums differ. A sum can be computed for any range of the ring, so two nodes compare only
//! the ranges that both of them store.
//!
//! A clone shares all nodes of the tree. A change copies only the path to the changed leaf.

use super::item::Item;
use crate::base::{Display, SerializeDisplay};
use std::sync::Arc;

/// The number of parts into which a part is divided.
pub const FAN: usize = 16;
/// How many bits of a position choose one of the parts.
const BITS: u32 = FAN.trailing_zeros();
/// The greatest depth: a part at this depth is a single position.
pub const DEPTH_MAX: u8 = (u64::BITS / BITS) as u8;
/// The most items in a leaf that can still be divided.
const LEAF_MAX: usize = 16;

/// A part of the ring: the positions that begin with the same bits. As text, it is those bits in
/// hexadecimal: `3f`; `-` for the whole ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, SerializeDisplay, Display)]
#[display(if *depth == 0, "-")]
#[display("{:.*}", usize::from(*depth), format!("{from:016x}"))]
pub struct Part {
    /// The part's first position.
    pub from: u64,
    /// How often the ring was divided to get it.
    pub depth: u8,
}

impl Part {
    /// The whole ring.
    pub const WHOLE: Part = Part { from: 0, depth: 0 };

    /// The bits that the part's positions do not share.
    fn rest(self) -> u64 {
        let shared = u32::from(self.depth) * BITS;
        u64::MAX.checked_shr(shared).unwrap_or(0)
    }

    /// The part's last position.
    pub fn to(self) -> u64 {
        self.from | self.rest()
    }

    /// The `n`-th child of this part, if it can be divided.
    pub fn kid(self, n: usize) -> Option<Part> {
        if self.depth >= DEPTH_MAX || n >= FAN {
            return None;
        }
        let depth = self.depth + 1;
        let shift = u64::BITS - u32::from(depth) * BITS;
        Some(Part { from: self.from | (n as u64) << shift, depth })
    }

    /// Whether dividing the ring can give it.
    pub(super) fn is_valid(self) -> bool {
        self.depth <= DEPTH_MAX && self.from & self.rest() == 0
    }
}

/// The data of a node.
#[derive(Clone, Debug, Default)]
pub struct Tree {
    root: Node,
}

#[derive(Clone, Debug)]
struct Node {
    /// The sum of the digests of all items below that are not hidden.
    sum: u64,
    /// The number of items below.
    count: usize,
    children: Children,
}

#[derive(Clone, Debug)]
enum Children {
    /// Sorted by position and key.
    Leaf(Vec<Entry>),
    Branch(Box<[Option<Arc<Node>>; FAN]>),
}

#[derive(Clone, Debug)]
struct Entry {
    item: Arc<Item>,
    /// Left out when nodes compare their data.
    hidden: bool,
}

impl Entry {
    fn digest(&self) -> u64 {
        if self.hidden { 0 } else { self.item.digest() }
    }
}

impl Default for Node {
    fn default() -> Node {
        Node { sum: 0, count: 0, children: Children::Leaf(Vec::new()) }
    }
}

impl Tree {
    /// The number of keys.
    pub fn len(&self) -> usize {
        self.root.count
    }

    /// Whether there are no keys.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The item of `key`, whose position is `position`.
    pub fn get(&self, position: u64, key: &str) -> Option<&Arc<Item>> {
        self.root.get((position, key), 0)
    }

    /// Stores an item in place of the one with the same key, which is returned.
    pub fn insert(&mut self, item: Arc<Item>) -> Option<Arc<Item>> {
        self.root.put(Entry { item, hidden: false }, 0).map(|before| before.item)
    }

    /// Leaves the item of a key out when nodes compare their data, or includes it again.
    pub fn hide(&mut self, position: u64, key: &str, hidden: bool) {
        if let Some(item) = self.get(position, key).map(Arc::clone) {
            self.root.put(Entry { item, hidden }, 0);
        }
    }

    /// Removes the item of a key, and returns it.
    pub fn remove(&mut self, position: u64, key: &str) -> Option<Arc<Item>> {
        self.get(position, key)?;
        self.root.replace((position, key), None, 0).map(|before| before.item)
    }

    /// All items, in order of position.
    pub fn iter(&self) -> impl Iterator<Item = &Arc<Item>> {
        self.entries(Part::WHOLE, &[(0, u64::MAX)]).into_iter().map(|entry| &entry.item)
    }

    /// The items that nodes compare, with positions in `part` and in one of `ranges`, which are
    /// sorted.
    pub fn within(&self, part: Part, ranges: &[(u64, u64)]) -> Vec<&Arc<Item>> {
        let compared = self.entries(part, ranges).into_iter().filter(|entry| !entry.hidden);
        compared.map(|entry| &entry.item).collect()
    }

    fn entries(&self, part: Part, ranges: &[(u64, u64)]) -> Vec<&Entry> {
        let mut found = Vec::new();
        for range in overlaps(part, ranges) {
            self.root.collect(Part::WHOLE, range, &mut found);
        }
        found
    }

    /// The sum of the digests of the items that [`Tree::within`] returns, and the number of all items
    /// there, hidden ones included.
    pub fn sum(&self, part: Part, ranges: &[(u64, u64)]) -> (u64, usize) {
        let sums = overlaps(part, ranges).map(|range| self.root.sum_of(Part::WHOLE, range));
        sums.fold((0, 0), add)
    }

    /// The sums of the sixteen parts of `part`.
    pub fn sums(&self, part: Part, ranges: &[(u64, u64)]) -> [u64; FAN] {
        std::array::from_fn(|n| part.kid(n).map_or(0, |child| self.sum(child, ranges).0))
    }
}

fn add(a: (u64, usize), b: (u64, usize)) -> (u64, usize) {
    (a.0.wrapping_add(b.0), a.1 + b.1)
}

/// The parts of `ranges` that are in `part`.
fn overlaps(part: Part, ranges: &[(u64, u64)]) -> impl Iterator<Item = (u64, u64)> + '_ {
    let (low, high) = (part.from, part.to());
    let first = ranges.partition_point(|(_, to)| *to < low);
    let meet = ranges[first..].iter().take_while(move |(from, _)| *from <= high);
    meet.map(move |(from, to)| (low.max(*from), high.min(*to)))
}

/// Which of the sixteen parts of a part at `depth` has this position.
fn child_index(position: u64, depth: u8) -> usize {
    let shift = u64::BITS - (u32::from(depth) + 1) * BITS;
    (position >> shift) as usize & (FAN - 1)
}

/// The place of an entry in a leaf, or the place where it belongs.
fn find(entries: &[Entry], address: (u64, &str)) -> Result<usize, usize> {
    let (position, key) = address;
    entries.binary_search_by(|Entry { item, .. }| {
        item.position().cmp(&position).then_with(|| (**item.key()).cmp(key))
    })
}

/// The entries of a leaf that are in a range.
fn entries_in(entries: &[Entry], (from, to): (u64, u64)) -> impl Iterator<Item = &Entry> {
    entries.iter().filter(move |entry| (from..=to).contains(&entry.item.position()))
}

/// The parts of a branch that overlap a range. The branch is at `part`.
fn children_in(
    children: &[Option<Arc<Node>>; FAN],
    part: Part,
    (from, to): (u64, u64),
) -> impl Iterator<Item = (&Node, Part)> {
    let children = children.iter().enumerate();
    let children = children.filter_map(move |(n, child)| Some((child.as_deref()?, part.kid(n)?)));
    children.filter(move |(_, part)| part.from <= to && part.to() >= from)
}

impl Node {
    fn get(&self, address: (u64, &str), depth: u8) -> Option<&Arc<Item>> {
        match &self.children {
            Children::Leaf(entries) => {
                find(entries, address).ok().map(|place| &entries[place].item)
            }
            Children::Branch(children) => {
                children[child_index(address.0, depth)].as_ref()?.get(address, depth + 1)
            }
        }
    }

    /// Stores an entry. Returns the former one of the same key.
    fn put(&mut self, entry: Entry, depth: u8) -> Option<Entry> {
        let item = Arc::clone(&entry.item);
        self.replace((item.position(), item.key()), Some(entry), depth)
    }

    /// Stores `entry` at its address, or removes the entry there if `entry` is `None`. Returns the
    /// former entry.
    fn replace(&mut self, address: (u64, &str), entry: Option<Entry>, depth: u8) -> Option<Entry> {
        let digest_of = |entry: &Option<Entry>| entry.as_ref().map_or(0, Entry::digest);
        self.sum = self.sum.wrapping_add(digest_of(&entry));
        self.count += usize::from(entry.is_some());
        let before = match &mut self.children {
            Children::Branch(children) => {
                let child = children[child_index(address.0, depth)].get_or_insert_default();
                Arc::make_mut(child).replace(address, entry, depth + 1)
            }
            Children::Leaf(entries) => match (find(entries, address), entry) {
                (Ok(place), Some(entry)) => Some(std::mem::replace(&mut entries[place], entry)),
                (Ok(place), None) => Some(entries.remove(place)),
                (Err(place), Some(entry)) => {
                    entries.insert(place, entry);
                    None
                }
                (Err(_), None) => None,
            },
        };
        self.sum = self.sum.wrapping_sub(digest_of(&before));
        self.count -= usize::from(before.is_some());
        if self.count == 0 {
            *self = Node::default();
        }
        self.divide(depth);
        before
    }

    /// Divides a leaf that has become too long.
    fn divide(&mut self, depth: u8) {
        if let Children::Leaf(entries) = &mut self.children
            && entries.len() > LEAF_MAX
            && depth < DEPTH_MAX
        {
            let entries = std::mem::take(entries);
            *self = Node { children: Children::Branch(Box::default()), ..Node::default() };
            for entry in entries {
                self.put(entry, depth);
            }
        }
    }

    /// Adds the entries that are in `range` to `found`. This node is at `part`.
    fn collect<'a>(&'a self, part: Part, range: (u64, u64), found: &mut Vec<&'a Entry>) {
        match &self.children {
            Children::Leaf(entries) => found.extend(entries_in(entries, range)),
            Children::Branch(children) => {
                children_in(children, part, range)
                    .for_each(|(child, part)| child.collect(part, range, found));
            }
        }
    }

    /// The sum of the digests in `range`, and the number of items. This node is at `part`.
    fn sum_of(&self, part: Part, range: (u64, u64)) -> (u64, usize) {
        if range.0 <= part.from && part.to() <= range.1 {
            return (self.sum, self.count);
        }
        match &self.children {
            Children::Leaf(entries) => {
                entries_in(entries, range).map(|entry| (entry.digest(), 1)).fold((0, 0), add)
            }
            Children::Branch(children) => {
                let sums = children_in(children, part, range)
                    .map(|(child, part)| child.sum_of(part, range));
                sums.fold((0, 0), add)
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{Chance, Draws, Micros, NodeId};
    use crate::protocol::kv::{Actor, Dot, DvvSet, Siblings, Version, WriteId};
    use std::collections::BTreeMap;

    fn item(key: &str, counter: u64) -> Arc<Item> {
        let actor = Actor::replica(NodeId(0), Micros::ZERO);
        let version = Version::new(WriteId::default(), None, Box::default());
        let mut set = DvvSet::default();
        set.add(Dot { actor, counter }, Arc::new(version));
        Arc::new(Item::new(key.into(), Siblings::Dotted(set)))
    }

    /// Ranges of the ring, sorted, that do not overlap.
    fn ranges(rng: &mut Draws) -> Vec<(u64, u64)> {
        let mut ends: Vec<u64> = (0..rng.between(0, 4) * 2).map(|_| rng.bits()).collect();
        ends.sort_unstable();
        ends.as_chunks().0.iter().map(|&[from, to]| (from, to)).collect()
    }

    #[test]
    fn it_behaves_like_a_map_and_its_sums_are_right() {
        let mut rng = Draws::new(Chance::from_seed(4));
        let mut tree = Tree::default();
        let mut model: BTreeMap<(u64, String), (Arc<Item>, bool)> = BTreeMap::new();
        for n in 0..6_000u64 {
            let key = format!("k{}", rng.between(0, 700));
            let item = item(&key, n + 1);
            let at = (item.position(), key.clone());
            match rng.between(0, 5) {
                0 | 1 => {
                    let removed = tree.remove(item.position(), &key);
                    assert_eq!(removed, model.remove(&at).map(|(item, _)| item));
                }
                2 => {
                    let hidden = rng.between(0, 1) == 0;
                    tree.hide(item.position(), &key, hidden);
                    if let Some(known) = model.get_mut(&at) {
                        known.1 = hidden;
                    }
                }
                _ => {
                    let before = tree.insert(Arc::clone(&item));
                    let known = model.insert(at, (item, false));
                    assert_eq!(before, known.map(|(item, _)| item));
                }
            }
            assert_eq!(tree.len(), model.len());
            if n % 50 == 0 {
                compare(&tree, &model, &mut rng);
            }
        }
    }

    fn compare(tree: &Tree, model: &BTreeMap<(u64, String), (Arc<Item>, bool)>, rng: &mut Draws) {
        assert!(tree.iter().eq(model.values().map(|(item, _)| item)));
        let ranges = ranges(rng);
        let mut part = Part::WHOLE;
        for _ in 0..rng.between(0, 3) {
            part = part.kid(rng.between(0, 15) as usize).expect("not so deep");
        }
        let inside = |item: &Arc<Item>| {
            let at = item.position();
            (part.from..=part.to()).contains(&at)
                && ranges.iter().any(|(from, to)| (*from..=*to).contains(&at))
        };
        let expected: Vec<&Arc<Item>> = model
            .values()
            .filter(|(item, hidden)| inside(item) && !hidden)
            .map(|(item, _)| item)
            .collect();
        let sum = expected.iter().fold(0u64, |sum, item| sum.wrapping_add(item.digest()));
        assert_eq!(tree.within(part, &ranges), expected);
        assert_eq!(tree.sum(part, &ranges).0, sum);
        let sums = tree.sums(part, &ranges);
        assert_eq!(sums.iter().fold(0u64, |a, b| a.wrapping_add(*b)), sum);
    }

    #[test]
    fn a_clone_is_a_snapshot() {
        let mut tree = Tree::default();
        for n in 0..500 {
            tree.insert(item(&format!("k{n}"), 1));
        }
        let kept = tree.clone();
        let whole = [(0, u64::MAX)];
        for n in 0..500 {
            tree.insert(item(&format!("k{n}"), 2));
        }
        assert_ne!(kept.sum(Part::WHOLE, &whole), tree.sum(Part::WHOLE, &whole));
        assert_eq!(kept.get(item("k7", 1).position(), "k7"), Some(&item("k7", 1)));
    }
}
