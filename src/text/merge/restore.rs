//! Decides which letters a restore hides and shows, so that it makes no word that nobody wrote.
//!
//! A restore keeps some newer letters: those that the user has not seen, and those that the user spares. These letters
//! alone would spoil the old text. So the restore *holds* more places, and leaves those as they are now:
//!
//! | it holds | the version | now | with only the kept letters |
//! |---|---|---|---|
//! | a whole replacement | on Monday | tomorrow | tomorrowon Monday |
//! | both places of a moved passage | Pay⏎Walk⏎ | Walk⏎Pay Tom⏎ | Pay⏎Walk⏎ Tom |
//! | a whole word | tea | tea, apples | teas |
//!
//! A place that is held for one reason can be part of another edit. If Ann has replaced "100" by "250", and Bob that by
//! "300", then his edit holds hers. So the rules repeat until none adds a place.
//!
//! These are the harms for which `trial` skips an undo. An undo is one edit, and is skipped whole. A restore takes back
//! many edits of many writers, so it leaves out only the harmful ones.

use super::choose::scalars;
use super::journal::Journal;
use super::layout::Layout;
use super::moves::{Letters, Moves, Passage};
use super::ranges::{both, bridge, contains, join, meet, nearest, overlapping, without};
use super::since::letters_after;
use super::survey::Survey;
use super::touches::{Effect, Touch, plus};
use super::words::separates;
use crate::text::{ElementId, Error, Patch, Replica, Version};
use std::ops::Range;
use std::slice;

/// Sorted, disjoint ranges of positions.
type Places = Vec<Range<u32>>;

impl Journal {
    /// Like [`Replica::revert`], but it also follows moves, and keeps the `spared` ranges of the current text. They count
    /// UTF-16 units, and may overlap.
    pub fn revert(
        &self,
        replica: &mut Replica,
        version: &Version,
        seen: &Version,
        spared: &[Range<usize>],
    ) -> Result<Vec<Patch>, Error> {
        let spared = spared.iter().filter(|it| !it.is_empty());
        let spared: Places =
            spared.map(|it| scalars(replica, it.clone())).collect::<Result<_, _>>()?;
        let survey = Survey::new(self, replica);
        let mut restore = Restore::new(&survey, version, seen, spared);
        restore.hold_whole_edits(version);
        let letters = restore.letters();
        Ok(replica.toggle(letters))
    }
}

impl Replica {
    /// Undoes all deletions and restores since `version`, and keeps all insertions, whatever words that gives. The editor
    /// needs this to take back the operations of a restore that has lost against another.
    #[doc(hidden)]
    pub fn revert_deletions(&mut self, version: &Version) -> Vec<Patch> {
        let journal = Journal::default();
        let letters =
            Restore::new(&Survey::new(&journal, self), version, version, vec![]).letters();
        self.toggle(letters)
    }
}

struct Restore<'a> {
    survey: &'a Survey<'a>,
    /// The visible letters at the version, now, and at both times.
    then: Places,
    now: Places,
    stays: Places,
    /// The newer letters that the user keeps.
    kept: Places,
    /// The places that stay as they are now, visible or not. They include the kept letters.
    held: Places,
}

impl<'a> Restore<'a> {
    fn new(survey: &'a Survey<'a>, version: &Version, seen: &Version, spared: Places) -> Self {
        let Survey { layout, touches, .. } = survey;
        let then = letters_after(survey, &|writer| Vec::from_iter(Some(0..version.of(writer))));
        let now = join(layout.visible(0..layout.len).map(|it| it.place));
        let inserts = touches.all.iter().filter(|it| it.effect == Effect::Insert);
        let unseen = inserts.filter_map(|it| it.among(seen.of(it.op.replica)..u32::MAX));
        let spared = spared.into_iter().map(|it| layout.around(it));
        let kept = both(&without(&now, &then), &join(unseen.map(|it| it.place).chain(spared)));
        Restore { survey, stays: both(&then, &now), then, now, held: kept.clone(), kept }
    }

    /// The letters to hide, and those to show.
    fn letters(&self) -> [Vec<Letters>; 2] {
        [(&self.now, &self.then), (&self.then, &self.now)].map(|(from, to)| {
            let places = without(&without(from, to), &self.held).into_iter();
            let stretches = places.flat_map(|it| self.survey.layout.stretches(it));
            stretches.map(|it| (it.first, it.place.len() as u32)).collect()
        })
    }

    fn hold_whole_edits(&mut self, version: &Version) {
        if self.kept.is_empty() {
            return;
        }
        let layout = &self.survey.layout;
        let mut edits = self.replacements(version);
        edits.extend(self.moves(version));
        // Two rival edits delete the same letters, and neither is a part of the other.
        let contested =
            join(layout.stretches(0..layout.len).filter(|it| it.deletions > 1).map(|it| it.place));
        loop {
            let own = without(&self.held, &contested);
            let mut more = Vec::from_iter(edits.extract_if(.., |it| meet(it, &own)).flatten());
            if more.is_empty() {
                more = without(&self.spoiled_words(&contested), &self.held);
            }
            if more.is_empty() {
                return;
            }
            self.held = join(more.into_iter().chain(self.held.drain(..)));
        }
    }

    /// Each has the letters that one writer has deleted and added since `version`, between two letters that stay.
    fn replacements(&self, version: &Version) -> Vec<Places> {
        let Survey { layout, touches, .. } = self.survey;
        let mut found = Vec::new();
        for (writer, count) in layout.replica.version().iter() {
            let own = || touches.among(writer, version.of(writer)..count);
            let deletes = |it: &Touch| it.effect == Effect::Delete;
            // An undo and its redo show and hide letters of the version, and these still count as deleted.
            let added =
                without(&join(own().filter(|it| !deletes(it)).map(|it| it.place)), &self.then);
            let deleted = without(&join(own().filter(deletes).map(|it| it.place)), &added);
            let all = without(&join(own().map(|it| it.place)), &self.stays);
            let gaps = bridge(all.clone(), &self.stays).into_iter();
            let edits = gaps.map(|gap| overlapping(&all, &gap).to_vec());
            found.extend(edits.filter(|it| meet(it, &added) && meet(it, &deleted)));
        }
        found
    }

    /// Each has the place of a passage at the version and its place now, with the kept letters at its ends.
    fn moves(&self, version: &Version) -> Vec<Places> {
        let Survey { layout, touches, journal, .. } = self.survey;
        let moves = Moves::with_blanks(journal, layout.replica);
        let mut found = Vec::new();
        for &Passage { cut, copy, len, .. } in &moves.passages {
            let places = |op: ElementId| touches.among(op.replica, op.seq..op.seq + len);
            let [source, copy] = [cut, copy].map(|op| join(places(op).map(|it| it.place)));
            // The undo of a move is a move in the other direction.
            for (from, to) in [(&source, &copy), (&copy, &source)] {
                let old = both(from, &self.then);
                let mut arrivals = to.iter().flat_map(|it| touches.within(it.clone()));
                let is_newer = arrivals.any(|it| it.seqs().end > version.of(it.op.replica));
                if !is_newer || old.is_empty() || meet(&old, &self.now) {
                    continue;
                }
                let homes = old.iter().flat_map(|it| moves.follow(layout, it.clone()));
                let new = without(&join(homes.chain(to.iter().cloned())), &self.then);
                let old = bridge(old, &self.stays).into_iter();
                let old =
                    join(old.map(|it| if self.was_line(&it) { self.with_ends(it) } else { it }));
                let new = join(bridge(new, &self.stays).into_iter().map(|it| self.with_ends(it)));
                // What was typed at the old place belongs there, and needs the passage back.
                let [old, new] = [without(&old, &self.kept), without(&new, &self.then)];
                found.push(join(old.into_iter().chain(new)));
            }
        }
        found
    }

    /// Whether a passage ends with a line break, or filled its line at the version.
    fn was_line(&self, place: &Range<u32>) -> bool {
        let is_break = |at: u32| self.survey.layout.letter(at) == Some('\n');
        let is_end = |at: u32, forward: bool| nearest(&self.then, at, forward).is_none_or(is_break);
        is_break(place.end - 1) || (is_end(place.start, false) && is_end(place.end - 1, true))
    }

    /// Extends a passage by the changed letters beside it in its line, and by one changed line break if it has none.
    fn with_ends(&self, place: Range<u32>) -> Range<u32> {
        let layout = &self.survey.layout;
        let is_break = |at: u32| layout.letter(at) == Some('\n');
        let mut lacks_break = !is_break(place.start) && !is_break(place.end - 1);
        let mut reach = |mut at: u32, forward: bool| {
            for next in layout.beyond(at, forward) {
                if is_break(at)
                    || contains(&self.stays, next)
                    || (is_break(next) && !std::mem::take(&mut lacks_break))
                {
                    break;
                }
                at = next;
            }
            at
        };
        let end = reach(place.end - 1, true) + 1;
        reach(place.start, false)..end
    }

    /// The places to hold, so that each word of the restored text is one that somebody has had.
    fn spoiled_words(&self, contested: &[Range<u32>]) -> Places {
        let Restore { survey, then, now, held, .. } = self;
        let after = join(both(now, held).into_iter().chain(without(then, held)));
        let [old, new, restored] = [then, now, &after].map(|it| words_in(&survey.layout, it));
        let mut found = Vec::new();
        for word in restored {
            let letters = |text: &[Range<u32>]| both(slice::from_ref(&word), text);
            let is_in = |words: &[Range<u32>], text: &[Range<u32>]| {
                overlapping(words, &word) == slice::from_ref(&word)
                    && letters(text) == letters(&after)
            };
            if is_in(&old, then) || is_in(&new, now) || self.is_as_typed(&word, &after, contested) {
                continue;
            }
            let between = letters(now).into_iter().flat_map(|it| survey.layout.letters(it));
            let mut blanks = between.filter(|it| separates(it.1)).map(|it| it.0..it.0 + 1);
            // If the restore would join two words, one blank between them is enough.
            match if contains(held, word.end - 1) { blanks.last() } else { blanks.next() } {
                Some(blank) => found.push(blank),
                None => found.extend(overlapping(&new, &word).iter().cloned().chain([word])),
            }
        }
        join(found)
    }

    /// Whether a word is as the writer of its kept letters saw it. Say Bob adds "s" to "apple" while Ann deletes that line.
    /// Neither the version nor the current text has "apples", but the restore may bring it back.
    fn is_as_typed(
        &self,
        word: &Range<u32>,
        after: &[Range<u32>],
        contested: &[Range<u32>],
    ) -> bool {
        let Survey { layout, touches, journal, .. } = self.survey;
        let start = nearest(after, word.start, false).unwrap_or(0);
        let mut around = start..nearest(after, word.end - 1, true).map_or(layout.len, |at| at + 1);
        let Some(typed) =
            [word, &around].into_iter().find_map(|it| overlapping(&self.kept, it).first())
        else {
            return false;
        };
        if let Some(view) =
            journal.view_at(layout.id(typed.start.max(word.start).min(typed.end - 1)))
        {
            return around
                .all(|at| self.survey.shows(&view.with_later_edits(), at) == contains(after, at));
        }
        // Without a journal, only the origins tell that the writer had not seen an edit.
        let returns = |&at: &u32| contains(after, at) && !contains(&self.now, at);
        let deletions =
            |at: u32| touches.within(at..at + 1).filter(|it| it.effect == Effect::Delete);
        let [left, right] = layout.origins(layout.id(typed.start));
        let next =
            nearest(after, typed.end - 1, true).filter(|at| returns(at) && word.contains(at));
        let is_rival = right.is_some_and(|at| contains(contested, at) && contains(&self.held, at));
        is_rival
            || left.filter(returns).is_some_and(|left| {
                next.is_none_or(|next| {
                    deletions(left).any(|a| deletions(next).any(|b| b.op == plus(a.op, 1)))
                })
            })
    }
}

/// The words that these letters form. Signs at the end of a word are no part of it, but those at its start are: "ten!" is
/// as good as "ten.", and "!ten" is not.
fn words_in(layout: &Layout<'_>, text: &[Range<u32>]) -> Places {
    let letters = Vec::from_iter(text.iter().flat_map(|it| layout.letters(it.clone())));
    let runs = letters.split(|it| separates(it.1));
    runs.filter_map(|run| {
        Some(run.first()?.0..run.iter().rfind(|it| it.1.is_alphanumeric())?.0 + 1)
    })
    .collect()
}
