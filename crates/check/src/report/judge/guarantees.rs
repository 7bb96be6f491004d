//! Checks and explains the session guarantees.

use super::{Checker, Found};
use crate::read::record::Status;
use crate::report::judgement::{BreachRecord, GuaranteeJudgement, KeyJudgement};
use crate::search::sessions::{Access, Breach, Guarantee, sessions};
use std::collections::BTreeMap;

impl Checker<'_> {
    /// Checks the session guarantees of a store with causal contexts, which has no sequential model.
    pub(super) fn accesses(&self, accesses: &[Access]) -> Found {
        let mut keys: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
        for (place, shown) in self.record.operations.iter().enumerate() {
            if shown.status != Status::Fail {
                keys.entry(&shown.key).or_default().push(place);
            }
        }
        let keys = keys.into_iter().map(|(key, operations)| KeyJudgement {
            key: key.to_owned(),
            operations,
            linearizable: None,
            order: None,
            blame: None,
        });
        let kept = sessions(accesses, self.options.budget.linear);
        let guarantees = kept.map(|kept| {
            let each = Guarantee::ALL.into_iter().zip(kept);
            each.map(|(guarantee, kept)| GuaranteeJudgement {
                name: guarantee.name().to_owned(),
                held: kept.held,
                broken: kept.broken,
                breaches: kept
                    .breaches
                    .iter()
                    .map(|breach| self.breach(guarantee, breach))
                    .collect(),
            })
            .collect()
        });
        Found { keys: keys.collect(), sessions: guarantees, ..Found::default() }
    }

    fn breach(&self, guarantee: Guarantee, breach: &Breach) -> BreachRecord {
        let place = |access: usize| self.record.places[access];
        let (read, missed) = (place(breach.read), place(breach.missed));
        let write = breach.write.map(place);
        let places: Vec<usize> = [Some(read), Some(missed), write].into_iter().flatten().collect();
        let mut described = self.describe_each(&places).into_iter();
        let [reads, misses, wrote] = [(); 3].map(|()| described.next().unwrap_or_default());
        let text = match guarantee {
            Guarantee::ReadYourWrites => {
                format!("After {misses}, {reads}, which misses that write.")
            }
            Guarantee::MonotonicReads => {
                format!("After {misses}, {reads}, which misses a write that the earlier read saw.")
            }
            Guarantee::MonotonicWrites => {
                format!(
                    "After {misses}, {wrote}; but {reads}, which has the second write without the first before it."
                )
            }
            Guarantee::WritesFollowReads => {
                format!(
                    "After {misses}, {wrote}; but {reads}, which has the write without what its client had read before it."
                )
            }
        };
        BreachRecord {
            operation: read,
            against: [Some(missed), write].into_iter().flatten().collect(),
            text,
        }
    }
}
