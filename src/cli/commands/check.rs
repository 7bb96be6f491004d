//! `synod check`: checks histories and explains violations. It hands the logs of a Raft to `raft_log`.

use super::files::{self, in_file, name_of};
use super::folder::{Surroundings, history_in};
use super::options::{self, flag, number, number_of, path_of};
use super::outcome::{Exit, Outcome};
use super::raft_files::{self, Content, Source};
use super::raft_log::{Batch, Share};
use super::text::{self, Text};
use super::{batch, console, isolation, junit, picture, verdict};
use clap::builder::PossibleValue;
use clap::{Arg, ArgMatches, Command};
use serde::Serialize;
use serde_json::{Value, json};
use std::borrow::Cow;
use std::path::Path;
use std::time::Duration;
use synod::base::InvalidValue;
use synod::check::transactions::ElleResult;
use synod::check::workloads::{Folder, examine_folder};
use synod::check::{CheckOptions, Examination, FORMS, Kind, Limits, examine_file};
use synod_harness::{recording, shell};

/// The default limits of a search.
const TIMEOUT_SECONDS: u64 = 60;
const MEMORY_MB: u64 = 1024;

const AFTER_HELP: &str = "\
A history as CSV, with the times of each call and return. JSON Lines have the same fields.
  process,op,key,value,result,call,return
  Ada,write,x,1,,0,10
  Ada,write,x,2,,20,
  Bo,read,x,,2,30,40
Keep an operation that timed out, without its return: it may still take effect.
A Raft in any language prints a line whenever a node's state changes. Other output may stay.
  {\"node\":1,\"nodes\":3,\"term\":4,\"role\":\"follower\",\"vote\":2,\"commit\":3,\"log\":[1,1,2,4]}
`synod open FILE` draws a history or such a log in the browser.";

pub fn command() -> Command {
    let files = "Histories, logs of a Raft or their folder, or the folder of a Jepsen or Maelstrom test [default: standard input]";
    Command::new("check")
        .about("Checks histories and Raft logs: exit code 0 good, 1 violated, 2 unreadable, 3 undecided")
        .after_help(AFTER_HELP)
        .arg(options::input("files", "FILE", files).num_args(0..))
        .arg(
            flag("json", "Prints the whole judgement, a line of JSON for each history or run")
                .short_alias('v')
                .alias("verbose")
                .default_value_if("output", "json", "true"),
        )
        .arg(options::path("html", "Writes a page with the drawing of the history or the log"))
        .arg(options::path(
            "explain",
            "Writes the few operations or transactions that show a violation, as a history",
        ))
        .arg(junit::option())
        .args(search_options())
        .args(isolation::elle_options())
}

/// The options that say how to check a history.
pub fn search_options() -> [Arg; 9] {
    let model = "The type of the object, the workload of transactions, or raft [default: inferred from the file]";
    let initial = "The initial value of each register, the permits of a semaphore, \
        or the total or first balances of a bank, as JSON";
    let memory = "The memory limit of a search [default: 1024; 256 for sequential consistency]";
    [
        options::text("model", "NAME", model).short('m').value_parser(model_names()),
        isolation::consistency_option(),
        isolation::anomalies_option(),
        isolation::allow_option(),
        options::text("initial", "VALUE", initial).allow_negative_numbers(true),
        number("timeout", "SECONDS", "The time limit for all searches on one file [default: 60]"),
        number("memory", "MB", memory),
        flag("linearizable", "Checks only linearizability, and not sequential consistency"),
        flag("sequential", "Searches longer for sequential consistency after a violation")
            .conflicts_with("linearizable"),
    ]
}

fn model_names() -> Vec<PossibleValue> {
    let workloads = [
        PossibleValue::new("list-append").aliases([
            "list_append",
            "txn-list-append",
            "elle-list-append",
        ]),
        PossibleValue::new("rw-register").aliases([
            "rw_register",
            "txn-rw-register",
            "elle-rw-register",
        ]),
    ];
    let kinds = Kind::ALL.into_iter().map(|kind| kind.name().into());
    kinds.chain(workloads).chain([raft_files::MODEL.into()]).collect()
}

pub fn run(args: &ArgMatches) -> Result<Exit, String> {
    let inputs = inputs(args);
    let is_stdout_taken = options::is_stdout_taken(args, &["html", "junit", "explain"])?;
    if let Some(to) = path_of(args, "html") {
        let is_log = |file: &&Path| {
            (is_kept(file) || file.is_dir())
                && Source::open(args, file, false).is_ok_and(|it| it.content == Content::Log)
        };
        if inputs.len() > 1 && !inputs.iter().all(is_log) {
            return Err("--html draws one history: name one file".to_owned());
        }
        files::protect(to, files::Format::Html, &inputs)?;
    }
    if let Some(to) = path_of(args, "explain") {
        let [input] = inputs[..] else {
            return Err("--explain cuts one history: name one file".to_owned());
        };
        files::protect(to, files::Format::Excerpt, &[&history_in(input).unwrap_or_default()])?;
    }
    isolation::protect_directory(args, &inputs)?;
    let logs = Batch::default();
    batch::for_each_file(args, "check", &inputs, |file| {
        isolation::withdraw_reports(args, file, &inputs)?;
        check_file(args, file, &inputs, &logs, is_stdout_taken)
    })
}

fn inputs(args: &ArgMatches) -> Vec<&Path> {
    let mut inputs = options::paths_of(args, "files");
    // Newer versions of elle-cli have `-v json` in place of `-v`.
    inputs.retain(|file| !(args.get_flag("json") && *file == Path::new("json") && !file.exists()));
    if inputs.is_empty() {
        inputs.push(Path::new("-"));
    }
    inputs
}

/// One line of `--json` output.
#[derive(Serialize)]
struct JsonLine<'a> {
    file: &'a str,
    #[serde(flatten)]
    elle: Option<&'a ElleResult>,
    judgement: &'a Examination,
}

/// Checks one of the input files, and prints the result.
fn check_file(
    args: &ArgMatches,
    file: &Path,
    inputs: &[&Path],
    logs: &Batch,
    is_stdout_taken: bool,
) -> Result<Outcome, String> {
    let read = logs.read(args, file, inputs).and_then(|(bytes, states)| {
        Ok((bytes.map(|bytes| history_of(file, bytes)).transpose()?, states))
    });
    let (history, states) = match read {
        Ok(read) => read,
        Err(message) if args.get_flag("json") => {
            batch::print_json_error(file, &InvalidValue::new("", &message, "a history"))?;
            return Ok(Outcome::new(Exit::Unreadable, &message, &Text::new().line(&message)));
        }
        Err(message) => return Err(message),
    };
    let Some((bytes, folder)) = history else {
        return states.expect("an input without a history is a log").report(args, is_stdout_taken);
    };
    let result = judge(args, bytes.into(), folder.as_ref(), args.contains_id("explain"));
    let outcome = report(args, file, inputs, result, states.as_ref(), is_stdout_taken)?;
    match states {
        Some(states) => states.join(args, outcome, is_stdout_taken),
        None => Ok(outcome),
    }
}

/// Prints and writes the result for a history. `states` is the result for the states of a Raft in the same file.
fn report(
    args: &ArgMatches,
    file: &Path,
    inputs: &[&Path],
    result: Result<Examination, InvalidValue>,
    states: Option<&Share>,
    is_stdout_taken: bool,
) -> Result<Outcome, String> {
    let name = name_of(file);
    let is_json = args.get_flag("json");
    let earlier = inputs.iter().take_while(|other| **other != file).count();
    let judgement = match result {
        Ok(judgement) => judgement,
        Err(invalid) => {
            let (summary, text) = describe_invalid(&name, &invalid);
            match is_json {
                true => print_json(&batch::json_error(file, &invalid), Exit::Unreadable, states)?,
                false => console::eprint(&text),
            }
            return Ok(Outcome::new(Exit::Unreadable, &summary, &text));
        }
    };
    let text = verdict::describe(&name, &judgement);
    let exit = verdict::exit_of(judgement.verdict);
    if is_json {
        let elle = judgement.transactions.as_ref().map(|it| &it.elle);
        print_json(&JsonLine { file: &name, elle, judgement: &judgement }, exit, states)?;
    } else if !is_stdout_taken {
        console::print(&text)?;
        if exit == Exit::Violated
            && let Ok(history) = history_in(file)
        {
            suggest_open(args, &[&history]);
        }
    }
    if let Some(to) = path_of(args, "html")
        && !states.is_some_and(|it| it.is_worse_than(exit))
    {
        files::write(to, files::Format::Html, inputs, &picture::page(&name, &judgement))?;
    }
    if let Some(to) = path_of(args, "explain") {
        isolation::write_excerpt(to, &judgement)?;
    }
    if let Some(folder) = path_of(args, "directory") {
        let folder =
            if inputs.len() > 1 { &folder.join((earlier + 1).to_string()) } else { folder };
        isolation::write_directory(folder, inputs, &judgement, &text)?;
    }
    let outcome = Outcome::new(exit, verdict::verdict(&judgement), &text);
    if inputs.len() == 1 {
        // The process ends now. Freeing millions of strings would only delay that.
        std::mem::forget(judgement);
    }
    Ok(outcome)
}

fn print_json(line: &impl Serialize, exit: Exit, states: Option<&Share>) -> Result<(), String> {
    match states {
        Some(states) => states.print_json_with(json!(line), exit),
        None => console::print_json_line(line),
    }
}

fn history_of(input: &Path, bytes: Vec<u8>) -> Result<(Vec<u8>, Option<Surroundings>), String> {
    let file = history_in(input)?;
    if recording::is_recording(&bytes) {
        let open = shell::command("open", &[shell::path(&file)]);
        return Err(in_file(&file, format!("this is a recording, not a history. Use `{open}`.")));
    }
    if bytes.trim_ascii().is_empty() {
        let advice = "the file is empty. If your program prints to stderr, redirect with 2>.";
        console::eprint_line(&in_file(&file, advice));
    }
    Ok((bytes, Surroundings::of(&file)))
}

/// Prints the command that draws the files with the same options, unless one came through a pipe.
pub fn suggest_open(args: &ArgMatches, files: &[&Path]) {
    if files.iter().all(|file| is_kept(file) || file.is_dir()) {
        let paths = files.iter().map(|file| shell::path(file));
        let words = Vec::from_iter(paths.chain(shell::given(args, search_options())));
        let open = shell::command("open", &words);
        console::eprint(&Text::new().command("Open it in the browser", &open));
    }
}

/// Whether an input can be read again.
pub fn is_kept(file: &Path) -> bool {
    !files::is_stream(file) && !file.starts_with("/dev/stdin") && file.is_file()
}

/// Says why a file is not a valid history: in one line, and in full with advice.
pub fn describe_invalid(name: &str, invalid: &InvalidValue) -> (String, Text) {
    let InvalidValue { path, found, expected } = invalid;
    let at = if path.is_empty() { String::new() } else { format!("{path}: ") };
    let summary = match expected == FORMS {
        true => format!("{at}found {found}, which is not a history."),
        false => format!("{at}found {found}, expected {expected}."),
    };
    let advice = match path.as_str() {
        "initial" if expected.starts_with("nothing") => "Leave the initial value out.".to_owned(),
        "initial" => "Set the initial value with --initial.".to_owned(),
        Folder::LEVEL_IN_LOG => "Choose another level with --consistency.".to_owned(),
        _ => format!(
            "Supported formats: {FORMS}. `synod check --help` has an example. \
            If this is the output of your Raft, it may lack state lines: --model raft says what is missing."
        ),
    };
    let text = Text::new().styled(text::BAD, &format!("{name}:")).plain(" ").line(&summary);
    (summary, text.line(&advice))
}

/// Checks a history with the options of [`search_options`].
pub fn judge(
    args: &ArgMatches,
    bytes: Cow<'_, [u8]>,
    folder: Option<&Surroundings>,
    long_excerpts: bool,
) -> Result<Examination, InvalidValue> {
    let initial: Value = match args.get_one::<String>("initial") {
        None => Value::Null,
        // A value that is not JSON is a string.
        Some(text) => serde_json::from_str(text).unwrap_or_else(|_| json!(text)),
    };
    let model = args.get_one::<String>("model");
    let model = model.and_then(|name| Kind::ALL.into_iter().find(|kind| kind.name() == name));
    let timeout = Duration::from_secs(number_of(args, "timeout").unwrap_or(TIMEOUT_SECONDS));
    let memory = number_of(args, "memory").unwrap_or(MEMORY_MB).min(1 << 30) as usize;
    let progress = console::Status::start();
    let mut terms = CheckOptions {
        model,
        initial: &initial,
        linearizable_only: args.get_flag("linearizable"),
        go_on: &|work| {
            let (steps, megabytes) = (work.steps / 1_000_000, work.bytes >> 20);
            progress.update(|time| {
                format!("{time} s: {steps} million steps, {megabytes} MB of memory")
            });
            progress.start.elapsed() < timeout
        },
        on_progress: &|done| progress.update(|time| format!("{time} s: {:.0} %", 100.0 * done)),
        has_initial: args.contains_id("initial"),
        brief_sequential: !args.get_flag("sequential"),
        long_excerpts,
        ..CheckOptions::default()
    };
    terms.budget.linear = Limits { steps: u64::MAX, bytes: memory << 20 };
    // The verdict does not depend on this search, so it gets more memory only on request.
    if number_of(args, "memory").is_some() {
        terms.budget.sequential.bytes = memory << 20;
    }
    isolation::apply(args, &mut terms)?;
    let result = match folder {
        Some(folder) => examine_folder(folder.with_history(bytes), &terms),
        None => examine_file(bytes, &terms),
    };
    progress.clear();
    result
}
