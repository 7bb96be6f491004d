//! Decides where the concurrent edits of a table clash. Edits that are merely near each other do not.
//!
//! Two sides clash if
//!
//! 1. one writes in or over text that the other deletes or replaces;
//! 2. both fill the same gap, unless they add different lines or different kinds of text, such as a word and a comma;
//! 3. the merge has a word that no side wrote, or lacks a word that a side made;
//! 4. both make the same correction with different operations, so that it is made twice;
//! 5. one writes before or around a word that the other replaces or deletes, and the merge has that elsewhere or around
//!    nothing, as in `Friday****`.
//!
//! A clash lies within one line, unless a side has joined or split lines there, or both have added the same line.
//!
//! This looks at the text as it was merged, so later edits never turn harmless neighbours into a conflict. But a writer
//! who has edited the joint of (2) or the words of (3) to (5) since then has dealt with it.

use super::blocks::{part_in, shared_blocks};
use super::ranges::{hull, join, overlap, overlapping};
use super::sorting::{set, sort_by};
use super::table::Table;
use super::words::{has_word, lines, separates, words};
use std::ops::Range;

/// What one side has changed between two letters that it left alone.
struct Change {
    side: usize,
    /// Its letters in the table.
    letters: Range<usize>,
    /// The letters that it deletes, counted in the text before.
    base: Range<usize>,
    deleted: String,
    inserted: String,
    /// The first and last gap of the text before in which it inserts.
    gaps: Option<(usize, usize)>,
}

#[derive(PartialEq)]
enum Filling {
    Words,
    Letters,
    Punctuation,
    Blanks,
}

struct Judge<'a> {
    table: &'a Table,
    changes: Vec<Change>,
    /// Ranges that a wording must have as a whole. Only an insertion without a rival can be divided.
    wholes: Vec<Range<usize>>,
}

/// The ranges of a table that hold a clash. Each consists of whole words. They may overlap.
pub fn clashes(table: &Table) -> Vec<Range<usize>> {
    let mut changes: Vec<_> =
        (0..table.sides.len()).flat_map(|side| changes_of(table, side)).collect();
    sort_by(&mut changes, |change| change.base.start);
    let mut judge = Judge { table, changes, wholes: Vec::new() };
    let deletions = judge.changes.iter().filter(|change| !change.base.is_empty());
    let rivals = judge.neighbours().filter(|(a, b)| overlap(&a.base, &b.base) || share_gap(a, b));
    let rivals = rivals.map(|(a, b)| hull(a.letters.clone(), b.letters.clone()));
    judge.wholes = join(deletions.map(|change| change.letters.clone()).chain(rivals));

    let letters_of = |(a, b): (&Change, &Change)| hull(a.letters.clone(), b.letters.clone());
    let pairs = judge
        .neighbours()
        .filter(|(a, b)| judge.overwrites(a, b) || judge.overwrites(b, a) || judge.competes(a, b));
    let is_doubled = |&(a, b): &(&Change, &Change)| {
        add_same_lines(a, b) && judge.has_line(a) && judge.has_line(b)
    };
    let (doubled, pairs): (Vec<_>, Vec<_>) = pairs.partition(is_doubled);
    let words = judge.garbled().into_iter().chain(judge.repeated()).chain(judge.displaced());
    let words = words.filter(|range| !judge.is_edited(range.clone()));
    let mut ranges: Vec<Range<usize>> = Vec::new();
    for range in join(pairs.into_iter().map(letters_of).chain(words)) {
        if ranges.last().is_none_or(|last| last.end < range.end) {
            ranges.push(judge.widen(range));
        }
    }
    let mut found = Vec::from_iter(doubled.into_iter().map(|pair| judge.widen(letters_of(pair))));
    let (ranges, blocks) = (join(ranges), shared_blocks(table));
    for range in &ranges {
        found.extend(overlapping(&blocks, range).iter().map(|block| part_in(table, block, range)));
    }
    found
}

impl Judge<'_> {
    /// The pairs of changes of two sides that overlap or touch.
    fn neighbours(&self) -> impl Iterator<Item = (&Change, &Change)> {
        self.changes.iter().enumerate().flat_map(|(k, a)| {
            let near = self.changes[k + 1..].iter().take_while(|b| b.base.start <= a.base.end);
            let differs = |b: &&Change| {
                b.side != a.side && (&b.letters, &b.inserted) != (&a.letters, &a.inserted)
            };
            near.filter(differs).map(move |b| (a, b))
        })
    }

    /// Rule 1: whether `writer` inserts where `deleter` deletes. The ends of a deleted line belong to that line.
    fn overwrites(&self, writer: &Change, deleter: &Change) -> bool {
        if writer.inserted.is_empty() || overlap(&writer.base, &deleter.base) {
            return !writer.inserted.is_empty();
        }
        let (table, deleted) = (self.table, &deleter.deleted);
        let is_break = |letter: Option<(usize, char)>| letter.is_none_or(|each| each.1 == '\n');
        let (starts_line, ends_line) = (deleted.starts_with('\n'), deleted.ends_with('\n'));
        let previous = (0..deleter.letters.start).rev().find(|&k| table.before[k]);
        let next = table.read(&table.before, deleter.letters.end..table.letters.len()).next();
        let is_in_line = match writer.base.start == deleter.base.end {
            true => !ends_line && !writer.inserted.starts_with('\n'),
            false => !starts_line && !writer.inserted.ends_with('\n'),
        };
        (writer.base.is_empty() && is_in_line && !deleted.trim().is_empty())
            && (starts_line || is_break(previous.map(|k| (k, table.letters[k].1))))
            && (ends_line || is_break(next))
    }

    /// Rule 2.
    fn competes(&self, a: &Change, b: &Change) -> bool {
        if !(a.base.is_empty() && b.base.is_empty() && share_gap(a, b)) {
            return false;
        }
        let (first, second) = if a.letters.start < b.letters.start { (a, b) } else { (b, a) };
        if self.is_edited(first.letters.end - 1..second.letters.start + 1) {
            return false;
        }
        let table = self.table;
        let range = self.widen(hull(a.letters.clone(), b.letters.clone()));
        let texts: Vec<_> =
            table.sides.iter().map(|side| table.text(&side.shown, range.clone())).collect();
        let written = set(texts.iter().flat_map(|text| lines(text)));
        let merged = table.text(&table.merged, range.clone());
        if lines(&merged).all(|line| written.contains(line)) {
            return add_same_lines(a, b);
        }
        let count = |shown| words(table.read(shown, range.clone())).len();
        let filling = |change: &Change| match change.inserted.trim() {
            _ if count(&table.sides[change.side].shown) > count(&table.before)
                && has_word(&change.inserted) =>
            {
                Filling::Words
            }
            "" => Filling::Blanks,
            text if has_word(text) => Filling::Letters,
            _ => Filling::Punctuation,
        };
        filling(a) == filling(b)
    }

    /// Rule 3.
    fn garbled(&self) -> Vec<Range<usize>> {
        let table = self.table;
        let words_of = |shown| words(table.read(shown, 0..table.letters.len()));
        let (before, merged) = (words_of(&table.before), words_of(&table.merged));
        let written: Vec<_> = table.sides.iter().flat_map(|side| words_of(&side.shown)).collect();
        let [is_written, is_known] = [vec![&written], vec![&before, &merged]]
            .map(|lists| set(lists.into_iter().flatten().map(|each| each.1.as_str())));
        let new = merged.iter().filter(|each| !is_written.contains(each.1.as_str()));
        let lost = written.iter().filter(|each| !is_known.contains(each.1.as_str()));
        new.chain(lost).map(|each| each.0.clone()).collect()
    }

    /// Rule 4.
    fn repeated(&self) -> Option<Range<usize>> {
        let table = self.table;
        let words_of = |shown| {
            let all = words(table.read(shown, 0..table.letters.len()));
            all.into_iter().map(|each| each.1).collect::<Vec<_>>()
        };
        let wordings: Vec<_> = table.sides.iter().map(|side| words_of(&side.shown)).collect();
        let is_repeated = wordings.iter().all(|each| *each == wordings[0])
            && *wordings.first()? != words_of(&table.merged);
        self.changes
            .iter()
            .map(|change| change.letters.clone())
            .reduce(hull)
            .filter(|_| is_repeated)
    }

    /// Rule 5.
    fn displaced(&self) -> impl Iterator<Item = Range<usize>> {
        let pairs = self.neighbours().flat_map(|(a, b)| [(a, b), (b, a)]);
        pairs.filter_map(|(opening, word)| {
            let is_at = |change: &Change, gap: usize| {
                (change.side == opening.side && change.base == (gap..gap))
                    && !change.inserted.trim().is_empty()
            };
            let is_displaced = || match word.inserted.is_empty() {
                true => {
                    !has_word(&opening.inserted)
                        && self.changes.iter().any(|it| is_at(it, word.base.end))
                }
                false => word.letters.start < opening.letters.start,
            };
            (!word.base.is_empty() && is_at(opening, word.base.start) && is_displaced())
                .then(|| hull(opening.letters.clone(), word.letters.clone()))
        })
    }

    /// Whether a change is more than a part of one line.
    fn has_line(&self, Change { side, letters, inserted, .. }: &Change) -> bool {
        let (table, shown) = (self.table, &self.table.sides[*side].shown);
        let previous = table.read(shown, 0..letters.start).last();
        let next = table.read(shown, letters.end..shown.len()).next();
        inserted.contains('\n') || previous.into_iter().chain(next).all(|each| each.1 == '\n')
    }

    fn is_edited(&self, range: Range<usize>) -> bool {
        self.table.edited.get(range).is_some_and(|edited| edited.contains(&true))
    }

    /// Extends a range to whole words of the merged text, and to the wholes that it touches.
    fn widen(&self, mut range: Range<usize>) -> Range<usize> {
        let Table { letters, merged, .. } = self.table;
        let ends_word = |&k: &usize| merged[k] && separates(letters[k].1);
        loop {
            let start = (0..range.start).rev().find(ends_word).map_or(0, |k| k + 1);
            let words = start..(range.end..letters.len()).find(ends_word).unwrap_or(letters.len());
            range = overlapping(&self.wholes, &words).iter().cloned().fold(words.clone(), hull);
            if range == words {
                return range;
            }
        }
    }
}

/// Whether one change only adds lines that the other adds too.
fn add_same_lines(a: &Change, b: &Change) -> bool {
    let [a, b] = [a, b].map(|it| set(lines(&it.inserted).filter(|line| has_word(line))));
    !a.is_empty() && !b.is_empty() && (a.is_subset(&b) || b.is_subset(&a))
}

fn share_gap(a: &Change, b: &Change) -> bool {
    a.gaps.zip(b.gaps).is_some_and(|(a, b)| a.0 <= b.1 && b.0 <= a.1)
}

fn changes_of(table: &Table, side: usize) -> Vec<Change> {
    let (mut changes, mut open, mut at) = (Vec::new(), None::<Change>, 0);
    for (k, &(_, letter)) in table.letters.iter().enumerate() {
        let (was, is) = (table.before[k], table.sides[side].shown[k]);
        if was != is {
            let change = open.get_or_insert_with(|| Change {
                side,
                letters: k..k,
                base: at..at,
                deleted: String::new(),
                inserted: String::new(),
                gaps: None,
            });
            change.letters.end = k + 1;
            if is {
                change.inserted.push(letter);
                change.gaps.get_or_insert((at, at)).1 = at;
            } else {
                change.deleted.push(letter);
                change.base.end = at + 1;
            }
        } else if was {
            changes.extend(open.take());
        }
        at += usize::from(was);
    }
    changes.extend(open);
    changes
}
