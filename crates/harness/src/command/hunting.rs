//! The flag `--hunt`, and the short hunt that helps to shrink an ordinary failure.

use super::interrupt::is_interrupted;
use super::progress::{INTERVAL, reporting};
use super::summary::{Line, gap, plain};
use super::{Exit, Test, Tone, exit_for, stopwatch, timer};
use crate::Workload;
use crate::hunt::{Find, Hunt, Search, Tally};
use crate::plan::script::Pace;
use crate::plan::{Nemesis, Plan};
use crate::random::Random;
use crate::recording::leaders::Habits;
use crate::run::{Run, Stop, Watch};
use crate::text::shortened;
use crate::time::seconds;
use crate::verdict::Tested;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;
use synod_types::words::counted;

/// A hunt for a smaller failure is worth its runs if an ordinary one has more requests than this.
const REQUESTS_MANY: usize = 30;
const RUNS_TO_REFIND: u64 = 12;

/// Shortens a failing schedule within a time. It returns the smaller run, and the number of runs.
pub type Simplify = Box<dyn FnOnce(&Test, &Tested, Stop) -> (Option<Tested>, usize)>;

impl Test<'_> {
    /// Hunts after the ordinary run has passed. That run has judged what short, harsh runs cannot: whether the program
    /// makes progress, and has `spent` some of the time. Returns the run to report, and how to make it smaller if it is
    /// a failing schedule.
    pub(super) fn hunt(
        &mut self,
        mut ordinary: Tested,
        spent: Duration,
        stop: Stop,
    ) -> Result<(Tested, Option<Simplify>), String> {
        if exit_for(&ordinary) != Exit::Valid {
            return Ok((ordinary, None));
        }
        self.say([plain("That run is valid. The hunt begins.")]);
        let test = |plan: &Plan, stop: Stop| self.test(plan, Watch::quiet(stop));
        let settings = &ordinary.run.plan.settings;
        let report =
            |time, status: &str| self.say([(Tone::Progress, format!("After {time} s: {status}."))]);
        let (hunt, surveyed) = reporting(
            INTERVAL,
            |time| report(time, "the hunt is learning the program's pace"),
            || Hunt::new(settings, true, &test, self.options.jobs, stop),
        )?;
        if surveyed.has_failed() {
            self.say([plain("The program failed in the run without clients, from which the hunt learns its pace.")]);
            return Ok((surveyed, None));
        }
        self.say(leader_line(&hunt.quarry.pace).filter(|_| !stop()));
        let status = Mutex::new("the first run of the hunt has not ended yet".to_owned());
        let status = || status.lock().unwrap_or_else(PoisonError::into_inner);
        let progress = |tally: &Tally| *status() = figures(tally);
        // Each shard has other seeds.
        let random = Random::new(settings.seed).of("hunt");
        let search = Search { random, runs_max: u64::MAX, like: None, progress: &progress };
        let waited = stopwatch();
        let (find, tally) =
            reporting(INTERVAL, |time| report(time, &status()), || hunt.search(&search))?;
        if let Some(Find { tested, rounds }) = find {
            let (number, time) = (tally.runs + 1, waited().as_secs_f64());
            self.say([plain(format!("Run {number} of the hunt failed, after {time:.1} s."))]);
            let quarry = hunt.quarry;
            self.hunted_runs = Some(number - tally.undecided);
            let simplify = move |this: &Test, tested: &Tested, stop: Stop| {
                let test = |plan: &Plan, stop: Stop| this.test(plan, Watch::quiet(stop));
                Hunt { quarry, test: &test, jobs: this.options.jobs, stop }
                    .simplify(tested, &rounds)
            };
            return Ok((tested, Some(Box::new(simplify))));
        }
        self.hunted_runs = Some(tally.runs - tally.undecided);
        let limit = self.options.hunt_limit.unwrap_or_default();
        self.say(last_lines(&tally));
        if tally.runs == 0 && !is_interrupted() {
            self.say(why_no_run(&ordinary.run, spent, limit).into_iter().map(plain));
        }
        if let Some(unchecked) = tally.unchecked {
            return Ok((unchecked, None));
        }
        if self.hunted_runs == Some(0) && !is_interrupted() {
            ordinary.add_gap(gap("No run of the hunt got a verdict, so the verdict is unknown."));
        }
        let warned = tally.warned.filter(|_| ordinary.warnings.is_empty());
        self.warnings += warned.as_ref().map_or(0, |it| it.warnings.len());
        Ok((warned.unwrap_or(ordinary), None))
    }

    /// Finds a small run like a long one in which leaders changed. Removing requests from the long one works badly,
    /// because each removal changes the elections. Returns the number of runs too.
    pub(super) fn refind(&self, failed: &Tested, stop: Stop) -> (Option<Tested>, usize) {
        let Plan { settings, is_hunted, .. } = &failed.run.plan;
        let is_hunting = self.options.hunt_limit.is_some();
        if *is_hunted
            || settings.workload != Workload::LinKv
            || !is_hunting && !settings.nemesis.contains(&Nemesis::Partition)
            || failed.run.plan.requests().len() <= REQUESTS_MANY
            || Habits::of(&failed.run.recording).takeovers().len() < 2
        {
            return (None, 0);
        }
        let test = |plan: &Plan, stop: Stop| self.test(plan, Watch::quiet(stop));
        let Ok((hunt, _)) = Hunt::new(settings, is_hunting, &test, self.options.jobs, stop) else {
            return (None, 0);
        };
        let is_late = timer(self.options.shrink_limit / 2);
        let random = Random::new(settings.seed).of("refind");
        let search =
            Search { random, runs_max: RUNS_TO_REFIND, like: Some(failed), progress: &|_| {} };
        let brief = Hunt { stop: &is_late, quarry: hunt.quarry.clone(), ..hunt };
        match brief.search(&search) {
            Ok((Some(Find { tested, rounds }), tally)) => {
                let (smaller, runs) = hunt.simplify(&tested, &rounds);
                let size = |it: &Tested| it.run.plan.requests().len();
                let found = Some(smaller.unwrap_or(tested)).filter(|it| size(it) < size(failed));
                (found, tally.runs as usize + 1 + runs)
            }
            Ok((None, tally)) => (None, tally.runs as usize),
            Err(_) => (None, 0),
        }
    }
}

fn leader_line(pace: &Pace) -> Option<Line> {
    let (beat, bid) = pace.leader.as_ref()?;
    let (beat, bid) = (shortened(beat, 40), shortened(bid, 40));
    Some(plain(format!(
        "One node leads, and sends \"{beat}\" every {}. Without it, the others send \"{bid}\" after about {}.",
        seconds(pace.period_ns),
        seconds(pace.timeout_ns)
    )))
}

fn figures(tally: &Tally) -> String {
    let (runs, requests) = (counted(tally.runs, "run"), counted(tally.requests, "request"));
    format!("{runs}, {requests}, {} of message types", counted(tally.orders, "order"))
}

fn last_lines(tally: &Tally) -> Vec<Line> {
    if is_interrupted() {
        return vec![plain(format!("The hunt was interrupted after {}.", figures(tally)))];
    }
    if tally.runs == 0 {
        return vec![(
            Tone::Warning,
            "The time was over before a run of the hunt ended.".to_owned(),
        )];
    }
    let mut lines = vec![plain(format!("The hunt found no failure: {}.", figures(tally)))];
    if tally.undecided > 0 {
        let runs = counted(tally.undecided, "run");
        lines.push(plain(match tally.unchecked {
            Some(_) => format!("The checker could not decide {runs}."),
            None => format!("In {runs}, too few requests succeeded to judge anything."),
        }));
    }
    lines
}

/// Says what makes runs slow, from the ordinary one.
fn why_no_run(ordinary: &Run, spent: Duration, limit: Duration) -> Vec<String> {
    let run = &ordinary.recording;
    let mut sentences = vec![format!(
        "The ordinary run took {:.1} s of the {} s, for {} of the nodes' time and {}.",
        spent.as_secs_f64(),
        limit.as_secs_f64(),
        seconds(run.end),
        counted(run.messages.len(), "message")
    )];
    if !run.virtual_time {
        sentences.push("In real time, one run of the hunt can take minutes.".to_owned());
    } else if ordinary.has_polled {
        sentences.push("A node polls, which makes runs slower. Let its loop block.".to_owned());
    }
    sentences.push(match spent > limit / 2 {
        true => "Lower --time-limit, or give --hunt more seconds.".to_owned(),
        false => "A run of the hunt can be much longer. Give --hunt more seconds.".to_owned(),
    });
    sentences
}
