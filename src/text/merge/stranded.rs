//! Conflicts between a move and edits at the passage's old place. The editor's wording carries those edits to the new
//! place, word by word, so the mover's own edits of other words stay.

use super::blanks::with_blanks;
use super::conflict::{Conflict, ConflictKind, Insertion, Plan, Wording};
use super::ranges::{contains, hull, join, outside, runs};
use super::sorting::{set, sort_by};
use super::survey::{Decision, Survey};
use super::vacated::Vacated;
use super::words::separates;
use crate::text::{ElementId, ReplicaId};
use std::ops::Range;

/// It stands between the changed words in a wording.
const ELLIPSIS: &str = " … ";

/// A letter at a vacated place.
struct Letter {
    at: u32,
    letter: char,
    /// Whether it was typed there, and is still visible there.
    is_stray: bool,
    /// Its index in the text at its new place, if it is visible there.
    home: Option<u32>,
    /// The move by a writer that took it there, if one did.
    passage: Option<usize>,
    /// The operations that have not reached the new place: the insertion of a stray, or deletions.
    edits: Vec<ElementId>,
}

/// One or more adjacent words with edits.
struct Word<'a> {
    letters: &'a [Letter],
    /// The indexes of what stands for them at the new place.
    home: Range<u32>,
    state: State,
}

/// What has become of a word at the new place.
#[derive(PartialEq)]
enum State {
    /// It is what the editor started from.
    Intact,
    /// It was edited there too.
    Edited,
    /// Another move has taken a part of it elsewhere.
    Divided,
}

pub fn stranded_conflicts(survey: &Survey<'_>, all: &[Vacated]) -> Vec<Conflict> {
    let standing =
        |each: &&Decision<'_>| each.kind == ConflictKind::MoveAndEdit && survey.stands(each);
    let decisions: Vec<_> = survey.decisions.iter().filter(standing).collect();
    let is_open =
        |at: u32, op: ElementId| !decisions.iter().any(|each| each.covers(at) && each.view.has(op));
    let conflict_at = |vacated: &Vacated| {
        let letters = letters(survey, vacated, &vacated.overlapping(all), is_open);
        conflict(survey, vacated, &words(survey, &letters))
    };
    all.iter().filter(|each| each.has_traces(survey, is_open)).filter_map(conflict_at).collect()
}

fn letters(
    survey: &Survey<'_>,
    vacated: &Vacated,
    all: &[&Vacated],
    is_open: impl Fn(u32, ElementId) -> bool,
) -> Vec<Letter> {
    let Survey { layout, moves, homes, .. } = survey;
    let letter = |(at, letter, is_stray): (u32, char, bool)| {
        let id = layout.id(at);
        let home = homes
            .find((moves.original(id), 1))
            .filter(|it| !is_stray && !vacated.place.contains(&it.0));
        let has_left = contains(&vacated.letters, at);
        let mut edits = match (is_stray, has_left) {
            (true, _) => vec![survey.typed_id(at)],
            (false, true) => vacated.deletions(survey, all, at),
            (false, false) => Vec::new(),
        };
        let is_kept = !is_stray && edits.is_empty() && has_left;
        edits.retain(|&op| is_open(at, op));
        let matters = is_kept || home.is_some() || !edits.is_empty();
        let passage = home.and_then(|it| it.1).filter(|&k| survey.is_by_writer(k));
        matters.then(|| Letter {
            at,
            letter,
            is_stray,
            home: home.map(|it| layout.index(it.0)),
            passage,
            edits,
        })
    };
    let all = layout.letters(vacated.place.clone());
    let belongs =
        |it: &Letter| contains(&vacated.letters, it.at) || !vacated.is_beside(survey, it.at);
    all.filter_map(letter).filter(belongs).collect()
}

/// The words with edits. Only a separator that both places still have ends a word.
fn words<'a>(survey: &Survey<'_>, letters: &'a [Letter]) -> Vec<Word<'a>> {
    let ends_word = |it: &Letter| separates(it.letter) && it.home.is_some() && it.edits.is_empty();
    let is_in_word = |index: &u32| {
        survey
            .layout
            .letter_at(*index)
            .is_some_and(|letter| letter.is_alphanumeric() && !separates(letter))
    };
    let (mut words, mut start) = (Vec::new(), 0_usize);
    for word in letters.split(ends_word) {
        let after = start.checked_sub(1).and_then(|left| Some(letters[left].home? + 1));
        start += word.len() + 1;
        let homes = word.iter().filter_map(|letter| letter.home);
        let gap = after.or_else(|| letters.get(start - 1)?.home).map(|at| at..at);
        let Some(core) = homes.clone().map(|at| at..at + 1).reduce(hull).or(gap) else {
            continue;
        };
        if !word.iter().any(|it| !it.edits.is_empty() && (it.is_stray || it.home.is_some())) {
            continue;
        }
        let from = (0..core.start).rev().take_while(is_in_word).last().unwrap_or(core.start);
        let home = from..core.end + (core.end..).take_while(is_in_word).count() as u32;
        let is_whole = word.iter().all(|it| it.home.is_some() || !it.edits.is_empty());
        let mut passages = word.iter().filter_map(|letter| letter.passage);
        let state = match passages.next() {
            _ if is_whole && home.len() == homes.count() => State::Intact,
            Some(first) if passages.any(|other| other != first) => State::Divided,
            _ => State::Edited,
        };
        let line = (state != State::Divided).then(|| deleted_line(survey, word, &home)).flatten();
        words.push(Word { letters: word, home: line.unwrap_or(home), state });
    }
    words
}

/// If a writer has deleted the whole line of these letters, their home with what the mover has added at its ends.
fn deleted_line(survey: &Survey<'_>, letters: &[Letter], home: &Range<u32>) -> Option<Range<u32>> {
    let Survey { layout, moves, journal, .. } = survey;
    let deletion = |it: &Letter| it.edits.first().copied().filter(|_| !it.is_stray);
    let before = journal.view_at(letters.iter().map(deletion).min()??)?;
    let after = before.with_later_edits();
    let is_in_line = |at: &u32| layout.letter(*at).is_some_and(|letter| letter != '\n');
    let is_empty = |(from, forward): (&Letter, bool)| {
        let known = layout.beyond(from.at, forward).filter(|&at| survey.shows(&before, at));
        known.take_while(is_in_line).all(|at| !survey.shows(&after, at))
    };
    let is_added = |&index: &u32| {
        let at = layout.position_at(index);
        is_in_line(&at) && !after.has(moves.original(layout.id(at)))
    };
    [(letters.first()?, false), (letters.last()?, true)].into_iter().all(is_empty).then(|| {
        let start = (0..home.start).rev().take_while(is_added).last().unwrap_or(home.start);
        start..home.end + (home.end..).take_while(is_added).count() as u32
    })
}

fn conflict(survey: &Survey<'_>, vacated: &Vacated, words: &[Word<'_>]) -> Option<Conflict> {
    let layout = &survey.layout;
    let letters = || words.iter().flat_map(|word| word.letters);
    // What is typed at the old place after the move can land between the hidden letters. That is no edit of the passage.
    letters()
        .flat_map(|letter| &letter.edits)
        .find(|&&op| !vacated.is_known_as_gone(survey, op))?;
    let strays = runs(letters().filter(|letter| letter.is_stray).map(|letter| letter.at));
    let joined = |text: &dyn Fn(&Word<'_>) -> String| {
        words.iter().map(text).collect::<Vec<_>>().join(ELLIPSIS)
    };
    let mut wordings = vec![Wording {
        writers: vec![vacated.removals.first()?.replica],
        text: joined(&|word| layout.text(layout.around(word.home.clone()))),
        place: 0,
        keeps_all: false,
        plan: Plan { hide: strays.clone(), ..Plan::default() },
    }];
    let editors = set(letters().flat_map(|letter| &letter.edits).map(|op| op.replica));
    let rivals = set(words.iter().flat_map(|word| word.rivals(survey)));
    let sides = match rivals.is_empty() {
        true => vec![Vec::from_iter(editors)],
        false => rivals.into_iter().map(|rival| vec![rival]).collect(),
    };
    for writers in sides {
        let mut plan = Plan { hide: strays.clone(), ..Plan::default() };
        let preferred = *writers.first()?;
        let texts: Vec<_> =
            words.iter().map(|word| word.carry(survey, preferred, &mut plan)).collect();
        wordings.push(Wording {
            writers,
            text: texts.join(ELLIPSIS),
            place: 0,
            keeps_all: false,
            plan,
        });
    }
    let homes = words.iter().map(|word| layout.around(word.home.clone()));
    let removed = wordings
        .iter()
        .flat_map(|each| &each.plan.hide)
        .filter(|it| !vacated.place.contains(&it.start));
    let visible = layout.visible(vacated.place.clone()).flat_map(|it| it.place);
    let beside = runs(visible.filter(|&at| vacated.is_beside(survey, at)));
    let old = outside(&beside, vacated.place.clone())
        .filter(|part| letters().any(|it| !it.edits.is_empty() && part.contains(&it.at)));
    let places = join(homes.chain(removed.cloned())).into_iter().chain(old);
    let places = places.map(|place| layout.extents(&place)).collect();
    let line = strays.iter().cloned().reduce(hull).and_then(|it| own_line(survey, vacated, it));
    wordings.iter_mut().for_each(|wording| wording.plan.hide.extend(line.clone()));
    Some(Conflict {
        id: layout.id(vacated.letters.first()?.start),
        kind: ConflictKind::MoveAndEdit,
        places,
        before: joined(&|word| {
            word.letters.iter().filter(|it| !it.is_stray).map(|it| it.letter).collect()
        }),
        wordings,
        origin: None,
    })
}

/// The line of these strays, if it is only there for them: a repair has restored its line break, or a choice has left it.
fn own_line(survey: &Survey<'_>, vacated: &Vacated, strays: Range<u32>) -> Option<Range<u32>> {
    let layout = &survey.layout;
    let line = layout.around(layout.index(strays.start)..layout.index(strays.end));
    let ends = [Some(line.end).filter(|&at| at < layout.len), line.start.checked_sub(1)];
    let mut ends = ends.into_iter().flatten();
    if !ends.clone().all(|at| layout.letter(at) == Some('\n')) {
        return None;
    }
    match vacated.is_dropped {
        true => Some(with_blanks(layout, strays)),
        false => ends.find(|&at| survey.is_repaired(at, false)).map(|at| at..at + 1),
    }
}

impl Word<'_> {
    /// The first edit of each editor whose edits no other editor had seen.
    fn heads(&self, survey: &Survey<'_>) -> Vec<ElementId> {
        let mut firsts: Vec<_> =
            self.letters.iter().flat_map(|it| it.edits.iter().copied()).collect();
        sort_by(&mut firsts, |&op| op);
        firsts.dedup_by_key(|op| op.replica);
        let is_head = |&op: &ElementId| !firsts.iter().any(|&other| survey.journal.saw(other, op));
        firsts.iter().copied().filter(is_head).collect()
    }

    /// The editors of this word who had not seen each other, if there are several.
    fn rivals(&self, survey: &Survey<'_>) -> Vec<ReplicaId> {
        let heads = self.heads(survey);
        heads.iter().filter(|_| heads.len() > 1).map(|op| op.replica).collect()
    }

    /// Adds the edits that give the new place this word, and returns it. Among rivals, it is the word of `preferred`.
    fn carry(&self, survey: &Survey<'_>, preferred: ReplicaId, plan: &mut Plan) -> String {
        let (layout, heads) = (&survey.layout, self.heads(survey));
        let head = heads.iter().find(|op| op.replica == preferred).or(heads.first());
        let counts = |op: &ElementId| {
            head.filter(|_| heads.len() > 1)
                .is_none_or(|&head| op.replica == head.replica || survey.journal.saw(head, *op))
        };
        let is_wanted = |letter: &Letter| letter.edits.iter().any(counts) == letter.is_stray;
        let text: String =
            self.letters.iter().filter(|it| is_wanted(it)).map(|it| it.letter).collect();
        let positions = |indexes: Range<u32>| {
            layout.position_at(indexes.start)..layout.position_at(indexes.end - 1) + 1
        };
        match (self.home.is_empty() || self.state == State::Divided, text.is_empty()) {
            (false, true) => plan.hide.push(with_blanks(layout, positions(self.home.clone()))),
            (false, false) if self.state == State::Edited => {
                plan.hide.push(positions(self.home.clone()))
            }
            _ => {
                let unwanted =
                    self.letters.iter().filter(|it| !is_wanted(it)).filter_map(|it| it.home);
                plan.hide.extend(runs(unwanted.map(|index| layout.position_at(index))));
            }
        }
        let mut index = self.home.start;
        for run in self.letters.chunk_by(|a, b| a.is_stray == b.is_stray) {
            let wanted = run.iter().filter(|letter| is_wanted(letter));
            let text: String = wanted.clone().map(|letter| letter.letter).collect();
            if self.state != State::Edited && !run[0].is_stray {
                index =
                    run.iter().rev().find_map(|letter| letter.home).map_or(index, |home| home + 1);
            } else if !text.is_empty() {
                let source = runs(wanted.filter(|letter| letter.is_stray).map(|letter| letter.at));
                plan.insert.push(Insertion { index, text, source, is_behind: false });
            }
        }
        text
    }
}
