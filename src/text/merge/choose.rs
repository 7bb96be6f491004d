//! Settles a conflict with one of its wordings.

use super::conflict::{Conflict, ConflictKind, Insertion, Plan};
use super::entry::{Bounds, Choice, Entry};
use super::journal::Journal;
use super::layout::Layout;
use super::ranges::{join, outside};
use super::sorting::sort_by;
use super::stranded::stranded_conflicts;
use super::survey::Survey;
use super::vacated::dropped;
use crate::text::id::Id;
use crate::text::oplog::Op;
use crate::text::{ElementId, Error, ME, Patch, Replica};
use std::ops::Range;

impl Journal {
    /// Gives the text one of a conflict's wordings, as one undo step. Without a wording, it keeps the text as it is.
    /// The conflict must come from [`conflicts`](Journal::conflicts), with no change of the replica since.
    pub fn settle(
        &mut self,
        replica: &mut Replica,
        conflict: &Conflict,
        wording: Option<usize>,
    ) -> Result<Vec<Patch>, Error> {
        let keep = Plan::default();
        let plan = wording.and_then(|k| conflict.wordings.get(k)).map_or(&keep, |each| &each.plan);
        // Earlier releases know the mend of a line as a repair.
        let kind = Some(conflict.kind).filter(|&kind| kind != ConflictKind::Lines);
        let places = bounds(&Layout::new(replica), conflict);
        let start = replica.log.next(ME);
        let mut patches = self.carry_out(replica, kind, places.clone(), plan)?;
        if conflict.kind == ConflictKind::Moves && wording.is_some() {
            for _ in 1..conflict.places.len() {
                let Some(plan) = self.undisputed_edits(replica, start) else { break };
                patches.extend(
                    self.carry_out(replica, kind, places.clone(), &plan).unwrap_or_default(),
                );
            }
        }
        self.add_step(replica, start);
        Ok(patches)
    }

    /// Settles each conflict whose sides have all written the same, as one undo step.
    pub fn settle_equal(&mut self, replica: &mut Replica) -> Result<Vec<Patch>, Error> {
        let is_equal = |it: &&Conflict| it.kind == ConflictKind::Edits && it.wordings.len() == 1;
        let mut patches = Vec::new();
        // From the end, so that no choice shifts the places of the next.
        for conflict in self.conflicts(replica).iter().rev().filter(is_equal) {
            if !patches.is_empty() {
                replica.join_step();
            }
            patches.extend(self.settle(replica, conflict, Some(0))?);
        }
        Ok(patches)
    }

    /// The plan that carries the edits of a copy, which we have dropped from our operation `since` on, to the copy that
    /// stays. If that one has other edits of the same words, or words would only be deleted, the user must decide.
    fn undisputed_edits(&self, replica: &Replica, since: u32) -> Option<Plan> {
        let survey = Survey::new(self, replica);
        let mut dropped = dropped(&survey);
        dropped.retain(|each| {
            each.removals.iter().any(|op| op.replica == replica.name() && op.seq >= since)
        });
        stranded_conflicts(&survey, &dropped).into_iter().find_map(|mut conflict| {
            conflict.join_equal_wordings();
            match &conflict.wordings[..] {
                [same] => Some(same.plan.clone()),
                [kept, edited]
                    if kept.text == conflict.before && !edited.plan.insert.is_empty() =>
                {
                    Some(edited.plan.clone())
                }
                _ => None,
            }
        })
    }

    /// Like [`settle`](Journal::settle), for a conflict that the caller knows from elsewhere: it replaces a range of
    /// UTF-16 units with `text`. Letters at the ends that stay keep their identity.
    pub fn settle_range(
        &mut self,
        replica: &mut Replica,
        range: Range<usize>,
        text: &str,
    ) -> Result<Vec<Patch>, Error> {
        let place = scalars(replica, range)?;
        let layout = Layout::new(replica);
        let [old, new] =
            [&layout.text(layout.around(place.clone())), text].map(|it| Vec::from_iter(it.chars()));
        let start = old.iter().zip(&new).take_while(|(a, b)| a == b).count();
        let rest = old[start..].iter().rev().zip(new[start..].iter().rev());
        let end = rest.take_while(|(a, b)| a == b).count();
        let index = place.start + start as u32;
        let text = String::from_iter(&new[start..new.len() - end]);
        let insert = (!text.is_empty()).then(|| Insertion { index, text, ..Default::default() });
        let hide = vec![layout.around(index..place.end - end as u32)];
        let plan = Plan { hide, insert: Vec::from_iter(insert), ..Plan::default() };
        let (places, first) =
            (vec![bounds_of(&layout, layout.around(place))], replica.log.next(ME));
        let patches = self.carry_out(replica, Some(ConflictKind::Edits), places, &plan)?;
        self.add_step(replica, first);
        Ok(patches)
    }

    /// Makes our last choice, whose operations start at `start`, one undo step.
    fn add_step(&self, replica: &mut Replica, start: u32) {
        if start == replica.log.next(ME) {
            let own = self.choices().filter(|(view, _)| view.writer == replica.name());
            return replica
                .steps
                .record_choice(&replica.log, (own.count() as u32).saturating_sub(1));
        }
        replica.seal_step();
        replica.steps.record(&replica.log, start);
        replica.seal_step();
    }

    /// Makes the operations of a plan, and records them as a choice about these places.
    pub(super) fn carry_out(
        &mut self,
        replica: &mut Replica,
        kind: Option<ConflictKind>,
        places: Vec<Bounds>,
        plan: &Plan,
    ) -> Result<Vec<Patch>, Error> {
        let steps = steps(&Layout::new(replica), plan);
        let start = replica.log.next(ME);
        if steps.iter().map(|step| u64::from(step.len)).sum::<u64>() >= u64::from(u32::MAX - start)
        {
            return Err(Error::Full);
        }
        self.record_sighting(replica);
        let mut patches = Vec::new();
        let mut cut = start;
        for Step { op, len, text, moves } in steps {
            let seq = replica.log.next(ME);
            replica.execute(ME, len, op, &text, &mut patches);
            if moves {
                self.append_move(
                    replica,
                    ElementId { replica: replica.name(), seq: cut },
                    seq,
                    len,
                    [0, 0],
                );
            }
            if matches!(op, Op::Insert { .. }) {
                cut = seq + len;
            }
        }
        let ops = start..replica.log.next(ME);
        self.record(replica);
        self.append(replica.name(), &Entry::Choice(Choice::new(kind, ops, places)));
        Ok(patches)
    }
}

/// Converts a range of UTF-16 units.
pub fn scalars(replica: &mut Replica, range: Range<usize>) -> Result<Range<u32>, Error> {
    if range.start > range.end || range.end > replica.len_utf16() {
        return Err(Error::OutOfRange {
            index: range.start.max(range.end),
            len: replica.len_utf16(),
        });
    }
    Ok(replica.chars_at(range.start)? as u32..replica.chars_at(range.end)? as u32)
}

/// The places that a choice in this conflict is about.
pub fn bounds(layout: &Layout<'_>, conflict: &Conflict) -> Vec<Bounds> {
    let places = conflict.indexes().map(|it| layout.around(it)).chain(conflict.origin.clone());
    places.map(|place| bounds_of(layout, place)).collect()
}

fn bounds_of(layout: &Layout<'_>, place: Range<u32>) -> Bounds {
    [place.start.checked_sub(1), Some(place.end).filter(|&at| at < layout.len)]
        .map(|at| Some(layout.id(at?)))
}

/// A run of operations.
struct Step {
    op: Op,
    len: u32,
    text: String,
    /// Whether it inserts what the steps since the last insertion have deleted.
    moves: bool,
}

fn steps(layout: &Layout<'_>, plan: &Plan) -> Vec<Step> {
    let replica = layout.replica;
    let local =
        |id: ElementId| Id { agent: replica.log.find(id.replica).unwrap_or(ME), seq: id.seq };
    let plain = |op: Op, len: u32| Step { op, len, text: String::new(), moves: false };
    let delete = |place: Range<u32>| {
        layout
            .visible(place)
            .map(move |it| plain(Op::Delete { target: local(it.first) }, it.place.len() as u32))
    };
    let mut steps: Vec<Step> = Vec::new();
    // The index of the last insertion, and its last letter.
    let mut last: Option<(u32, Id)> = None;
    for Insertion { index, text, source, is_behind } in &plan.insert {
        steps.extend(source.iter().cloned().flat_map(delete));
        let gap = layout.around(*index..*index);
        let gap = if *is_behind { gap.end } else { gap.start };
        let id = |at: Option<u32>| {
            at.filter(|&at| at < layout.len).map_or(Id::EDGE, |at| local(layout.id(at)))
        };
        let left =
            last.filter(|last| last.0 == *index).map_or(id(gap.checked_sub(1)), |last| last.1);
        let (op, len) =
            (Op::Insert { left, right: id(Some(gap)), text: 0 }, text.chars().count() as u32);
        steps.push(Step { op, len, text: text.clone(), moves: !source.is_empty() });
        let made: u32 = steps.iter().map(|step| step.len).sum();
        last = Some((*index, Id { agent: ME, seq: replica.log.next(ME).wrapping_add(made - 1) }));
    }
    let moved = join(plan.insert.iter().flat_map(|each| each.source.iter().cloned()));
    let hidden = join(plan.hide.iter().cloned());
    steps.extend(hidden.into_iter().flat_map(|place| outside(&moved, place)).flat_map(delete));
    let mut shown = vec![Vec::new(); replica.log.agents.len()];
    for stretch in plan.show.iter().flat_map(|place| layout.stretches(place.clone())) {
        let Id { agent, seq } = local(stretch.first);
        shown[agent as usize].push((seq, seq + stretch.place.len() as u32));
    }
    shown.iter_mut().for_each(|own| sort_by(own, |range: &(u32, u32)| range.0));
    let revoked = plan.revoke.iter().map(|&(deletion, len)| (local(deletion), len));
    let deletions = replica.deletions_of(&shown).into_iter().chain(revoked);
    steps.extend(deletions.map(|(deletion, len)| plain(Op::Restore { deletion }, len)));
    steps
}
