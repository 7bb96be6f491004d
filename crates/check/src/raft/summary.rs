//! The results of many runs in few words: the bad ones first, each kind of them once, and counts at the end.

use super::report::{Report, UNFINISHED};
use super::runs::{Checked, Runs};
use super::tester::{Ending, is_same_test};
use crate::report::judgement::Answer;
use serde::Serialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use synod_types::words::{counted, flag, joined};

/// Up to so many runs get a line each. More of them get a line for each test, and so many lines at most.
const CLEAN_LINES_MAX: usize = 30;
const REPEATED_LINES_MAX: usize = 8;
const NOTES_MAX: usize = 8;

/// What has become of a run, with the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Standing {
    /// It breaks a rule.
    Invalid,
    /// Its test has failed, and there is no finding.
    Failed,
    /// Its lines cannot be checked.
    Refused,
    /// It has no verdict for another reason.
    Unknown,
    /// It is clean.
    Valid,
}

impl Checked {
    /// What has become of the run.
    pub fn standing(&self) -> Standing {
        match self.result.as_ref().map(|it| it.verdict) {
            Ok(Answer::No) => Standing::Invalid,
            Ok(Answer::Yes) => Standing::Valid,
            Ok(_) if self.test.failure.is_some() => Standing::Failed,
            Ok(_) => Standing::Unknown,
            Err(_) if self.is_bare_test && self.test.failure.is_some() => Standing::Failed,
            Err(_) if self.is_bare_test => Standing::Unknown,
            Err(_) => Standing::Refused,
        }
    }

    /// A unit test often drives one node by hand. If it passes, it is not bad just because its lines are too few to judge.
    fn is_bad(&self) -> bool {
        let has_few_lines = self.result.as_ref().map_or(self.nodes == 1, |it| it.has_too_few_lines);
        let is_unit_test = has_few_lines && self.test.result == Some(Ending::Passed);
        self.standing() == Standing::Invalid || self.standing() != Standing::Valid && !is_unit_test
    }

    /// The name of its test, with its `run` and `group`.
    pub fn label(&self) -> Option<String> {
        let is_new =
            |run: &&String| self.test.name.as_ref().is_none_or(|it| !is_same_test(it, run));
        let run = self.selection.cluster.run.as_ref().filter(is_new);
        let group = self.selection.cluster.group.as_ref().map(|it| format!("group {it}"));
        let parts = [self.test.label(), run.map(|it| format!("run {it}")), group];
        Some(joined(parts.into_iter().flatten(), ", ")).filter(|it| !it.is_empty())
    }

    /// Its label, or else its files.
    pub fn name(&self) -> String {
        self.label().unwrap_or_else(|| self.file_names())
    }

    /// "n0.log and 2 more"
    pub fn file_names(&self) -> String {
        match self.files.len() - 1 {
            0 => self.files[0].clone(),
            more => format!("{} and {more} more", self.files[0]),
        }
    }

    /// Its report as lines. The first one is the first finding, the summary or the refusal.
    pub fn lines(&self) -> Vec<String> {
        let failure = self.test.failure_words();
        match &self.result {
            Ok(report) => report.lines(),
            Err(_) if self.is_bare_test => {
                let silent = flag(self.test.label().is_some(), "No state lines were found for it.");
                vec![failure.unwrap_or(UNFINISHED.to_owned()) + &silent]
            }
            Err(refusal) => [refusal.to_string()]
                .into_iter()
                .chain(failure.filter(|it| *it != refusal.advice))
                .collect(),
        }
    }

    /// What tells it from the other runs of its file, as JSON.
    pub fn about(&self) -> Value {
        let (Checked { test, line, .. }, cluster) = (self, &self.selection.cluster);
        json!({
            "name": self.name(), "line": line, "run": cluster.run, "group": cluster.group, "test": test,
            "verdict": self.standing(),
        })
    }

    /// Where to look: at its finding, or else at its start.
    fn place(&self) -> String {
        match self.result.as_ref().ok().and_then(|it| it.findings.first()) {
            Some(finding) => format!("{}:{}", finding.file, finding.line),
            None if self.line > 1 || self.files.len() == 1 && self.label().is_some() => {
                format!("{}:{}", self.files[0], self.line)
            }
            None => self.file_names(),
        }
    }

    fn name_and_place(&self) -> String {
        let failed = flag(
            self.test.failure.is_some() && self.standing() != Standing::Failed,
            "[test failed]",
        );
        self.label().map_or(self.place(), |label| format!("{label} ({})", self.place())) + &failed
    }

    /// Runs of one kind differ only in numbers.
    fn kind(&self) -> (Standing, String) {
        let words = match (&self.result, &self.test.failure) {
            (Ok(Report { findings, .. }), _) if !findings.is_empty() => findings[0].rule.to_owned(),
            (Ok(report), Some(failure)) => {
                format!("{} {:?}", failure.text, report.stalls.first().map(|it| it.kind))
            }
            (Err(_), Some(failure)) if self.is_bare_test => failure.text.clone(),
            (Err(_), None) if self.is_bare_test => String::new(),
            (Err(refusal), _) => refusal.problem.clone(),
            (Ok(report), None) => report.summary.replace("lines", "line").replace("nodes", "node"),
        };
        (self.standing(), without_numbers(&words))
    }
}

fn without_numbers(text: &str) -> String {
    text.replace(|sign: char| sign.is_ascii_digit(), "")
}

/// Groups equal things, in the order of the first of each.
fn grouped<T, K: Ord>(all: impl IntoIterator<Item = T>, key: impl Fn(&T) -> K) -> Vec<Vec<T>> {
    let (mut places, mut groups) = (BTreeMap::new(), Vec::<Vec<T>>::new());
    for one in all {
        let place = *places.entry(key(&one)).or_insert(groups.len());
        groups.resize_with(groups.len().max(place + 1), Vec::new);
        groups[place].push(one);
    }
    groups
}

/// "a, b, c and 9 more"
fn some_of(names: impl ExactSizeIterator<Item = String>, most: usize) -> String {
    let more = names.len().saturating_sub(most);
    joined(names.take(most), ", ")
        + &if more > 0 { format!(" and {more} more") } else { String::new() }
}

/// A line for each run if they are few, and else for each test.
fn list(runs: &[&Checked], most: usize) -> Vec<String> {
    if runs.len() <= most {
        return runs.iter().map(|run| run.name_and_place()).collect();
    }
    let tests = grouped(runs, |run| run.test.label());
    let mut lines = Vec::from_iter(tests.iter().take(most).map(|runs| {
        let name = runs[0].test.label().map(|it| it + ", ").unwrap_or_default();
        let places = some_of(runs.iter().map(|run| run.place()), 3);
        let failed = runs.iter().filter(|run| run.test.failure.is_some()).count();
        format!(
            "{name}{} ({places}){}",
            counted(runs.len(), "run"),
            flag(failed > 0, &format!("[{failed} failed]"))
        )
    }));
    let more: usize = tests.iter().skip(most).map(Vec::len).sum();
    lines.extend((more > 0).then(|| format!("{} of other tests", counted(more, "run"))));
    lines
}

impl Runs {
    /// The runs with the worst first. Among those with a finding, a failed test is worse than one that has passed.
    pub fn ranked(&self) -> Vec<&Checked> {
        let mut runs = Vec::from_iter(&self.runs);
        runs.sort_by_key(|run| (run.standing(), run.test.failure.is_none()));
        runs
    }

    /// Sentences on what was not checked, or not together.
    pub fn notes(&self) -> Vec<String> {
        let names = some_of(self.left_out.iter().cloned(), 10);
        let left_out = (!names.is_empty())
            .then(|| format!("Left out, because they are no logs with state lines: {names}."));
        let apart = self.shared_node.as_ref().map(|node| {
            format!(
                "Several files have node {node}, so each is checked as a run of its own. \
                Put the files of each run into a folder, and join the files of one node in their order."
            )
        });
        let silent = some_of(self.silent.iter().cloned(), 10);
        let silent = (!silent.is_empty())
            .then(|| format!("No state lines were found for these tests, which passed: {silent}."));
        let asides = self
            .asides
            .iter()
            .take(NOTES_MAX)
            .map(|it| format!("The log also has this error. {it}"));
        left_out.into_iter().chain(apart).chain(silent).chain(asides).collect()
    }

    /// "6 runs: 1 breaks a rule, 5 are clean."
    pub fn counts(&self) -> String {
        let groups = grouped(self.ranked(), |run| run.standing());
        let counts = groups.iter().map(|runs| {
            let (one, many) = match runs[0].standing() {
                Standing::Invalid => ("breaks a rule", "break a rule"),
                Standing::Failed => {
                    ("failed its test without a finding", "failed their tests without a finding")
                }
                Standing::Refused => ("cannot be checked", "cannot be checked"),
                Standing::Unknown => ("has no verdict", "have no verdict"),
                Standing::Valid => ("is clean", "are clean"),
            };
            format!("{} {}", runs.len(), if runs.len() == 1 { one } else { many })
        });
        format!("{}: {}.", counted(self.runs.len(), "run"), joined(counts, ", "))
    }

    /// The lines that sum up some runs, in paragraphs. Each is about runs of one standing, and starts with its heading.
    pub fn paragraphs(runs: &[&Checked]) -> Vec<(Standing, Vec<String>)> {
        let (clean, bad): (Vec<&Checked>, Vec<_>) =
            runs.iter().partition(|run| run.standing() == Standing::Valid);
        let mut paragraphs = Vec::from_iter(grouped(bad, |run| run.kind()).iter().map(|runs| {
            let (mut lines, heading) = (runs[0].lines(), runs[0].name_and_place());
            if !lines[0].starts_with(&heading) {
                lines.insert(0, heading);
            }
            // The last states matter only if the test has failed.
            if let (Ok(report), None) = (&runs[0].result, &runs[0].test.failure) {
                lines.truncate(lines.len() - report.facts.len());
            }
            if runs.len() > 1 {
                lines.push(format!("This happens in {} runs. Besides the one above:", runs.len()));
                lines.extend(
                    list(&runs[1..], REPEATED_LINES_MAX).iter().map(|it| format!("  {it}")),
                );
            }
            (runs[0].standing(), lines)
        }));
        if !clean.is_empty() {
            let mut lines = vec!["No rule of Raft is broken in:".to_owned()];
            lines.extend(list(&clean, CLEAN_LINES_MAX).iter().map(|it| format!("  {it}")));
            lines.extend(notes_of(&clean));
            paragraphs.push((Standing::Valid, lines));
        }
        paragraphs
    }

    /// The lines above the counts: how often each rule is broken, and the first bad runs.
    pub fn totals(&self) -> Vec<String> {
        let reports = self.runs.iter().filter_map(|run| run.result.as_ref().ok());
        let rules = grouped(reports.flat_map(|it| &it.findings), |it| it.rule);
        let rules = joined(
            rules.iter().map(|it| format!("{} in {}", it[0].rule, counted(it.len(), "run"))),
            ", ",
        );
        let mut bad = self.ranked();
        bad.retain(|run| run.is_bad());
        let bad = some_of(bad.iter().map(|run| run.name_and_place()), 3);
        let lines = [("Broken rules", rules), ("Bad runs", bad)].into_iter();
        lines.filter(|it| !it.1.is_empty()).map(|(what, all)| format!("{what}: {all}.")).collect()
    }

    /// The table of runs for the page, in the order of [`Runs::ranked`].
    pub fn table(&self) -> Value {
        let mut kinds = BTreeMap::new();
        let rows = self.ranked().into_iter().map(|run| {
            let report = run.result.as_ref().ok();
            let finding = report.and_then(|it| it.findings.first());
            let stall = report.and_then(|it| it.stalls.first()).map(|it| it.text.clone());
            let headline = finding.map(|it| it.headline.clone()).or(stall);
            let stalls = report.iter().flat_map(|it| &it.stalls).map(|it| &it.text);
            let notes = stalls.chain(report.iter().flat_map(|it| &it.notes));
            let notes = Vec::from_iter(notes.filter(|it| Some(*it) != headline.as_ref()).cloned());
            let next = kinds.len();
            json!({
                "name": run.name(), "files": run.files, "line": run.line, "verdict": run.standing(),
                "headline": headline.unwrap_or_else(|| run.lines().swap_remove(0)),
                "rule": finding.map(|it| it.rule), "kind": *kinds.entry(run.kind()).or_insert(next),
                "test": run.test, "states": run.states, "nodes": run.nodes, "notes": notes,
                "finding_place": finding.map(|_| run.place()),
            })
        });
        json!({
            "summary": self.counts(), "notes": self.notes(), "without_states": self.silent,
            "runs": Vec::from_iter(rows),
        })
    }
}

/// The notes of clean runs, each kind once.
fn notes_of(runs: &[&Checked]) -> Vec<String> {
    let reports = || runs.iter().filter_map(|run| Some((*run, run.result.as_ref().ok()?)));
    let stalls = reports().flat_map(|(run, report)| {
        report.stalls.iter().map(move |it| (it.kind.to_owned(), run, &it.text))
    });
    let others = reports().flat_map(|(run, report)| {
        let kind = |note: &str| {
            without_numbers(
                &run.files.iter().fold(note.to_owned(), |it, file| it.replace(file, "")),
            )
        };
        report.notes.iter().map(move |it| (kind(it), run, it))
    });
    let kinds = grouped(stalls.chain(others), |it| it.0.clone());
    let mut lines = Vec::from_iter(kinds.iter().take(NOTES_MAX).map(|notes| {
        let more =
            if notes.len() > 1 { format!(" and {} more", notes.len() - 1) } else { String::new() };
        format!("Note on {}{more}: {}", notes[0].1.place(), notes[0].2)
    }));
    let more = kinds.len().saturating_sub(NOTES_MAX);
    lines.extend((more > 0).then(|| format!("--json has {} more.", counted(more, "note"))));
    lines
}
