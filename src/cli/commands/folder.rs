//! Finds the history and the workload in the folder of a Jepsen or Maelstrom test.

use super::files::start_of;
use std::path::{Path, PathBuf};
use synod::base::InvalidValue;
use synod::check::workloads::{Test, Workload, consistency_in_log};
use synod::check::{Extras, Kind};

/// The files that may hold the history, the best first.
const HISTORIES: [&str; 3] = ["history.edn", "history.txt", "jepsen.log"];

/// The place of the error [`Context::unsupported_level`].
pub const LEVEL_IN_LOG: &str = "the command line in jepsen.log";

/// Fields of `results.edn` that show which of Maelstrom's checkers wrote it.
const FIELDS: [(&str, Workload); 3] = [
    (":final-reads", Workload::PnCounter),
    (":stable-count", Workload::GSet),
    (":bad-error-types", Workload::Kafka),
];

/// What the other files of a test say about its history.
#[derive(Default)]
pub struct Context {
    pub extras: Extras,
    /// The settings, if the test has one of Maelstrom's workloads.
    pub test: Option<Test>,
    /// The error, if the test asked for an isolation level that Synod does not check.
    pub unsupported_level: Option<InvalidValue>,
}

/// Returns the history in the folder of a test, or the path itself if it is no folder. Prefers a file that is not empty,
/// because a test that crashed may leave empty files.
pub fn history_in(file: &Path) -> Result<PathBuf, String> {
    if !file.is_dir() {
        return Ok(file.to_owned());
    }
    let is_empty = |file: &PathBuf| file.metadata().is_ok_and(|it| it.len() == 0);
    let found = [file.to_owned(), file.join("latest")].into_iter().find_map(|place| {
        let files = HISTORIES.iter().map(|name| place.join(name));
        files.filter(|file| file.is_file()).min_by_key(is_empty)
    });
    found.ok_or_else(|| {
        let names = HISTORIES.join(", ");
        format!("{}: this folder has none of {names}, nor has `latest` in it", file.display())
    })
}

/// Reads the files beside a history.
pub fn context_of(history: &Path) -> Context {
    // `store/latest` is a link to `store/WORKLOAD/TIME`.
    let history = history.canonicalize().unwrap_or_default();
    let Some(folder) =
        history.parent().filter(|_| HISTORIES.iter().any(|it| history.ends_with(it)))
    else {
        return Context::default();
    };
    let [log, results] =
        ["jepsen.log", "results.edn"].map(|name| start_of(&folder.join(name), 1 << 20));
    let is_maelstrom = log.contains(" maelstrom.") || results.contains(":msg-count");
    let by_name =
        folder.ancestors().take(2).find_map(|it| Workload::named(it.file_name()?.to_str()?));
    let by_results = FIELDS.into_iter().find(|(field, _)| is_maelstrom && results.contains(field));
    let workload = by_name.or(by_results.map(|(_, workload)| workload));
    let (logged, consistency) = (Test::from_log(&log), consistency_in_log(&log));
    let mut extras = Extras::default();
    extras.consistency = match &logged {
        Some(test) => test.consistency,
        None => consistency.clone().unwrap_or_default(),
    };
    let test = logged.or(workload.map(Test::new));
    match &test {
        Some(test) => extras.workload = model_of(test.workload),
        // Maelstrom's registers start empty.
        None => extras.may_have_initial = !(is_maelstrom || log.is_empty() && results.is_empty()),
    }
    let unsupported_level =
        consistency.err().map(|invalid| InvalidValue { path: LEVEL_IN_LOG.to_owned(), ..invalid });
    Context { extras, test, unsupported_level }
}

/// The model of a workload, if the operations alone do not show it.
fn model_of(workload: Workload) -> Option<Kind> {
    match workload {
        Workload::GCounter | Workload::PnCounter => Some(Kind::EventualCounter),
        Workload::GSet | Workload::Broadcast => Some(Kind::EventualSet),
        _ => None,
    }
}
