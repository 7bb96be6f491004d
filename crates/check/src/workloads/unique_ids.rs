//! The workload `unique-ids`.

use super::history::{History, Operation};
use super::problem::{Findings, Problem};
use super::values::{Item, brief, map, vector};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The maximum number of duplicated ids in `results.edn`. It lists the most frequent ones.
const LISTED: usize = 48;

pub(super) fn check(history: &History<'_>) -> Findings {
    let mut by_id: BTreeMap<Item, Vec<&Operation>> = BTreeMap::new();
    for operation in history.ok("generate") {
        by_id.entry(Item::of(&operation.reply)).or_default().push(operation);
    }
    let mut repeated: Vec<_> = by_id.iter().filter(|(_, uses)| uses.len() > 1).collect();
    repeated.sort_by_key(|(_, uses)| Reverse(uses.len()));
    let range = [by_id.keys().next(), by_id.keys().next_back()];

    let mut found = Findings::default();
    found.figure("attempted-count", history.operations.len());
    found.figure("acknowledged-count", history.ok("generate").count());
    found.figure("duplicated-count", repeated.len());
    found
        .figure("duplicated", map(repeated.iter().take(LISTED).map(|(id, uses)| (id, uses.len()))));
    found.figure("range", vector(range.map(|id| id.map_or("nil".to_owned(), Item::to_string))));
    if let Some([first, second]) =
        repeated.iter().map(|(_, uses)| [uses[0], uses[1]]).min_by_key(|[_, second]| second.end)
    {
        let [one, other] =
            [first, second].map(|it| format!("by {} at {}", history.node(it), it.end));
        let text =
            format!("The id {} was given out twice: {one}, and {other}.", brief(&first.reply));
        let problem =
            Problem::failure("duplicate-id", "Each id must be unique among all nodes.", text);
        found.problems.push(
            problem
                .with_value(&first.reply)
                .shown_by([first, second])
                .one_of(repeated.len(), "repeated ids"),
        );
    }
    found
}
