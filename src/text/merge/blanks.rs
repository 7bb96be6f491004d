//! The blanks that go with a passage when a choice removes it.

use super::layout::Layout;
use super::touches::plus;
use std::ops::Range;

/// Extends a place by the blanks that would be left over without its text. A line break stays if the line has other text.
pub fn with_blanks(layout: &Layout<'_>, place: Range<u32>) -> Range<u32> {
    let (start, end) = (layout.index(place.start), layout.index(place.end));
    let is_blank = |&index: &u32| layout.letter_at(index).is_some_and(char::is_whitespace);
    let is_break = |index: u32| layout.letter_at(index) == Some('\n');
    let is_in_line = |index: u32| layout.letter_at(index).is_some() && !is_break(index);
    let is_line = !(start > 0 && is_in_line(start - 1) || is_in_line(end));
    let is_gap = |index: u32| if is_line { is_break(index) } else { is_blank(&index) };
    if start == end || is_gap(start) || is_gap(end - 1) {
        return place;
    }
    let left = (0..start).rev().take_while(is_blank).count() as u32;
    let right = (end..).take_while(is_blank).count() as u32;
    let is_narrower = width(layout, start - left..start) < width(layout, end..end + right);
    let (left, right) = match pasted_blanks(layout, &place) {
        (0, 0) if start == 0 => (0, right),
        // Of the two gaps around the passage, the wider one stays.
        (0, 0) if is_narrower || layout.letter_at(end).is_none() => (left, 0),
        (0, 0) => (0, right),
        pasted => pasted,
    };
    // A line takes the line break at its end, if that gives the same text.
    let slid = (0..left).take_while(|n| is_break(start - left + n) && is_break(end + right + n));
    let slid = slid.count() as u32;
    let all = start - left + slid..end + right + slid;
    let has_break = (all.start..start).chain(end..all.end).any(is_break);
    let joins = has_break && all.start > 0 && is_in_line(all.start - 1) && is_in_line(all.end);
    if joins && !has_split_line(layout, &all) { place } else { layout.around(all) }
}

/// Whether the letters with these indexes were inserted between their neighbours, with nothing else.
fn has_split_line(layout: &Layout<'_>, indexes: &Range<u32>) -> bool {
    let [before, first, after] =
        [indexes.start - 1, indexes.start, indexes.end].map(|index| layout.position_at(index));
    let [left, right] = layout.origins(layout.id(first));
    (!follows(layout, first) && left.is_some_and(|left| before <= left))
        && right.is_some_and(|right| right <= after)
}

/// Whether the letter at `at` was inserted directly after the one before it.
fn follows(layout: &Layout<'_>, at: u32) -> bool {
    at > 0 && at < layout.len && plus(layout.id(at - 1), 1) == layout.id(at)
}

fn width(layout: &Layout<'_>, indexes: Range<u32>) -> (usize, usize) {
    (indexes.clone().filter(|&index| layout.letter_at(index) == Some('\n')).count(), indexes.len())
}

/// On each side of a place, the number of blanks that were inserted with it and with no other text.
fn pasted_blanks(layout: &Layout<'_>, place: &Range<u32>) -> (u32, u32) {
    let follows = |at: u32| follows(layout, at);
    let is_blank =
        |at: u32| layout.is_visible(at) && layout.letter(at).is_some_and(char::is_whitespace);
    let left =
        (0..place.start).rev().take_while(|&at| follows(at + 1) && is_blank(at)).count() as u32;
    let right = (place.end..).take_while(|&at| follows(at) && is_blank(at)).count() as u32;
    (
        if follows(place.start - left) { 0 } else { left },
        if follows(place.end + right) { 0 } else { right },
    )
}
