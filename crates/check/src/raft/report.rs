//! The result of the check, as data and in words.

use super::rules::{Breach, Kind, NOTES, RULES, Rule, cause_of};
use super::run::{Index, Line, LineId, Role, Run, Term, Vote};
use super::stalls::{self, CUT_OFF, NO_NETWORK, Stall};
use super::survey::Survey;
use super::tester::{Ending, Test};
use crate::report::judgement::Answer;
use serde::Serialize;
use std::collections::BTreeSet;
use synod_types::words::{counted, flag, listed};

pub(super) const UNFINISHED: &str = "The test began, and the tester never gave its verdict.";

/// What the state lines of a run show.
#[derive(Debug, Serialize)]
pub struct Report {
    /// Whether the run keeps the rules. It is unknown if no node leads, or if a rule could not be judged.
    pub verdict: Answer,
    /// The verdict as a sentence.
    pub summary: String,
    /// What the tester says about the run.
    #[serde(skip_serializing_if = "Test::is_silent")]
    pub test: Test,
    /// The first line that breaks each rule, the earliest first.
    pub findings: Vec<Finding>,
    /// The lines below the first finding: its rule, the logs, and its cause if that is known.
    pub explanation: Vec<String>,
    /// Why the run may have stalled, the most telling first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub stalls: Vec<Stall>,
    /// What to say once, below the first stall.
    #[serde(skip)]
    pub(super) stall_caveat: &'static str,
    /// Sentences on what breaks no rule, and on what was not checked.
    pub notes: Vec<String>,
    /// The next four fields, as lines.
    pub facts: Vec<String>,
    /// Whether no node leads or a node has no lines, as is usual in a very short run.
    #[serde(skip)]
    pub has_too_few_lines: bool,
    nodes: Vec<State>,
    last_commit: Option<State>,
    higher_terms: usize,
    higher_terms_with_leader: usize,
}

/// A line that breaks a rule.
#[derive(Debug, Serialize)]
pub struct Finding {
    /// Such as `commits-old-term`.
    pub rule: &'static str,
    /// The name of the file.
    pub file: String,
    /// The number of the line.
    pub line: u32,
    /// The node that printed it.
    pub node: String,
    /// The index of the entry that it is about.
    pub entry: Option<Index>,
    /// The place in the node's code that printed the line.
    pub at: Option<String>,
    /// What the line shows.
    pub text: String,
    /// What the paper demands, and where.
    pub demand: &'static str,
    /// Its cause, if the lines decide that. Otherwise it is empty.
    pub cause: String,
    #[serde(skip)]
    pub(super) state: LineId,
    /// For the page: the text without its caveat, and the caveat as a sentence.
    #[serde(skip)]
    pub(super) headline: String,
    #[serde(skip)]
    pub(super) doubt: &'static str,
}

#[derive(Debug, Serialize)]
struct State {
    file: String,
    line: u32,
    node: String,
    role: Role,
    term: Term,
    vote: Option<String>,
    commit: Index,
    last: Index,
}

impl Report {
    /// The whole report as lines. The first one is the first finding, or else the summary.
    pub fn lines(&self) -> Vec<String> {
        let mut lines = Vec::from_iter(self.findings.iter().map(Finding::to_string));
        for (line, finding) in lines.iter_mut().zip(&self.findings).skip(1) {
            line.extend(finding.at.iter().map(|at| format!(". Printed in {at}")));
        }
        let below_first = lines.len().min(1);
        lines.splice(below_first..below_first, self.explanation.iter().map(|it| format!("  {it}")));
        lines.push(self.summary.clone());
        lines.extend(self.test.failure_words().filter(|_| !self.findings.is_empty()));
        lines.extend(self.stall_lines());
        lines.extend(self.notes.iter().map(|note| format!("Note: {note}")));
        [lines, self.facts.clone()].concat()
    }

    /// The lines on the stalls: the facts of each, and its cause if that is known.
    pub fn stall_lines(&self) -> Vec<String> {
        let mut lines = Vec::new();
        for (at, stall) in self.stalls.iter().enumerate() {
            lines.push(format!("Note: {}", stall.text));
            lines.extend((at == 0).then(|| format!("  {}", self.stall_caveat)));
            lines.extend(cause_line(stall.cause).map(|it| format!("  {it}")));
        }
        lines
    }
}

impl std::fmt::Display for Finding {
    fn fmt(&self, out: &mut std::fmt::Formatter) -> std::fmt::Result {
        write!(out, "{}:{}: {}: {}", self.file, self.line, self.rule, self.text)
    }
}

impl Run {
    /// Judges the run.
    pub fn check(&self) -> Report {
        let survey = Survey::of(self);
        let mut broken = Vec::from_iter(breaches(&survey));
        broken.sort_by_cached_key(|(_, breach)| self.position(breach.line));
        let guessed = broken.is_empty().then(|| survey.guessed()).flatten();
        let (verdict, summary) = verdict(&survey, guessed.as_ref(), &broken);
        let has_risen = |line: &&Line| line.commit > self.before(line).commit;
        let last_commit = self.in_order().filter(has_risen).last();
        let base = last_commit.map_or(0, |line| line.term);
        let higher: BTreeSet<Term> =
            self.lines.iter().map(|it| it.term).filter(|it| *it > base).collect();
        let led = higher.iter().filter(|term| !survey.reigns(**term..=**term).is_empty()).count();
        let ends = self.last_lines();
        let (commit, terms) = match last_commit {
            Some(line) => (
                format!("A commit index last rose at {}, in term {base}.", self.place(line)),
                "Higher terms",
            ),
            None => ("No commit index ever rose.".to_owned(), "Terms"),
        };
        let mut facts = vec!["The last state of each node:".to_owned()];
        facts.extend(self.table(&ends, None).iter().map(|row| format!("  {row}")));
        facts.push(match higher.len() {
            0 => commit,
            count => format!("{commit} {terms}: {count}, of which {led} had a leader."),
        });
        let findings = Vec::from_iter(broken.iter().map(|it| self.finding(&survey, it.0, &it.1)));
        let first = findings.first().zip(broken.first());
        let explanation = first.map_or_default(|(finding, it)| self.explanation(finding, &it.1));
        Report {
            verdict,
            summary,
            test: self.test.clone(),
            findings,
            explanation,
            stalls: stalls::find(&survey),
            stall_caveat: if self.is_test { CUT_OFF } else { NO_NETWORK },
            notes: notes(&survey, guessed.as_ref()),
            facts,
            has_too_few_lines: survey.lacks_nodes || survey.reigns(..).is_empty(),
            nodes: ends.iter().map(|line| self.state(line)).collect(),
            last_commit: last_commit.map(|line| self.state(line)),
            higher_terms: higher.len(),
            higher_terms_with_leader: led,
        }
    }

    pub(super) fn has_finding(&self) -> bool {
        breaches(&Survey::of(self)).next().is_some()
    }

    fn sentence(&self, breach: &Breach) -> String {
        format!("Node {} {}", self.name(self.line(breach.line).node), breach.text)
    }

    fn finding(&self, survey: &Survey, rule: &Rule, breach: &Breach) -> Finding {
        let State { file, line, node, .. } = self.state(self.line(breach.line));
        let headline = self.sentence(breach);
        let (caveat, doubt) = match rule.kind {
            Kind::Counting => {
                (", unless lines are missing", " Missing lines can look like this too.")
            }
            Kind::UnlessRestarted if !self.shows_restarts => {
                (". If the node restarted, print `boot`", " If the node restarted, print “boot”.")
            }
            _ => ("", ""),
        };
        let (&Rule { name, demand, .. }, &Breach { entry, .. }) = (rule, breach);
        let text = format!("{headline}{caveat}");
        Finding {
            rule: name,
            file,
            line,
            node,
            entry,
            at: self.at(self.line(breach.line)),
            text,
            demand,
            cause: cause_of(survey, rule, breach),
            state: breach.line,
            headline,
            doubt,
        }
    }

    fn state(&self, line: &Line) -> State {
        let &Line { number, role, term, commit, last, .. } = line;
        let (file, node, vote) =
            (self.file(line).to_owned(), self.name(line.node), self.vote(line));
        State { file, line: number, node, role, term, vote, commit, last }
    }

    /// Shows each node's latest line. The line before the finding is there too, and so is the line that the finding names.
    fn explanation(&self, finding: &Finding, breach: &Breach) -> Vec<String> {
        let mut latest = vec![None; self.nodes.len()];
        for line in self.in_order().take_while(|line| line.id != breach.line) {
            latest[usize::from(line.node)] = Some(line.id);
        }
        let ids = BTreeSet::from_iter(
            latest.into_iter().flatten().chain(breach.witness).chain([breach.line]),
        );
        let of_node = |node| ids.iter().map(|id| self.line(*id)).filter(move |it| it.node == node);
        let lines = Vec::from_iter(self.members().into_iter().flat_map(of_node));
        let mut text = Vec::from_iter(finding.at.iter().map(|at| format!("Printed in {at}.")));
        text.push(format!("The rule: {}", finding.demand));
        text.extend(self.table(&lines, Some(breach)));
        text.extend(cause_line(&finding.cause));
        text
    }
}

fn cause_line(cause: &str) -> Option<String> {
    (!cause.is_empty()).then(|| format!("The usual cause: {cause}"))
}

/// The first breach of each rule.
fn breaches(survey: &Survey) -> impl Iterator<Item = (&'static Rule, Breach)> {
    let rules: &'static [Rule] = &RULES;
    let all = rules.iter().filter_map(|rule| Some((rule, (rule.find)(survey)?)));
    all.filter(|(rule, breach)| survey.unread.iter().all(|it| it.leaves(survey, rule, breach)))
}

/// Why a run without a finding does not pass. A rule that breaks only with a guessed majority accuses nobody.
fn left_open(survey: &Survey, guessed: Option<&Survey>) -> Option<String> {
    if survey.lacks_nodes {
        let advice = match survey.is_test {
            true => "Each node must print its state.",
            false => "Check the logs of all nodes together.",
        };
        return Some(format!("no rule is broken, but a node's lines are missing. {advice}"));
    }
    if survey.reigns(..).is_empty() {
        return Some("no rule is broken, but no node ever leads.".to_owned());
    }
    if let Some((id, key)) = &survey.misnamed_vote {
        let place = survey.place(survey.line(*id));
        return Some(format!(
            "the votes were not checked. At {place}, `{key}` seems to hold the vote. Print it as `vote`."
        ));
    }
    if let Some(why) = early_ends(survey) {
        return Some(why);
    }
    let (guessed, why) = guessed.zip(survey.majority.err())?;
    let (rule, breach) = breaches(guessed).min_by_key(|(_, it)| survey.position(it.line))?;
    let (voters, place) = (counted(guessed.size?, "voter"), survey.place(survey.line(breach.line)));
    Some(format!(
        "the majority is not known, because {why}. With {voters}, {place} breaks {}: {}. \
        Print the size of a fixed cluster as `nodes`, or \"nodes\":\"changing\" if the members change.",
        rule.name,
        survey.sentence(&breach)
    ))
}

/// A rule that breaks only if each file is complete accuses nobody either.
fn early_ends(survey: &Survey) -> Option<String> {
    let mut complete = (!survey.ends.is_empty()).then(|| Survey::of(survey))?;
    complete.ends.clear();
    let (rule, breach) = breaches(&complete).min_by_key(|(_, it)| survey.position(it.line))?;
    let line = survey.line(breach.line);
    let counted =
        breach.witness.filter(|_| rule.name == "restart-loses").map_or(line, |id| survey.line(id));
    let files = listed(BTreeSet::from_iter(survey.ends_before(counted).map(|it| survey.file(it))));
    Some(format!(
        "these files may end too early: {files}. If they are complete, {} breaks {}: {}. \
        Check the files once all nodes have stopped, or let the nodes print into one file.",
        survey.place_and_code(line),
        rule.name,
        survey.sentence(&breach)
    ))
}

fn verdict(
    survey: &Survey,
    guessed: Option<&Survey>,
    broken: &[(&Rule, Breach)],
) -> (Answer, String) {
    let (nodes, lines) = (survey.members().len(), counted(survey.lines.len(), "state line"));
    let size = format!("{lines} of {}", counted(nodes, "node"));
    if !broken.is_empty() {
        // Missing lines can hide a broken property.
        let is_harmless =
            !survey.lacks_nodes && broken.iter().all(|it| it.0.kind != Kind::Property);
        let harm =
            flag(is_harmless, "No harm was done in this run: the five safety properties hold.");
        let rules = counted(broken.len(), "rule");
        return (Answer::No, format!("The run breaks {rules} of Raft, in {size}.{harm}"));
    }
    let (test, open) = (&survey.test, left_open(survey, guessed));
    let own = match &open {
        Some(why) => format!("No verdict on {size}: {why}"),
        None if test.failure.is_some() => format!("No broken rule explains it, in {size}."),
        None => format!("No rule of Raft is broken in {size}."),
    };
    let unfinished = (test.result == Some(Ending::Unfinished)).then(|| UNFINISHED.to_owned());
    match test.failure_words().or(unfinished) {
        Some(testers) => (Answer::Unknown, format!("{testers} {own}")),
        None => (if open.is_some() { Answer::Unknown } else { Answer::Yes }, own),
    }
}

fn notes(survey: &Survey, guessed: Option<&Survey>) -> Vec<String> {
    let unusual = NOTES.iter().filter_map(|find| find(survey));
    let unusual = unusual.map(|it| {
        format!("{} ({}).", survey.sentence(&it), survey.place_and_code(survey.line(it.line)))
    });
    let counting = listed(RULES.iter().filter(|it| it.kind == Kind::Counting).map(|it| it.name));
    let skipped = survey.majority.err().map(|why| match guessed.and_then(|it| it.size) {
        Some(size) => {
            format!(
                "{counting} count nodes. They assumed {}, because {why}.",
                counted(size, "voter")
            )
        }
        None => format!("{counting} count nodes. They did not run, because {why}."),
    });
    let votes = survey.lines.iter().all(|it| it.vote == Vote::NotPrinted).then(|| {
        "No line has `vote`, so two-votes and vote-for-behind did not run, and each node in a leader's term counts as its voter.".to_owned()
    });
    survey.notes.iter().cloned().chain(unusual).chain(skipped).chain(votes).collect()
}
