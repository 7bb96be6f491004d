//! The workload `kafka`. The anomalies and their names are those of `jepsen.tests.kafka`.

mod cases;
mod clients;
mod commits;
mod logs;
mod messages;
pub(super) mod recorded;

use super::history::History;
use super::problem::Findings;
use cases::Cases;

pub(super) fn check(history: &History<'_>) -> Findings {
    let logs = logs::of(history);
    let mut cases = Cases::default();
    let is_unfinished = history.test.may_be_cut_short || recorded::is_unfinished(history);
    let last_unknown =
        history.all("poll").filter(|it| recorded::lacks_messages(it)).map(|it| it.end).max();
    for (key, log) in &logs {
        messages::check_offsets(history, key, log, &mut cases);
        messages::check_polled(history, key, log, &mut cases);
        if !is_unfinished {
            messages::check_unpolled(history, key, log, last_unknown, &mut cases);
        }
    }
    clients::check(history, &logs, &mut cases);
    commits::check(history, &logs, &mut cases);
    let mut found = cases.into_findings();
    if let Some(unseen) = found.problems.iter_mut().find(|problem| problem.kind == "unseen")
        && let Some(poll) = history.all("poll").rfind(|poll| !poll.is_ok())
    {
        unseen.details.push(format!(
            "A possible cause: {} {}.",
            history.name(poll),
            poll.failure()
        ));
    }
    found.problems.extend(recorded::gap(history));
    found
}
