//! Judges a run. `synod_check` judges the history; this module adds what only the messages show.

mod causes;
mod chances;
mod figures;
mod overwrite;
mod raft;
mod trail;

pub use chances::{is_unlucky, respite};

use self::chances::NEVER_OK;
use self::figures::Figures;
use crate::clients::{Remark, history};
use crate::edn;
use crate::net::wire;
use crate::plan::{Plan, Settings};
use crate::recording::{ActorId, Failure, Story, Subject, Verdict};
use crate::run::{Abort, AbortKind, Run, Stop};
use crate::text::{excerpt, times};
use std::collections::BTreeSet;
use synod_check::workloads::{self, Analysis, Severity, Test};
use synod_check::{Answer, CheckOptions};

const LOG_LINES_SHOWN: usize = 20;

/// A run with its verdict, which is in its recording.
pub struct Tested {
    pub run: Run,
    /// Why the run is not valid. The most telling problem comes first.
    pub problems: Vec<Problem>,
    pub warnings: Vec<Failure>,
    /// Sentences with the numbers of operations and messages.
    pub figures: Vec<String>,
    /// The content of `history.edn`.
    pub history: String,
    /// Maelstrom's verdict, if the history has been judged.
    pub maelstrom: Option<Verdict>,
    /// The entries of `results.edn` that do not hold the verdict.
    entries: String,
    /// How many of the problems say only that there was nothing to judge.
    vacuous_problems: usize,
}

#[derive(Default)]
pub struct Problem {
    /// What a smaller run must keep. Problems that a smaller run cannot show have none.
    kind: Option<String>,
    pub failure: Failure,
    /// The sentences of `failure` that are not about the promise.
    pub causes: Vec<String>,
}

/// If `stop` ends the search for an order of the operations, the verdict is unknown.
pub fn judge(run: Run, stop: Stop) -> Tested {
    let history = history::to_edn(&run.history);
    let warnings = run.remarks.iter().filter(|it| !it.is_gap).map(explain_remark).collect();
    let mut tested = Tested {
        run,
        problems: Vec::new(),
        warnings,
        figures: Vec::new(),
        history,
        maelstrom: None,
        entries: String::new(),
        vacuous_problems: 0,
    };
    let analysis = match &tested.run.abort {
        Some(abort) => Err(abort.clone()),
        None => analyse(&tested.run.plan, &tested.history, stop),
    };
    let figures = Figures::of(&tested.run, analysis.as_ref().ok());
    tested.run.recording.verdict = match &analysis {
        Ok(analysis) => tested.add_analysis(analysis, &figures),
        Err(abort) => tested.add_abort(abort, &figures),
    };
    tested.add_raft();
    for gap in Vec::from_iter(tested.run.remarks.iter().filter(|it| it.is_gap).map(explain_remark))
    {
        tested.add_gap(gap);
    }
    tested.entries = figures.entries(&tested.run, analysis.as_ref().ok());
    tested.run.recording.warnings =
        tested.warnings.iter().map(|warning| warning.headline.clone()).collect();
    tested.record_first_problem();
    tested
}

impl Tested {
    /// Whether the program did something wrong, also if that left the history without a verdict.
    pub fn has_failed(&self) -> bool {
        self.run.recording.verdict == Verdict::Invalid
            || self.abort_kind().is_some_and(AbortKind::blames_program)
    }

    /// Whether the run has no verdict only because there was nothing to judge.
    pub fn is_vacuous(&self) -> bool {
        self.vacuous_problems > 0 && self.vacuous_problems == self.problems.len()
    }

    /// Adds something that the test has not checked. A valid run then has no verdict.
    pub fn add_gap(&mut self, failure: Failure) {
        if self.run.recording.verdict == Verdict::Valid {
            self.run.recording.verdict = Verdict::Unknown;
        }
        self.problems.push(Problem { failure, ..Problem::default() });
        self.record_first_problem();
    }

    /// The content of `results.edn`. Scripts look for the verdict at its end. `synod check` reads only its start.
    pub fn results(&self) -> String {
        let valid = match self.run.recording.verdict {
            Verdict::Valid => "true",
            Verdict::Invalid => "false",
            Verdict::Unknown => ":unknown",
        };
        let reason = self.problems.first().map(|it| edn::string(&it.failure.headline));
        let reason = reason.map(|it| format!(", :reason {it}")).unwrap_or_default();
        format!("{{:synod {{:valid? {valid}{reason}}},\n {},\n :valid? {valid}}}\n", self.entries)
    }

    pub fn abort_kind(&self) -> Option<AbortKind> {
        self.run.abort.as_ref().map(|abort| abort.kind)
    }

    /// Why the failure of this run cannot be shrunk.
    pub fn why_not_shrinkable(&self) -> Option<&'static str> {
        if !self.run.recording.virtual_time {
            Some("a run in real time cannot be repeated")
        } else if self.run.has_spun || self.abort_kind() == Some(AbortKind::Excess) {
            Some("each attempt would have to drive the program to that limit again, which is slow")
        } else {
            self.kind().is_none().then_some("it describes the whole run")
        }
    }

    /// Whether this run fails in the same way as the other. If so, that problem becomes its first.
    pub fn focus_on_failure_of(&mut self, other: &Tested) -> bool {
        let found = self.problems.iter().position(|problem| problem.kind.as_ref() == other.kind());
        let Some(index) = found else { return false };
        self.problems[..=index].rotate_right(1);
        self.record_first_problem();
        true
    }

    /// Adds a sentence to the explanation of the first problem.
    pub fn add_cause(&mut self, sentence: &str) {
        if let Some(first) = self.problems.first_mut() {
            first.failure.details.push(sentence.to_owned());
            first.causes.push(sentence.to_owned());
        }
        self.record_first_problem();
    }

    /// The ids of the requests that show the first problem.
    pub fn suspects(&self) -> BTreeSet<u64> {
        let operations =
            self.problems.iter().take(1).flat_map(|problem| &problem.failure.operations);
        operations.filter_map(|&operation| self.run.request_ids[operation]).collect()
    }

    fn kind(&self) -> Option<&String> {
        self.problems.first()?.kind.as_ref()
    }

    fn add_analysis(&mut self, analysis: &Analysis, figures: &Figures) -> Verdict {
        let maelstrom = self.run.respite.map_or(analysis.maelstrom, |it| it.maelstrom);
        self.maelstrom = Some(verdict_of(maelstrom));
        // Beside a failure, it is no news that there was little to judge.
        let is_told =
            |found: &&workloads::Problem| analysis.valid != Answer::No || !found.is_vacuous();
        for found in analysis.problems.iter().filter(is_told) {
            self.vacuous_problems += usize::from(found.is_vacuous());
            let mut problem = self.explain(found);
            if found.severity == Severity::Warning {
                problem.failure.details.push("With --strict, this fails the test.".to_owned());
                self.warnings.push(problem.failure);
            } else {
                self.problems.push(problem);
            }
        }
        if !self.problems.is_empty()
            && let Some(silence) = causes::silence(&self.run)
        {
            self.add_cause(&silence);
        }
        self.figures = figures.sentences(&self.run);
        self.figures.extend(chances::fault_sentence(&self.run));
        self.figures.extend(chances::last_chance_sentence(&self.run));
        self.figures.extend(chances::respite_sentence(&self.run));
        let missed =
            self.run.plan.settings.limits.map(|limits| figures.beyond(limits)).unwrap_or_default();
        let verdict = if missed.is_empty() { verdict_of(analysis.valid) } else { Verdict::Invalid };
        self.problems
            .extend(missed.into_iter().map(|failure| Problem { failure, ..Problem::default() }));
        verdict
    }

    fn explain(&self, found: &workloads::Problem) -> Problem {
        let run = &self.run;
        let key = found.key.as_deref().map(|key| Subject::Key(wire::value(key)));
        let operation_at = |index: &usize| run.history.get(*index)?.operation;
        let cycle = found
            .cycle
            .iter()
            .cloned()
            .filter_map(|(index, name, kind)| Some((operation_at(&index)?, name, kind)));
        let mut failure = Failure {
            headline: found.text.clone(),
            details: found.details.clone(),
            subject: key.or(found.value.as_deref().map(|value| Subject::Value(wire::value(value)))),
            nodes: found.nodes.iter().map(|&node| node as ActorId).collect(),
            operations: found.operations.iter().filter_map(operation_at).collect(),
            messages: Vec::new(),
            cycle: cycle.collect(),
        };
        let is_about_value = ["lost", "missing-on-node"].contains(&found.kind.as_str());
        if is_about_value {
            causes::add_trail(&mut failure, &run.recording);
        }
        if let Some(function) = found.kind.strip_prefix(NEVER_OK) {
            chances::add_attempts(&mut failure, function, run);
        }
        let is_about_sum = ["wrong-sum", "counter-decreased"].contains(&found.kind.as_str());
        let advice = if is_about_sum && overwrite::add_first(&mut failure, &run.recording) {
            overwrite::ADVICE
        } else {
            causes::add_stale_read(&mut failure, run)
        };
        let is_explained = is_about_value || !failure.messages.is_empty();
        let story = match is_explained || found.is_about_progress() || found.is_vacuous() {
            true => Vec::new(),
            false => causes::story(&mut failure, &run.recording),
        };
        let causes = [&story[..], &failure.details].concat();
        failure
            .details
            .splice(..0, story.into_iter().chain([format!("Promised: {}", found.promise)]));
        failure.details.extend(advice.iter().map(|&sentence| sentence.to_owned()));

        // One failed request would be enough for these, and would say nothing about the whole run.
        let is_share = found.kind == "availability" && run.plan.settings.availability < Some(1.0);
        let is_about_run = is_share || found.kind.starts_with(NEVER_OK) || found.kind == "stalled";
        let can_shrink = found.severity == Severity::Failure && !is_about_run;
        Problem { kind: can_shrink.then(|| found.kind.clone()), failure, causes }
    }

    fn add_abort(&mut self, abort: &Abort, figures: &Figures) -> Verdict {
        if abort.kind == AbortKind::Interrupted {
            self.figures = figures.sentences(&self.run);
        }
        let recording = &self.run.recording;
        let node = abort.node.map(|node| node as ActorId);
        let story = abort.kind.blames_program().then(|| Story::of_end(recording, node)).flatten();
        let causes = story.map(|story| story.sentences).unwrap_or_default();
        let mut details = [&causes[..], &abort.details].concat();
        let log: Vec<_> = recording
            .logs
            .iter()
            .rev()
            .filter(|line| Some(line.node) == node)
            .take(LOG_LINES_SHOWN)
            .collect();
        if !log.is_empty() && abort.kind != AbortKind::BadLine {
            details.push("Its standard error ends with:".to_owned());
            details.extend(log.iter().rev().map(|line| format!("| {}", excerpt(&line.text))));
        }
        let last_operation =
            recording.operations.iter().rposition(|operation| Some(operation.node) == node);
        let failure = Failure {
            headline: abort.headline.clone(),
            details,
            nodes: Vec::from_iter(node),
            operations: Vec::from_iter(last_operation),
            ..Failure::default()
        };
        let kind = match abort.kind {
            _ if recording.operations.is_empty() => None,
            // The last line tells one exception from another. Its numbers may differ between runs.
            AbortKind::Exit(status) => Some(format!(
                "{status} {}",
                log.first().map_or("", |line| &line.text).replace(char::is_numeric, "")
            )),
            AbortKind::BadLine => abort.details.last().cloned(),
            AbortKind::Setup => Some("setup".to_owned()),
            _ => None,
        };
        self.problems.push(Problem { kind, failure, causes });
        self.run.abort = Some(abort.clone());
        if abort.is_invalid { Verdict::Invalid } else { Verdict::Unknown }
    }

    fn record_first_problem(&mut self) {
        let first = self.problems.first().map(|problem| &problem.failure);
        self.run.recording.failure = first.or(self.warnings.first()).cloned();
    }
}

fn verdict_of(answer: Answer) -> Verdict {
    match answer {
        Answer::Yes => Verdict::Valid,
        Answer::No => Verdict::Invalid,
        Answer::Unknown => Verdict::Unknown,
    }
}

/// The settings for the checker, except for the isolation levels.
fn test_of(settings: &Settings) -> Test {
    let mut test = Test::new(settings.workload);
    test.nodes = settings.nodes.clone();
    test.concurrency = settings.concurrency;
    test.availability = settings.availability;
    test.latency_ms = settings.latency_ms;
    test.strict = settings.is_strict;
    test.is_by_synod = true;
    test
}

fn analyse(plan: &Plan, history: &str, stop: Stop) -> Result<Analysis, Abort> {
    let broke = |error| {
        Abort::new(AbortKind::Other, None, format!("Synod cannot judge the history: {error}"))
    };
    let mut test = test_of(&plan.settings);
    test.consistency = plan.settings.consistency_models.parse().map_err(broke)?;
    test.expects_progress = !plan.is_hunted;
    let options = CheckOptions { go_on: &|_| !stop(), ..CheckOptions::default() };
    let mut analysis = workloads::analyse(history, &test, &options).map_err(broke)?;
    // One reply, or the states of a Raft, can show that the failure of a shrunk run is gone.
    if plan.is_shrunk && (plan.settings.checks_raft || history.contains(":type :ok")) {
        analysis.problems.retain(|problem| !problem.is_vacuous());
    }
    analysis.valid = workloads::Problem::verdict_of(&analysis.problems);
    Ok(analysis)
}

fn explain_remark(remark: &Remark) -> Failure {
    let example = (!remark.example.is_empty())
        .then(|| format!("This happened {}. First, {}", times(remark.count), remark.example));
    Failure {
        headline: remark.fault.clone(),
        details: Vec::from_iter(example),
        ..Failure::default()
    }
}
