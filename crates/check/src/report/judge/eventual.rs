//! Checks and explains the models that promise only eventual consistency.

use super::{Checker, Found};
use crate::model::counter::CounterCall;
use crate::model::grow_only::{GrowOnly, ListCall};
use crate::read::notes::Note;
use crate::read::record::Calls;
use crate::report::convergence::{Fate, Known, SetHistory, SetRead, Sums};
use crate::report::judgement::{Answer, BlameRecord, KeyJudgement};
use crate::search::history::Call;
use std::collections::BTreeMap;
use synod_types::Micros;
use synod_types::words::counted;

type CounterCalls = [Call<CounterCall, Option<i64>>];
type SetCalls = [Call<ListCall, Option<Vec<i64>>>];

/// The result for one key. Operations are indices of calls.
enum Outcome {
    Holds,
    Violated {
        read: usize,
        against: Vec<usize>,
        text: String,
    },
    /// There is nothing to judge, for this reason.
    Untested(&'static str),
    OutOfBudget,
}

/// Anomalies in the reads of sets, other than lost elements.
#[derive(Default)]
struct Oddities {
    stale_reads: usize,
    /// The stale reads that are the last of their client, and not marked as final.
    stale_last_reads: usize,
    reads_with_repeats: usize,
    /// Those that are marked.
    stale_final_reads: usize,
    /// The elements that no read could show.
    unread: usize,
}

impl Checker<'_> {
    /// Judges a history whose model promises only eventual consistency.
    pub(super) fn eventual(&self) -> Found {
        let finals = self.record.finals.as_deref();
        let mut found = self.judge_eventual(finals);
        if finals.is_none() && matches!(self.record.calls, Calls::Counters(_)) {
            found.notes.push(Note::assumed(
                "This format marks no final reads. A client’s last operation counts as one if it is a read after all additions.",
            ));
        }
        found
    }

    /// A note for a counter or a set that is not shown to be linearizable, but is eventually consistent.
    pub(super) fn eventual_hint(&self) -> Option<Note> {
        let (reason, model) = match self.record.calls {
            Calls::Counters(_) => ("each final read has the sum", "eventual_counter"),
            Calls::GrowOnly(GrowOnly::Set, _) => ("no element is lost", "eventual_set"),
            _ => return None,
        };
        let finals = self.record.finals.as_deref().filter(|finals| !finals.is_empty());
        (self.judge_eventual(finals).verdict() == Answer::Yes).then(|| {
            Note::assumed(format!(
                "The history is eventually consistent: {reason}. If the system promises no more, as in Maelstrom, choose the model `{model}`."
            ))
        })
    }

    fn judge_eventual(&self, finals: Option<&[usize]>) -> Found {
        let mut by_key: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
        for (call, place) in self.record.places.iter().enumerate() {
            by_key.entry(&self.record.operations[*place].key).or_default().push(call);
        }
        let (mut found, mut odd) = (Found::default(), Oddities::default());
        let (mut untested, mut is_undecided) = (Vec::new(), false);
        for (key, places) in &by_key {
            let outcome = match &self.record.calls {
                Calls::Counters(calls) => self.final_sums(calls, places, finals, &mut found.notes),
                Calls::GrowOnly(_, calls) => self.lost_elements(calls, places, &mut odd),
                _ => Outcome::OutOfBudget,
            };
            let operations = self.shown(places.iter().copied());
            let mut blame = None;
            match outcome {
                Outcome::Holds => {}
                Outcome::Violated { read, against, text } => {
                    blame = Some(self.blame_read(
                        &operations,
                        self.record.places[read],
                        self.shown(against),
                        text,
                    ));
                }
                Outcome::Untested(reason) => untested.push(reason),
                Outcome::OutOfBudget => is_undecided = true,
            }
            let linearizable = blame.as_ref().map(|_| Answer::No);
            found.linearizable = found.linearizable.or(linearizable);
            found.keys.push(KeyJudgement {
                key: (*key).to_owned(),
                operations,
                linearizable,
                order: None,
                blame,
            });
        }
        found.eventual =
            found.linearizable.or(Some(if is_undecided { Answer::Unknown } else { Answer::Yes }));
        found.notes.extend(untested.first().map(|reason| match untested.len() == by_key.len() {
            true => Note::not_judged(format!("There is nothing to judge: {reason}.")),
            false => Note::not_judged(format!("On {} {reason}.", counted(untested.len(), "key"))),
        }));
        found.notes.extend(self.note_oddities(&odd, found.linearizable.is_some()));
        found
    }

    fn blame_read(
        &self,
        of_key: &[usize],
        read: usize,
        against: Vec<usize>,
        text: String,
    ) -> BlameRecord {
        let operations = &self.record.operations;
        let has_begun = |place: &usize| Some(operations[*place].call) <= operations[read].end;
        BlameRecord {
            operation: read,
            shortest: true,
            prefix: of_key.iter().copied().filter(has_begun).collect(),
            order: Vec::new(),
            against,
            under_way: Vec::new(),
            states: Vec::new(),
            text,
        }
    }

    /// Each final read must have the sum of all acknowledged additions, and of any of those without a response.
    fn final_sums(
        &self,
        calls: &CounterCalls,
        places: &[usize],
        finals: Option<&[usize]>,
        notes: &mut Vec<Note>,
    ) -> Outcome {
        let reads = match finals {
            None => last_reads(calls, places),
            Some(finals) => {
                let is_final =
                    |call: &usize| finals.binary_search(&self.record.places[*call]).is_ok();
                places.iter().copied().filter(is_final).collect()
            }
        };
        let sums: Vec<(usize, i64)> =
            reads.iter().filter_map(|read| Some((*read, calls[*read].returned?.1?))).collect();
        if sums.is_empty() {
            return Outcome::Untested(match finals {
                Some([]) => "no read is marked with `:final? true`, and only final reads count",
                _ => "no final read succeeded",
            });
        }
        let key = &self.record.operations[self.record.places[places[0]]].key;
        let of_key =
            finals.unwrap_or_default().iter().filter(|it| self.record.operations[**it].key == *key);
        let missing = of_key.count().saturating_sub(sums.len());
        if missing > 0 {
            notes.push(Note::unchecked(format!(
                "{} of {key} did not succeed.",
                counted(missing, "final read")
            )));
        }
        let Some(possible) = self.possible_sums(calls, places) else {
            return Outcome::OutOfBudget;
        };
        let is_wrong = |(_, sum): &&(usize, i64)| !possible.contains(*sum);
        let Some((read, _)) = sums.iter().find(is_wrong) else {
            return Outcome::Holds;
        };
        let text = format!(
            "In the end {}, but the additions sum to {possible}. Wrong final reads: {} of {}.",
            self.describe(self.record.places[*read]),
            sums.iter().filter(is_wrong).count(),
            sums.len(),
        );
        Outcome::Violated { read: *read, against: Vec::new(), text }
    }

    /// All sums that the additions can have. `None` if they are too many for the limits.
    fn possible_sums(&self, calls: &CounterCalls, places: &[usize]) -> Option<Sums> {
        let additions = places.iter().filter_map(|place| match &calls[*place] {
            Call { op: CounterCall::Add(_, value), returned, .. } => {
                Some((i128::from(*value), returned.is_some()))
            }
            _ => None,
        });
        Sums::of(&additions.collect::<Vec<_>>(), self.options.budget.linear, self.options.go_on)
    }

    /// An element is lost if the read that began last lacks it, although it was acknowledged or read before.
    fn lost_elements(&self, calls: &SetCalls, places: &[usize], odd: &mut Oddities) -> Outcome {
        let set = set_history(calls, places);
        if let Some(outcome) = self.invented_element(&set) {
            return outcome;
        }
        let Some(last) = set.reads.last() else {
            return Outcome::Untested("no read succeeded");
        };
        let finals = self.record.finals.as_deref().unwrap_or_default();
        let is_final = |call: usize| finals.binary_search(&self.record.places[call]).is_ok();
        count_stale(calls, &set, is_final, odd);
        let unread = set.with_fate(Fate::NeverRead);
        odd.unread += unread.iter().filter(|(_, known)| known.since < Micros::NEVER).count();
        let lost = set.with_fate(Fate::Lost);
        let Some((names, is)) = self.name_values(lost.iter().map(|(element, _)| **element)) else {
            return match unread.len() < set.added.len() {
                true => Outcome::Holds,
                false => Outcome::Untested("the last read has no element that a client added"),
            };
        };
        let who = self.who(self.record.places[last.place]);
        let text = format!(
            "{names} had been acknowledged or read, and {is} lost: missing from the last read, by {who}."
        );
        let against = lost.iter().take(1).map(|(_, known)| known.place).collect();
        Outcome::Violated { read: last.place, against, text }
    }

    /// The first read of an element that nobody added. No delay explains that.
    fn invented_element(&self, set: &SetHistory<'_, i64>) -> Option<Outcome> {
        let element = set.invented.first()?;
        let read = set.reads.iter().find(|read| read.has(element))?.place;
        let (value, who) = (self.record.value(**element), self.who(self.record.places[read]));
        let text = format!("The read by {who} has {value}, which nobody added.");
        Some(Outcome::Violated { read, against: Vec::new(), text })
    }

    fn note_oddities(&self, odd: &Oddities, is_violated: bool) -> Vec<Note> {
        let some = |count: usize, noun: &str| (count > 0).then(|| counted(count, noun));
        let texts = [
            some(odd.stale_reads, "read").map(|reads| format!("{reads} lacked an element that was already in the set. The model allows that.")),
            some(odd.stale_last_reads, "client").filter(|_| !is_violated).map(|clients| format!(
                "The last read of {clients} lacked an element. As in Maelstrom, an element is lost only if the very last read lacks it."
            )),
            some(odd.unread, "element").map(|elements| format!("No read began after the addition of {elements}.")),
            some(odd.reads_with_repeats, "read").map(|reads| format!("{reads} had an element more than once. The model allows that.")),
        ];
        let behind = some(odd.stale_final_reads, "final read").filter(|_| !is_violated).map(|reads| Note::not_judged(format!(
            "{reads} lacked an element that was already in the set. The history does not show that it ever arrives there."
        )));
        texts.into_iter().flatten().map(Note::unchecked).chain(behind).collect()
    }
}

/// The last operation of each client, if it is a read that began after all additions.
fn last_reads(calls: &CounterCalls, places: &[usize]) -> Vec<usize> {
    let mut last: BTreeMap<u32, (Micros, usize)> = BTreeMap::new();
    let mut quiet = None;
    for place in places.iter().copied() {
        let Call { client, op, called, returned } = &calls[place];
        let latest = last.entry(*client).or_insert((*called, place));
        *latest = (*called, place).max(*latest);
        if matches!(op, CounterCall::Add(..)) {
            quiet = quiet.max(Some(returned.map_or(*called, |(at, _)| at)));
        }
    }
    last.into_values().filter(|(called, _)| Some(*called) > quiet).map(|(_, place)| place).collect()
}

/// Counts the reads that lack an element which was known before they began, and those with an element twice.
fn count_stale(
    calls: &SetCalls,
    set: &SetHistory<'_, i64>,
    is_final: impl Fn(usize) -> bool,
    odd: &mut Oddities,
) {
    let mut times: Vec<Micros> = set.added.values().map(|known| known.since).collect();
    times.sort_unstable();
    let mut last: BTreeMap<u32, (Micros, bool, bool)> = BTreeMap::new();
    for read in &set.reads {
        let different = read.elements.chunk_by(|one, next| one == next);
        odd.reads_with_repeats += usize::from(different.clone().count() < read.elements.len());
        let old = different
            .filter(|same| set.added.get(&same[0]).is_some_and(|known| known.since < read.called));
        let is_stale = old.count() < times.partition_point(|since| *since < read.called);
        odd.stale_reads += usize::from(is_stale);
        let this = (read.called, is_stale, is_final(read.place));
        let latest = last.entry(calls[read.place].client).or_insert(this);
        *latest = this.max(*latest);
    }
    for (_, _, is_final) in last.into_values().filter(|(_, is_stale, _)| *is_stale) {
        odd.stale_last_reads += usize::from(!is_final);
        odd.stale_final_reads += usize::from(is_final);
    }
}

fn set_history<'a>(calls: &'a SetCalls, places: &[usize]) -> SetHistory<'a, i64> {
    let (mut additions, mut reads) = (Vec::new(), Vec::new());
    for place in places.iter().copied() {
        let Call { op, called, returned, .. } = &calls[place];
        match (op, returned) {
            (ListCall::Append(_, element), _) => {
                let since = returned.as_ref().map_or(Micros::NEVER, |(at, _)| *at);
                additions.push((*element, Known { since, place }));
            }
            (_, Some((at, Some(elements)))) => {
                reads.push(SetRead { place, called: *called, returned: *at, elements })
            }
            _ => {}
        }
    }
    SetHistory::new(additions, reads)
}
