//! `synod run`: a scenario's report.

use super::console::{eprint_line, print};
use super::{
    Exit, flag, hunt, name_of, path, path_of, protect_input, protect_json, read, trace, write,
};
use clap::{Arg, ArgMatches, Command, value_parser};
use std::path::{Path, PathBuf};
use synod::check::text_of;
use synod::hunt::Breach;
use synod::scenario::{BUDGET, Report, Scenario, Verdict, open_text, report};
use synod::sim::{Action, Simulation};

pub fn command() -> Command {
    Command::new("run")
        .about("Runs a scenario: exit code 1 on a violation or an unmet expectation")
        .arg(
            Arg::new("scenario")
                .value_name("SCENARIO")
                .required(true)
                .value_parser(value_parser!(PathBuf))
                .help("The scenario as JSON; - for standard input"),
        )
        .arg(flag("json", "Prints the whole report"))
        .arg(flag(
            "liveness",
            "Also checks that the cluster recovers for the last request of the script",
        ))
        .arg(path("trace", "Writes the trace as JSON Lines; - for standard output"))
        .arg(flag("shiviz", "Writes the trace in the form that ShiViz reads").requires("trace"))
}

pub fn run(args: &ArgMatches) -> Result<Exit, String> {
    let Some(file) = path_of(args, "scenario") else {
        return Ok(Exit::Unreadable);
    };
    protect_json(args, "trace")?;
    let (scenario, mut run) = open_scenario(file)?;
    let name = name_of(file);
    let at = |error: &dyn std::fmt::Display| format!("{name}: {error}");
    if let Some(to) = path_of(args, "trace") {
        protect_input(to, file)?;
    }
    let is_whole = run.advance(scenario.until).is_ok();
    if let Some(to) = path_of(args, "trace") {
        let lines = match args.get_flag("shiviz") {
            true => trace::shiviz(run.as_ref()),
            false => trace::json_lines(run.as_ref(), &scenario),
        };
        write(to, &lines)?;
    }
    let report = report(run.as_ref());
    let expect = scenario.expect.as_ref();
    let unmet = expect.map_or(Vec::new(), |it| it.unmet(&report, scenario.clients.count));
    // A scenario that expects a violation is there to show it.
    let expects = expect.is_some_and(|expect| {
        let invariants = expect.violated.as_ref();
        invariants.is_some_and(|names| !names.is_empty()) || expect.linearizable == Some(false)
    });
    let liveness = match args.get_flag("liveness") {
        true => hunt::breach(&scenario).map_err(|error| at(&error))?,
        false => None,
    };
    let liveness = liveness.filter(|breach| matches!(breach, Breach::Silence | Breach::Storm));
    let violated = report.verdict == Verdict::Violated || liveness.is_some();
    if args.get_flag("json") {
        let text = serde_json::to_string_pretty(&report).map_err(|error| error.to_string())?;
        print(&format!("{text}\n"))?;
    } else if path_of(args, "trace").is_none_or(|to| to.to_str() != Some("-")) {
        let verdict = match violated {
            false => "nothing is violated",
            true if expects && unmet.is_empty() => "violated, as the scenario expects,",
            true => "violated",
        };
        print(&words(&name, verdict, &report))?;
    }
    for unmet in &unmet {
        eprint_line(&format!("not as expected: {unmet}."));
    }
    if let Some(breach) = liveness {
        eprint_line(&format!("liveness: {}.", hunt::words(&breach)));
        return Ok(Exit::Violated);
    }
    if !is_whole {
        eprint_line(&format!("the run ended early: it has more than {BUDGET} events and messages"));
        return Ok(if violated && !expects { Exit::Violated } else { Exit::Undecided });
    }
    if violated && !expects || !unmet.is_empty() {
        return Ok(Exit::Violated);
    }
    if args.get_flag("liveness") && !ends_with_a_response(&scenario, &report) {
        eprint_line(
            "liveness is undecided. End the script with a request after the last fault has ended, \
             and give the cluster time to respond.",
        );
        return Ok(Exit::Undecided);
    }
    Ok(Exit::Good)
}

fn open_scenario(file: &Path) -> Result<(Scenario, Box<dyn Simulation>), String> {
    let bytes = read(file)?;
    let name = name_of(file);
    let text = text_of(&bytes).map_err(|invalid| format!("{name}: {invalid}"))?;
    let opened = open_text(text.trim_start_matches('\u{feff}'), BUDGET);
    opened.map_err(|error| match text.contains("\"protocol\"") {
        true => format!("{name}: {error}"),
        false => format!("{name}: this is not a scenario. For a history, use `synod check`."),
    })
}

/// Whether the last entry of the script is a request that got a response.
fn ends_with_a_response(scenario: &Scenario, report: &Report) -> bool {
    scenario.script.last().is_some_and(|entry| {
        matches!(entry.0.action, Action::Request { .. })
            && report.history.iter().any(|op| op.call == entry.0.at && op.returned.is_some())
    })
}

/// The report as text.
fn words(name: &str, verdict: &str, report: &Report) -> String {
    let mut text = format!("{name}: {verdict} in {} ms\n", report.end.as_ms());
    let (answered, asked) = (report.availability.answered, report.availability.asked);
    if asked > 0 {
        text += &format!("  {answered} of {asked} requests were answered\n");
    }
    for violation in &report.violations {
        text += &format!("  at {} ms: {}\n", violation.at.as_ms(), violation.text);
    }
    if let Some(blame) = &report.blame {
        text += &format!("  {blame}\n");
    }
    text
}
