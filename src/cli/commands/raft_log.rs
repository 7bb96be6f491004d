//! The logs of a Raft among the files of `synod check` and `synod open`. The crate `synod-check` judges them.

use super::console::{self, eprint, print_json_line};
use super::files::{self, in_file, name_of};
use super::options::path_of;
use super::outcome::{Exit, Outcome};
use super::text::Text;
use super::{batch, check, isolation, page, verdict};
use clap::ArgMatches;
use clap::parser::ValueSource;
use serde_json::{Value, json};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::path::Path;
use synod::base::InvalidValue;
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

/// What a file is checked as.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Content {
    History,
    Log,
    Both,
}

/// Only `--model raft` leaves out a check: another model says what the history is about, and nothing about the states.
pub fn content_of(args: &ArgMatches, bytes: &[u8]) -> Content {
    let model = args.get_one::<String>("model");
    if model.is_some_and(|model| model == MODEL) {
        return Content::Log;
    }
    let Some(text) = decode("", bytes).ok().filter(|text| raft::is_log(text)) else {
        return Content::History;
    };
    let is_history = has_invocation(&text) || check::judge(args, bytes.into(), None, false).is_ok();
    match is_history {
        true if raft::has_whole_state(&text) => Content::Both,
        false if model.is_none() => Content::Log,
        _ => Content::History,
    }
}

/// A history that cannot be read is still one, and must not count as a Raft's other output.
fn has_invocation(text: &str) -> bool {
    text.lines().any(|line| {
        let has = |word: &str| line.contains(word);
        has(" :invoke")
            || has("\t:invoke")
            || has("\"process\"") && (has("\"invoke\"") || has("\"call\""))
    })
}

/// Whether a file is checked only as the log of a Raft.
pub fn is_log(args: &ArgMatches, bytes: &[u8]) -> bool {
    content_of(args, bytes) == Content::Log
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
    /// The run's later files.
    done: RefCell<BTreeMap<Box<Path>, (Content, Checked)>>,
    has_looked: Cell<bool>,
}

impl Batch {
    /// The outcome of a file that has nothing left to check.
    pub fn outcome_of(&self, file: &Path) -> Option<Outcome> {
        let done = self.done.borrow();
        done.get(file).filter(|it| it.0 == Content::Log).map(|(_, checked)| checked.outcome())
    }

    pub fn read(&self, file: &Path) -> Result<Vec<u8>, String> {
        self.pipes.borrow_mut().remove(file).map_or_else(|| files::read(file), Ok)
    }

    /// Checks a file that is only a log, and prints the result.
    pub fn check(
        &self,
        args: &ArgMatches,
        first: Input,
        later: &[&Path],
        is_stdout_taken: bool,
    ) -> Result<Outcome, String> {
        refuse_options(args, first.0)?;
        let checked = self.check_states(args, first, later)?;
        if args.get_flag("json") {
            print_json_line(&checked.json)?;
        }
        checked.print(args, is_stdout_taken)?;
        if checked.exit == Exit::Violated && !args.get_flag("json") && !is_stdout_taken {
            check::suggest_open(args, &Vec::from_iter(checked.files.iter().map(|it| &**it)));
        }
        checked.write_page(args, &checked.text)?;
        Ok(checked.outcome())
    }

    /// Checks the states of a file. If no two logs among `later` and this one have a node in common, they are one run.
    pub fn check_states(
        &self,
        args: &ArgMatches,
        first: Input,
        later: &[&Path],
    ) -> Result<Checked, String> {
        if let Some((_, checked)) = self.done.borrow().get(first.0) {
            return Ok(checked.clone());
        }
        let (mut run, mut contents) = (vec![first], Vec::new());
        if args.contains_id("html") {
            // One page shows one run.
            later.iter().try_for_each(|file| files::read(file).map(|it| run.push((file, it))))?;
            contents.resize(later.len(), Content::Log);
        } else if !later.is_empty() && !self.has_looked.replace(true) {
            contents = self.look_ahead(args, later, &mut run);
        }
        let mut checked = Checked::of(&run, args.contains_id("html"));
        let recording = checked.recording.take();
        let again = Checked { is_printed: true, ..checked.clone() };
        let others = run[1..].iter().zip(contents);
        self.done
            .borrow_mut()
            .extend(others.map(|(it, content)| (it.0.into(), (content, again.clone()))));
        Ok(Checked { recording, ..checked })
    }

    /// Adds the run's other files, and returns what each of them is.
    fn look_ahead<'a>(
        &self,
        args: &ArgMatches,
        later: &[&'a Path],
        run: &mut Vec<Input<'a>>,
    ) -> Vec<Content> {
        let mut contents = Vec::new();
        let nodes_of = |bytes: &[u8]| nodes_in(&decode("", bytes).unwrap_or_default());
        let mut nodes = nodes_of(&run[0].1);
        for &file in later {
            let Ok(bytes) = files::read(file) else { continue };
            if !check::is_kept(file) {
                self.pipes.borrow_mut().insert(file.into(), bytes.clone());
            }
            let content = content_of(args, &bytes);
            if content == Content::History {
                continue;
            }
            if let Some(node) = nodes_of(&bytes).into_iter().find(|it| !nodes.insert(it.clone())) {
                console::eprint_line(&format!(
                    "Several files have node {node}, so each is checked as a run of its own. \
                    If they are one run, join each node's files in their order."
                ));
                run.truncate(1);
                return Vec::new();
            }
            run.push((file, bytes));
            contents.push(content);
        }
        contents
    }
}

/// The result for the states of one run.
#[derive(Clone)]
pub struct Checked {
    files: Vec<Box<Path>>,
    exit: Exit,
    summary: String,
    pub text: Text,
    /// The line of `--json`.
    json: Value,
    /// It is null unless a page can play the run.
    recording: Value,
    /// Whether an earlier file of the run has printed the text.
    is_printed: bool,
}

impl Checked {
    pub fn of(run: &[Input], needs_recording: bool) -> Checked {
        let mut recording = Value::Null;
        let (exit, summary, text, json) = match read(run) {
            Ok(logs) => {
                let report = logs.run.check();
                if needs_recording {
                    recording = logs.recording(&report);
                }
                let (exit, text) = describe(&report, run);
                let names = Vec::from_iter(run.iter().map(|(file, _)| name_of(file)));
                let json = json!({ "file": names[0], "files": names, "raft": report });
                (exit, report.lines().swap_remove(0), text, json)
            }
            Err(refusal) => {
                let Refusal { file, line, problem, advice, .. } = &refusal;
                let path = if *line > 0 { format!("line {line}") } else { String::new() };
                let json =
                    batch::json_error(Path::new(file), &InvalidValue::new(path, problem, advice));
                let summary = refusal.to_string();
                (Exit::Unreadable, summary.clone(), Text::new().line(&summary), json)
            }
        };
        let files = run.iter().map(|(file, _)| Box::from(*file)).collect();
        Checked { files, exit, summary, text, json, recording, is_printed: false }
    }

    fn outcome(&self) -> Outcome {
        Outcome::new(self.exit, &self.summary, &self.text)
    }

    /// Whether this verdict counts, and not that of the history in the same file.
    pub fn is_worse_than(&self, exit: Exit) -> bool {
        let both =
            [Outcome::new(exit, "", &Text::new()), Outcome::new(self.exit, "", &Text::new())];
        Exit::worst(&both) != exit
    }

    /// Adds this result, and the worse `verdict`, to the line of `--json` for the history in the same file.
    pub fn add_to(&self, mut line: Value, history: Exit) -> Value {
        for (key, value) in self.json.as_object().into_iter().flatten() {
            if line.get(key).is_none() {
                line[key] = value.clone();
            }
        }
        line["verdict"] =
            json!(match if self.is_worse_than(history) { self.exit } else { history } {
                Exit::Good => "yes",
                Exit::Violated => "no",
                Exit::Unreadable | Exit::Undecided => "unknown",
            });
        line
    }

    /// Prints this result below that of the history in the same file, and returns the worse of the two.
    pub fn join(
        &self,
        args: &ArgMatches,
        history: Outcome,
        is_stdout_taken: bool,
    ) -> Result<Outcome, String> {
        self.print(args, is_stdout_taken)?;
        let earlier = history.details.lines().fold(Text::new(), Text::line);
        if !self.is_worse_than(history.exit) {
            return Ok(Outcome::new(history.exit, &history.summary, &earlier.append(&self.text)));
        }
        let both = self.text.clone().append(&earlier);
        self.write_page(args, &both)?;
        Ok(Outcome::new(self.exit, &self.summary, &both))
    }

    fn print(&self, args: &ArgMatches, is_stdout_taken: bool) -> Result<(), String> {
        match self.exit {
            _ if self.is_printed || args.get_flag("json") => {}
            Exit::Unreadable => eprint(&self.text),
            _ if is_stdout_taken => {}
            _ => console::print(&self.text)?,
        }
        Ok(())
    }

    /// A refusal gets a page too, so that the page of an earlier run does not stay.
    fn write_page(&self, args: &ArgMatches, text: &Text) -> Result<(), String> {
        let Some(to) = path_of(args, "html") else { return Ok(()) };
        let names = Vec::from_iter(self.files.iter().map(|file| name_of(file)));
        let (title, lines) = (format!("Raft log: {}", names.join(", ")), text.without_colour());
        let player = page::player().filter(|_| !self.recording.is_null());
        let page = report::of_log(&title, &lines, &self.recording, player.as_deref());
        files::write(to, files::Format::Html, &[], &page.map_err(|error| error.to_string())?)
    }
}
