//! Prints and writes the results for the logs of a Raft, in `synod check` and `synod open`. The crate `synod-check` judges them.

use super::console::{self, eprint, eprint_line, print_json_line};
use super::files::{self, in_file, name_of};
use super::options::path_of;
use super::outcome::{Exit, Outcome};
use super::raft_files::{Content, Source, is_model};
use super::text::Text;
use super::{batch, check, isolation, page};
use clap::ArgMatches;
use clap::parser::ValueSource;
use serde_json::{Value, json};
use std::cell::{Cell, OnceCell, RefCell};
use std::collections::BTreeMap;
use std::path::Path;
use synod::base::InvalidValue;
use synod::check::raft::{Checked, Input, Refusal, Runs, Standing};
use synod_harness::report;

/// The command that opens the logs names at most so many. Beyond that, it names the first bad run.
const SUGGESTED_MAX: usize = 9;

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

fn exit_of(standing: Standing) -> Exit {
    match standing {
        Standing::Invalid => Exit::Violated,
        Standing::Refused => Exit::Unreadable,
        Standing::Failed | Standing::Unknown => Exit::Undecided,
        Standing::Valid => Exit::Good,
    }
}

/// The report of one run, with the verdict in its colour.
fn describe(run: &Checked) -> Text {
    let (lines, standing) = (run.lines(), run.standing());
    let has_place = [Standing::Invalid, Standing::Refused].contains(&standing);
    let place = if has_place { String::new() } else { format!("{}: ", run.file_names()) };
    let text = Text::new().plain(&place).styled(exit_of(standing).style(), &lines[0]).line("");
    let name = run.label().map(|label| format!("The run: {label}"));
    lines[1..].iter().chain(&name).fold(text, |text, line| text.line(line))
}

fn sum_up(runs: &[&Checked]) -> Text {
    if let [run] = runs {
        return describe(run);
    }
    Runs::paragraphs(runs).iter().fold(Text::new(), |text, (standing, lines)| {
        let text = text.styled(exit_of(*standing).style(), &lines[0]).line("");
        lines[1..].iter().fold(text, |text, line| text.line(line)).line("")
    })
}

/// The results for all logs of one command.
pub struct Results {
    sources: Vec<Source>,
    /// For each file, the place of its source.
    owners: Vec<usize>,
    pub runs: Runs,
    notes: Vec<String>,
}

impl Results {
    pub fn of(args: &ArgMatches, mut sources: Vec<Source>) -> Results {
        let files =
            sources.iter().enumerate().flat_map(|(at, it)| it.inputs().map(move |file| (at, file)));
        let (owners, inputs): (Vec<usize>, Vec<Input>) = files.unzip();
        let status = console::Status::start();
        let runs =
            Runs::check(&inputs, &|runs| status.update(|time| format!("{time} s: {runs} runs")));
        status.clear();
        let (mut notes, mut both) = (runs.notes(), Vec::new());
        for &file in runs.histories.iter().filter(|_| !is_model(args)) {
            match inputs[file].is_optional {
                true => notes.push(format!(
                    "To check the history in {}, name that file.",
                    inputs[file].name
                )),
                false => both.push(owners[file]),
            }
        }
        drop(inputs);
        both.into_iter().for_each(|source| sources[source].content = Content::Both);
        Results { sources, owners, runs, notes }
    }

    pub fn inputs(&self) -> Vec<Input<'_>> {
        self.sources.iter().flat_map(Source::inputs).collect()
    }

    pub fn text(&self) -> Text {
        let ranked = self.runs.ranked();
        let text =
            self.notes.iter().fold(sum_up(&ranked), |text, it| text.line(&format!("Note: {it}")));
        if ranked.len() < 2 {
            return text;
        }
        let text = self.runs.totals().iter().fold(text, |text, line| text.line(line));
        text.styled(exit_of(ranked[0].standing()).style(), &self.runs.counts()).line("")
    }

    /// The recording of the worst run that has one, and the run.
    pub fn recording(&self) -> Option<(&Checked, Value)> {
        let run = self.runs.ranked().into_iter().find(|run| run.result.is_ok())?;
        let logs = run.logs(&self.inputs()).ok()?;
        Some((run, logs.recording(&logs.run.check())))
    }

    /// The line of `--json` for a run.
    fn json(&self, run: &Checked) -> Value {
        let mut line = match &run.result {
            Ok(report) => json!({ "file": run.files[0], "files": run.files, "raft": report }),
            Err(Refusal { file, line, problem, advice }) => {
                let path = if *line > 0 { format!("line {line}") } else { String::new() };
                batch::json_error(Path::new(file), &InvalidValue::new(path, problem, advice))
            }
        };
        if self.runs.runs.iter().filter(|it| it.inputs == run.inputs).nth(1).is_some() {
            line["run"] = run.about();
        }
        line
    }

    /// A page that cannot play a run is written too, so that the page of an earlier check does not stay.
    fn write_page(&self, args: &ArgMatches, text: &Text) -> Result<(), String> {
        let Some(to) = path_of(args, "html") else { return Ok(()) };
        let (run, recording) = self.recording().unzip();
        let name = match run {
            Some(run) if self.runs.runs.len() > 1 => run.name(),
            _ => Vec::from_iter(self.sources.iter().map(|it| name_of(&it.path))).join(", "),
        };
        let (title, lines) = (format!("Raft log: {name}"), text.without_colour());
        let player = page::player().filter(|_| recording.is_some());
        let page =
            report::of_log(&title, &lines, &recording.unwrap_or_default(), player.as_deref());
        files::write(to, files::Format::Html, &[], &page.map_err(|error| error.to_string())?)
    }

    fn suggest_open(&self, args: &ArgMatches) {
        let Some(&run) = self.runs.ranked().first() else { return };
        let all = Vec::from_iter(self.sources.iter().map(|it| &*it.path));
        let own = Vec::from_iter(run.inputs.iter().map(|file| all[self.owners[*file]]));
        if run.standing() <= Standing::Failed {
            check::suggest_open(args, if all.len() > SUGGESTED_MAX { &own } else { &all });
        }
    }
}

/// `synod check` takes its files one by one, but logs are checked and summed up together. So the first log looks ahead.
#[derive(Default)]
pub struct Batch {
    /// Histories in later pipes, which were read early.
    pipes: RefCell<BTreeMap<Box<Path>, Source>>,
    results: OnceCell<Results>,
    is_printed: Cell<bool>,
}

impl Batch {
    /// Returns the bytes of an input that has a history, and the result for its states if it has some.
    pub fn read(
        &self,
        args: &ArgMatches,
        file: &Path,
        inputs: &[&Path],
    ) -> Result<(Option<Vec<u8>>, Option<Share<'_>>), String> {
        let place_in = |results: &Results| results.sources.iter().position(|it| it.path == file);
        if self.results.get().and_then(place_in).is_none() {
            let early = self.pipes.borrow_mut().remove(file);
            let may_read_once = inputs.len() == 1 && !args.contains_id("html");
            let source = early.map_or_else(|| Source::open(args, file, may_read_once), Ok)?;
            if source.content == Content::History {
                return Ok((source.bytes, None));
            }
            if source.content == Content::Log {
                refuse_options(args, file)?;
            }
            self.results.get_or_init(|| Results::of(args, self.look_ahead(args, source, inputs)));
        }
        let results = self.results.get().zip(self.results.get().and_then(place_in));
        let (results, place) =
            results.ok_or_else(|| in_file(file, "it has changed during the check"))?;
        let source = &results.sources[place];
        let is_own = |run: &&Checked| run.inputs.iter().any(|it| results.owners[*it] == place);
        let mut runs = Vec::from_iter(results.runs.runs.iter().filter(is_own));
        let json = runs
            .iter()
            .filter(|run| args.get_flag("json") && results.owners[run.inputs[0]] == place);
        let json = json.map(|run| results.json(run)).collect();
        runs.sort_by_key(|run| run.standing());
        if runs.is_empty() {
            return Err(in_file(file, "no file in this folder has a state line"));
        }
        let bytes = match source.content {
            Content::Both if source.is_read_once => {
                return Err(in_file(file, "it has a history too. Save it, and check the file"));
            }
            Content::Both => {
                Some(source.bytes.clone().map_or_else(|| files::read(&source.files[0]), Ok)?)
            }
            _ => None,
        };
        Ok((bytes, Some(Share { results, runs, json, is_first: !self.is_printed.replace(true) })))
    }

    fn look_ahead(&self, args: &ArgMatches, first: Source, inputs: &[&Path]) -> Vec<Source> {
        let later = Vec::from_iter(inputs.iter().skip_while(|it| **it != first.path).skip(1));
        let mut sources = vec![first];
        for &&file in &later {
            let is_new = sources.iter().all(|it| it.path.as_os_str() != file.as_os_str());
            match is_new.then(|| Source::open(args, file, false).map(Source::forget)) {
                Some(Ok(source)) if source.content != Content::History => sources.push(source),
                Some(Ok(source)) if source.bytes.is_some() => {
                    self.pipes.borrow_mut().insert(file.into(), source);
                }
                _ => {}
            }
        }
        sources
    }
}

/// The part of the results that is about one input.
pub struct Share<'a> {
    results: &'a Results,
    /// With the worst first.
    runs: Vec<&'a Checked>,
    /// The lines of `--json` for the runs that start in it.
    json: Vec<Value>,
    /// The first log prints the text for all.
    is_first: bool,
}

impl Share<'_> {
    fn exit(&self) -> Exit {
        Exit::worst_of(self.runs.iter().map(|run| exit_of(run.standing())))
    }

    fn summary(&self) -> String {
        self.runs[0].lines().swap_remove(0)
    }

    /// Prints and writes the result for an input that is only a log.
    pub fn report(&self, args: &ArgMatches, is_stdout_taken: bool) -> Result<Outcome, String> {
        self.json.iter().try_for_each(print_json_line)?;
        self.print(args, is_stdout_taken)?;
        if self.is_first {
            if !args.get_flag("json") && !is_stdout_taken {
                self.results.suggest_open(args);
            }
            self.results.write_page(args, &self.results.text())?;
        }
        Ok(Outcome::new(self.exit(), &self.summary(), &sum_up(&self.runs)))
    }

    /// Whether this verdict counts, and not that of the history in the same file.
    pub fn is_worse_than(&self, exit: Exit) -> bool {
        Exit::worst_of([exit, self.exit()].into_iter()) != exit
    }

    /// Prints the line of `--json` for the history in the same file, with the worst run and the worse `verdict`.
    pub fn print_json_with(&self, mut line: Value, history: Exit) -> Result<(), String> {
        let worst = self.results.json(self.runs[0]);
        for (key, value) in worst.as_object().into_iter().flatten() {
            if line.get(key).is_none() {
                line[key] = value.clone();
            }
        }
        line["verdict"] =
            json!(match if self.is_worse_than(history) { self.exit() } else { history } {
                Exit::Good => "yes",
                Exit::Violated => "no",
                Exit::Unreadable | Exit::Undecided => "unknown",
            });
        [&line]
            .into_iter()
            .chain(self.json.iter().filter(|it| **it != worst))
            .try_for_each(print_json_line)
    }

    /// Prints this result below that of the history in the same file, and returns the worse of the two.
    pub fn join(
        &self,
        args: &ArgMatches,
        history: Outcome,
        is_stdout_taken: bool,
    ) -> Result<Outcome, String> {
        self.print(args, is_stdout_taken)?;
        let (earlier, text) =
            (history.details.lines().fold(Text::new(), Text::line), sum_up(&self.runs));
        if !self.is_worse_than(history.exit) {
            return Ok(Outcome::new(history.exit, &history.summary, &earlier.append(&text)));
        }
        let both = text.append(&earlier);
        self.results.write_page(args, &both)?;
        Ok(Outcome::new(self.exit(), &self.summary(), &both))
    }

    fn print(&self, args: &ArgMatches, is_stdout_taken: bool) -> Result<(), String> {
        let runs = &self.results.runs.runs;
        let refused = runs.iter().filter(|run| run.standing() == Standing::Refused);
        if !self.is_first {
            return Ok(());
        } else if args.get_flag("json") {
            self.results.notes.iter().for_each(|note| eprint_line(note));
        } else if refused.clone().count() == runs.len() {
            eprint(&self.results.text());
        } else if is_stdout_taken {
            refused.for_each(|run| eprint(&describe(run)));
        } else {
            console::print(&self.results.text())?;
        }
        Ok(())
    }
}
