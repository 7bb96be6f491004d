//! Repairs the text after concurrent choices.
//!
//! If one writer keeps "150" and another "120", their operations together delete both. So each letter that concurrent
//! choices touch gets the state that one of them gave it. Every replica finds the same winner. A repair only deletes and
//! restores, so any number of replicas can make it at once.

use super::conflict::Plan;
use super::journal::{Journal, View};
use super::moves::Instance;
use super::ranges::{common, join, overlap, runs};
use super::sorting::sort_by;
use super::survey::{Decision, Survey, arrived_choices};
use super::touches::{Effect, Maker, Touch, plus};
use crate::text::{ElementId, Patch, Replica};
use std::ops::Range;

impl Journal {
    /// Makes the winner of concurrent choices prevail, and returns how the text changed. Call this after operations or
    /// pages have arrived. It costs next to nothing unless they have completed a choice.
    pub fn repair(&mut self, replica: &mut Replica) -> Vec<Patch> {
        if self.choices().count() == self.repaired {
            return Vec::new();
        }
        let arrived = arrived_choices(self, replica).count();
        if std::mem::replace(&mut self.repaired, arrived) == arrived || arrived < 2 {
            return Vec::new();
        }
        let survey = Survey::with_choices_by_hand(self, replica);
        let ranked = ranked(&survey);
        let own = ranked.iter().filter(|each| each.view.writer == replica.name());
        let lost = own.filter(|each| has_lost(&survey, &ranked, each)).map(|each| each.ops.end);
        let (lost, plan) = (lost.max(), repair_plan(&survey, &ranked));
        self.overruled = self.overruled.max(lost);
        if plan == Plan::default() {
            return Vec::new();
        }
        self.repaired += 1;
        self.carry_out(replica, None, Vec::new(), &plan).unwrap_or_default()
    }

    /// A number for our latest choice that has lost against another wording, as far as [`repair`](Journal::repair) knows.
    pub fn overruled(&self) -> Option<u32> {
        self.overruled
    }
}

/// The choices that changed the text, the strongest first. A choice is stronger if its writer has typed on in the
/// wording, so that no typing is cut off. Otherwise the writer who had seen more wins.
fn ranked<'a>(survey: &'a Survey<'a>) -> Vec<&'a Decision<'a>> {
    let all = || survey.decisions.iter().filter(|each| !each.ops.is_empty());
    let has_typed_on = |each: &Decision<'_>| {
        let touches = each.places.iter().flat_map(|place| survey.touches.within(place.clone()));
        let mut typed =
            touches.filter(|it| (it.effect, it.maker) == (Effect::Insert, Maker::Writer));
        typed.any(|Touch { op, .. }| {
            let mut rivals = all().filter(|other| are_rivals(each, other));
            (op.replica == each.view.writer && !each.view.has(op))
                && rivals.any(|other| survey.journal.missed(op, other.last_op()))
        })
    };
    let mut ranked: Vec<_> = all().collect();
    sort_by(&mut ranked, |each| {
        let seen: u128 = each.view.received().iter().map(|(_, count)| u128::from(count)).sum();
        let strength = u128::from(has_typed_on(each)) << 63 | (seen + u128::from(each.ops.start));
        strength << 64 | u128::from(each.view.writer.0)
    });
    ranked.reverse();
    ranked
}

fn are_rivals(a: &Decision<'_>, b: &Decision<'_>) -> bool {
    (a.kind == b.kind && !a.view.has(b.last_op()) && !b.view.has(a.last_op()))
        && a.places.iter().any(|own| b.places.iter().any(|other| overlap(own, other)))
}

/// Whether a stronger rival has chosen other words.
fn has_lost(survey: &Survey<'_>, ranked: &[&Decision<'_>], own: &Decision<'_>) -> bool {
    let words = |view: &View<'_>, place: &Range<u32>| {
        let letters = survey.layout.letters(place.clone());
        let shown = letters.filter(|it| !it.1.is_whitespace() && survey.shows(view, it.0));
        String::from_iter(shown.map(|it| it.1))
    };
    let mut stronger = ranked.iter().take_while(|each| each.last_op() != own.last_op());
    stronger.find(|each| are_rivals(each, own)).is_some_and(|winner| {
        own.places.iter().any(|place| words(&winner.view, place) != words(&own.view, place))
    })
}

fn repair_plan(survey: &Survey<'_>, ranked: &[&Decision<'_>]) -> Plan {
    let is_disputed = |touch: &&Touch| {
        touch.maker != Maker::Writer
            && ranked.iter().any(|each| {
                (!each.view.has(touch.last_op()) && each.borders_on(&touch.place))
                    && (touch.maker == Maker::Repair
                        || !survey.journal.saw(touch.op, each.last_op()))
            })
    };
    let places =
        join(survey.touches.all.iter().filter(is_disputed).map(|touch| touch.place.clone()));
    let wrong = places.into_iter().flatten().filter_map(|at| {
        decide(survey, ranked, at)
            .filter(|&shows| shows != survey.layout.is_visible(at))
            .map(|shows| (at, shows))
    });
    let (show, hide): (Vec<_>, Vec<_>) = wrong.partition(|each| each.1);
    let [hide, show] = [hide, show].map(|letters| runs(letters.into_iter().map(|each| each.0)));
    let spare = spare_copies(&Survey::new(survey.journal, survey.layout.replica));
    Plan { hide: [hide, spare.hide].concat(), show, ..spare }
}

/// Takes back the moves that a later mend of a line has made too. All replicas order the moves alike, so one always stays.
pub fn spare_copies(survey: &Survey<'_>) -> Plan {
    let is_by_repair =
        |each: &&Instance| each.passage.is_some_and(|k| survey.maker_of_move(k) == Maker::Repair);
    let copies = Vec::from_iter(survey.homes.instances.iter().filter(is_by_repair));
    let mut plan = Plan::default();
    for (k, &a) in copies.iter().enumerate() {
        for &b in copies[k + 1..].iter().take_while(|b| b.originals.start < a.originals.end) {
            let shared = common(&a.originals, &b.originals);
            let [spare, kept] = if a.passage < b.passage { [a, b] } else { [b, a] };
            let position = |id: ElementId| spare.start + (id.seq - spare.originals.start.seq);
            let place = position(shared.start)..position(shared.end);
            // Only the move that stays may hide the old letters, or its undo would not bring them back.
            if let [Some(own), Some(other)] =
                [spare, kept].map(|it| survey.moves.passages.get(it.passage?))
                && own.source.first().map(|it| it.0) == other.source.first().map(|it| it.0)
            {
                let offset = survey.layout.id(place.start).seq - own.copy.seq;
                plan.revoke.push((plus(own.cut, offset), place.len() as u32));
            }
            plan.hide.push(place);
        }
    }
    plan
}

/// Whether the winning choice shows the letter at `at`; `None` if a writer has had a later word on that letter. This
/// does not depend on repairs, so replicas cannot keep undoing each other's.
fn decide(survey: &Survey<'_>, ranked: &[&Decision<'_>], at: u32) -> Option<bool> {
    let Survey { touches, layout, .. } = survey;
    // A writer who deletes a wording by hand may take the blanks on either side with it.
    let is_blank = layout.letter(at).is_some_and(char::is_whitespace);
    let concerns = |each: &&&Decision<'_>| {
        touches.near(at..at + 1).map(|k| &touches.all[k]).any(|touch| {
            touch.maker == Maker::Choice(each.kind)
                && (each.covers(at) || (is_blank && each.borders_on(&touch.place)))
        })
    };
    let rivals: Vec<_> = ranked.iter().filter(concerns).collect();
    let is_outdated = |each: &Decision<'_>| {
        rivals
            .iter()
            .any(|other| other.last_op() != each.last_op() && other.view.has(each.last_op()))
    };
    let winner = rivals.iter().find(|each| !is_outdated(each))?;
    let is_overruled = |touch: Touch| match (touch.maker, touch.effect) {
        // The writer has undone a choice, and then chosen again.
        (Maker::Writer, Effect::Restore(_)) => rivals.iter().any(|each| each.view.has(touch.op)),
        (maker, _) => maker == Maker::Repair || maker == Maker::Choice(winner.kind),
    };
    let mut unseen = touches.within(at..at + 1).filter(|touch| !winner.view.has(touch.op));
    unseen.all(is_overruled).then(|| survey.shows(&winner.view, at))
}
