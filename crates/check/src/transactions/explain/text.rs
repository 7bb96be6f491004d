//! The result as plain text, for a terminal or a bug report.

use super::sentences::key_noun;
use crate::read::record::Status;
use crate::transactions::anomaly::Class;
use crate::transactions::result::{
    AnomalyRecord, StepRecord, TransactionJudgement, TransactionRecord,
};
use synod_types::words::{counted, joined, listed};

impl TransactionJudgement {
    /// The explanation below the [`summary`](Self::summary): the levels, and then an example of each forbidden anomaly.
    /// An empty line stands before each example. The lines quote the history, so they may have control characters.
    pub fn lines(&self) -> Vec<String> {
        if self.committed == 0 {
            return Vec::new();
        }
        let mut lines = Vec::from_iter(self.strongest_line());
        for level in self.levels.iter().filter(|it| self.weakest_violated.contains(&it.level)) {
            let causes = self.anomalies.iter().filter(|it| level.anomalies.contains(&it.name));
            lines.push(format!("Not {}: {}.", level.level, joined(causes.map(title), "; ")));
        }
        for anomaly in self.anomalies.iter().filter(|it| it.forbidden) {
            lines.push(String::new());
            lines.push(match anomaly.count {
                1 => format!("{}:", title(anomaly)),
                count => format!("{} (the smallest of {count} cases):", title(anomaly)),
            });
            lines.extend(example_lines(anomaly).iter().map(|line| format!("  {line}")));
        }
        lines
    }

    fn strongest_line(&self) -> Option<String> {
        let strongest = self.levels.iter().filter(|it| self.strongest.contains(&it.level));
        let names = strongest.map(|it| {
            format!("{}{}", it.level, if it.proven { "" } else { " (no anomaly found)" })
        });
        match self.strongest.len() {
            0 if self.levels.iter().any(|it| it.anomalies.is_empty()) => None,
            0 => Some("It satisfies no level.".to_owned()),
            1 => Some(format!("Strongest level: {}.", listed(names))),
            _ => Some(format!("Strongest levels: {}.", listed(names))),
        }
    }
}

impl AnomalyRecord {
    /// The likely cause of a read of a 0 that nobody wrote. A map in Go gives 0 for a missing key.
    pub(crate) fn hint(&self) -> Option<&'static str> {
        let mut steps = self.example.transactions.iter().flat_map(|it| &it.steps);
        let is_zero = steps.any(|step| step.marked && step.value == "0");
        (self.name.class == Class::GarbageRead && is_zero).then_some(
            "A read of a missing key must return null, not 0. Maelstrom does not check that.",
        )
    }
}

/// "write skew, G2-item".
fn title(anomaly: &AnomalyRecord) -> String {
    format!("{}, {}", anomaly.common_name, anomaly.name)
}

pub(crate) fn example_lines(AnomalyRecord { example, .. }: &AnomalyRecord) -> Vec<String> {
    let mut lines: Vec<String> = example.transactions.iter().map(transaction_line).collect();
    for edge in example.edges.iter().filter(|_| example.cycle) {
        let [from, to] = [edge.from, edge.to].map(|place| &example.transactions[place].name);
        lines.push(format!("{from} before {to} ({}): {}", edge.kind, edge.text));
    }
    if example.omitted > 0 {
        lines.push(format!(
            "The cycle continues through {}.",
            counted(example.omitted, "more transaction")
        ));
    }
    lines.push(example.text.clone());
    if !example.shortest {
        lines.push("A shorter cycle may exist: the search for it reached its limit.".to_owned());
    }
    lines
}

fn transaction_line(transaction: &TransactionRecord) -> String {
    let TransactionRecord { name, process, call_line, other_steps, .. } = transaction;
    let lines = match transaction.end_line.filter(|end| end != call_line) {
        Some(end) => format!("lines {call_line} and {end}"),
        None => format!("line {call_line}"),
    };
    let status = match transaction.status {
        Status::Ok => "",
        Status::Fail => ", failed",
        Status::Unknown => ", no answer",
    };
    let others = (*other_steps > 0).then(|| counted(*other_steps, "other step"));
    let steps = joined(transaction.steps.iter().map(step_text).chain(others), ", ");
    format!("{name} (process {process}, {lines}{status}): {steps}")
}

fn step_text(StepRecord { verb, key, value, .. }: &StepRecord) -> String {
    match verb.as_str() {
        "read" => format!("read {} as {value}", key_noun(key)),
        _ => format!("{verb} {value} to {}", key_noun(key)),
    }
}
