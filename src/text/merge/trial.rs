//! Decides whether the undo or the redo of a step would spoil a later edit. There are three rules:
//!
//! | harm | the step | the later edit | the undo would give |
//! |---|---|---|---|
//! | `Moved` | changes "100" to "250" | moves that line | "100" at the line's old place |
//! | `Edited` | moves "Do not swim." | deletes "not " | "not" again |
//! | `Word` | adds "apple" | adds "s" to it | a lone "s" |
//!
//! Other edits in the same line do no harm, and their letters stay. A rule that skipped after each of those would be simpler,
//! but many of its skips would be needless. `benches/undo.mjs` counts the harm and the needless skips.

use super::layout::Layout;
use super::ranges::{both, bridge, contains, hull, join, meet, nearest, overlapping, without};
use super::since::Since;
use super::survey::Survey;
use super::words::separates;
use std::ops::Range;

/// Why a step is skipped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Harm {
    /// The step's letters have moved since, or the neighbours in their line of those that it deleted.
    Moved,
    /// The step moves or replaces a passage that has lost letters since. For a move, new letters in it or at its ends
    /// count too.
    Edited,
    /// The step would join two words, or leave a piece of a newer word.
    Word,
}

/// What the undo or the redo of a step would do.
pub struct Trial<'a> {
    layout: &'a Layout<'a>,
    since: Since<'a>,
    /// The visible letters just before the step.
    before: Vec<Range<u32>>,
    /// The letters that the step added, and the deleted ones that would come back.
    goes: Vec<Range<u32>>,
    comes: Vec<Range<u32>>,
    /// The visible letters that would stay.
    stays: Vec<Range<u32>>,
    /// The step is a move, or the cut or the paste of one.
    is_move: bool,
}

impl<'a> Trial<'a> {
    pub fn new(
        survey: &'a Survey<'a>,
        since: Since<'a>,
        before: Vec<Range<u32>>,
        goes: Vec<Range<u32>>,
        comes: Vec<Range<u32>>,
        is_move: bool,
    ) -> Trial<'a> {
        let stays = without(&since.now, &goes);
        Trial { layout: &survey.layout, since, before, goes, comes, stays, is_move }
    }

    pub fn harm(&self) -> Option<Harm> {
        let Trial { since, goes, comes, is_move, .. } = self;
        if since.has_pasted(comes) {
            return Some(Harm::Moved);
        }
        // Half of this move is done, so its passage is nowhere in the text. It must not be lost.
        if *is_move && goes.is_empty() {
            return None;
        }
        // The old letters of a replacement return beside its new ones, so their other neighbours do not matter.
        let is_replacement = !is_move && !goes.is_empty() && !comes.is_empty();
        if since.has_moved(goes)
            || (!is_replacement && since.has_left(&self.surroundings(comes, |it| it == '\n')))
        {
            return Some(Harm::Moved);
        }
        if ((*is_move || is_replacement) && meet(goes, &since.gone))
            || (*is_move && meet(&self.surroundings(goes, char::is_whitespace), &since.new))
        {
            return Some(Harm::Edited);
        }
        let gaps = bridge(join(goes.iter().chain(comes).cloned()), &self.stays);
        gaps.iter().any(|gap| self.spoils_word(gap.start)).then_some(Harm::Word)
    }

    /// The passages that these letters formed, each with all up to the next letter of its line that stays, on both
    /// sides. A side on which the passage's own last letter `closes` it gets nothing.
    fn surroundings(&self, letters: &[Range<u32>], closes: fn(char) -> bool) -> Vec<Range<u32>> {
        let Trial { layout, since, before, .. } = self;
        let is_break = |at: u32| {
            layout.letter(at) == Some('\n')
                && [before, &since.then, &since.now].iter().any(|text| contains(text, at))
        };
        let reach = |mut at: u32, forward: bool| {
            let is_open = !layout.letter(at).is_some_and(closes);
            for next in layout.beyond(at, forward).take_while(|&next| is_open && !is_break(next)) {
                at = next;
                if contains(&self.stays, at) {
                    break;
                }
            }
            at
        };
        let passages = bridge(letters.to_vec(), &without(&since.then, letters));
        join(passages.iter().map(|it| reach(it.start, false)..reach(it.end - 1, true) + 1))
    }

    /// Whether the undo would spoil a word at one of the two letters that stay around `at`.
    fn spoils_word(&self, at: u32) -> bool {
        let [left, right] = [false, true].map(|forward| nearest(&self.stays, at, forward));
        let around = left.unwrap_or(0)..right.map_or(self.layout.len, |at| at + 1);
        [&self.since.new, &self.since.gone].iter().any(|it| !overlapping(it, &around).is_empty())
            && (left.is_some_and(|edge| self.spoils_edge(edge, true))
                || right.is_some_and(|edge| self.spoils_edge(edge, false)))
    }

    /// Compares the neighbour that a staying letter has now with the one that it would get.
    fn spoils_edge(&self, edge: u32, forward: bool) -> bool {
        let is_new = |at: u32| contains(&self.since.new, at);
        let next = |letters: &[Range<u32>]| nearest(letters, edge, forward);
        let now = next(&self.since.now);
        let candidates = [next(&self.stays), next(&self.comes)].into_iter().flatten();
        let after = candidates.min_by_key(|at| at.abs_diff(edge));
        if now == after || (self.goes.is_empty() && self.has_lost_break(edge, after, forward)) {
            return false;
        }
        let touches = |&at: &u32| self.are_glued(edge.min(at), edge.max(at));
        match (now.filter(touches), after.filter(touches)) {
            (None, None) => false,
            // "Fridays" becomes "Mondays": a word that gets its old letters back keeps what was added to it.
            // A number does not, because "250" from our "50" would become "2100", which nobody has meant.
            (Some(now), Some(after)) if !is_new(now) && contains(&self.comes, after) => {
                is_new(edge) && self.is_digit(edge) && self.is_digit(after)
            }
            // Two letters may touch again if they did before the step.
            (_, Some(_)) => is_new(edge) || next(&self.before) != after,
            // "apples" would become "s", or something would come between "apple" and its new "s".
            (Some(now), None) => {
                self.is_letter(edge) && self.is_letter(now) && (is_new(edge) || is_new(now))
            }
        }
    }

    /// Whether a later edit has deleted a line break between `edge` and its next neighbour. Words come back even if their
    /// empty line is gone: the editor marks the joined lines, and offers to mend them.
    fn has_lost_break(&self, edge: u32, neighbour: Option<u32>, forward: bool) -> bool {
        let end = neighbour.unwrap_or(if forward { self.layout.len } else { 0 });
        let gone = both(&[hull(edge..edge, end..end)], &self.since.gone);
        gone.into_iter().flat_map(|it| self.layout.stretches(it)).any(|it| it.text.contains('\n'))
    }

    /// Whether two letters side by side would lack a blank between words, as in "tenBring" or "ten.Bring".
    fn are_glued(&self, left: u32, right: u32) -> bool {
        let is_stop = self.layout.letter(left).is_some_and(|it| ".,;:!?".contains(it));
        (is_stop || self.is_letter(left)) && self.is_letter(right)
    }

    fn is_digit(&self, at: u32) -> bool {
        self.layout.letter(at).is_some_and(char::is_numeric)
    }

    fn is_letter(&self, at: u32) -> bool {
        self.layout.letter(at).is_some_and(|it| it.is_alphanumeric() && !separates(it))
    }
}
