//! Mends the flaws that `lines` finds. The editor offers each mend as a choice. A program may have them all made unasked.

use super::conflict::{Conflict, ConflictKind, Plan, Wording};
use super::contacts::Rivals;
use super::journal::Journal;
use super::lines::{Flaw, lost_breaks, misplaced, stray_ticks};
use super::ranges::{contains, join, overlap};
use super::repair::spare_copies;
use super::survey::Survey;
use super::touches::{Effect, Maker, Touch};
use super::words::separates;
use crate::text::{Patch, Replica};
use std::ops::Range;

/// Each round mends a line once. A line needs several only if several writers have typed at its ends.
const ROUNDS_MAX: usize = 16;

impl Journal {
    /// Mends the lines that a merge has joined, and returns how the text changed. Several replicas may do so at once.
    /// It types misplaced letters again, so their writer's undo and concurrent edits miss them.
    ///
    /// After others' edits it costs as much as the search for conflicts, so call it before that search, and not for each
    /// key. Call it before an undo or a redo too: those then leave the lines alone that others have deleted.
    pub fn mend_lines(&mut self, replica: &mut Replica) -> Vec<Patch> {
        let arrived = self.arrived(replica);
        let has_steps = replica.can_undo() || replica.can_redo();
        if std::mem::replace(&mut self.mended, arrived) == arrived
            || (!has_steps && Rivals::new(self, replica).is_empty())
        {
            return Vec::new();
        }
        let mut patches = Vec::new();
        for _ in 0..ROUNDS_MAX {
            let survey = Survey::new(self, replica);
            let spare = Plan { revoke: Vec::new(), ..spare_copies(&survey) };
            let plans = [
                spare,
                all_of(misplaced(&survey, false)),
                all_of(lost_breaks(&survey, 0, &|_| true)),
            ];
            let Some(plan) = plans.into_iter().find(|plan| *plan != Plan::default()) else { break };
            patches.extend(self.carry_out(replica, None, Vec::new(), &plan).unwrap_or_default());
        }
        self.find_void_edits(replica);
        patches
    }
}

/// One plan for all flaws whose moves do not touch each other.
fn all_of(flaws: Vec<Flaw>) -> Plan {
    let (mut all, mut used) = (Plan::default(), 0..0);
    for Flaw { reach, plan, .. } in flaws {
        all.show.extend(plan.show);
        if !plan.insert.is_empty() && !overlap(&used, &(reach.start..reach.end + 1)) {
            used = reach.start..reach.end + 1;
            all.insert.extend(plan.insert);
        }
    }
    all
}

/// Adds the flaws to the other conflicts. Of two at one place, the earlier in the list is settled first.
pub fn with_flaws(survey: &Survey<'_>, others: Vec<Conflict>) -> Vec<Conflict> {
    let plans = others.iter().flat_map(|it| &it.wordings).map(|it| &it.plan);
    let sources = plans.clone().flat_map(|it| &it.insert).flat_map(|it| &it.source);
    let at_stake = join(plans.flat_map(|it| &it.hide).chain(sources).cloned());
    // The choice of a copy also carries edits over, beyond its plan.
    let has_copies = others.iter().any(|it| it.kind == ConflictKind::Moves);
    // Neither an undo nor a choice means to join lines.
    let is_meant = |touch: &Touch| {
        (touch.maker == Maker::Writer || touch.effect != Effect::Delete)
            && !survey.journal.is_undo(touch.last_op())
    };
    let [breaks, blanks] = [0, 1].map(|kept| lost_breaks(survey, kept, &is_meant));
    let (mut first, mut last) = (Vec::new(), Vec::new());
    for flaw in [misplaced(survey, true), breaks, blanks, stray_ticks(survey)].into_iter().flatten()
    {
        let ([left, right], ops) = (flaw.joint, flaw.joint.map(|at| survey.layout.id(at)));
        // A letter that was typed directly behind the other one belongs there.
        if survey.layout.origins(ops[1])[0] != Some(left)
            && !survey.is_chosen(ConflictKind::Lines, &(left..right + 1), &ops)
        {
            let is_safe =
                |all: &Vec<u32>| !has_copies && !all.iter().any(|&at| contains(&at_stake, at));
            let list =
                if flaw.bystanders.as_ref().is_some_and(is_safe) { &mut last } else { &mut first };
            list.push(conflict(survey, flaw));
        }
    }
    first.into_iter().chain(others).chain(last).collect()
}

fn conflict(Survey { layout, .. }: &Survey<'_>, Flaw { joint, reach, plan, .. }: Flaw) -> Conflict {
    let is_in_word = |index: &u32| layout.letter_at(*index).is_some_and(|it| !separates(it));
    let [left, right] = joint.map(|at| layout.index(at));
    let (start, end) = (reach.start.min(left), reach.end.max(right + 1));
    let start = (0..start).rev().take_while(is_in_word).last().unwrap_or(start);
    let end = end + (end..).take_while(is_in_word).count() as u32;
    let place = layout.around(start..end);

    let has = |ranges: &[Range<u32>], at: u32| ranges.iter().any(|it| it.contains(&at));
    let inserted =
        |index: u32| plan.insert.iter().filter(move |it| it.index == index).map(|it| &it.text[..]);
    let mut text = String::new();
    for (at, letter, is_visible) in layout.letters(place.clone()) {
        if is_visible {
            text.extend(inserted(layout.index(at)));
        }
        if has(&plan.show, at) || (is_visible && !plan.insert.iter().any(|it| has(&it.source, at)))
        {
            text.push(letter);
        }
    }
    text.extend(inserted(end));
    Conflict {
        id: layout.id(joint[1]),
        kind: ConflictKind::Lines,
        places: vec![layout.extents(&place)],
        before: layout.text(place),
        wordings: vec![Wording { writers: Vec::new(), text, place: 0, keeps_all: true, plan }],
        origin: None,
    }
}
