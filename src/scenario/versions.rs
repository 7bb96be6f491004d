//! Upgrades scenarios of earlier format versions, so that a stored run keeps its meaning.
//!
//! A default may change only together with [`FORMAT_VERSION`]. Version 1 broke that rule once: two releases wrote it with
//! different defaults. The scenario's expectations are then the only evidence of what its author saw.
//!
//! Versions 3 and 4 have the defaults of version 2, and other rules. So a scenario keeps its version, and the simulator and the cores read it
//! from `ctx.version`.

use super::format::{FORMAT_VERSION, Scenario};
use super::registry::Registry;
use super::report::Report;
use crate::sim::{Action, Simulation};
use serde::Serialize;

/// The version that a scenario of version 1 becomes. It has the same rules.
const SECOND_VERSION: u32 = 2;

/// An option whose default differs between the releases that wrote version 1.
#[derive(Debug)]
struct ChangedDefault {
    protocols: &'static [&'static str],
    option: &'static str,
    /// The default of the first release. Today's is the opposite.
    earlier: bool,
    /// Today's default changes a run only by making a node ignore a message, for one of these reasons.
    ignore_reasons: &'static [&'static str],
}

const PROTECT_LEADER: ChangedDefault = ChangedDefault {
    protocols: &["raft", "locks"],
    option: "protect_leader",
    earlier: false,
    ignore_reasons: &[
        "this node has heard from a leader recently",
        "a later term from a node that is not a member",
    ],
};

/// Says that a version 1 scenario has two meanings, and which one Synod plays.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct EarlierDefault {
    /// The option that the scenario does not set.
    pub option: &'static str,
    /// Its default in the first release.
    pub value: bool,
    /// Whether Synod plays that value. Otherwise it plays today's default.
    pub played: bool,
    /// The same in words.
    pub text: String,
}

/// An option that a version 1 scenario has left open, and the default that was chosen for it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Ambiguity {
    changed: &'static ChangedDefault,
    pub plays_earlier: bool,
}

/// Turns a scenario of version 1 into one of version 2. If it is ambiguous and has expectations, this plays it to decide.
pub(super) fn upgrade(
    registry: &Registry,
    scenario: &mut Scenario,
    budget: u32,
) -> Option<Ambiguity> {
    let changed = &PROTECT_LEADER;
    let written = scenario.version;
    scenario.version = written.max(SECOND_VERSION);
    let is_ambiguous = written < SECOND_VERSION
        && changed.protocols.contains(&scenario.protocol.as_str())
        && scenario.options.get(changed.option).is_none();
    if !is_ambiguous {
        return None;
    }
    let earlier = changed.applied_to(scenario);
    let plays_earlier = match fit(registry, scenario, budget) {
        Fit::All => false,
        today => fit(registry, &earlier, budget) > today,
    };
    if plays_earlier {
        *scenario = earlier;
    }
    Some(Ambiguity { changed, plays_earlier })
}

/// Returns a note if the expectations of a scenario fail in `report`, but hold under the rules of the latest version.
pub(super) fn advise_latest(
    registry: &Registry,
    scenario: &Scenario,
    report: &Report,
    budget: u32,
) -> Option<String> {
    let fails = !scenario.expect.as_ref()?.unmet(report, scenario.clients.count).is_empty();
    let latest = || Scenario { version: FORMAT_VERSION, ..scenario.clone() };
    let helps =
        fails && scenario.version < FORMAT_VERSION && fit(registry, &latest(), budget) == Fit::All;
    helps.then(|| {
        format!(
            "This scenario plays with the rules of an earlier format version. With \"version\": {FORMAT_VERSION} its expectations hold"
        )
    })
}

/// Returns a note if a later format version has changed a rule that this run can meet.
pub fn earlier_rules(scenario: &Scenario, run: &dyn Simulation) -> Option<String> {
    let does = |is: fn(&Action) -> bool| run.script().iter().any(|entry| is(&entry.action));
    let changes_members = does(|it| matches!(it, Action::Join {} | Action::Leave { .. }));
    let has_snapshots = scenario.options["snapshot_every"].as_u64() > Some(0);
    let flaw = match (scenario.protocol.as_str(), scenario.version) {
        (_, FORMAT_VERSION..) => return None,
        ("pbft", ..=2) => "a replica that has missed messages can stay behind",
        ("kv", ..=2) => "the context that a put returns may not cover that put",
        ("raft" | "locks", _) if changes_members => "a join can stall for ever",
        ("raft" | "locks" | "paxos", _) if has_snapshots => "a slow snapshot can cause elections",
        _ if does(|it| matches!(it, Action::Bandwidth { .. })) => {
            "all messages of a node wait in one queue"
        }
        _ => return None,
    };
    Some(format!(
        "This scenario plays with the rules of an earlier format version, so {flaw}. Set \"version\": {FORMAT_VERSION} for the latest rules"
    ))
}

/// Which expectations of a scenario hold, from worst to best.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Fit {
    Unmet,
    /// Those that match no words. A sentence may have been reworded since the scenario was written.
    AllButWords,
    All,
}

fn fit(registry: &Registry, scenario: &Scenario, budget: u32) -> Fit {
    let Some(expect) = &scenario.expect else {
        return Fit::All;
    };
    let Ok(mut run) = registry.build(scenario, budget) else {
        return Fit::Unmet;
    };
    // A run that is too long is judged as far as it got.
    let _ = run.advance(scenario.until);
    let report = Report::of(run.as_ref(), &|kind| expect.reads(kind));
    let built_in = scenario.clients.count;
    let mut without_words = expect.clone();
    without_words.milestones.retain(|milestone| milestone.says.is_none());
    if expect.unmet(&report, built_in).is_empty() {
        Fit::All
    } else if without_words.unmet(&report, built_in).is_empty() {
        Fit::AllButWords
    } else {
        Fit::Unmet
    }
}

impl ChangedDefault {
    fn applied_to(&self, scenario: &Scenario) -> Scenario {
        let mut earlier = scenario.clone();
        if let Some(options) = earlier.options.as_object_mut() {
            options.insert(self.option.to_owned(), self.earlier.into());
        }
        earlier
    }

    /// Whether the earlier default changes `run` up to the time that it shows.
    fn changes(
        &self,
        registry: &Registry,
        scenario: &Scenario,
        run: &dyn Simulation,
        budget: u32,
    ) -> bool {
        let ignored = run.counts().ignored;
        self.ignore_reasons.iter().any(|reason| ignored.contains_key(*reason))
            && registry.build(&self.applied_to(scenario), budget).is_ok_and(|mut other| {
                // Equal runs reach the limit at the same event.
                let _ = other.advance(run.now());
                other.trace_hash() != run.trace_hash()
            })
    }
}

impl Ambiguity {
    /// Returns the note for the user about `run`, the run of the upgraded `scenario`. `None` if both defaults give that run.
    pub fn explain(
        self,
        registry: &Registry,
        scenario: &Scenario,
        run: &dyn Simulation,
        budget: u32,
    ) -> Option<EarlierDefault> {
        let Ambiguity { changed, plays_earlier } = self;
        let ChangedDefault { option, earlier, .. } = *changed;
        let choice = if plays_earlier {
            format!(
                "Its expectations need the earlier default, {earlier}, so Synod plays it with that"
            )
        } else if changed.changes(registry, scenario, run, budget) {
            let today = !earlier;
            format!(
                "Synod plays it with today's default, {today}. The earlier default gives a different run: \
                 to get that one, set \"{option}\": {earlier} in the options"
            )
        } else {
            return None;
        };
        let text = format!(
            "This scenario has format version 1 and does not set the option {option}, whose default has changed. {choice}"
        );
        Some(EarlierDefault { option, value: earlier, played: plays_earlier, text })
    }
}
