//! Where the disputed letters of a table stand now, and the edits that give them a wording there.

use super::conflict::{Insertion, Plan, Wording};
use super::layout::Layout;
use super::ranges::{hull, runs};
use super::table::{Side, Table};
use super::words::{separates, words};
use std::ops::Range;

pub struct Spot<'a> {
    layout: &'a Layout<'a>,
    table: &'a Table,
    /// The letters in the table.
    range: Range<usize>,
    pub place: Range<u32>,
    pub has_moved: bool,
}

impl<'a> Spot<'a> {
    /// A conflict follows its letters if they were moved together. It has no spot if they were moved apart.
    pub fn new(layout: &'a Layout<'a>, table: &'a Table, range: Range<usize>) -> Option<Spot<'a>> {
        let Table { letters, merged, now, homes, .. } = table;
        let has_moved = |k: usize| homes[k] != letters[k].0;
        let visible = range.clone().filter(|&k| now[k]);
        let moved = match visible.clone().map(|k| homes[k]..homes[k] + 1).reduce(hull) {
            Some(_) if !visible.clone().any(has_moved) => None,
            Some(place) if layout.text(place.clone()).chars().count() == visible.count() => {
                Some(place)
            }
            Some(_) => return None,
            // Without a visible letter, it goes with a neighbour in its line.
            None => {
                let left = (0..range.start).rfind(|&k| merged[k]).map(|k| (k, homes[k] + 1));
                let right = (range.end..now.len()).find(|&k| merged[k]).map(|k| (k, homes[k]));
                let mut neighbours = left.into_iter().chain(right);
                neighbours
                    .find(|&(k, _)| letters[k].1 != '\n' && has_moved(k))
                    .map(|(_, at)| at..at)
            }
        };
        let (has_moved, place) = (moved.is_some(), moved.unwrap_or_else(|| table.place(&range)));
        Some(Spot { layout, table, range, place, has_moved })
    }

    /// The wording of a side that shows these letters. Deleted letters stay behind in a move, so they are typed again.
    pub fn wording(&self, side: &Side, shows: impl Fn(usize) -> bool) -> Wording {
        let Table { letters, now, homes, .. } = self.table;
        let changed = |to: bool| {
            Vec::from_iter(self.range.clone().filter(|&k| shows(k) == to && now[k] != to))
        };
        let places = |to: bool| runs(changed(to).into_iter().map(|k| homes[k]));
        let mut plan = Plan { hide: places(false), ..Plan::default() };
        match self.has_moved {
            true => {
                plan.insert = self.insertions(changed(true).into_iter().map(|k| (k, letters[k].1)))
            }
            false => plan.show = places(true),
        }
        let text = self.range.clone().filter(|&k| shows(k)).map(|k| letters[k].1).collect();
        Wording { writers: side.writers.clone(), text, place: 0, keeps_all: false, plan }
    }

    /// The wording with what all sides wrote, if each has only added words of its own. A line break separates them if
    /// each has filled the same empty line or item, and otherwise a blank.
    pub fn wording_of_all(&self, sides: &[&Side]) -> Option<Wording> {
        let (table, range) = (self.table, self.range.clone());
        let Table { letters, before, now, .. } = table;
        let all = 0..letters.len();
        let count = |shown: &[bool]| words(table.read(shown, all.clone())).len();
        let adds = |side: &&Side| {
            range.clone().all(|k| side.shown[k] || !before[k]) && count(&side.shown) > count(before)
        };
        let added = |side: &Side| {
            let new = table.read(&side.shown, all.clone()).filter(|it| !before[it.0]);
            String::from_iter(new.map(|it| it.1).filter(|letter| !letter.is_whitespace()))
        };
        if !sides.iter().all(adds) || sides.iter().all(|side| added(side) == added(sides[0])) {
            return None;
        }
        let is_break = |letter: Option<(usize, char)>| letter.is_none_or(|it| it.1 == '\n');
        let bullet = self.bullet();
        let fills_line =
            bullet.is_some() && is_break(table.read(before, range.start..all.end).next());
        let writer = |k: usize| sides.iter().position(|side| side.shown[k] && !before[k]);
        let (mut text, mut joints, mut last) = (String::new(), Vec::new(), None);
        for (k, letter) in table.read(now, range) {
            if let Some((j, previous)) = last.replace((k, letter))
                && writer(j).zip(writer(k)).is_some_and(|(a, b)| a != b)
                && ![previous, letter]
                    .iter()
                    .any(|&it| if fills_line { it == '\n' } else { separates(it) })
            {
                let separator = if fills_line {
                    format!("\n{}", bullet.as_deref().unwrap_or(""))
                } else {
                    " ".into()
                };
                joints.extend(separator.chars().map(|letter| (k, letter)));
                text.push_str(&separator);
            }
            text.push(letter);
        }
        let writers = sides.iter().flat_map(|side| side.writers.clone()).collect();
        let plan = Plan { insert: self.insertions(joints.into_iter()), ..Plan::default() };
        Some(Wording { writers, text, place: 0, keeps_all: true, plan })
    }

    /// What stands before the spot in its line, if that is at most the start of an item.
    fn bullet(&self) -> Option<String> {
        let earlier = (0..self.layout.index(self.place.start)).rev();
        let line = earlier.map_while(|index| self.layout.letter_at(index).filter(|&it| it != '\n'));
        let signs: Option<Vec<char>> =
            line.map(|it| "-*+>[] \t.)0123456789".contains(it).then_some(it)).collect();
        let bullet = String::from_iter(signs?.into_iter().rev());
        (!bullet.trim_end().ends_with(char::is_numeric)).then_some(bullet)
    }

    /// Inserts each new letter before the table's letter with its number.
    fn insertions(&self, letters: impl Iterator<Item = (usize, char)>) -> Vec<Insertion> {
        let (mut insertions, mut index) =
            (Vec::<Insertion>::new(), self.layout.index(self.place.start));
        let mut passed = self.range.start;
        for (k, letter) in letters {
            index += self.table.read(&self.table.now, passed..k).count() as u32;
            passed = k;
            match insertions.last_mut().filter(|last| last.index == index) {
                Some(last) => last.text.push(letter),
                None => {
                    insertions.push(Insertion { index, text: letter.into(), ..Default::default() })
                }
            }
        }
        insertions
    }
}
