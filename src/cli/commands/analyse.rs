//! `synod analyse`: says what can happen in a position, and writes the runs that show it.

use super::console::{eprint, eprint_line, print, print_document, print_json_line};
use super::files::{self, Format, in_file};
use super::options::{self, flag, number_of, path_of};
use super::outcome::Exit;
use super::text::{self, Text};
use clap::{Arg, ArgMatches, Command, ValueHint};
use std::fs;
use std::path::Path;
use synod::base::counted;
use synod::position::limits::TEXT_MAX;
use synod::position::{self, Analysis, Finding, NoRun, PROTOCOLS};

pub fn command() -> Command {
    let protocol = Arg::new("protocol").value_name("PROTOCOL").value_parser(PROTOCOLS);
    let file = "A line for each node, such as `S1: 1 1 2` for Raft, or - for standard input";
    let run = "Prints only the scenario that shows one answer, such as lose-2-2";
    let runs = "Writes the scenario of each answer that has one into this folder";
    let reading = "Chooses one of the readings that Synod lists for a doubtful text";
    Command::new("analyse")
        .alias("analyze")
        .about("Says what can happen in a position: exit code 1 if no run leads to it")
        .arg(protocol.required(true).ignore_case(true).help("The protocol"))
        .arg(options::input("file", "FILE", file).required(true))
        .arg(flag("json", "Prints the answers and their reasons as one line of JSON"))
        .arg(options::count("reading", reading).value_name("NUMBER"))
        .arg(options::text("run", "ID", run).conflicts_with_all(["json", "runs"]))
        .arg(options::path("runs", runs).value_name("FOLDER").value_hint(ValueHint::DirPath))
}

pub fn run(args: &ArgMatches) -> Result<Exit, String> {
    let protocol: &String = args.get_one("protocol").expect("clap requires the protocol");
    let file = path_of(args, "file").expect("clap requires the file");
    // UTF-16 takes two bytes for a letter, and two for its mark.
    let bytes = files::read_at_most(file, 2 * TEXT_MAX + 2)?;
    let bytes = bytes
        .ok_or_else(|| in_file(file, format!("The text is longer than {} KB.", TEXT_MAX / 1024)))?;
    let analyse = |text: &str| {
        position::analyse(&protocol.to_lowercase(), text).map_err(|error| in_file(file, error))
    };
    let text = position::text_of(&bytes).map_err(|invalid| in_file(file, invalid))?;
    let mut analysis = analyse(&text)?;
    if let Some(number) = number_of(args, "reading") {
        let count = analysis.readings.len().max(1);
        if number > count as u64 {
            return Err(format!("there is no reading {number}. This text has {count}."));
        }
        if let Some(chosen) = analysis.readings.get(number as usize - 1) {
            analysis = analyse(&chosen.text)?;
        }
    }
    if let Some(id) = args.get_one::<String>("run") {
        return print_run(&analysis, id);
    }
    match args.get_flag("json") {
        true => print_json_line(&analysis)?,
        false => print(&describe(&analysis))?,
    }
    match path_of(args, "runs").filter(|_| analysis.decided) {
        Some(folder) => write_runs(&analysis, folder, file),
        None => Ok(exit_of(&analysis)),
    }
}

fn exit_of(analysis: &Analysis) -> Exit {
    match analysis.answers.is_possible() {
        _ if !analysis.decided => Exit::Undecided,
        true => Exit::Good,
        false => Exit::Violated,
    }
}

fn describe(analysis: &Analysis) -> Text {
    let headline = analysis.answers.headline.as_ref().map(|headline| &*headline.text);
    let style = if analysis.answers.is_possible() { text::HEADING } else { text::BAD };
    analysis.to_string().lines().fold(Text::new(), |text, line| match Some(line) == headline {
        true => text.styled(style, line).line(""),
        false => text.line(line),
    })
}

fn with_runs(analysis: &Analysis) -> impl Iterator<Item = &Finding> {
    analysis.answers.findings.iter().filter(|finding| finding.has_run)
}

/// Builds a scenario as JSON. If that fails, it prints why.
fn scenario_of(analysis: &Analysis, finding: &Finding) -> Option<String> {
    let built = analysis.reading.position.run(&finding.question).map_err(|it| it.to_string());
    let json = |scenario| serde_json::to_string_pretty(&scenario).map_err(|it| it.to_string());
    let report = |cause: &String| eprint(&Text::error(&format!("{}: {cause}", finding.id)));
    Some(built.and_then(|built| json(built.scenario)).inspect_err(report).ok()? + "\n")
}

fn print_run(analysis: &Analysis, id: &str) -> Result<Exit, String> {
    if !analysis.decided {
        eprint(&describe(analysis));
        return Ok(Exit::Undecided);
    }
    analysis.reading.notes.iter().for_each(|note| eprint_line(&format!("Note: {note}")));
    if !analysis.answers.is_possible() {
        eprint_line(&NoRun::Impossible.to_string());
        return Ok(Exit::Violated);
    }
    let Some(finding) = with_runs(analysis).find(|finding| finding.id == id) else {
        let ids: Vec<&str> = with_runs(analysis).map(|finding| finding.id.as_str()).collect();
        let ids = if ids.is_empty() { "none".to_owned() } else { ids.join(", ") };
        return Err(format!("there is no run `{id}`. This position has: {ids}"));
    };
    match scenario_of(analysis, finding) {
        Some(json) => print_document(&json).map(|()| Exit::Good),
        None => Ok(Exit::Undecided),
    }
}

fn write_runs(analysis: &Analysis, folder: &Path, input: &Path) -> Result<Exit, String> {
    let path = |finding: &Finding| folder.join(format!("{}.json", finding.id));
    with_runs(analysis).try_for_each(|it| files::protect(&path(it), Format::Scenario, &[input]))?;
    let mut written = 0;
    for finding in with_runs(analysis) {
        let Some(json) = scenario_of(analysis, finding) else { continue };
        fs::create_dir_all(folder).map_err(|error| format!("{}: {error}", folder.display()))?;
        files::write(&path(finding), Format::Scenario, &[input], &json)?;
        written += 1;
    }
    eprint_line(&format!("Wrote {} into {}.", counted(written, "scenario"), folder.display()));
    Ok(if written < with_runs(analysis).count() { Exit::Undecided } else { exit_of(analysis) })
}
