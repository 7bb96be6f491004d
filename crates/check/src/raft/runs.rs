//! Checks all runs in some files: a file may have many runs, and a run may have many files.
//!
//! Each file is first checked alone, which also tells its nodes. Files whose nodes differ are then read again, as one run.
//! So a folder with a file for each run is read only once.

use super::fields::Cluster;
use super::files::{Input, has_invocation, is_source};
use super::line::{lines_of, objects_in};
use super::logs::{Logs, Selection};
use super::refusal::Refusal;
use super::report::Report;
use super::split::{Part, Splitter, Splitting};
use super::tester::{Ending, Test};
use crate::read::encoding::starts_with_zeros;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};
use std::thread::{Builder, JoinHandle};

/// The results for all runs in some files.
#[derive(Default)]
pub struct Runs {
    /// In the order of the files and their lines.
    pub runs: Vec<Checked>,
    /// The names of the optional files that are no logs.
    pub left_out: Vec<String>,
    /// The places of the files that have a history too.
    pub histories: Vec<usize>,
    /// The tests that have passed without a state.
    pub(super) silent: Vec<String>,
    /// The panics and exceptions that belong to no failure.
    pub(super) asides: Vec<String>,
    /// A node that is alone in several files, which may be parts of one run.
    pub(super) shared_node: Option<String>,
}

/// The result for one run.
pub struct Checked {
    /// The places of its files among the inputs.
    pub inputs: Vec<usize>,
    /// Their names.
    pub files: Vec<String>,
    /// The line at which it starts in the first file.
    pub line: u32,
    /// What the tester says about it.
    pub test: Test,
    /// The report, or why there is none.
    pub result: Result<Report, Refusal>,
    pub(super) selection: Selection,
    pub(super) states: usize,
    pub(super) nodes: usize,
    /// Whether this is only a test that has failed or stopped before its first state.
    pub(super) is_bare_test: bool,
}

/// The runs of some files, and what tells whether they belong to other files.
#[derive(Default)]
struct Reading {
    runs: Vec<Checked>,
    nodes: BTreeSet<(Cluster, String)>,
    lacks_nodes: bool,
    has_states: bool,
    /// Whether a line is meant as a state, or a part of the file is lost.
    has_traces: bool,
    has_history: bool,
    silent: Vec<String>,
    asides: Vec<String>,
    command: &'static str,
    /// It checks the last runs, while the next one is read.
    thread: Option<JoinHandle<Vec<Checked>>>,
}

impl Runs {
    /// Finds the runs, and checks each. `on_progress` gets the number of runs so far.
    pub fn check(inputs: &[Input], on_progress: &dyn Fn(usize)) -> Runs {
        let (mut all, mut logs, mut testers) = (Runs::default(), Vec::new(), Vec::new());
        let mut count = 0;
        for (place, input) in inputs.iter().enumerate() {
            let mut reading = match input.is_optional && is_source(&input.name) {
                true => Reading::default(),
                false => Reading::of(inputs, &[place], &|runs| on_progress(count + runs)),
            };
            count += reading.runs.len();
            all.histories.extend(reading.has_history.then_some(place));
            all.asides.append(&mut reading.asides);
            if reading.has_states {
                all.silent.append(&mut reading.silent);
                logs.push(reading);
            } else if reading.has_traces || !input.is_optional {
                // The last run has the refusal for the whole file.
                reading.runs.drain(..reading.runs.len() - 1);
                reading.runs[0].is_bare_test = false;
                if let Checked { result: Err(refusal), test, .. } = &mut reading.runs[0]
                    && !reading.has_traces
                {
                    refusal.explain_silence(test, !reading.silent.is_empty(), reading.command);
                }
                logs.push(reading);
            } else if let Some(failed) = reading.runs.into_iter().find(|it| it.is_bare_test) {
                testers.push(failed);
            } else {
                all.left_out.push(input.name.clone());
            }
        }
        all.silent.sort();
        all.silent.dedup();
        all.join(inputs, logs);
        testers.into_iter().for_each(|failed| all.add_failure(inputs, failed));
        all.runs.sort_by_key(|run| (run.inputs[0], run.line));
        all
    }

    /// Tries all files as one run, then those of each folder, and then those in it that lack nodes.
    fn join(&mut self, inputs: &[Input], logs: Vec<Reading>) {
        let is_one_run = |logs: &[Reading]| {
            shared_node(logs).is_none() && logs.iter().filter(|it| !it.lacks_nodes).count() < 2
        };
        let is_one = is_one_run(&logs);
        let mut folders: BTreeMap<&str, Vec<Reading>> = BTreeMap::new();
        for log in logs {
            let folder = if is_one { "" } else { inputs[log.runs[0].inputs[0]].folder() };
            folders.entry(folder).or_default().push(log);
        }
        for mut logs in folders.into_values() {
            if !is_one_run(&logs) {
                let alone = logs.extract_if(.., |it| !it.lacks_nodes || !it.has_states);
                self.runs.extend(alone.flat_map(|it| it.runs));
            }
            if logs.len() > 1 && is_one_run(&logs) {
                let places = Vec::from_iter(logs.iter().map(|it| it.runs[0].inputs[0]));
                self.runs.extend(Reading::of(inputs, &places, &|_| ()).runs);
            } else {
                let has_parts = logs.iter().any(|it| it.nodes.len() == 1);
                self.shared_node =
                    self.shared_node.take().or(shared_node(&logs).filter(|_| has_parts));
                self.runs.extend(logs.into_iter().flat_map(|it| it.runs));
            }
        }
    }

    /// The tester may have a file of its own. Its failure is that of the only run in its folder, or else a run by itself.
    fn add_failure(&mut self, inputs: &[Input], failed: Checked) {
        let folder = inputs[failed.inputs[0]].folder();
        let is_beside = |run: &&mut Checked| inputs[run.inputs[0]].folder() == folder;
        match &mut Vec::from_iter(self.runs.iter_mut().filter(is_beside))[..] {
            [run] if !run.is_bare_test => {
                run.test.absorb(&failed.test);
                run.result = run.logs(inputs).map(|logs| logs.run.check());
            }
            _ => self.runs.push(failed),
        }
    }
}

fn shared_node(logs: &[Reading]) -> Option<String> {
    let mut seen = BTreeSet::new();
    logs.iter().flat_map(|it| &it.nodes).find(|it| !seen.insert(*it)).map(|it| it.1.clone())
}

impl Reading {
    fn of(inputs: &[Input], places: &[usize], on_progress: &dyn Fn(usize)) -> Reading {
        let names = Vec::from_iter(places.iter().map(|place| inputs[*place].name.clone()));
        let splitting = if places.len() > 1 { Splitting::ByFields } else { Splitting::ByTesterToo };
        let (mut splitter, mut reading) = (Splitter::new(names, splitting), Reading::default());
        for input in places.iter().map(|place| &inputs[*place]) {
            let result = input.read_pieces(|piece, number| {
                if *number == 0 && input.is_optional && is_no_text(piece) {
                    return false;
                }
                reading.has_history |= has_invocation(piece);
                for line in lines_of(piece) {
                    *number = number.saturating_add(1);
                    splitter.read_line(*number, objects_in(line), line);
                }
                reading.check_ended(&mut splitter, places, cfg!(not(target_arch = "wasm32")));
                on_progress(reading.runs.len());
                true
            });
            reading.has_traces |= result.is_err() || splitter.has_traces;
            splitter.end_file(result.err());
        }
        reading.check_ended(&mut splitter, places, false);
        reading.has_states = splitter.states > 0;
        reading.command = splitter.command;
        (reading.silent, reading.asides) = (splitter.silent, splitter.asides);
        reading
    }

    /// Checking takes about as long as reading, so a second thread halves the time.
    fn check_ended(&mut self, splitter: &mut Splitter, places: &[usize], may_wait: bool) {
        let parts = splitter.take_ended();
        if parts.is_empty() && may_wait {
            return;
        }
        for part in &parts {
            self.lacks_nodes |=
                !part.past.is_whole() && (!is_bare_test(part) || splitter.states == 0);
            self.nodes
                .extend(part.past.names().map(|name| (part.cluster.clone(), name.to_owned())));
        }
        if let Some(thread) = self.thread.take() {
            self.runs.extend(thread.join().unwrap_or_else(|it| std::panic::resume_unwind(it)));
        }
        // If the system refuses a thread, this one still has the parts.
        let parts = Arc::new(Mutex::new(parts));
        let (places, files) = (places.to_vec(), splitter.files.clone());
        let check = move || {
            let mut parts = parts.lock().expect("only one thread takes them");
            Vec::from_iter(parts.drain(..).map(|part| Checked::of(part, &places, &files)))
        };
        self.thread = may_wait.then(|| Builder::new().spawn(check.clone()).ok()).flatten();
        if self.thread.is_none() {
            self.runs.extend(check());
        }
    }
}

fn is_bare_test(part: &Part) -> bool {
    part.past.names().len() == 0
        && (part.test.failure.is_some() || part.test.result == Some(Ending::Unfinished))
}

/// A compiled program has the text of its printer, and a recording has the states of a run that is also in the logs.
fn is_no_text(start: &str) -> bool {
    starts_with_zeros(start) || start.trim_start_matches(['{', ' ', '\n']).starts_with("\"synod_")
}

impl Checked {
    fn of(mut part: Part, places: &[usize], files: &[String]) -> Checked {
        // A `run` that names its test is right also if tests run in parallel.
        if let Some(name) = part.cluster.run.as_ref().filter(|it| it.starts_with("Test"))
            && part.test.name.as_ref() != Some(name)
        {
            (part.test.name, part.test.title) = (Some(name.clone()), None);
        }
        let run = part.finish();
        let (line, last) = if places.len() > 1 { (1, u32::MAX) } else { (part.first, part.last) };
        let nodes = part.past.names().len();
        Checked {
            inputs: places.to_vec(),
            files: files.to_vec(),
            line,
            is_bare_test: is_bare_test(&part),
            states: run.as_ref().map_or(0, |run| run.lines.len()),
            nodes,
            result: run.map(|run| run.check()),
            test: part.test,
            selection: Selection { lines: line..=last, cluster: part.cluster, strays: part.strays },
        }
    }

    /// Reads the run again, with its text. `inputs` are those of [`Runs::check`].
    ///
    /// # Errors
    /// The run was refused, or a file has changed since.
    pub fn logs(&self, inputs: &[Input]) -> Result<Logs, Refusal> {
        self.result.as_ref().map_err(Refusal::clone)?;
        let own = Vec::from_iter(self.inputs.iter().map(|place| &inputs[*place]));
        Logs::of_part(&own, Some((&self.selection, &self.test)))
    }
}
