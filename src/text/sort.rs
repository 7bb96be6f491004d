//! Sorting where speed matters little. The standard library's sort adds 6 KB of wasm for each type of item, and so does
//! collecting into a map. Here all types share one copy, which sorts indexes.

use std::cmp::Ordering;

/// The indexes below `len`, in the order of `compare`.
#[inline(never)]
fn indexes(len: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut indexes: Vec<usize> = (0..len).collect();
    indexes.sort_unstable_by(|&a, &b| compare(a, b).then(a.cmp(&b)));
    indexes
}

/// Sorts by a key. Items with equal keys keep their order.
pub(super) fn by_key<T: Copy, K: Ord>(items: &mut Vec<T>, key: impl Fn(T) -> K) {
    if !items.is_sorted_by_key(|&item| key(item)) {
        let order = indexes(items.len(), &|a, b| key(items[a]).cmp(&key(items[b])));
        *items = order.into_iter().map(|at| items[at]).collect();
    }
}

/// A function that finds the index of the item with a given key.
pub(super) fn lookup<T, K: Ord>(items: &[T], key: fn(&T) -> K) -> impl Fn(K) -> Option<usize> {
    let order = indexes(items.len(), &|a, b| key(&items[a]).cmp(&key(&items[b])));
    move |wanted| {
        let found = order.binary_search_by_key(&wanted, |&at| key(&items[at]));
        found.ok().map(|at| order[at])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sorts_like_the_stable_sort_of_the_standard_library() {
        let mut items: Vec<(u32, u32)> = (0..500).map(|n| (n * 7919 % 13, n * 31 % 17)).collect();
        let mut expected = items.clone();
        expected.sort_by_key(|item| item.0);
        by_key(&mut items, |item| item.0);
        assert_eq!(items, expected);
    }

    #[test]
    fn finds_each_item_at_its_index() {
        let find = lookup(&['c', 'a', 'd'], |&letter| letter);
        assert_eq!(['a', 'b', 'c', 'd'].map(find), [Some(1), None, Some(0), Some(2)]);
    }
}
