//! Helpers for ranges of positions.

use super::sorting::{Key, sort_by};
use std::ops::Range;

/// Whether the ranges share a position, or one is empty and lies strictly inside the other.
pub fn overlap<T: Ord>(a: &Range<T>, b: &Range<T>) -> bool {
    a.start < b.end && b.start < a.end
}

/// The positions in both ranges. It is empty, and may be reversed, if there are none.
pub fn common<T: Ord + Copy>(a: &Range<T>, b: &Range<T>) -> Range<T> {
    a.start.max(b.start)..a.end.min(b.end)
}

/// The smallest range that contains both.
pub fn hull<T: Ord + Copy>(a: Range<T>, b: Range<T>) -> Range<T> {
    a.start.min(b.start)..a.end.max(b.end)
}

/// Sorts ranges, and joins those that overlap or touch.
pub fn join<T: Key>(ranges: impl IntoIterator<Item = Range<T>>) -> Vec<Range<T>> {
    join_list(ranges.into_iter().collect())
}

fn join_list<T: Key>(mut ranges: Vec<Range<T>>) -> Vec<Range<T>> {
    sort_by(&mut ranges, |range| range.start);
    ranges.dedup_by(|next, last| {
        let touches = next.start <= last.end;
        if touches {
            last.end = last.end.max(next.end);
        }
        touches
    });
    ranges
}

/// The runs of consecutive positions.
pub fn runs(positions: impl IntoIterator<Item = u32>) -> Vec<Range<u32>> {
    join(positions.into_iter().map(|at| at..at + 1))
}

/// Those of the sorted, disjoint `ranges` that overlap `range`.
pub fn overlapping<'a, T: Ord>(ranges: &'a [Range<T>], range: &Range<T>) -> &'a [Range<T>] {
    let rest = &ranges[ranges.partition_point(|each| each.end <= range.start)..];
    &rest[..rest.partition_point(|each| each.start < range.end)]
}

/// Whether one of the sorted, disjoint `ranges` has this position.
pub fn contains(ranges: &[Range<u32>], at: u32) -> bool {
    !overlapping(ranges, &(at..at + 1)).is_empty()
}

/// The parts of `range` that the sorted, disjoint `ranges` do not cover.
pub fn outside(ranges: &[Range<u32>], range: Range<u32>) -> impl Iterator<Item = Range<u32>> {
    let holes = overlapping(ranges, &range);
    let starts = std::iter::once(range.start).chain(holes.iter().map(|hole| hole.end));
    let ends = holes.iter().map(|hole| hole.start).chain([range.end]);
    starts.zip(ends).map(|(start, end)| start..end).filter(|part| !part.is_empty())
}

/// The positions of `a` that are not in `b`. Both are sorted and disjoint, here and below.
pub fn without(a: &[Range<u32>], b: &[Range<u32>]) -> Vec<Range<u32>> {
    a.iter().flat_map(|range| outside(b, range.clone())).collect()
}

/// The positions in both.
pub fn both(a: &[Range<u32>], b: &[Range<u32>]) -> Vec<Range<u32>> {
    without(a, &without(a, b))
}

/// Whether they share a position.
pub fn meet<T: Ord>(a: &[Range<T>], b: &[Range<T>]) -> bool {
    a.iter().any(|range| range.start < range.end && !overlapping(b, range).is_empty())
}

/// The first position of `ranges` after `at`, or the last one before it.
pub fn nearest(ranges: &[Range<u32>], at: u32, forward: bool) -> Option<u32> {
    match forward {
        true => overlapping(ranges, &(at + 1..u32::MAX)).first().map(|it| it.start.max(at + 1)),
        false => overlapping(ranges, &(0..at)).last().map(|it| it.end.min(at) - 1),
    }
}

/// Joins the neighbours among `ranges` that have no position of `dividers` between them.
pub fn bridge(mut ranges: Vec<Range<u32>>, dividers: &[Range<u32>]) -> Vec<Range<u32>> {
    ranges.dedup_by(|next, last| {
        let is_joined = nearest(dividers, last.end - 1, true).is_none_or(|at| at >= next.start);
        if is_joined {
            last.end = next.end;
        }
        is_joined
    });
    ranges
}
