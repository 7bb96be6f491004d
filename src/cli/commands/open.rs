//! `synod open`: shows a scenario, a counterexample, a history, the log of a Raft or a recording of `synod test` in the page.
//!
//! This program checks a history itself, and the page draws the result. So the page shows the verdict of `synod check`, which
//! also depends on the other files in the folder of a test.

use super::console::{eprint, eprint_line, print};
use super::files::{self, in_file, name_of};
use super::folder::{Surroundings, history_in};
use super::options::{self, flag, path_of};
use super::outcome::Exit;
use super::raft_files::{self, Content, Source};
use super::raft_log::{self, Results};
use super::server::{self, Private, Server, UNCACHED};
use super::text::{self, Text};
use super::{check, play, ready, verdict};
use clap::parser::ValueSource;
use clap::{Arg, ArgMatches, Command};
use serde::Serialize;
use serde::de::IgnoredAny;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::io::Read;
use std::path::{Path, PathBuf};
use std::thread;
use synod::base::{InvalidValue, Micros};
use synod::check::Examination;
use synod::check::raft::Checked;
use synod::scenario::{self, Scenario, Verdict};
use synod_harness::recording;

/// The maximum size of a file, and of its judgement as JSON. A string in Chromium cannot be much longer.
const MEGABYTES_MAX: usize = 500;
/// What the page reads of the logs of a Raft.
const LOGS_MB_MAX: usize = 256;

/// The maximum number of events and messages that the page computes ahead, to mark a violation on the timeline.
const AHEAD_EVENTS_MAX: u32 = 200_000;

pub fn command() -> Command {
    let file = "A scenario, a counterexample, a history, the logs of a Raft, a recording, the folder of a test, \
        a name from `synod list scenarios`, or - for standard input";
    Command::new("open")
        .about("Shows a scenario, a counterexample, a history, a Raft log or a recorded test in the browser")
        .arg(options::input("file", "FILE", file).required(true).num_args(1..))
        .args(browser_options())
        .args(check::search_options().map(|option| option.help_heading("Options for a history")))
}

/// The options that [`show`] reads.
pub fn browser_options() -> impl Iterator<Item = Arg> {
    [flag("no-browser", "Only prints the address")].into_iter().chain(server::options())
}

/// The description of the file that the page fetches.
#[derive(Default, Serialize)]
struct About<'a> {
    name: String,
    /// The verdict on a history.
    judgement: Option<&'a Examination>,
    /// The folder of the test that a history belongs to.
    folder: Option<Surroundings>,
    /// The user's options, with which the page checks the history again. The judgement has the levels.
    options: BTreeMap<&'static str, String>,
    /// The end of a short run with a violation.
    ahead_ms: Option<Micros>,
    /// The name and the size of each log of a Raft, if the content is their bytes.
    #[serde(skip_serializing_if = "Option::is_none")]
    logs: Option<Vec<Value>>,
}

pub fn run(args: &ArgMatches) -> Result<Exit, String> {
    let file = path_of(args, "file").expect("clap requires the file");
    if options::paths_of(args, "file").len() > 1 {
        let sources = options::paths_of(args, "file").into_iter();
        let sources = sources.map(|it| Source::open(args, it, false).map(Source::forget));
        return show_logs(args, sources.collect::<Result<_, _>>()?);
    }
    if let Some(ready) = ready::find(file)? {
        refuse_search_options(args, file, "a scenario")?;
        let route = format!("#/{}?lesson={}", ready.protocol, ready.name);
        return show(args, &name_of(file), &route, None);
    }
    if let Some(logs) = Source::unread(args, file)? {
        return show_logs(args, vec![logs]);
    }
    // An option of the checker asks for the history.
    let recorded = recording_in(file).filter(|_| search_option(args).is_none());
    let path = recorded.map_or_else(|| history_in(file), Ok)?;
    refuse_large(file, path.metadata().map_or(0, |it| it.len() as usize))?;
    let bytes = files::read(&path)?;
    if path.ends_with(recording::FILE_NAME) || recording::is_recording(&bytes) {
        return show_recording(args, &path, bytes);
    }
    let content = raft_files::content_of(args, &bytes);
    if content == Content::Both {
        print(&Results::of(args, vec![Source::of_bytes(args, file, &path, bytes.clone())]).text())?;
    }
    if content == Content::Log && !is_scenario(&bytes, None) {
        return show_logs(args, vec![Source::of_bytes(args, file, &path, bytes)]);
    }
    let name = name_of(file);
    let folder = Surroundings::of(&path);
    let judged = check::judge(args, bytes.as_slice().into(), folder.as_ref(), false);
    let (page, private) = match judged {
        Ok(judgement) => {
            print(&verdict::describe(&name, &judgement))?;
            let given = |name: &'static str| {
                Some((name, Vec::from_iter(args.get_many::<String>(name)?.cloned()).join(",")))
            };
            let names = ["model", "initial", "anomalies", "allow"];
            let options = names.into_iter().filter_map(given).collect();
            let about =
                About { name, judgement: Some(&judgement), folder, options, ..About::default() };
            ("histories".to_owned(), private(file, bytes, &about)?)
        }
        Err(invalid) if is_scenario(&bytes, Some(&invalid)) => {
            refuse_search_options(args, file, "a scenario")?;
            scenario_page(file, &bytes)?
        }
        Err(invalid) => {
            eprint(&check::describe_invalid(&name, &invalid).1);
            return Ok(Exit::Unreadable);
        }
    };
    show(args, &name_of(file), &format!("{UNCACHED}#/{page}?file={}", private.id), Some(private))
}

/// The recording in the folder of a test, or in its `latest`. It also has the run in `shrunk`. Maelstrom's own folders have none.
fn recording_in(folder: &Path) -> Option<PathBuf> {
    let test = folder.parent().filter(|_| folder.ends_with("shrunk") && folder.is_dir());
    let places = [test.unwrap_or(folder).to_owned(), folder.join("latest")];
    places.into_iter().map(|place| place.join(recording::FILE_NAME)).find(|file| file.is_file())
}

fn show_recording(args: &ArgMatches, file: &Path, bytes: Vec<u8>) -> Result<Exit, String> {
    refuse_search_options(args, file, "a recording")?;
    recording::verify(&bytes).map_err(|error| in_file(file, error))?;
    let about = About { name: name_of(file), ..About::default() };
    let private = private(file, bytes, &about)?;
    show(args, &name_of(file), &format!("{UNCACHED}#/recording?file={}", private.id), Some(private))
}

/// Only the logs of a Raft can be several files.
fn show_logs(args: &ArgMatches, sources: Vec<Source>) -> Result<Exit, String> {
    if let Some(other) = sources.iter().find(|it| it.content == Content::History) {
        return Err(in_file(&other.path, "this is no Raft log, so name it alone"));
    }
    let file = &sources[0].path.clone();
    raft_log::refuse_options(args, file)?;
    let results = Results::of(args, sources);
    match &results.runs.runs[..] {
        [] => return Err(in_file(file, "no file in this folder has a state line")),
        [Checked { result: Err(refusal), .. }] => return Err(refusal.to_string()),
        _ => print(&results.text())?,
    }
    let mut about = About { name: name_of(file), ..About::default() };
    let content = match files_for_page(&results) {
        Some((logs, content)) => {
            about.logs = Some(logs);
            content
        }
        None => {
            let (run, recording) =
                results.recording().ok_or_else(|| in_file(file, "no run can be shown"))?;
            if results.runs.runs.len() > 1 {
                let name = run.name();
                eprint_line(&format!(
                    "The web app takes {LOGS_MB_MAX} MB, so it shows only {name}."
                ));
            }
            recording.to_string().into_bytes()
        }
    };
    let private = private(file, content, &about)?;
    show(args, &name_of(file), &format!("{UNCACHED}#/raft-log?file={}", private.id), Some(private))
}

/// The page checks several runs again, so that it can record each on demand. Returns the names and sizes of the files, and
/// their bytes. `None` for one run, or if they are too large.
fn files_for_page(results: &Results) -> Option<(Vec<Value>, Vec<u8>)> {
    results.runs.runs.get(1)?;
    let (mut logs, mut content) = (Vec::new(), Vec::new());
    for input in results.inputs().iter().filter(|it| !results.runs.left_out.contains(&it.name)) {
        let room = (LOGS_MB_MAX << 20) - content.len();
        let size = (input.open)().ok()?.take(room as u64 + 1).read_to_end(&mut content).ok()?;
        (size <= room).then(|| logs.push(json!({ "name": input.name, "size": size })))?;
    }
    Some((logs, content))
}

/// Whether a file that is no history is meant to be a scenario. It may still be an invalid one.
fn is_scenario(bytes: &[u8], not_a_history: Option<&InvalidValue>) -> bool {
    let text = synod::check::decode(bytes).text;
    match serde_json::from_str::<BTreeMap<String, IgnoredAny>>(&text) {
        Ok(fields) => {
            let is_history = ["history", "operations"].iter().any(|it| fields.contains_key(*it));
            fields.contains_key("protocol") && !is_history
        }
        Err(_) => not_a_history.is_some_and(|it| it.found == "a scenario"),
    }
}

/// Checks a scenario, and returns the name of its page and its data. The scenario's own code does not run here.
fn scenario_page(file: &Path, bytes: &[u8]) -> Result<(String, Private), String> {
    let json = play::decode(file, bytes)?;
    let is_custom = |scenario: &Scenario| scenario.protocol == "custom";
    let scenario = match play::parse(file, &json) {
        Ok(opened) => opened.scenario,
        // This program has no interpreter. The page checks the options of a scenario with code.
        Err(error) => Scenario::parse(&json).ok().filter(is_custom).ok_or(error)?,
    };
    let report = scenario::run(&scenario, AHEAD_EVENTS_MAX);
    let is_violated = report.is_ok_and(|report| report.verdict == Verdict::Violated);
    let ahead_ms = is_violated.then_some(scenario.until);
    let about = About { name: name_of(file), ahead_ms, ..About::default() };
    Ok((scenario.protocol, private(file, json.into_owned().into_bytes(), &about)?))
}

fn private(file: &Path, content: Vec<u8>, about: &About) -> Result<Private, String> {
    let about = serde_json::to_vec(about).map_err(|error| error.to_string())?;
    refuse_large(file, content.len().max(about.len()))?;
    Ok(Private::new(vec![("content", content), ("about", about)]))
}

fn refuse_large(file: &Path, bytes: usize) -> Result<(), String> {
    if bytes <= MEGABYTES_MAX << 20 {
        return Ok(());
    }
    let size = format!("the web app would have to load {} MB", bytes.div_ceil(1 << 20));
    let advice = "`synod check --html` draws the important part of a history";
    Err(in_file(file, format!("{size}, and its limit is {MEGABYTES_MAX} MB. {advice}.")))
}

/// The name of an option for histories that the user has given.
fn search_option(args: &ArgMatches) -> Option<String> {
    let mut names = check::search_options().into_iter().map(|option| option.get_id().to_string());
    names.find(|name| args.value_source(name) == Some(ValueSource::CommandLine))
}

fn refuse_search_options(args: &ArgMatches, file: &Path, kind: &str) -> Result<(), String> {
    match search_option(args) {
        Some(name) => Err(in_file(file, format!("this is {kind}, and --{name} is for histories"))),
        None => Ok(()),
    }
}

/// Prints the address, opens it in the browser, and serves the page until the user ends the program.
pub fn show(
    args: &ArgMatches,
    name: &str,
    route: &str,
    private: Option<Private>,
) -> Result<Exit, String> {
    let server = Server::start(args, server::LOOPBACK)?.uncompressed();
    let address = server.address() + route;
    let line = Text::new().plain(&format!("Synod shows {name} at "));
    print(&line.styled(text::LITERAL, &address).line("").line("Press Ctrl+C to stop."))?;
    if !args.get_flag("no-browser") {
        // The opener may wait until the browser ends, and the browser waits for this server.
        let opener = thread::Builder::new().spawn(move || {
            if open::that(&address).is_err() {
                report_no_browser();
            }
        });
        if opener.is_err() {
            report_no_browser();
        }
    }
    server.serve(private, None)?;
    Ok(Exit::Good)
}

fn report_no_browser() {
    eprint_line("No browser could be started. Open the address yourself.");
}
