//! Searches for a failure with many short runs, in which an adversary reacts to the traffic.
//!
//! `survey` learns the program's pace, `episode` writes scripts, `corpus` keeps those that showed something new, and
//! `simplify` shortens the one that failed. None of them knows a protocol.
//!
//! Messages of clients and services are never cut or held. Unlike Maelstrom's partitions, a cut also drops messages in
//! flight. The recording shows cuts as partitions, and holds as late deliveries.

mod corpus;
mod episode;
mod simplify;
mod survey;
#[cfg(test)]
mod tests;

use self::corpus::Corpus;
use self::episode::{Author, Means};
use crate::Workload;
use crate::plan::script::{Pace, Round, Script, Step};
use crate::plan::{Nemesis, Plan, Settings};
use crate::random::Random;
use crate::recording::Verdict;
use crate::run::Stop;
use crate::time::SECOND;
use crate::verdict::Tested;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc;
use std::{panic, thread};

/// A run builds only on those that are this far back. So up to half as many jobs give the same runs.
const LAG: u64 = 32;
/// Starting the nodes can cost as much as many episodes. But a run's first episode is the only one with fresh nodes.
const EPISODES: [usize; 4] = [2, 8, 12, 16];
/// A script ends by itself.
const TIME_LIMIT: u64 = 100_000 * SECOND;

/// Runs and judges a plan.
pub type Test<'a> = &'a (dyn Fn(&Plan, Stop) -> Result<Tested, String> + Sync);

/// A hunt for failures of one program.
pub struct Hunt<'a> {
    pub quarry: Quarry,
    pub test: Test<'a>,
    pub jobs: usize,
    pub stop: Stop<'a>,
}

/// What all runs of a hunt have in common.
#[derive(Clone)]
pub struct Quarry {
    pub pace: Pace,
    settings: Settings,
    means: Means,
}

/// A run that failed, and its script.
pub struct Find {
    pub tested: Tested,
    pub rounds: Vec<Round>,
}

/// How far a search has come.
#[derive(Default)]
pub struct Tally {
    pub runs: u64,
    pub requests: usize,
    /// The number of different orders of message types.
    pub orders: usize,
    /// The runs without a verdict. In most of them, too few requests succeeded.
    pub undecided: u64,
    /// The first run that had something to judge, but got no verdict.
    pub unchecked: Option<Tested>,
    /// The first run with a warning.
    pub warned: Option<Tested>,
}

/// Which runs to try, and what to look for.
pub struct Search<'a> {
    pub random: Random,
    pub runs_max: u64,
    /// Only this run's kind of failure counts, if there is one.
    pub like: Option<&'a Tested>,
    /// Is called after each run.
    pub progress: &'a dyn Fn(&Tally),
}

impl<'a> Hunt<'a> {
    /// Surveys the program, and returns that run too. Only a hunt that the user has asked for holds messages back.
    pub fn new(
        settings: &Settings,
        holds: bool,
        test: Test<'a>,
        jobs: usize,
        stop: Stop<'a>,
    ) -> Result<(Hunt<'a>, Tested), String> {
        let [partitions, kills, pauses] = [Nemesis::Partition, Nemesis::Kill, Nemesis::Pause]
            .map(|it| settings.nemesis.contains(&it));
        // A lost message excuses no wrong answer. But a value must reach every node only under the faults asked for.
        let cuts = partitions || !settings.has_final_phase();
        let mut settings = Settings { availability: None, limits: None, ..settings.clone() };
        let surveyed = test(&survey::plan(&settings, cuts), stop)?;
        let pace = survey::pace(&surveyed.run.recording, &settings);
        let nodes = settings.nodes.len();
        if !settings.has_final_phase() {
            // A reply that comes after several elections is evidence too. Meanwhile, other clients must be free.
            let wait_ns = (6 * pace.timeout_ns).next_multiple_of(SECOND);
            settings.client_timeout_ns.get_or_insert(wait_ns.max(settings.client_timeout()));
            let workers = if settings.workload == Workload::LinKv { 6 } else { 4 };
            settings.concurrency = settings.concurrency.max(workers * nodes);
            settings.time_limit_ns = TIME_LIMIT;
        }
        let means = Means { nodes, has_leader: pace.leader.is_some(), cuts, holds, kills, pauses };
        Ok((Hunt { quarry: Quarry { pace, settings, means }, test, jobs, stop }, surveyed))
    }

    /// Returns the failing run with the lowest number. The runs before it still finish, and later ones are cancelled.
    pub fn search(&self, search: &Search) -> Result<(Option<Find>, Tally), String> {
        let lag = LAG.max(2 * self.jobs as u64);
        let end = AtomicU64::new(search.runs_max);
        let (mut corpus, mut tally) = (Corpus::default(), Tally::default());
        let (mut started, mut running, mut finished) = (0, 0, BTreeMap::new());
        let (sender, receiver) = mpsc::channel();
        let found = thread::scope(|scope| {
            loop {
                let limit = end.load(Ordering::Relaxed).min(tally.runs + lag);
                while running < self.jobs && started < limit && !(self.stop)() {
                    let random = search.random.nth(started);
                    let rounds = self.rounds(&corpus, (started + 1).saturating_sub(lag), random);
                    let (number, sender, end, like) = (started, sender.clone(), &end, search.like);
                    scope.spawn(move || {
                        let stop = || (self.stop)() || number >= end.load(Ordering::Relaxed);
                        let attempt = || self.attempt(rounds, random, like, &stop);
                        sender.send((number, panic::catch_unwind(panic::AssertUnwindSafe(attempt))))
                    });
                    (started, running) = (started + 1, running + 1);
                }
                if running == 0 {
                    // The time ended before an earlier run did. The later ones that have ended still count.
                    return finished.into_values().find_map(|attempt| match attempt {
                        Attempt::Passed(tested, coverage) => {
                            corpus.learn(tally.runs, coverage);
                            tally.add(*tested, corpus.orders());
                            None
                        }
                        other => other.into_end(),
                    });
                }
                let (number, attempt) = receiver.recv().expect("this thread has a sender");
                let attempt = attempt.unwrap_or_else(|cause| panic::resume_unwind(cause));
                running -= 1;
                if matches!(attempt, Attempt::Ended(_)) {
                    end.fetch_min(number, Ordering::Relaxed);
                }
                if !matches!(attempt, Attempt::Cancelled) {
                    finished.insert(number, attempt);
                }
                while let Some(attempt) = finished.remove(&tally.runs) {
                    let Attempt::Passed(tested, coverage) = attempt else {
                        return attempt.into_end();
                    };
                    corpus.learn(tally.runs, coverage);
                    tally.add(*tested, corpus.orders());
                    (search.progress)(&tally);
                }
            }
        });
        Ok((found.transpose()?, tally))
    }

    /// Returns a smaller run that fails in the same way, if there is one, and the number of runs.
    pub fn simplify(&self, failed: &Tested, rounds: &[Round]) -> (Option<Tested>, usize) {
        simplify::simplify(self, failed, rounds)
    }

    /// A third of the episodes vary one that showed something new in a run below `known`.
    fn rounds(&self, corpus: &Corpus, known: u64, random: Random) -> Vec<Round> {
        let episode = |index: usize| {
            let random = random.of("episode").nth(index as u64);
            let mut author = Author::new(self.quarry.means, random.of("author"));
            match corpus.pick(known, random.of("pick")).filter(|_| random.one_in(3)) {
                Some(kept) => author.vary(kept.clone()),
                None => author.episode(index == 0),
            }
        };
        (0..EPISODES[random.of("length").index(EPISODES.len())]).flat_map(episode).collect()
    }

    fn attempt(
        &self,
        rounds: Vec<Round>,
        random: Random,
        like: Option<&Tested>,
        stop: Stop,
    ) -> Attempt {
        let plan = self.plan(random.of("seed").below(1_000_000_000), &rounds);
        let mut tested = match (self.test)(&plan, stop) {
            Ok(tested) => tested,
            Err(error) => return Attempt::Ended(Box::new(Err(error))),
        };
        if stop() && tested.run.recording.verdict == Verdict::Unknown && !tested.has_failed() {
            return Attempt::Cancelled;
        }
        let ends_hunt = tested.has_failed() || tested.run.abort.is_some();
        if ends_hunt && like.is_none_or(|other| tested.focus_on_failure_of(other)) {
            return Attempt::Ended(Box::new(Ok(Find { tested, rounds })));
        }
        let coverage = corpus::coverage(&tested.run, &rounds);
        Attempt::Passed(Box::new(tested), coverage)
    }

    fn plan(&self, seed: u64, rounds: &[Round]) -> Plan {
        let script = Script { rounds: rounds.to_vec(), pace: self.quarry.pace.clone() };
        Plan::hunted(Settings { seed, ..self.quarry.settings.clone() }, Some(script))
    }
}

enum Attempt {
    Passed(Box<Tested>, corpus::Coverage),
    /// A failing schedule, or why the program cannot be started.
    Ended(Box<Result<Find, String>>),
    Cancelled,
}

impl Attempt {
    fn into_end(self) -> Option<Result<Find, String>> {
        if let Attempt::Ended(result) = self { Some(*result) } else { None }
    }
}

impl Tally {
    fn add(&mut self, tested: Tested, orders: usize) {
        self.runs += 1;
        self.requests += tested.run.plan.requests().len();
        self.orders = orders;
        let verdict = tested.run.recording.verdict;
        self.undecided += u64::from(verdict == Verdict::Unknown);
        if self.warned.is_none() && verdict == Verdict::Valid && !tested.warnings.is_empty() {
            self.warned = Some(tested);
        } else if verdict == Verdict::Unknown && !tested.is_vacuous() {
            self.unchecked.get_or_insert(tested);
        }
    }
}

/// The rounds of each episode.
fn episodes(rounds: &[Round]) -> Vec<Range<usize>> {
    let mut start = 0;
    let range = |episode: &[Round]| {
        start += episode.len();
        start - episode.len()..start
    };
    rounds.chunk_by(|_, next| next.first() != Some(&Step::Begin)).map(range).collect()
}
