//! Many short lists in one array.

/// Items that are grouped by a small number. The items of a group keep their order.
pub(crate) struct Groups<T> {
    starts: Vec<u32>,
    items: Vec<T>,
}

impl<T: Copy> Groups<T> {
    /// Sorts the items into `count` groups, in linear time.
    pub(crate) fn new(count: usize, pairs: impl Iterator<Item = (u32, T)> + Clone) -> Groups<T> {
        let mut starts = vec![0; count + 1];
        pairs.clone().for_each(|(group, _)| starts[group as usize + 1] += 1);
        for group in 0..count {
            starts[group + 1] += starts[group];
        }
        let mut items =
            pairs.clone().next().map_or(Vec::new(), |(_, any)| vec![any; starts[count] as usize]);
        let mut next = starts.clone();
        pairs.for_each(|(group, item)| {
            items[next[group as usize] as usize] = item;
            next[group as usize] += 1;
        });
        Groups { starts, items }
    }

    pub(crate) fn of(&self, group: u32) -> &[T] {
        &self.items[self.starts[group as usize] as usize..self.starts[group as usize + 1] as usize]
    }
}
