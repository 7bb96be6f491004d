//! The workloads `g-counter` and `pn-counter`.

use super::history::{History, Operation};
use super::problem::{Findings, Problem};
use super::settling::if_settled;
use super::stats::failed_final_read;
use super::test::Workload;
use super::values::{brief, edn, list, list_or_nil, vector};
use crate::read::record::Status;
use crate::report::convergence::Sums;
use crate::report::judge::CheckOptions;
use std::collections::BTreeMap;

const PROMISE: &str = "In the end, every node must return the sum of all additions.";

pub(super) fn check(history: &History<'_>, options: &CheckOptions<'_>) -> Findings {
    let mut found = Findings::default();
    let adds: Vec<&Operation> = history.all("add").filter(|it| it.status != Status::Fail).collect();
    let additions: Vec<_> = adds.iter().map(|add| (delta(add), add.is_ok())).collect();
    let Some(sums) = Sums::of(&additions, options.budget.linear, options.go_on) else {
        let text = "The additions without a reply allow too many sums to check.".to_owned();
        found.problems.push(Problem::unknown("undecided", PROMISE, text));
        return found;
    };
    let mut reads = history.final_reads();
    reads.retain(|read| read.is_ok());
    reads.sort_by_key(|read| read.end);
    let wrong: Vec<_> = reads
        .iter()
        .copied()
        .filter(|read| !read.reply.as_i64().is_some_and(|sum| sums.contains(sum)))
        .collect();
    found.figure("errors", list_or_nil(wrong.iter().map(|read| event(read))));
    found.figure("final-reads", list(reads.iter().map(|read| edn(&read.reply))));
    found.figure("acceptable", list(sums.0.iter().map(vector)));
    let wrong_sum = wrong.first().map(|&read| {
        let text = format!(
            "The final read on {} returned {}, but the additions sum to {sums}.",
            history.node(read),
            brief(&read.reply)
        );
        let problem = Problem::failure("wrong-sum", PROMISE, text).shown_by([read]);
        if_settled(history, read, problem.one_of(wrong.len(), "wrong final reads"))
    });
    let at_the_end = wrong_sum.or_else(|| disagreement(history, &reads));
    let on_the_way = impossible_read(history, &adds).or_else(|| decrease(history));
    found
        .problems
        .extend([at_the_end, on_the_way, failed_final_read(history)].into_iter().flatten());
    found
}

fn delta(add: &Operation) -> i128 {
    add.request.as_i64().unwrap_or_default().into()
}

fn event(Operation { end, process, reply, .. }: &Operation) -> String {
    format!(
        "{{:index {}, :time {}, :type :ok, :process {process}, :f :read, :value {}, :final? true}}",
        end.index,
        end.time_ns,
        edn(reply)
    )
}

/// An addition without a reply may count or not, but the nodes must agree on that.
fn disagreement(history: &History<'_>, final_reads: &[&Operation]) -> Option<Problem> {
    let pair = final_reads.windows(2).find(|pair| pair[0].reply != pair[1].reply)?;
    let [one, other] = [pair[0], pair[1]].map(|it| format!("{} on {}", it.reply, history.node(it)));
    let text = format!("The final reads returned {one}, but {other}.");
    let promise = "In the end, all nodes must return the same sum.";
    let problem = Problem::unnoticed("final-reads-differ", promise, text);
    Some(if_settled(history, pair[0], problem.shown_by(pair.iter().copied())))
}

/// A read may be stale, but it can count only additions that have begun.
fn impossible_read(history: &History<'_>, adds: &[&Operation]) -> Option<Problem> {
    let mut reads: Vec<_> = history.ok("read").filter(|it| !it.is_final).collect();
    reads.sort_by_key(|read| read.end);
    let mut adds = adds.iter().peekable();
    let (mut least, mut most) = (0, 0);
    let read = reads.into_iter().find(|read| {
        while let Some(add) = adds.next_if(|add| add.call < read.end) {
            least += delta(add).min(0);
            most += delta(add).max(0);
        }
        !read.reply.as_i64().is_some_and(|sum| (least..=most).contains(&sum.into()))
    })?;
    let allowed = if least == most { least.to_string() } else { format!("{least} to {most}") };
    let text = format!(
        "{} returned {}, but the additions until then allow only {allowed}.",
        history.name(read),
        brief(&read.reply)
    );
    Some(
        Problem::unnoticed(
            "impossible-read",
            "Every read must return the sum of some of the additions so far.",
            text,
        )
        .shown_by([read]),
    )
}

fn decrease(history: &History<'_>) -> Option<Problem> {
    // A node that restarts may need time to learn the sum again.
    if history.test.workload != Workload::GCounter || history.has_kills {
        return None;
    }
    let mut last = BTreeMap::new();
    let mut pairs =
        history.ok("read").filter_map(|read| Some((last.insert(read.process, read)?, read)));
    let (earlier, read) =
        pairs.find(|(earlier, read)| read.reply.as_i64() < earlier.reply.as_i64())?;
    let text = format!(
        "{} returned {}, but the same client had read {} at {}.",
        history.name(read),
        brief(&read.reply),
        earlier.reply,
        earlier.end
    );
    Some(
        Problem::unnoticed("counter-decreased", "A grow-only counter must never go down.", text)
            .shown_by([earlier, read]),
    )
}
