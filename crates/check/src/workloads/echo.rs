//! The workload `echo`.

use super::history::{History, Operation};
use super::problem::{Findings, Problem};
use super::values::{brief, edn, list_or_nil};
use serde_json::Value;

const PROMISE: &str = "A node must answer each echo with the text that it got.";

pub(super) fn check(history: &History<'_>) -> Findings {
    let mut found = Findings::default();
    let errors: Vec<_> = history.all("echo").filter(|it| echoed(it) != Some(&it.request)).collect();
    let entry = |it: &&Operation| {
        format!(
            r#"["Expected a message with :echo" {} "But received" {}]"#,
            edn(&it.request),
            edn(&it.reply)
        )
    };
    found.figure("errors", list_or_nil(errors.iter().map(entry)));
    let (wrong, missing): (Vec<&Operation>, _) = errors.iter().partition(|it| it.is_ok());
    if let Some(&first) = wrong.first() {
        let returned = brief(echoed(first).unwrap_or(&Value::Null));
        let text = format!(
            "{} sent {}, but returned {returned}.",
            history.name(first),
            brief(&first.request)
        );
        found.problems.push(
            Problem::failure("wrong-echo", PROMISE, text)
                .shown_by([first])
                .one_of(wrong.len(), "wrong replies"),
        );
    }
    if let Some(&first) = missing.first() {
        let text = format!("{} {}.", history.name(first), first.failure());
        found.problems.push(
            Problem::failure("no-echo", PROMISE, text)
                .shown_by([first])
                .one_of(missing.len(), "echoes that did not succeed"),
        );
    }
    found
}

/// The history has the whole body of the reply.
fn echoed(operation: &Operation) -> Option<&Value> {
    operation.reply.get(":echo").or(operation.reply.get("echo"))
}
