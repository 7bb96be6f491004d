//! `synod merge`: keeps the smallest of the counterexamples that the shards of `synod hunt` have found.

use super::console::{eprint_line, print};
use super::files::{in_file, is_stream};
use super::hunt::{output_path, save, size};
use super::options::{self, flag};
use super::outcome::Exit;
use super::play::{self, describe_breach};
use super::text::{self, Text};
use clap::{ArgMatches, Command};
use std::path::Path;
use synod::hunt::{Breach, Liveness, check_liveness};
use synod::scenario::{Opened, Report, Scenario, report};

pub fn command() -> Command {
    Command::new("merge")
        .about(
            "Keeps the smallest of the counterexamples that the shards of `synod hunt` have found",
        )
        .arg(options::input("files", "FILE", "The counterexamples").required(true).num_args(1..))
        .arg(options::path("out", "The output file [default: counterexample.json]"))
        .arg(flag("none-is-fine", "Skips missing files: exit code 0 if all are missing"))
}

pub fn run(args: &ArgMatches) -> Result<Exit, String> {
    let inputs = options::paths_of(args, "files");
    let to = output_path(args, &inputs)?;
    let mut all = Vec::new();
    for file in inputs {
        if file.exists() || is_stream(file) {
            all.push(replay(file, play::load(file)?)?);
        } else if !args.get_flag("none-is-fine") {
            let message = "there is no such file; a shard without a counterexample writes no file, \
                and --none-is-fine allows that";
            return Err(in_file(file, message));
        }
    }
    let Some((smallest, breach)) = all.iter().min_by_key(|(scenario, _)| size(scenario)) else {
        print(&Text::new().styled(text::GOOD, "No part of the hunt has found anything.").line(""))?;
        return Ok(Exit::Good);
    };
    let summary = match all.len() {
        1 => describe_breach(breach),
        count => format!("the smallest of {count} runs: {}", describe_breach(breach)),
    };
    save(to, smallest, breach, &summary)
}

/// Runs a counterexample as `synod run --liveness` does, and returns it with its first violation.
fn replay(file: &Path, mut opened: Opened) -> Result<(Scenario, Breach), String> {
    // A run that is too long is checked as far as it got.
    let is_complete = opened.run.advance(opened.scenario.until).is_ok();
    if let Some(earlier) = opened.earlier_default() {
        eprint_line(&format!("{}.", in_file(file, earlier.text)));
    }
    let report = report(opened.run.as_ref());
    let breach = first_breach(&opened.scenario, &report, is_complete);
    let breach = breach.map_err(|message| in_file(file, message))?;
    let clients = opened.scenario.clients.count;
    if opened.scenario.expect.take_if(|it| !it.unmet(&report, clients).is_empty()).is_some() {
        eprint_line(&in_file(file, "its expectations do not hold, so they are left out."));
    }
    Ok((opened.scenario, breach))
}

/// The first violation of a run, or the reason why the run is no counterexample.
fn first_breach(scenario: &Scenario, report: &Report, is_complete: bool) -> Result<Breach, String> {
    if let Some(violation) = report.violations.first() {
        return Ok(Breach::Invariant(violation.invariant.clone()));
    }
    if report.linearizable == Some(false) {
        return Ok(Breach::History);
    }
    let undecided = match check_liveness(scenario).map_err(|error| error.to_string())? {
        Liveness::Violated(breach) => return Ok(breach),
        _ if !is_complete => format!("a part is left out. {}", play::ended_early(scenario)),
        _ if !report.left_out.is_empty() => format!("a part is left out. {}", report.left_out[0]),
        Liveness::Undecided(why) => format!("liveness is undecided. {why}"),
        Liveness::Holds => return Err("this run violates nothing".to_owned()),
    };
    Err(format!("no violation was found, but {undecided}."))
}
