//! A persistent map: a trie over the hashes of its keys (Bagwell, *Ideal Hash Trees*, 2001). Clones
//! share each part until one of them changes it. Snapshots and keyframes clone the whole lock
//! table, and most of it stays the same between them.

use crate::base::Digest;
use std::borrow::Borrow;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// How many bits of the hash select the child of a branch.
const BITS: u32 = 4;
const WAYS: usize = 1 << BITS;
/// A leaf with more items than this becomes a branch.
const LEAF_MAX: usize = 8;

/// A key whose hash is the same on every machine.
pub trait TrieKey: Eq {
    /// The hash.
    fn code(&self) -> u64;
}

const fn mixed(word: u64) -> u64 {
    let word = (word ^ (word >> 32)).wrapping_mul(0xd6e8_feb8_6659_fd93);
    word ^ (word >> 29)
}

impl TrieKey for u32 {
    fn code(&self) -> u64 {
        mixed(u64::from(*self).wrapping_mul(0x9e37_79b9_7f4a_7c15))
    }
}

impl TrieKey for str {
    fn code(&self) -> u64 {
        let start = 0xcbf2_9ce4_8422_2325 ^ self.len() as u64;
        let word = |part: &[u8]| part.iter().fold(0, |all, byte| all << 8 | u64::from(*byte));
        let parts = self.as_bytes().chunks(8);
        parts.fold(start, |code, part| {
            mixed((code.rotate_left(23) ^ word(part)).wrapping_mul(0x517c_c1b7_2722_0a95))
        })
    }
}

impl TrieKey for Arc<str> {
    fn code(&self) -> u64 {
        (**self).code()
    }
}

/// A child of a branch.
type Link<K, V> = Option<Arc<Part<K, V>>>;

#[derive(Clone, Debug)]
enum Part<K, V> {
    Leaf(Vec<(K, V)>),
    Branch(Box<[Link<K, V>; WAYS]>),
}

/// The map.
#[derive(Clone, Debug)]
pub struct HashTrie<K, V> {
    root: Arc<Part<K, V>>,
    len: usize,
}

impl<K, V> Default for HashTrie<K, V> {
    fn default() -> HashTrie<K, V> {
        HashTrie { root: Arc::new(Part::Leaf(Vec::new())), len: 0 }
    }
}

const fn way(code: u64, depth: u32) -> usize {
    (code >> (depth * BITS)) as usize % WAYS
}

impl<K: TrieKey, V> HashTrie<K, V> {
    /// How many items there are.
    pub fn len(&self) -> usize {
        self.len
    }

    /// The value of `key`.
    pub fn get<Q: TrieKey + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        let (mut part, code) = (&self.root, key.code());
        for depth in 0.. {
            match &**part {
                Part::Leaf(items) => {
                    let found = items.iter().find(|(held, _)| held.borrow() == key);
                    return found.map(|(_, value)| value);
                }
                Part::Branch(ways) => part = ways[way(code, depth)].as_ref()?,
            }
        }
        None
    }

    /// All items, in an arbitrary order that is the same on every machine.
    pub fn iter(&self) -> impl Iterator<Item = (&K, &V)> {
        let (mut parts, mut items) = (vec![&*self.root], [].iter());
        std::iter::from_fn(move || {
            loop {
                if let Some((key, value)) = items.next() {
                    return Some((key, value));
                }
                match parts.pop()? {
                    Part::Leaf(leaf) => items = leaf.iter(),
                    Part::Branch(ways) => parts.extend(ways.iter().rev().flatten().map(|it| &**it)),
                }
            }
        })
    }
}

impl<K: TrieKey + Clone, V: Clone> HashTrie<K, V> {
    /// The value of `key`, for changing it.
    pub fn get_mut<Q: TrieKey + ?Sized>(&mut self, key: &Q) -> Option<&mut V>
    where
        K: Borrow<Q>,
    {
        let items = Self::leaf(&mut self.root, key.code(), 0)?;
        let found = items.iter_mut().find(|(held, _)| held.borrow() == key);
        found.map(|(_, value)| value)
    }

    fn leaf(part: &mut Arc<Part<K, V>>, code: u64, depth: u32) -> Option<&mut Vec<(K, V)>> {
        match Arc::make_mut(part) {
            Part::Leaf(items) => Some(items),
            Part::Branch(ways) => Self::leaf(ways[way(code, depth)].as_mut()?, code, depth + 1),
        }
    }

    /// The value of `key`. If there is none, `fresh` creates it.
    pub fn entry(&mut self, key: &K, fresh: impl FnOnce() -> V) -> &mut V {
        Self::put(&mut self.root, key, key.code(), 0, fresh, &mut self.len)
    }

    fn put<'a>(
        part: &'a mut Arc<Part<K, V>>,
        key: &K,
        code: u64,
        depth: u32,
        fresh: impl FnOnce() -> V,
        len: &mut usize,
    ) -> &'a mut V {
        let whole = Arc::make_mut(part);
        if let Part::Leaf(items) = whole
            && items.len() >= LEAF_MAX
            && (depth + 1) * BITS < u64::BITS
            && !items.iter().any(|(held, _)| held == key)
        {
            let mut ways: Box<[Link<K, V>; WAYS]> = Box::default();
            for item in std::mem::take(items) {
                let place = way(item.0.code(), depth);
                let empty = || Arc::new(Part::Leaf(Vec::new()));
                let below = ways[place].get_or_insert_with(empty);
                if let Part::Leaf(items) = Arc::make_mut(below) {
                    items.push(item);
                }
            }
            *whole = Part::Branch(ways);
        }
        match whole {
            Part::Leaf(items) => {
                let found = items.iter().position(|(held, _)| held == key);
                let place = found.unwrap_or_else(|| {
                    items.push((key.clone(), fresh()));
                    *len += 1;
                    items.len() - 1
                });
                &mut items[place].1
            }
            Part::Branch(ways) => {
                let empty = || Arc::new(Part::Leaf(Vec::new()));
                let below = ways[way(code, depth)].get_or_insert_with(empty);
                Self::put(below, key, code, depth + 1, fresh, len)
            }
        }
    }

    /// Removes `key`, and returns its value.
    pub fn remove<Q: TrieKey + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        let items = Self::leaf(&mut self.root, key.code(), 0)?;
        let place = items.iter().position(|(held, _)| held.borrow() == key)?;
        self.len -= 1;
        Some(items.swap_remove(place).1)
    }
}

// Maps with the same items are equal, whatever the shape of their tries.

impl<K: TrieKey, V: PartialEq> PartialEq for HashTrie<K, V> {
    fn eq(&self, other: &HashTrie<K, V>) -> bool {
        let same = |(key, value): (&K, &V)| other.get(key) == Some(value);
        Arc::ptr_eq(&self.root, &other.root) || self.len == other.len && self.iter().all(same)
    }
}

impl<K: TrieKey, V: Eq> Eq for HashTrie<K, V> {}

impl<K: TrieKey, V: Hash> HashTrie<K, V> {
    /// The number of items, and a digest of all of them. It also covers `extra` for each key.
    pub fn digest<E: Hash>(&self, extra: impl Fn(&K) -> E) -> (usize, u64) {
        let digest = |(key, value): (&K, &V)| Digest::of(&(key.code(), value, extra(key)));
        (self.len, self.iter().map(digest).fold(0, u64::wrapping_add))
    }
}

impl<K: TrieKey, V: Hash> Hash for HashTrie<K, V> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.digest(|_| ()).hash(state);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{Chance, Draws};
    use std::collections::BTreeMap;

    #[test]
    fn behaves_like_an_ordered_map_and_clones_stay_as_they_were() {
        let mut rng = Draws::new(Chance::from_seed(3));
        let (mut trie, mut model) = (HashTrie::<u32, u64>::default(), BTreeMap::new());
        let mut kept = Vec::new();
        for n in 0..30_000 {
            let key = rng.between(0, 3_000) as u32;
            if rng.between(0, 2) == 0 {
                assert_eq!(trie.remove(&key), model.remove(&key));
            } else {
                *trie.entry(&key, || n) += 1;
                *model.entry(key).or_insert(n) += 1;
            }
            assert_eq!(trie.get(&key), model.get(&key));
            assert_eq!(trie.len(), model.len());
            if n % 3_000 == 0 {
                kept.push((trie.clone(), model.clone()));
            }
        }
        for (trie, model) in kept {
            let items: BTreeMap<u32, u64> = trie.iter().map(|(k, v)| (*k, *v)).collect();
            assert_eq!(items, model);
            let mut again = HashTrie::default();
            for (key, value) in model.iter().rev() {
                again.entry(key, || *value);
            }
            assert_eq!(again, trie);
            assert_eq!(Digest::of(&again), Digest::of(&trie));
        }
    }
}
