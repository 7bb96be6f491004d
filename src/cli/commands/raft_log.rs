//! The logs of a Raft among the files of `synod check` and `synod open`. The crate `synod-check` judges them.

use super::console::{self, eprint, print_json_line};
use super::files::{self, in_file, name_of};
use super::options::path_of;
use super::outcome::{Exit, Outcome};
use super::text::Text;
use super::{batch, check, isolation, page, verdict};
use clap::ArgMatches;
use clap::parser::ValueSource;
use serde_json::json;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::path::Path;
use synod::base::InvalidValue;
use synod::check::Extras;
use synod::check::raft::{self, Logs, Refusal, Report, decode, nodes_in};
use synod_harness::report;

/// The name for `--model`.
pub const MODEL: &str = "raft";

/// A file and its content.
pub type Input<'a> = (&'a Path, Vec<u8>);

/// Whether a file has state lines, or the user says so.
pub fn has_states(args: &ArgMatches, bytes: &[u8]) -> bool {
    match args.get_one::<String>("model") {
        Some(model) => model == MODEL,
        None => decode("", bytes).is_ok_and(|text| raft::is_log(&text)),
    }
}

/// Whether a file with state lines is a history too. It is then checked as one, unless the user asks for Raft.
pub fn is_history(args: &ArgMatches, bytes: &[u8]) -> bool {
    !args.contains_id("model") && check::judge(args, bytes.into(), None, Extras::default()).is_ok()
}

/// Whether a file is checked as the log of a Raft.
pub fn is_log(args: &ArgMatches, bytes: &[u8]) -> bool {
    has_states(args, bytes) && !is_history(args, bytes)
}

/// Refuses the options that only fit histories.
pub fn refuse_options(args: &ArgMatches, file: &Path) -> Result<(), String> {
    let options = check::search_options().into_iter().chain(isolation::elle_options());
    let names = options.map(|it| it.get_id().to_string()).chain(["explain".to_owned()]);
    let mut given = names.filter(|name| args.ids().any(|id| id == name.as_str()));
    let is_wrong = |name: &String| {
        args.value_source(name) == Some(ValueSource::CommandLine)
            && !["model", "output"].contains(&name.as_str())
    };
    given.find(is_wrong).map_or(Ok(()), |name| {
        Err(in_file(file, format!("this is a Raft log, and --{name} is for histories")))
    })
}

/// Reads files as one run.
pub fn read<'a>(inputs: &'a [Input]) -> Result<Logs<'a>, Refusal> {
    Logs::read(inputs.iter().map(|(file, bytes)| (name_of(file), &bytes[..])))
}

/// The report as text, with the verdict in its colour.
pub fn describe(report: &Report, inputs: &[Input]) -> (Exit, Text) {
    let exit = verdict::exit_of(report.verdict);
    let (lines, mut text) = (report.lines(), Text::new());
    if report.findings.is_empty() {
        let more = if inputs.len() > 1 {
            format!(" and {} more", inputs.len() - 1)
        } else {
            String::new()
        };
        text = text.plain(&format!("{}{more}: ", name_of(inputs[0].0)));
    }
    let text = text.styled(exit.style(), &lines[0]).line("");
    (exit, lines[1..].iter().fold(text, |text, line| text.line(line)))
}

/// `synod check` takes its files one by one, and several logs can be one run. So the first log looks ahead.
#[derive(Default)]
pub struct Batch {
    /// Later inputs that were read early, and cannot be read twice.
    pipes: RefCell<BTreeMap<Box<Path>, Vec<u8>>>,
    /// The outcomes of the run's later files.
    done: RefCell<BTreeMap<Box<Path>, Outcome>>,
    has_looked: Cell<bool>,
}

impl Batch {
    pub fn outcome_of(&self, file: &Path) -> Option<Outcome> {
        self.done.borrow().get(file).cloned()
    }

    pub fn read(&self, file: &Path) -> Result<Vec<u8>, String> {
        self.pipes.borrow_mut().remove(file).map_or_else(|| files::read(file), Ok)
    }

    /// Checks a log. If no two logs among `later` and this one have a node in common, they are one run.
    pub fn check(
        &self,
        args: &ArgMatches,
        first: Input,
        later: &[&Path],
        is_stdout_taken: bool,
    ) -> Result<Outcome, String> {
        refuse_options(args, first.0)?;
        let mut run = vec![first];
        if args.contains_id("html") {
            // One page shows one run.
            later.iter().try_for_each(|file| files::read(file).map(|it| run.push((file, it))))?;
        } else if !later.is_empty() && !self.has_looked.replace(true) {
            self.look_ahead(args, later, &mut run);
        }
        let outcome = check_run(args, &run, is_stdout_taken)?;
        self.done.borrow_mut().extend(run[1..].iter().map(|it| (it.0.into(), outcome.clone())));
        Ok(outcome)
    }

    fn look_ahead<'a>(&self, args: &ArgMatches, later: &[&'a Path], run: &mut Vec<Input<'a>>) {
        let nodes_of = |bytes: &[u8]| nodes_in(&decode("", bytes).unwrap_or_default());
        let mut nodes = nodes_of(&run[0].1);
        for &file in later {
            let Ok(bytes) = files::read(file) else { continue };
            if !check::is_kept(file) {
                self.pipes.borrow_mut().insert(file.into(), bytes.clone());
            }
            if !is_log(args, &bytes) {
                continue;
            }
            if let Some(node) = nodes_of(&bytes).into_iter().find(|it| !nodes.insert(it.clone())) {
                console::eprint_line(&format!(
                    "Several files have node {node}, so each is checked as a run of its own. \
                    If they are one run, join each node's files in their order."
                ));
                return run.truncate(1);
            }
            run.push((file, bytes));
        }
    }
}

fn check_run(args: &ArgMatches, run: &[Input], is_stdout_taken: bool) -> Result<Outcome, String> {
    let logs = match read(run) {
        Ok(logs) => logs,
        Err(refusal) => return refuse(args, &refusal),
    };
    let report = logs.run.check();
    let (exit, text) = describe(&report, run);
    let names = Vec::from_iter(run.iter().map(|(file, _)| name_of(file)));
    if args.get_flag("json") {
        print_json_line(&json!({ "file": names[0], "files": names, "raft": report }))?;
    } else if !is_stdout_taken {
        console::print(&text)?;
        if exit == Exit::Violated {
            check::suggest_open(args, &Vec::from_iter(run.iter().map(|(file, _)| *file)));
        }
    }
    if let Some(to) = path_of(args, "html") {
        let (title, lines) = (format!("Raft log: {}", names.join(", ")), text.without_colour());
        let page =
            report::of_log(&title, &lines, &logs.recording(&report), page::player().as_deref());
        files::write(to, files::Format::Html, &[], &page.map_err(|error| error.to_string())?)?;
    }
    Ok(Outcome::new(exit, &report.lines()[0], &text))
}

fn refuse(args: &ArgMatches, refusal: &Refusal) -> Result<Outcome, String> {
    let Refusal { file, line, problem, advice, .. } = refusal;
    let text = Text::new().line(&refusal.to_string());
    if args.get_flag("json") {
        let path = if *line > 0 { format!("line {line}") } else { String::new() };
        batch::print_json_error(Path::new(file), &InvalidValue::new(path, problem, advice))?;
    } else {
        eprint(&text);
    }
    Ok(Outcome::new(Exit::Unreadable, &refusal.to_string(), &text))
}
