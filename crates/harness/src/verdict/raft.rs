//! `--raft`: adds the check of the nodes' state lines to a run's verdict.

use super::{Problem, Tested};
use crate::recording::{ActorId, Failure, LOG_LINES_MAX, Verdict};
use serde_json::Value;
use synod_check::Answer;
use synod_check::raft::{Finding, Report, Run};

impl Tested {
    /// A broken rule is the likely cause of any wrong answer, so its problems come first.
    pub(super) fn add_raft(&mut self) {
        let report = match &self.run.raft {
            None => return,
            Some(Ok((run, _))) => self.report_on(run),
            Some(Err(refusal)) => return self.leave_undecided(refusal.to_string()),
        };
        let nodes = &self.run.plan.settings.nodes;
        let problem = |finding: &Finding| {
            let node = nodes.iter().position(|name| *name == finding.node);
            let failure = Failure {
                details: vec![format!("The rule: {}", finding.demand)],
                nodes: Vec::from_iter(node.map(|node| node as ActorId)),
                headline: finding.to_string(),
                ..Failure::default()
            };
            Problem { kind: Some(finding.rule.to_owned()), failure, causes: Vec::new() }
        };
        self.problems.splice(..0, report.findings.iter().map(problem));
        match report.verdict {
            Answer::No => {
                self.run.recording.verdict = Verdict::Invalid;
                self.problems[0].failure.details.clone_from(&report.explanation);
            }
            // The short runs of a hunt need not have a leader.
            Answer::Unknown if !(self.run.plan.is_hunted && report.has_too_few_lines) => {
                self.leave_undecided(report.summary.clone());
            }
            _ => {}
        }
        self.figures.extend(report.lines().into_iter().skip_while(|line| *line != report.summary));
    }

    /// Faults make a correct Raft stall too. So a run with faults gets those notes only if it has not passed.
    fn report_on(&self, run: &Run) -> Report {
        let (mut report, recording) = (run.check(), &self.run.recording);
        let has_passed = recording.verdict == Verdict::Valid && report.verdict == Answer::Yes;
        if has_passed && !recording.faults.is_empty() {
            report.stalls.clear();
        }
        report
    }

    /// The user has asked for this check, so a run does not pass without it. Beside another failure, it is only a warning.
    fn leave_undecided(&mut self, headline: String) {
        let failure = Failure { headline, ..Failure::default() };
        if self.run.recording.verdict != Verdict::Invalid && self.run.abort.is_none() {
            self.add_gap(failure);
        } else {
            self.warnings.push(failure);
        }
    }

    /// The field `raft` of the recording's file. Only the runs that are stored need it.
    pub fn states(&self) -> Option<Value> {
        let (run, rows) = self.run.raft.as_ref()?.as_ref().ok()?;
        let in_file = Vec::from_iter(rows.iter().map(|row| row.filter(|row| *row < LOG_LINES_MAX)));
        Some(run.states(&self.report_on(run), &in_file))
    }
}
