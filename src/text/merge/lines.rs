//! Finds the lines that a merge has spoiled, although no writer did. It changes nothing.
//!
//! The order of concurrent letters knows nothing of lines. It can go wrong in three ways:
//!
//! 1. New lines stand between a line and what another writer typed at its start or end, as in `## Staff⏎Budget`.
//! 2. Each writer had a line break between two letters, but the merge has none, as in `- milk- rice`. A blank line between
//!    two paragraphs can be lost in the same way.
//! 3. One writer ticked a task, and another typed a new task between its box and its words.
//!
//! Merges between earlier releases count as right. So does what the repair of concurrent choices has decided.

use super::conflict::{Insertion, Plan};
use super::journal::View;
use super::layout::Layout;
use super::ranges::hull;
use super::survey::Survey;
use super::touches::{Effect, Maker, Touch, is_undone, plus};
use crate::text::ElementId;
use std::collections::BTreeMap;
use std::ops::Range;

pub struct Flaw {
    /// The positions of two visible letters that do not belong together.
    pub joint: [u32; 2],
    /// The indexes that the plan concerns.
    pub reach: Range<u32>,
    pub plan: Plan,
    /// Set if two writers have edited the line itself. That conflict comes first, because a choice in it may leave nothing
    /// to mend. But none of its choices may remove these letters, which belong to another line.
    pub bystanders: Option<Vec<u32>>,
}

/// Moves the letters with these indexes.
fn moved(layout: &Layout<'_>, letters: Range<u32>, index: u32) -> Insertion {
    let (is_behind, place) = (index < letters.start, layout.around(letters));
    let source = layout.visible(place.clone()).map(|it| it.place).collect();
    Insertion { index, text: layout.text(place), source, is_behind }
}

/// Case 1, at each place where the letters of two writers meet. The letters move back to their line.
/// With `lasts`, the flaw stays when the writer of the new lines has seen it, and just types on.
pub fn misplaced(survey: &Survey<'_>, lasts: bool) -> Vec<Flaw> {
    let layout = &survey.layout;
    let flaw = |joint @ [left, right]: [u32; 2]| {
        let types_on = |at: u32| {
            (at > 0
                && layout.id(at) == plus(layout.id(at - 1), 1)
                && layout.letter(at) != Some('\n'))
                && survey.journal.saw(layout.id(at), layout.id(right))
        };
        let blind = (0..=left).rfind(|&at| !(lasts && types_on(at)))?;
        let (letters, last_break) = move_past(survey, left, right, right)
            .or_else(|| move_past(survey, right, left, blind))?;
        let is_behind = layout.index(last_break) < letters.start;
        let to = layout.index(last_break) + u32::from(!is_behind && layout.is_visible(last_break));
        let mut plan = Plan::default();
        match layout.is_visible(last_break) {
            true => plan.insert.push(moved(layout, letters.clone(), to)),
            false => plan.show.push(last_break..last_break + 1),
        }
        // Both have typed several lines from one place on, so the move would mix them.
        let writer = |index: u32| {
            layout.letter_at(index).map(|_| layout.id(layout.position_at(index)).replica)
        };
        let is_disputed = (is_behind && to > 0)
            && [writer(to - 1), writer(letters.end)] == joint.map(|at| Some(layout.id(at).replica));
        Some(Flaw {
            joint,
            reach: hull(letters, to..to),
            plan,
            bystanders: is_disputed.then(Vec::new),
        })
    };
    let stretches = Vec::from_iter(layout.visible(0..layout.len));
    let pairs = stretches.windows(2).filter(|pair| pair[0].first.replica != pair[1].first.replica);
    pairs.filter_map(|pair| flaw([pair[0].place.end - 1, pair[1].place.start])).collect()
}

/// The letter at `own` may belong to a line beyond the new lines that begin at `other`. Returns the indexes of the
/// letters that must move with it, and the position of the last line break that they must pass. That may be a deleted one.
/// `blind` is the nearest letter of the new lines that may have been typed without sight of `own`.
fn move_past(survey: &Survey<'_>, own: u32, other: u32, blind: u32) -> Option<(Range<u32>, u32)> {
    let layout = &survey.layout;
    let ([own_id, other_id], forward) = ([own, blind].map(|at| layout.id(at)), own < other);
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
        let is_between = (*at < own) != forward && typist.has(layout.id(*at));
        (layout.id(*at).replica == typist.writer || is_between)
            && !is_visible(at)
            && !survey.shows(&typist, *at)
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
    // The adder may have replaced the last word of the typist's line, and typed on into new lines.
    let is_replaced = |at: &u32| !forward && other < *at && !is_break(at);
    let next =
        layout.beyond(own, forward).find(|at| survey.shows(&typist, *at) && !is_replaced(at));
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

/// Case 2, where the merge has left `kept` line breaks: none, or one. A deleted line break is restored.
/// `is_meant` says whether an operation shows what its writer wanted there.
pub fn lost_breaks(survey: &Survey<'_>, kept: u32, is_meant: &dyn Fn(&Touch) -> bool) -> Vec<Flaw> {
    let Survey { layout, touches, journal, .. } = survey;
    let hidden = layout.stretches(0..layout.len).filter(|it| it.deletions > 0);
    let indexes = hidden.filter(|it| it.text.contains('\n')).map(|it| layout.index(it.place.start));
    let is_break = |index: u32| layout.letter_at(index).map(|letter| letter == '\n');
    let mut starts = Vec::from_iter(indexes.flat_map(|index| index.saturating_sub(kept)..=index));
    starts.retain(|&start| {
        (start > 0 && is_break(start) == Some(kept > 0))
            && [start - 1, start + kept].map(is_break) == [Some(false); 2]
    });
    starts.dedup();
    let flaw = |start: u32| {
        let gap = layout.around(start..start + kept);
        let joint = [gap.start - 1, gap.end];
        let breaks = layout.letters(gap.clone()).filter(|it| it.1 == '\n' && !it.2);
        let breaks = Vec::from_iter(breaks.map(|it| it.0));
        let undoes_mend = |it: Touch| {
            (it.effect == Effect::Delete
                && it.maker == Maker::Writer
                && !is_meant(&it)
                && !is_undone(layout, it.op))
                && survey.is_repaired(it.place.start, false)
                && joint.iter().all(|&at| journal.saw(it.op, layout.id(at)))
        };
        let reopened =
            breaks.iter().copied().find(|&at| touches.within(at..at + 1).any(undoes_mend));
        let at = reopened.or_else(|| lost_break(survey, &gap, &breaks, is_meant))?;
        let plan = Plan { show: std::iter::once(at..at + 1).collect(), ..Plan::default() };
        let is_one_line = breaks.windows(2).all(|pair| pair[0] + 1 == pair[1]);
        let bystanders =
            Vec::from_iter(joint.into_iter().filter(|&at| !is_in_deleted_line(survey, at)));
        let is_old = |&at: &u32| {
            let mut deletions =
                touches.within(gap.clone()).filter(|it| it.effect == Effect::Delete);
            deletions.all(|it| journal.saw(it.op, layout.id(at)))
        };
        let bystanders =
            (is_one_line && bystanders.len() == 1 && is_old(&bystanders[0])).then_some(bystanders);
        Some(Flaw { joint, reach: start..start + kept, plan, bystanders })
    };
    starts.into_iter().filter_map(flaw).collect()
}

/// Whether another writer has meanwhile deleted a letter that this one was typed next to.
fn is_in_deleted_line(survey: &Survey<'_>, at: u32) -> bool {
    let Survey { layout, touches, journal, .. } = survey;
    let id = survey.typed_id(at);
    let is_rival = |it: Touch| journal.missed(it.op, id) && journal.missed(id, it.op);
    [false, true].into_iter().any(|forward| {
        let line = layout.beyond(at, forward).take_while(|&at| layout.letter(at) != Some('\n'));
        let mut known = line.filter(|&at| !layout.is_visible(at) && journal.saw(id, layout.id(at)));
        known.any(|at| touches.within(at..at + 1).any(is_rival))
    })
}

/// Which of the deleted `breaks` of `gap` to restore, unless a writer's text lacked it too.
fn lost_break(
    survey: &Survey<'_>,
    gap: &Range<u32>,
    breaks: &[u32],
    is_meant: &dyn Fn(&Touch) -> bool,
) -> Option<u32> {
    let Survey { layout, touches, journal, .. } = survey;
    let mut last_ops = BTreeMap::new();
    let by_writers = touches
        .within(gap.start - 1..gap.end + 1)
        .filter(|it| it.maker != Maker::Repair && is_meant(it));
    let ends = [gap.start - 1, gap.end].map(|at| survey.typed_id(at));
    for op in by_writers.map(|touch| touch.last_op()).chain(ends) {
        last_ops.entry(op.replica).and_modify(|last| *last = op.max(*last)).or_insert(op);
    }
    let views: Vec<_> =
        last_ops.into_values().map(|op| proven_view(survey, op)).collect::<Option<_>>()?;
    let is_joined_after = |op: ElementId| {
        let mut all = breaks.iter().flat_map(|&at| touches.within(at..at + 1));
        all.any(|it| {
            (it.effect, it.maker) == (Effect::Delete, Maker::Writer) && journal.saw(it.op, op)
        })
    };
    // An undo or a choice that brings letters back does not mean to join their line to another.
    let is_revived = |at: u32| {
        let had_break = |view: View<'_>| breaks.iter().any(|&at| survey.shows(&view, at));
        let revives = |it: &Touch| match (it.maker, it.effect) {
            (Maker::Writer, Effect::Restore(op)) => journal.view_at(op).is_some_and(had_break),
            (Maker::Choice(_), Effect::Restore(_)) => true,
            _ => false,
        };
        let mut restores =
            touches.within(at..at + 1).filter(|it| revives(it) && !is_joined_after(it.op));
        restores.any(|it| journal.view_at(it.op).is_some_and(|view| view.mends_lines))
            && !breaks.iter().any(|&at| survey.is_repaired(at, false))
    };
    let has_joined = |view: &View<'_>| {
        if !layout.is_hidden(gap) {
            return !has_blank_line(survey, view, gap);
        }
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

/// Whether a paragraph of a writer's text ended in `gap`, or next to it.
fn has_blank_line(survey: &Survey<'_>, view: &View<'_>, gap: &Range<u32>) -> bool {
    let shows = |at: &u32| survey.shows(view, *at);
    let is_break = |at: Option<u32>| at.is_none_or(|at| survey.layout.letter(at) == Some('\n'));
    let [[left, far_left], right] =
        [(gap.start, false), (gap.end - 1, true)].map(|(from, forward)| {
            let mut shown = survey.layout.beyond(from, forward).filter(shows);
            [shown.next(), shown.next()]
        });
    let row = [far_left, left].into_iter().chain(gap.clone().filter(shows).map(Some)).chain(right);
    Vec::from_iter(row.map(is_break)).windows(2).any(|pair| pair == [true, true])
}

/// Case 3. The two boxes swap their contents.
pub fn stray_ticks(survey: &Survey<'_>) -> Vec<Flaw> {
    let layout = &survey.layout;
    let content = |index: u32| match layout
        .text(layout.around(index.checked_sub(1)?..index + 3))
        .as_bytes()
    {
        &[b'[', content @ (b' ' | b'x' | b'X'), b']', b' '] => Some(content),
        _ => None,
    };
    let flaw = |tick: u32| {
        let (from, id) = (layout.index(tick), layout.id(tick));
        let (ticked, view) = (content(from)?, proven_view(survey, id)?);
        let words = survey.nearest(&view, layout.position_at(from + 2), true)?;
        let start =
            (from..layout.index(words)).rfind(|&index| layout.letter_at(index) == Some('\n'))?;
        let to = (start..layout.index(words)).find(|&index| content(index).is_some())?;
        let added = layout.position_at(start);
        let insert = vec![moved(layout, from..from + 1, to), moved(layout, to..to + 1, from)];
        let plan = Plan { insert, ..Plan::default() };
        let is_stray = (view.mends_lines && survey.journal.missed(layout.id(added), id))
            && (layout.letter(words) != Some('\n') && content(to) != Some(ticked));
        is_stray.then_some(Flaw {
            joint: [tick, added],
            reach: from - 1..to + 3,
            plan,
            bystanders: None,
        })
    };
    layout
        .visible(0..layout.len)
        .filter(|it| it.text.len() == 1)
        .filter_map(|it| flaw(it.place.start))
        .collect()
}

/// What the writer of `op` had seen of the others, with all its own edits. It is `None` if the letters around an
/// insertion prove that the writer had seen more: a page of its journal has not arrived yet.
fn proven_view<'a>(survey: &Survey<'a>, op: ElementId) -> Option<View<'a>> {
    let view = survey.journal.view_at(op)?.with_later_edits();
    let mut origins = survey.layout.origins(op).into_iter().flatten();
    origins.all(|at| view.has(survey.layout.id(at))).then_some(view)
}
