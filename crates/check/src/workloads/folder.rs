//! Judges the folder of a Jepsen or Maelstrom test. The caller only fetches the files.

use super::command_line::consistency_in_log;
use super::ending::{Ending, RESULTS};
use super::file::leaves_choice;
use super::kafka::recorded;
use super::stored::{examine_test, judge_kafka, with_ending};
use super::test::{Test, Workload};
use crate::model::kind::Kind;
use crate::read::encoding::text_at_start;
use crate::read::formats::{Parsed, TEXT_MAX, read_any};
use crate::read::gzip::{unpacked, unpacked_start};
use crate::read::notes::Note;
use crate::read::overrides::Overrides;
use crate::report::examination::Examination;
use crate::report::judge::{CheckOptions, judge_history};
use crate::report::judgement::Judgement;
use crate::transactions::Consistency;
use std::borrow::Cow;
use std::collections::BTreeMap;
use synod_types::InvalidValue;
use synod_types::words::joined;

/// The files that may hold the history, the best first.
const HISTORIES: &[&str] = match cfg!(feature = "gzip") {
    true => &["history.edn", "history.txt", "history.edn.gz", "history.txt.gz", LOG],
    false => &["history.edn", "history.txt", LOG],
};
const LOG: &str = "jepsen.log";

/// Where the files may be: in the folder itself, or in its link to the newest test.
const PLACES: [&str; 2] = ["", "latest/"];

/// Fields of `results.edn` that show which of Maelstrom's checkers wrote it.
const FIELDS: [(&str, Workload); 3] = [
    (":final-reads", Workload::PnCounter),
    (":stable-count", Workload::GSet),
    (":bad-error-types", Workload::Kafka),
];

/// The name and the files of a test's folder, for [`judge_folder`].
#[derive(Clone, Debug)]
pub struct Folder<'a> {
    name: String,
    files: BTreeMap<String, Cow<'a, [u8]>>,
    history: Option<String>,
}

impl<'a> Folder<'a> {
    /// The judge reads only this many bytes of each file other than the history, unless [`Folder::bytes_needed`] says more.
    pub const START_BYTES: usize = 1 << 20;

    /// The path of the error for an isolation level in the log that Synod does not check.
    #[doc(hidden)]
    pub const LEVEL_IN_LOG: &'static str = "the command line in jepsen.log";

    /// A folder without files. Its name should include the folder above it, as in `g-set/1`: that may name the workload.
    pub fn new(name: &str) -> Folder<'a> {
        Folder { name: name.to_owned(), files: BTreeMap::new(), history: None }
    }

    /// The paths of all files that the judge may read, relative to the folder.
    pub fn paths() -> impl Iterator<Item = String> {
        let names = || HISTORIES.iter().chain(&[RESULTS]);
        PLACES.into_iter().flat_map(move |place| names().map(move |name| format!("{place}{name}")))
    }

    /// How many bytes the judge needs of each file other than the history. `history_start` has the first
    /// [`START_BYTES`](Folder::START_BYTES) of that. A kafka test has its last results only at the end of the other files.
    pub fn bytes_needed(history_start: &[u8]) -> usize {
        let start = unpacked_start(history_start, Folder::START_BYTES);
        if recorded::is_history(&start) { TEXT_MAX } else { Folder::START_BYTES }
    }

    /// Whether a test stores its history under this file name.
    pub fn is_history(file_name: &str) -> bool {
        HISTORIES.contains(&file_name)
    }

    /// Returns the path of a folder's history. `size_of` returns the size of a file, or `None` if it is missing. A file that
    /// is not empty comes first, because a test that crashed may leave empty files.
    ///
    /// # Errors
    /// The folder has no history.
    pub fn find_history(size_of: impl Fn(&str) -> Option<u64>) -> Result<String, InvalidValue> {
        let found = PLACES.into_iter().find_map(|place| {
            let paths = HISTORIES.iter().map(|name| format!("{place}{name}"));
            paths.filter_map(|path| Some((size_of(&path)? == 0, path))).min_by_key(|it| it.0)
        });
        found.map(|(_, path)| path).ok_or_else(|| {
            let names = joined(HISTORIES, ", ");
            let expected =
                format!("the folder of one test, with one of {names} in it or in `latest`");
            InvalidValue::new("", "a folder without a history", expected)
        })
    }

    /// Adds a file.
    pub fn insert(&mut self, path: &str, bytes: impl Into<Cow<'a, [u8]>>) {
        self.files.insert(path.to_owned(), bytes.into());
    }

    /// Makes the judge take this file as the history, and not the one that [`Folder::find_history`] returns.
    pub fn choose_history(&mut self, path: &str) {
        self.history = Some(path.to_owned());
    }

    fn history_path(&self) -> Result<String, InvalidValue> {
        let size_of = |path: &str| Some(self.files.get(path)?.len() as u64);
        self.history.clone().map_or_else(|| Folder::find_history(size_of), Ok)
    }

    /// The start of a file as text. Empty if there is no such file.
    fn start_of(&self, path: &str) -> String {
        let bytes = self.files.get(path).map_or(&[][..], |bytes| bytes);
        text_at_start(bytes, Folder::START_BYTES).into_owned()
    }

    /// The names of the folders that lead to a place, the nearest first.
    fn names<'b>(&'b self, place: &'b str) -> Vec<&'b str> {
        let names = self.name.split(['/', '\\']).chain([place.trim_end_matches('/')]);
        names.rev().filter(|name| !name.is_empty()).collect()
    }

    /// Whether the history is in a folder such as `20260301T090000.000Z` or `latest`, and the caller has not named the
    /// folder above that. A browser never learns that name.
    fn hides_workload(&self, place: &str) -> bool {
        let is_run =
            |name: &&str| *name == "latest" || name.starts_with(|it: char| it.is_ascii_digit());
        self.names("").len() == 1 && self.names(place).first().is_some_and(is_run)
    }
}

/// Judges the history in the folder of a test, with the workload and the settings that the folder's name and files show.
/// A model, an initial value or an isolation level in the options replaces those. A run of `synod test` that has not passed
/// does not pass here either.
///
/// ```
/// use synod_check::workloads::{Folder, judge_folder};
/// use synod_check::{Answer, CheckOptions};
///
/// let history = "0 :invoke :add 1\n0 :ok :add 1
///                1 :invoke :read nil\n1 :ok :read []
///                1 :invoke :read nil\n1 :ok :read [1]";
/// let mut folder = Folder::new("g-set/1");
/// folder.insert("history.txt", history.as_bytes());
/// let judgement = judge_folder(folder, &CheckOptions::default())?;
/// assert_eq!((judgement.verdict, &*judgement.model), (Answer::Yes, "eventual_set"));
/// # Ok::<(), synod_check::InvalidValue>(())
/// ```
///
/// # Errors
/// The folder has no valid history, or its transactions were tested at a level that Synod does not check.
pub fn judge_folder(
    folder: Folder<'_>,
    options: &CheckOptions<'_>,
) -> Result<Judgement, InvalidValue> {
    examine_folder(folder, options).map(|it| it.judgement)
}

/// Like [`judge_folder`], and adds the few operations that prove each violation, and the test's faults.
///
/// # Errors
/// As [`judge_folder`].
pub fn examine_folder(
    mut folder: Folder<'_>,
    options: &CheckOptions<'_>,
) -> Result<Examination, InvalidValue> {
    let mut options = *options;
    let path = folder.history_path()?;
    let place = path.rfind('/').map_or("", |end| &path[..=end]);
    let [log, results] = [LOG, RESULTS].map(|name| folder.start_of(&format!("{place}{name}")));
    let missing = || InvalidValue::new("history", format!("`{path}`"), "a file of the folder");
    let bytes = unpacked(folder.files.remove(&path).ok_or_else(missing)?)?;

    let is_maelstrom = log.contains(" maelstrom.") || results.contains(":msg-count");
    let is_bare = log.is_empty() && results.is_empty();
    let by_name = folder.names(place).into_iter().take(2).find_map(Workload::named);
    let by_results = FIELDS.into_iter().find(|(field, _)| is_maelstrom && results.contains(field));
    let has_initial = options.has_initial || !options.initial.is_null();
    let takes_test = leaves_choice(&options);
    let by_operations = recorded::is_history(&bytes).then_some(Workload::Kafka);
    let may_infer = takes_test && is_bare && by_name.is_none() && folder.hides_workload(place);
    let inferred = may_infer.then(|| infer_workload(&bytes)).flatten();
    let workload =
        by_operations.or(by_name).or(by_results.map(|(_, workload)| workload)).or(inferred);

    let (logged, levels) = (Test::from_log(&log), consistency_in_log(&log));
    let needs_levels = !options.consistency.names_levels();
    let tested = logged.as_ref().map_or(levels.clone().unwrap_or_default(), |it| it.consistency);
    options.consistency = options.consistency.or_levels_of(tested);
    let mut test = logged.or(workload.map(Test::new));
    options.workload = options.workload.or(test.as_ref().and_then(|it| model_of(it.workload)));
    // Maelstrom's registers start empty.
    options.may_have_initial |= test.is_none() && !is_maelstrom && !is_bare && !has_initial;

    // Transactions that failed at the level of their test may pass at the level that the caller asks for.
    let has_other_level = options.consistency != Consistency::default().or_levels_of(tested)
        && results.contains(":anomaly-types")
        && !log.contains(" --raft ");
    let ending = Ending::read(&results, test.as_ref().is_some_and(|it| it.is_by_synod));
    test.iter_mut().for_each(|test| test.learn_from(ending.as_ref()));
    let ending = ending.filter(|_| !has_other_level).map(|ending| (ending, bytes.clone()));

    let mut examination = match test.as_ref().filter(|_| takes_test) {
        Some(test) if test.workload == Workload::Kafka => {
            let others =
                HISTORIES.iter().filter_map(|name| folder.files.get(&format!("{place}{name}")));
            let others: Vec<&[u8]> = others.map(|bytes| &**bytes).collect();
            judge_kafka(bytes, &others, test, &options)
        }
        Some(test) => examine_test(bytes, test, &options),
        None => judge_history(bytes, &options),
    }?;
    if let Some((ending, bytes)) = ending {
        examination = with_ending(examination, ending, &bytes, test);
    }
    let judgement = &mut examination.judgement;
    judgement.notes.extend(inferred.map(note_inferred));
    judgement.notes.sort_by_key(|note| note.kind);
    match levels {
        Err(invalid) if needs_levels && judgement.transactions.is_some() => {
            Err(InvalidValue { path: Folder::LEVEL_IN_LOG.to_owned(), ..invalid })
        }
        _ => Ok(examination),
    }
}

/// The model of a workload, if the operations alone do not show it.
fn model_of(workload: Workload) -> Option<Kind> {
    match workload {
        Workload::GCounter | Workload::PnCounter => Some(Kind::EventualCounter),
        Workload::GSet | Workload::Broadcast => Some(Kind::EventualSet),
        _ => None,
    }
}

/// The workload that has a history's operations, if the history alone would get another verdict.
fn infer_workload(bytes: &[u8]) -> Option<Workload> {
    match read_any(bytes.into(), Overrides::default()) {
        Ok(Parsed::Operations(record)) if record.kind == Some(Kind::Set) => Some(Workload::GSet),
        Ok(Parsed::Operations(record)) if record.kind == Some(Kind::Counter) => {
            Some(Workload::PnCounter)
        }
        _ => None,
    }
}

fn note_inferred(workload: Workload) -> Note {
    let stricter = if workload == Workload::GSet { "set" } else { "counter" };
    Note::assumed(format!(
        "The test is taken to be Maelstrom’s {workload}: it has those operations, and neither a file nor a known folder names its workload. The model `{stricter}` checks linearizability instead."
    ))
}
