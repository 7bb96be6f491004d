//! Helpers for the monitors of the built-in protocols.

use super::core::NodeId;
use super::explain::Subject;
use super::monitor::Violation;
use super::seq::Seq;
use std::ops::Range;

/// Declares a list of names, and for each name a constant with its index.
macro_rules! numbered {
    ($(#[$doc:meta])* $vis:vis $list:ident { $($index:ident = $name:literal,)+ }) => {
        $(#[$doc])*
        $vis const $list: &[&str] = &[$($name),+];
        $crate::base::checks::numbered!(@$vis, 0, $($index)+);
    };
    (@$vis:vis, $next:expr, $index:ident $($rest:ident)*) => {
        $vis const $index: usize = $next;
        $crate::base::checks::numbered!(@$vis, $index + 1, $($rest)*);
    };
    (@$vis:vis, $next:expr,) => {};
}
pub(crate) use numbered;

/// Reports a violation. Keeps the order of `nodes`, and removes duplicates: a node may contradict itself.
pub fn report(found: &mut Vec<Violation>, invariant: usize, nodes: &[NodeId], text: String) {
    let mut distinct = Vec::with_capacity(nodes.len());
    for node in nodes {
        if !distinct.contains(node) {
            distinct.push(*node);
        }
    }
    found.push(Violation { invariant, nodes: distinct, text });
}

/// Like [`report`], and says what the violation is about.
pub fn report_about(
    found: &mut Vec<Violation>,
    invariant: usize,
    nodes: &[NodeId],
    text: String,
    subject: Subject,
) {
    report(found, invariant, nodes, text);
    let violation = found.pop().map(|violation| violation.about(subject));
    found.extend(violation);
}

/// Returns a node's entry in a list. Extends the list if it is too short.
#[inline]
pub fn of_node<T: Default>(list: &mut Vec<T>, node: NodeId) -> &mut T {
    if list.len() <= node.index() {
        list.resize_with(node.index() + 1, T::default);
    }
    &mut list[node.index()]
}

/// Returns the entry for an index of a log. Extends the list if it is too short. Logs are filled in order, so an index
/// far beyond the end gives `None`.
#[inline]
pub fn of_index<T: Clone + Default>(list: &mut Seq<T>, index: u64) -> Option<&mut T> {
    if index > list.end().saturating_add(1 << 20) {
        return None;
    }
    while list.end() <= index {
        list.push(T::default());
    }
    list.at_mut(index)
}

/// Binary search: the first index of `range` for which `is_before` is false, or its end.
#[inline]
pub fn partition_point(mut range: Range<u64>, is_before: impl Fn(u64) -> bool) -> u64 {
    while !range.is_empty() {
        let middle = range.start.midpoint(range.end);
        if is_before(middle) {
            range.start = middle + 1;
        } else {
            range.end = middle;
        }
    }
    range.start
}
