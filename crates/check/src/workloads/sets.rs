//! The workloads `broadcast` and `g-set`.

use super::history::{History, MILLISECOND, Operation};
use super::problem::{Findings, Problem};
use super::settling::if_settled;
use super::stats::failed_final_read;
use super::values::{Item, brief, elements, list, map};
use crate::read::record::Status;
use crate::report::convergence::{Fate, Known, SetHistory, SetRead};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use synod_types::Micros;
use synod_types::words::{counted, joined, listed};

const PROMISE: &str = "Every acknowledged value must reach every node in the end.";
const PERCENTILES: [usize; 5] = [0, 50, 95, 99, 100];
const WORST_STALE_LISTED: usize = 8;
const NODES_NAMED: usize = 5;

type Read<'a> = SetRead<'a, Item>;

pub(super) fn check(history: &History<'_>) -> Findings {
    let sorted = |operation: &Operation| {
        let mut items: Vec<Item> = elements(&operation.reply).iter().map(Item::of).collect();
        items.sort_unstable();
        items
    };
    let replies: Vec<Vec<Item>> = history.operations.iter().map(sorted).collect();
    let checker = Checker::new(history, &replies);
    let mut found = checker.figures();
    let missing = checker.lost().or_else(|| checker.missing_on_a_node());
    let problems = [
        missing,
        checker.nothing_stable(),
        checker.invented(),
        checker.repeated(),
        failed_final_read(history),
    ];
    found.problems.extend(problems.into_iter().flatten());
    found
}

struct Checker<'a> {
    history: &'a History<'a>,
    set: SetHistory<'a, Item>,
    /// The operation that added each value.
    adds: BTreeMap<Item, &'a Operation>,
}

impl<'a> Checker<'a> {
    fn new(history: &'a History<'a>, replies: &'a [Vec<Item>]) -> Checker<'a> {
        let (mut additions, mut reads, mut adds) = (Vec::new(), Vec::new(), BTreeMap::new());
        for (place, operation) in history.operations.iter().enumerate() {
            let (called, returned) = (operation.call.tick(), operation.end.tick());
            if operation.function != "read" {
                let since = if operation.is_ok() { returned } else { Micros::NEVER };
                additions.push((Item::of(&operation.request), Known { since, place }));
                let add = adds.entry(Item::of(&operation.request)).or_insert(operation);
                // A client may try a refused value again.
                if add.status == Status::Fail {
                    *add = operation;
                }
            } else if operation.is_ok() {
                reads.push(SetRead { place, called, returned, elements: &replies[place] });
            }
        }
        Checker { history, set: SetHistory::new(additions, reads), adds }
    }

    fn operation(&self, read: &Read<'_>) -> &'a Operation {
        &self.history.operations[read.place]
    }

    fn figures(&self) -> Findings {
        let [stable, lost] = [Fate::Stable, Fate::Lost].map(|fate| self.latencies(fate));
        let never_read = self.set.with_fate(Fate::NeverRead);
        let mut stale: Vec<_> = stable.iter().filter(|(_, latency)| *latency > 0).collect();
        let mut found = Findings::default();
        found.figure("attempt-count", self.set.added.len());
        found.figure("stable-count", stable.len());
        found.figure("lost-count", lost.len());
        found.figure("lost", list(lost.iter().map(|(value, _)| value)));
        found.figure("never-read-count", never_read.len());
        found.figure("never-read", list(never_read.iter().map(|(value, _)| value)));
        found.figure("stale-count", stale.len());
        found.figure("stale", list(stale.iter().map(|(value, _)| value)));
        stale.sort_by_key(|(value, latency)| Reverse((*latency, *value)));
        let worst = stale.iter().take(WORST_STALE_LISTED).map(|(value, latency)| {
            format!("{{:element {value}, :outcome :stable, :stable-latency {latency}}}")
        });
        found.figure("worst-stale", format!("({})", joined(worst, "\n              ")));
        found.stable_latencies = quantiles(&stable);
        for (name, latencies) in
            [("stable-latencies", found.stable_latencies), ("lost-latencies", quantiles(&lost))]
        {
            if let Some(latencies) = latencies {
                found.figure(
                    name,
                    map(PERCENTILES.map(|it| it as f64 / 100.0).into_iter().zip(latencies)),
                );
            }
        }
        let duplicated = self.duplicated();
        found.figure("duplicated-count", duplicated.len());
        found.figure("duplicated", map(duplicated));
        found
    }

    /// For each stable or lost value: the milliseconds from when it was known to the last read that showed the opposite.
    fn latencies(&self, fate: Fate) -> Vec<(&Item, u64)> {
        let latency = |value, known: Known| {
            let opposite =
                self.set.reads.iter().rfind(|read| read.has(value) == (fate == Fate::Lost));
            let settled_ns =
                opposite.map_or(0, |read| self.operation(read).call.time_ns.saturating_add(1));
            settled_ns.saturating_sub(self.history.operations[known.place].end.time_ns)
                / MILLISECOND
        };
        self.set
            .with_fate(fate)
            .into_iter()
            .map(|(value, known)| (value, latency(value, known)))
            .collect()
    }

    /// The values that stand several times in one read, each with its highest count.
    fn duplicated(&self) -> BTreeMap<&Item, usize> {
        let mut counts = BTreeMap::new();
        for same in self.set.reads.iter().flat_map(repeats) {
            let count = counts.entry(&same[0]).or_default();
            *count = same.len().max(*count);
        }
        counts
    }

    fn lost(&self) -> Option<Problem> {
        let lost = self.set.with_fate(Fate::Lost);
        let (value, _) = lost.first()?;
        let lacking = self.lacking(value, &self.last_reads());
        let problem = self.explain(Problem::failure, "lost", value, &lacking);
        let last = self.operation(self.set.reads.last()?);
        Some(if_settled(self.history, last, problem.one_of(lost.len(), "lost values")))
    }

    /// Maelstrom looks only at the very last read.
    fn missing_on_a_node(&self) -> Option<Problem> {
        let final_phase = self.history.final_reads().first()?.call.tick();
        let mut reads = self.last_reads();
        reads.retain(|read| read.called >= final_phase);
        let all = self.set.added.keys().map(|value| (value, self.lacking(value, &reads)));
        let mut missing = all.filter(|(_, lacking)| !lacking.is_empty());
        let (value, lacking) = missing.next()?;
        let problem = self
            .explain(Problem::unnoticed, "missing-on-node", value, &lacking)
            .one_of(1 + missing.count(), "values that some node lacks");
        Some(if_settled(self.history, lacking[0], problem))
    }

    /// The last read of each node.
    fn last_reads(&self) -> Vec<&Read<'a>> {
        let by_node: BTreeMap<_, _> =
            self.set.reads.iter().map(|read| (self.operation(read).node, read)).collect();
        by_node.into_values().collect()
    }

    /// Those reads that lack a value although it was known before.
    fn lacking(&self, value: &Item, reads: &[&Read<'_>]) -> Vec<&'a Operation> {
        let since = self.set.added[value].since;
        reads
            .iter()
            .filter(|read| since < read.called && !read.has(value))
            .map(|read| self.operation(read))
            .collect()
    }

    fn explain(
        &self,
        new: fn(&str, &str, String) -> Problem,
        kind: &str,
        value: &Item,
        lacking: &[&Operation],
    ) -> Problem {
        let add = self.adds[value];
        let (proof, verb) = match add.is_ok() {
            true => (add, "acknowledged"),
            false => (&self.history.operations[self.set.added[value].place], "returned"),
        };
        let others = (lacking.len() > NODES_NAMED)
            .then(|| counted(lacking.len() - NODES_NAMED, "other node"));
        let names =
            listed(lacking.iter().take(NODES_NAMED).map(|it| self.history.node(it)).chain(others));
        let text = format!(
            "Value {} is missing from the last read on {names}, although {} {verb} it at {}.",
            brief(value),
            self.history.node(proof),
            proof.end
        );
        let problem = new(kind, PROMISE, text)
            .with_value(value)
            .shown_by([add, proof])
            .shown_by(lacking.iter().copied());
        Problem { nodes: lacking.iter().map(|it| it.node).collect(), ..problem }
    }

    fn nothing_stable(&self) -> Option<Problem> {
        let is_untested = self.set.with_fate(Fate::NeverRead).len() == self.set.added.len();
        let text = "No value was added and then read, so there is nothing to judge.".to_owned();
        is_untested.then(|| Problem::unknown("nothing-stable", PROMISE, text))
    }

    fn invented(&self) -> Option<Problem> {
        let mut all = self
            .set
            .reads
            .iter()
            .flat_map(|read| read.elements.iter().map(|value| (self.operation(read), value)));
        all.find_map(|(read, value)| {
            let reason = match self.adds.get(value) {
                None => "no client sent that value",
                Some(add) if add.call > read.end => "no client had sent that value yet",
                Some(add) if add.status == Status::Fail => {
                    "a node had refused that value with a definite error"
                }
                Some(_) => return None,
            };
            let text =
                format!("{} returned {}, but {reason}.", self.history.name(read), brief(value));
            let problem = Problem::unnoticed(
                "invented-value",
                "A read must return only values that clients have added.",
                text,
            );
            Some(problem.with_value(value).shown_by([read]))
        })
    }

    fn repeated(&self) -> Option<Problem> {
        let (read, same) = self
            .set
            .reads
            .iter()
            .find_map(|read| Some((self.operation(read), repeats(read).next()?)))?;
        let text = format!(
            "{} returned {} copies of value {}.",
            self.history.name(read),
            same.len(),
            brief(&same[0])
        );
        Some(
            Problem::warning("repeated-value", "A read must return each value once.", text)
                .with_value(&same[0])
                .shown_by([read]),
        )
    }
}

fn repeats<'a>(read: &Read<'a>) -> impl Iterator<Item = &'a [Item]> + use<'a> {
    read.elements.chunk_by(Item::eq).filter(|same| same.len() > 1)
}

fn quantiles(latencies: &[(&Item, u64)]) -> Option<[u64; 5]> {
    let mut sorted: Vec<u64> = latencies.iter().map(|(_, latency)| *latency).collect();
    sorted.sort_unstable();
    let last = sorted.len().checked_sub(1)?;
    Some(PERCENTILES.map(|percent| sorted[last.min(sorted.len() * percent / 100)]))
}
