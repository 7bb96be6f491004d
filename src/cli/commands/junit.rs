//! `--junit`: a report in JUnit's XML format, with one test case for each input file, or for a test of a program.

use super::files::{self, Format, is_stream, name_of};
use super::options;
use super::outcome::{Exit, Outcome};
use super::text::{Text, printable};
use clap::{Arg, ArgMatches};
use quick_junit::{NonSuccessKind, Report, TestCase, TestCaseStatus, TestSuite};
use std::path::Path;

pub fn option() -> Arg {
    options::path("junit", "Writes a JUnit XML report with one test case for each file")
}

/// The report that `--junit` asks for.
pub struct Junit<'a> {
    to: &'a Path,
    command: &'a str,
    /// The name of each test case.
    cases: Vec<String>,
}

impl<'a> Junit<'a> {
    /// Starts a report with one test case for each input file.
    pub fn start(
        args: &'a ArgMatches,
        command: &'a str,
        inputs: &[&Path],
    ) -> Result<Option<Junit<'a>>, String> {
        if let Some(to) = options::path_of(args, "junit") {
            files::protect(to, Format::Junit, inputs)?;
        }
        Junit::start_cases(args, command, inputs.iter().map(|input| name_of(input)).collect())
    }

    /// Writes a report in which no case has a verdict yet. So a program that is killed leaves no earlier report that passes,
    /// and a wrong path is reported before the work starts.
    pub fn start_cases(
        args: &'a ArgMatches,
        command: &'a str,
        cases: Vec<String>,
    ) -> Result<Option<Junit<'a>>, String> {
        let Some(to) = options::path_of(args, "junit") else {
            return Ok(None);
        };
        let junit = Junit { to, command, cases };
        let is_pipe_or_device = is_stream(to) || to.exists() && !to.is_file() && !to.is_dir();
        if !is_pipe_or_device {
            let summary = "Synod ended before it wrote the verdict";
            let unfinished = Outcome::new(Exit::Undecided, summary, &Text::new().line(summary));
            junit.write(&vec![unfinished; junit.cases.len()])?;
        }
        Ok(Some(junit))
    }

    /// Writes the report. `outcomes` has one entry for each test case.
    pub fn write(&self, outcomes: &[Outcome]) -> Result<(), String> {
        let mut suite = TestSuite::new(format!("synod {}", self.command));
        for (name, outcome) in self.cases.iter().zip(outcomes) {
            let mut case = test_case(&printable(name), outcome);
            case.set_classname(format!("synod.{}", self.command)).set_time(outcome.time);
            suite.add_test_case(case);
        }
        let time = outcomes.iter().map(|outcome| outcome.time).sum();
        suite.set_time(time);
        let mut report = Report::new("synod");
        report.set_time(time).add_test_suite(suite);
        files::write(
            self.to,
            Format::Junit,
            &[],
            &report.to_string().map_err(|error| error.to_string())?,
        )
    }
}

fn test_case(name: &str, outcome: &Outcome) -> TestCase {
    // quick-junit would drop a tab.
    let [name, summary, details] =
        [name, &outcome.summary, &outcome.details].map(|text| text.replace('\t', "\\t"));
    let (kind, type_name) = match outcome.exit {
        Exit::Good => {
            let mut case = TestCase::new(name, TestCaseStatus::success());
            case.set_system_out(details);
            return case;
        }
        Exit::Violated => (NonSuccessKind::Failure, "violated"),
        Exit::Unreadable => (NonSuccessKind::Error, "unreadable"),
        // Not "skipped": a CI service passes a job with skipped tests.
        Exit::Undecided => (NonSuccessKind::Error, "undecided"),
    };
    let mut status = TestCaseStatus::non_success(kind);
    status.set_type(type_name).set_message(summary).set_description(details);
    TestCase::new(name, status)
}
