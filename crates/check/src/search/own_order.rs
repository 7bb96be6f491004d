//! The order of one client's operations where its clock cannot show it.
//!
//! Operations with equal times overlap, unless they are of one client: a client that calls at the instant of its last return
//! has waited for that return. No choice of intervals can say that. If A and B both return at 10 and call again at 10, A's
//! second operation follows A's first but overlaps B's first, and B's does the opposite.

use super::history::Call;
use super::timeline::Span;
use std::collections::BTreeMap;
use synod_types::ClientId;

/// For each operation that was called at the instant of its client's last return: the operation that returned. Empty if there is
/// no such call.
pub(crate) fn predecessors(
    count: usize,
    operation: impl Fn(usize) -> (ClientId, Span),
) -> Vec<Option<usize>> {
    let call_of = |number: usize| (operation(number).1.0, number);
    // Most histories are in the order of their calls, and need no sorted copy.
    let mut sorted = Vec::new();
    if !(0..count).is_sorted_by_key(call_of) {
        sorted.extend((0..count).map(call_of));
        sorted.sort_unstable();
    }
    let (mut latest, mut all) = (BTreeMap::new(), Vec::new());
    for (called, number) in (0..count).map(|k| sorted.get(k).copied().unwrap_or_else(|| call_of(k)))
    {
        let Some(last) = latest.insert(operation(number).0, number) else { continue };
        let earlier = match operation(last).1 {
            (_, Some(end)) if end == called => Some(last),
            // The last call is pending, or both are parts of one operation, such as a drain.
            (start, _) if start == called => all.get(last).copied().flatten(),
            _ => None,
        };
        if earlier.is_some() {
            all.resize(count, None);
            all[number] = earlier;
        }
    }
    all
}

/// Merges the linearizations of the parts (Herlihy and Wing 1990, theorem 1). The part with the earliest remaining
/// return supplies the next operation. If that waits for its client's last operation, the part of that one goes first.
///
/// # Errors
/// The indices of some orders that wait for each other.
pub(crate) fn merged<O, R>(
    history: &[Call<O, R>],
    orders: &[&[usize]],
    predecessors: &[Option<usize>],
) -> Result<Vec<usize>, Vec<usize>> {
    const LEFT_OUT: u32 = u32::MAX;
    let mut part_of = vec![LEFT_OUT; history.len()];
    for (part, order) in (0..).zip(orders) {
        order.iter().for_each(|place| part_of[*place] = part);
    }
    let ordered = history.iter().enumerate().filter(|(place, _)| part_of[*place] != LEFT_OUT);
    let mut returns = Vec::with_capacity(history.len());
    returns.extend(ordered.filter_map(|(place, call)| Some((call.returned.as_ref()?.0, place))));
    returns.sort_by_key(|(at, _)| *at);
    let mut heads = vec![0; orders.len()];
    let mut is_done = Vec::from_iter(part_of.iter().map(|part| *part == LEFT_OUT));
    let (mut all, mut wanted) = (Vec::with_capacity(returns.len()), Vec::new());
    for (_, place) in returns {
        wanted.push(place);
        while let Some(&place) = wanted.last() {
            if is_done[place] {
                wanted.pop();
                continue;
            }
            let part = part_of[place] as usize;
            let next = orders[part][heads[part]];
            match predecessors.get(next).and_then(|it| it.filter(|earlier| !is_done[*earlier])) {
                Some(_) if wanted.len() > orders.len() => {
                    return Err(wanted.iter().map(|it| part_of[*it] as usize).collect());
                }
                Some(earlier) => wanted.push(earlier),
                None => {
                    heads[part] += 1;
                    is_done[next] = true;
                    all.push(next);
                }
            }
        }
    }
    Ok(all)
}

/// The [`predecessors`] in a whole history.
pub(crate) fn predecessors_in<O, R>(history: &[Call<O, R>]) -> Vec<Option<usize>> {
    predecessors(history.len(), |place| {
        let Call { client, called, returned, .. } = &history[place];
        (*client, (*called, returned.as_ref().map(|(at, _)| *at)))
    })
}
