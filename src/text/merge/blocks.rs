//! Divides a table into the lines that all its versions agree on. A conflict stays within one such block, so it marks no
//! neighbouring line, and no choice changes one.

use super::ranges::common;
use super::table::{Side, Table};
use std::ops::Range;

/// The blocks that several sides have changed. They end at the line breaks that no line of any version reaches across.
pub fn shared_blocks(table: &Table) -> Vec<Range<usize>> {
    let all = 0..table.letters.len();
    let mut is_border = Vec::from_iter(table.letters.iter().map(|each| each.1 == '\n'));
    for shown in table.sides.iter().map(|side| &side.shown).chain([&table.before, &table.merged]) {
        let letters = Vec::from_iter(table.read(shown, all.clone()));
        for pair in letters.windows(2).filter(|pair| pair.iter().all(|each| each.1 != '\n')) {
            is_border[pair[0].0..pair[1].0].fill(false);
        }
    }
    let borders = all.clone().filter(|&k| is_border[k]);
    let starts = std::iter::once(0).chain(borders.clone().map(|k| k + 1));
    let is_agreed = agreed_deletions(table);
    let is_shared = |block: &Range<usize>| {
        let differs = |side: &Side, k: usize| side.shown[k] != table.before[k] && !is_agreed[k];
        let has_changed = |side: &&Side| block.clone().any(|k| differs(side, k));
        table.sides.iter().filter(has_changed).count() > 1
    };
    starts.zip(borders.chain([all.end])).map(|(start, end)| start..end).filter(is_shared).collect()
}

/// For each letter, whether it is in a line that several sides have deleted, and that no side has edited or replaced.
fn agreed_deletions(table: &Table) -> Vec<bool> {
    let Table { letters, before, sides, .. } = table;
    let mut is_agreed = Vec::new();
    for line in letters.split_inclusive(|each| each.1 == '\n') {
        let all = is_agreed.len()..is_agreed.len() + line.len();
        let inner = all.start..all.end - usize::from(letters[all.end - 1].1 == '\n');
        let has_changed = |side: &&Side| inner.clone().any(|k| before[k] && !side.shown[k]);
        // New letters before a deleted line break begin the next line.
        let has_deleted = |side: &Side| {
            let keeps_break = inner.end == all.end || side.shown[inner.end];
            inner.clone().all(|k| !side.shown[k] || !(before[k] || keeps_break))
        };
        let changers = || sides.iter().filter(has_changed);
        let is_deleted = changers().count() > 1 && changers().all(has_deleted);
        is_agreed.extend(all.clone().map(|k| is_deleted && before[k]));
    }
    is_agreed
}

/// The part of `range` in a block. If a side has deleted the whole line, the part includes its line break,
/// unless the line has got other letters since.
pub fn part_in(table: &Table, block: &Range<usize>, range: &Range<usize>) -> Range<usize> {
    let part = common(block, range);
    let goes_with_line = |k: usize| {
        let mut without = table.sides.iter().filter(|side| !side.shown[k]).peekable();
        (table.before[k] && without.peek().is_some())
            && without.all(|side| !side.shown[block.clone()].contains(&true))
    };
    if part != *block || block.clone().any(|k| table.now[k] && !table.merged[k]) {
        part
    } else if part.end < table.letters.len() && goes_with_line(part.end) {
        part.start..part.end + 1
    } else {
        part.start - usize::from(part.start > 0 && goes_with_line(part.start - 1))..part.end
    }
}
