//! Finds the anomalies that the steps on one key show without a graph. A register counts as a list of at most one element.

use super::cases::{Case, Findings, Flaw};
use crate::read::transactions::{KeyId, ValueId};
use crate::transactions::anomaly::{Class, Source};
use crate::transactions::index::{Index, StepId};

pub(super) struct ReadChecker<'a> {
    index: &'a Index<'a>,
    /// The values that the current list has had so far. All are false between two lists.
    is_in_list: Vec<bool>,
}

impl<'a> ReadChecker<'a> {
    pub(super) fn new(index: &'a Index<'a>) -> ReadChecker<'a> {
        ReadChecker { index, is_in_list: vec![false; index.history.value_count()] }
    }

    pub(super) fn check_key(&mut self, key: KeyId, findings: &mut Findings) {
        let index = self.index;
        let longest = index.history.longest(key);
        let longest_read = index
            .steps_on(key)
            .iter()
            .rfind(|id| index.is_prefix(**id) && index.values(**id).len() == longest.len());
        let flaws_of_longest = self.flaws(longest);
        let mut updates = Vec::new();
        for steps in index.transactions_on(key) {
            let last_write = steps.iter().copied().rfind(|id| index.is_write(*id));
            updates.extend(
                last_write.filter(|_| !index.is_write(steps[0])).map(|write| (steps[0], write)),
            );
            for (count, &read) in steps.iter().enumerate().filter(|(_, id)| !index.is_write(**id)) {
                let values = index.values(read);
                let mut add =
                    |class: Class, case| findings.add(class, Source::Observed, values.len(), case);
                let is_prefix = index.is_prefix(read);
                let flaws = if is_prefix { &flaws_of_longest } else { &self.flaws(values) };
                let flaws = flaws
                    .iter()
                    .filter_map(|(position, flaw)| Some((*values.get(*position)?, *flaw)));
                let future =
                    last_write.filter(|write| *write > read).and_then(|_| future(index, read));
                for (value, flaw) in flaws.chain(intermediate(index, read)).chain(future) {
                    add(flaw.class(), Case::Value { read, value, flaw });
                }
                if let Some(other) = longest_read.filter(|_| !is_prefix) {
                    let position = common_length(values, longest);
                    add(
                        Class::IncompatibleOrder,
                        Case::Diverging { reads: [read, *other], position },
                    );
                }
                if let Some(case) = internal(index, &steps[..count], read) {
                    add(Class::Internal, case);
                }
            }
        }
        lost_updates(index, updates, findings);
    }

    /// The first flaw of each class that a list has for every reader, with its position.
    fn flaws(&mut self, values: &[ValueId]) -> Vec<(usize, Flaw)> {
        let index = self.index;
        let mut flaws: Vec<(usize, Flaw)> = Vec::new();
        let mut failed = None;
        for (position, &value) in values.iter().enumerate() {
            let mut add = |flaw: Flaw| {
                if flaws.iter().all(|(_, known)| known.class() != flaw.class()) {
                    flaws.push((position, flaw));
                }
            };
            if std::mem::replace(&mut self.is_in_list[value as usize], true) {
                add(Flaw::Repeated);
            }
            match index.history.writer(value) {
                None => add(Flaw::Unwritten),
                Some(writer) if index.is_committed(writer) => {
                    failed.map(Flaw::AfterFailed).into_iter().for_each(&mut add)
                }
                Some(_) => {
                    add(Flaw::Failed);
                    failed = Some(value);
                }
            }
            if let Some(previous) = index.facts(value).previous
                && index.has_lists()
                && !self.is_in_list[previous as usize]
            {
                add(Flaw::NotAfter(previous));
            }
        }
        values.iter().for_each(|value| self.is_in_list[*value as usize] = false);
        flaws
    }
}

/// The last value of a read, if another transaction wrote it and then wrote the key again.
fn intermediate(index: &Index<'_>, read: StepId) -> Option<(ValueId, Flaw)> {
    let value = index.last_value(read)?;
    let is_wrong =
        index.facts(value).is_intermediate && index.history.writer(value) != Some(read.txn);
    is_wrong.then_some((value, Flaw::Intermediate))
}

/// A value of a read that the same transaction writes later.
fn future(index: &Index<'_>, read: StepId) -> Option<(ValueId, Flaw)> {
    let is_later = |value: &&ValueId| {
        index.history.writer(**value) == Some(read.txn) && index.write_of(**value) > Some(read)
    };
    Some((*index.values(read).iter().find(is_later)?, Flaw::Future))
}

/// Compares a read with the earlier steps of its transaction on the same key.
fn internal(index: &Index<'_>, earlier: &[StepId], read: StepId) -> Option<Case> {
    let last = earlier.len().checked_sub(1)?;
    // The last step that showed the whole state of the key.
    let known = if index.has_lists() {
        earlier.iter().rposition(|id| !index.is_write(*id))
    } else {
        Some(last)
    };
    let steps = &earlier[known.unwrap_or(0)..];
    let mut expected: Vec<ValueId> =
        steps.iter().flat_map(|id| index.values(*id)).copied().collect();
    let mut actual = index.values(read).to_vec();
    if known.is_none() {
        // Only the end of the list is known.
        expected.reverse();
        actual.reverse();
        actual.truncate(expected.len());
    }
    let position = common_length(&expected, &actual);
    let values = [expected.get(position).copied(), actual.get(position).copied()];
    (expected != actual).then_some(Case::Internal { since: steps[0], read, values })
}

/// `updates` has the first read and the last write of each transaction that began with a read of the key.
fn lost_updates(index: &Index<'_>, mut updates: Vec<(StepId, StepId)>, findings: &mut Findings) {
    let version = |(read, _): &(StepId, StepId)| (index.values(*read).len(), index.values(*read));
    updates.sort_by_key(version);
    for same in updates.chunk_by(|one, other| version(one) == version(other)) {
        if let [one, other, ..] = same {
            let case = Case::LostUpdate { reads: [one.0, other.0], writes: [one.1, other.1] };
            findings.add(Class::LostUpdate, Source::Observed, version(one).0, case);
        }
    }
}

fn common_length(one: &[ValueId], other: &[ValueId]) -> usize {
    one.iter().zip(other).take_while(|(one, other)| one == other).count()
}
