//! Mends the lines that a merge has joined, although no writer did.
//!
//! The order of concurrent letters knows nothing of lines. It can go wrong in two ways:
//!
//! 1. New lines stand between a line and what another writer typed at its start or end, as in `## Staff⏎Budget`. Those
//!    letters move back to their line.
//! 2. Each writer had a line break between two letters, but the merge has none, as in `- milk- rice`. One is restored.
//!
//! Any replica may mend, and several may do so at once. They restore the same line break. Each makes its own copy of
//! moved letters, and the next round deletes all but the latest. Merges between earlier releases stay as they were stored.
//! So does what the repair of concurrent choices has decided, or the two would undo each other without end.

use super::conflict::{Insertion, Plan};
use super::contacts::Rivals;
use super::journal::{Journal, View};
use super::moves::Instance;
use super::ranges::{common, hull, overlap};
use super::survey::Survey;
use super::touches::{Effect, Maker, Touch};
use super::void::void_edits;
use crate::text::{ElementId, Patch, Replica};
use std::collections::BTreeMap;
use std::ops::Range;

/// Each round mends a line once. A line needs several only if several writers have typed at its ends.
const ROUNDS_MAX: usize = 16;

impl Journal {
    /// Mends the lines, and returns how the text changed. After others' edits it costs as much as the search for
    /// conflicts, so call it before that search, and not for each key. Call it before an undo or a redo too: those then
    /// leave the lines alone that others have deleted.
    pub fn mend_lines(&mut self, replica: &mut Replica) -> Vec<Patch> {
        let arrived = self.arrived(replica);
        if std::mem::replace(&mut self.mended, arrived) == arrived {
            return Vec::new();
        }
        let has_steps = replica.can_undo() || replica.can_redo();
        if !has_steps && Rivals::new(self, replica).is_empty() {
            return Vec::new();
        }
        let mut patches = Vec::new();
        for _ in 0..ROUNDS_MAX {
            let survey = Survey::new(self, replica);
            let mut plans =
                [spare_copies, misplaced, lost_breaks].into_iter().map(|it| it(&survey));
            let Some(plan) = plans.find(|plan| *plan != Plan::default()) else {
                replica.steps.void = void_edits(&survey);
                break;
            };
            patches.extend(self.carry_out(replica, None, Vec::new(), &plan).unwrap_or_default());
        }
        patches
    }
}

/// Deletes the copies that a later repair has made too. All replicas order the moves alike, so one copy always stays.
fn spare_copies(survey: &Survey<'_>) -> Plan {
    let is_by_repair =
        |each: &&Instance| each.passage.is_some_and(|k| survey.maker_of_move(k) == Maker::Repair);
    let copies = Vec::from_iter(survey.homes.instances.iter().filter(is_by_repair));
    let mut hide = Vec::new();
    for (k, &a) in copies.iter().enumerate() {
        for &b in copies[k + 1..].iter().take_while(|b| b.originals.start < a.originals.end) {
            let shared = common(&a.originals, &b.originals);
            let spare = if a.passage < b.passage { a } else { b };
            let position = |id: ElementId| spare.start + (id.seq - spare.originals.start.seq);
            hide.push(position(shared.start)..position(shared.end));
        }
    }
    Plan { hide, ..Plan::default() }
}

/// Case 1. It looks at each place where the letters of two writers meet.
fn misplaced(survey: &Survey<'_>) -> Plan {
    let layout = &survey.layout;
    let stretches = Vec::from_iter(layout.visible(0..layout.len));
    let (mut plan, mut used) = (Plan::default(), 0..0);
    for pair in stretches.windows(2).filter(|pair| pair[0].first.replica != pair[1].first.replica) {
        let (left, right) = (pair[0].place.end - 1, pair[1].place.start);
        let found = move_past(survey, left, right).or_else(|| move_past(survey, right, left));
        let Some((letters, last_break)) = found else { continue };
        let is_behind = layout.index(last_break) < letters.start;
        let to = layout.index(last_break) + u32::from(!is_behind);
        if !layout.is_visible(last_break) {
            plan.show.push(last_break..last_break + 1);
        } else if !overlap(&used, &hull(letters.start..letters.end + 1, to..to + 1)) {
            used = hull(letters.start..letters.end + 1, to..to + 1);
            let place = layout.around(letters);
            let source = layout.visible(place.clone()).map(|it| it.place).collect();
            plan.insert.push(Insertion { index: to, text: layout.text(place), source, is_behind });
        }
    }
    plan
}

/// The letter at `own` may belong to a line beyond the new lines that begin at `other`. Returns the indexes of the
/// letters that must move with it, and the position of the last line break that they must pass. That may be a deleted one.
fn move_past(survey: &Survey<'_>, own: u32, other: u32) -> Option<(Range<u32>, u32)> {
    let layout = &survey.layout;
    let ([own_id, other_id], forward) = ([own, other].map(|at| layout.id(at)), own < other);
    let (typist, adder) = (proven_view(survey, own_id)?, proven_view(survey, other_id)?);
    let is_break = |&at: &u32| layout.letter(at) == Some('\n');
    if (typist.has(other_id) || adder.has(own_id))
        || !(typist.mends_lines || adder.mends_lines)
        || is_break(&own)
    {
        return None;
    }
    let [typist, adder] = [(typist, other_id), (adder, own_id)]
        .map(|(view, unseen)| survey.journal.until(view, unseen));
    let is_visible = |&at: &u32| layout.is_visible(at);
    let is_slip = |at: &u32| {
        layout.id(*at).replica == typist.writer && !is_visible(at) && !survey.shows(&typist, *at)
    };
    let line = layout.beyond(other, !forward).take_while(|at| !is_break(at) || is_slip(at));
    let letters = Vec::from_iter(line.filter(is_visible));
    // The adder must have begun a line, and must have seen nothing of what stands in that line now.
    let mut behind = layout.beyond(other, !forward);
    let is_seen = |at: u32| survey.shows(&adder, at) && !survey.is_repaired(at, true);
    if !behind.find(|at| is_break(at) || is_seen(*at)).is_none_or(|at| is_break(&at))
        || letters.iter().any(|&at| adder.has(layout.id(at)) || survey.is_repaired(at, false))
    {
        return None;
    }
    let next = survey.nearest(&typist, own, forward);
    let unseen = Vec::from_iter(layout.beyond(own, forward).take_while(|&at| Some(at) != next));
    let last = unseen.iter().rposition(is_visible)?;
    // An adder who has deleted the typist's line may have taken the line break of its own last line with it.
    let was_taken = |at: &u32| {
        (is_break(at) && adder.has(layout.id(*at)) && !survey.is_repaired(*at, true))
            && (!is_break(&unseen[last]) && next.is_some_and(|next| !is_break(&next)))
            && survey.nearest(&adder, *at, forward).is_none_or(|at| is_break(&at))
    };
    let taken = unseen[last..].iter().copied().find(was_taken);
    let last_break = taken.or(unseen.iter().copied().filter(is_visible).rfind(is_break))?;
    // If the letters end their line, they stay where a line break can part them from the new lines. Where none can, both
    // have typed into one empty line, and that is a conflict.
    let mut gap = unseen.iter().take_while(|&&at| at != other);
    let is_apart = is_break(&other) || gap.any(|at| is_break(at) && typist.has(layout.id(*at)));
    if next.is_none_or(|at| is_break(&at)) && (is_apart || unseen[last] != last_break) {
        return None;
    }
    let [near, far] = [own, *letters.last()?].map(|at| layout.index(at));
    Some((near.min(far)..near.max(far) + 1, last_break))
}

/// Case 2. It looks at each place where a deleted line break stands inside a line.
fn lost_breaks(survey: &Survey<'_>) -> Plan {
    let layout = &survey.layout;
    let hidden = layout.stretches(0..layout.len).filter(|it| it.deletions > 0);
    let mut joints = Vec::from_iter(
        hidden.filter(|it| it.text.contains('\n')).map(|it| layout.index(it.place.start)),
    );
    joints.dedup();
    let is_in_line = |index: u32| layout.letter_at(index).is_some_and(|letter| letter != '\n');
    joints.retain(|&index| index > 0 && is_in_line(index - 1) && is_in_line(index));
    let lost =
        joints.into_iter().filter_map(|index| lost_break(survey, layout.around(index..index)));
    Plan { show: lost.map(|at| at..at + 1).collect(), ..Plan::default() }
}

/// The line break to restore among the deleted letters of `gap`, unless a writer's text had no line break there either.
fn lost_break(survey: &Survey<'_>, gap: Range<u32>) -> Option<u32> {
    let Survey { layout, touches, journal, .. } = survey;
    let mut last_ops = BTreeMap::new();
    let by_writers =
        touches.within(gap.start - 1..gap.end + 1).filter(|it| it.maker != Maker::Repair);
    let ends = [gap.start - 1, gap.end].map(|at| survey.typed_id(at));
    for op in by_writers.map(|touch| touch.last_op()).chain(ends) {
        last_ops.entry(op.replica).and_modify(|last| *last = op.max(*last)).or_insert(op);
    }
    let views: Vec<_> =
        last_ops.into_values().map(|op| proven_view(survey, op)).collect::<Option<_>>()?;
    let breaks =
        Vec::from_iter(layout.letters(gap.clone()).filter(|it| it.1 == '\n').map(|it| it.0));
    // An undo or a choice that brings letters back does not mean to join their line to another.
    let is_revived = |at: u32| {
        let had_break = |view: View<'_>| breaks.iter().any(|&at| survey.shows(&view, at));
        let revives = |it: &Touch| match (it.maker, it.effect) {
            (Maker::Writer, Effect::Restore(op)) => journal.view_at(op).is_some_and(had_break),
            (Maker::Choice(_), Effect::Restore(_)) => true,
            _ => false,
        };
        let mut restores = touches.within(at..at + 1).filter(revives);
        restores.any(|it| journal.view_at(it.op).is_some_and(|view| view.mends_lines))
            && !breaks.iter().any(|&at| survey.is_repaired(at, false))
    };
    let has_joined = |view: &View<'_>| {
        let goes_on = |from: u32, forward: bool| {
            let is_end = |at: u32| layout.letter(at) == Some('\n');
            let mut line = layout.beyond(from, forward);
            let counts = |&at: &u32| match layout.is_visible(at) {
                true => is_end(at) || (view.has(survey.typed_id(at)) && !is_revived(at)),
                false => survey.shows(view, at),
            };
            line.find(counts).is_some_and(|at| !is_end(at))
        };
        !breaks.iter().any(|&at| survey.shows(view, at))
            && (goes_on(gap.start, false) && goes_on(gap.end - 1, true))
    };
    if (!views.iter().any(|view| view.mends_lines) || views.iter().any(has_joined))
        || breaks.iter().any(|&at| survey.is_repaired(at, true))
    {
        return None;
    }
    // A line break inside a moved passage has not been lost. It is at the new place.
    let has_moved = |at: u32| {
        touches.within(at..at + 1).any(|it| it.effect == Effect::Delete && survey.is_cut(it.op))
    };
    breaks.iter().copied().rfind(|&at| !has_moved(at))
}

/// What the writer of `op` had seen of the others, with all its own edits. It is `None` if the letters around an
/// insertion prove that the writer had seen more: a page of its journal has not arrived yet.
fn proven_view<'a>(survey: &Survey<'a>, op: ElementId) -> Option<View<'a>> {
    let view = survey.journal.view_at(op)?.with_later_edits();
    let mut origins = survey.layout.origins(op).into_iter().flatten();
    origins.all(|at| view.has(survey.layout.id(at))).then_some(view)
}
