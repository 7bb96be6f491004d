//! Stores the reads of lists. Nearly all reads of a key are prefixes of its longest read, and need only their length.

use super::history::{Action, KeyId, ListRead, Transactions, ValueId};

/// The index of the empty list in [`Transactions::lists`].
pub(super) const EMPTY: u32 = 0;

/// Stores a read that has the first `shared` elements of the key's longest read so far, and then `rest`.
pub(super) fn add(
    history: &mut Transactions,
    key: KeyId,
    shared: usize,
    rest: &[ValueId],
) -> ListRead {
    let longest = &mut history.keys[key as usize].longest;
    let (next, length) = (history.lists.len() as u32, (shared + rest.len()) as u32);
    let known = &mut history.lists[*longest as usize];
    if rest.is_empty() || shared == known.len() && *longest != EMPTY {
        known.extend_from_slice(rest);
        return ListRead { list: *longest, length };
    }
    let list = [&known[..shared], rest].concat();
    if list.len() > known.len() {
        *longest = next;
    }
    history.lists.push(list);
    ListRead { list: next, length }
}

/// Points each read that is a prefix of its key's final longest read to that list. A read of `nil` is such a prefix.
pub(super) fn point_to_longest(history: &mut Transactions) {
    let shared_with_longest = |list: &Vec<ValueId>| {
        let longest = list.first().map_or(&[][..], |first| history.longest(history.key_of(*first)));
        list.iter().zip(longest).take_while(|(one, other)| one == other).count() as u32
    };
    let shared: Vec<u32> = history.lists.iter().map(shared_with_longest).collect();
    for step in &mut history.steps {
        let length = match step.action {
            Action::Read(None) => 0,
            Action::ReadList(read) if read.length <= shared[read.list as usize] => read.length,
            _ => continue,
        };
        let list = history.keys[step.key as usize].longest;
        step.action = Action::ReadList(ListRead { list, length });
    }
}
