//! A scenario that was read from a document, together with its run.

use super::format::{Scenario, json_of};
use super::registry::Registry;
use super::report::Report;
use super::versions::{Ambiguity, EarlierDefault, advise_latest, earlier_rules, upgrade};
use super::{ScenarioError, builtin, notes};
use crate::sim::Simulation;
use serde_json::Value;

/// A scenario and its run. It also knows what Synod had to assume to read the document.
pub struct Opened {
    /// The scenario, in format version 2 or later.
    pub scenario: Scenario,
    /// Its run.
    pub run: Box<dyn Simulation>,
    ambiguity: Option<Ambiguity>,
    registry: Registry,
    budget: u32,
}

impl Opened {
    /// Reads a scenario and builds its run at time zero, like [`Scenario::read`] and [`build`](super::build). It parses
    /// the script only once.
    ///
    /// # Errors
    /// Where the scenario is wrong.
    pub fn read(document: Value, budget: u32) -> Result<Opened, ScenarioError> {
        Opened::read_in(builtin::registry(), document, budget)
    }

    pub(super) fn read_in(
        registry: &Registry,
        document: Value,
        budget: u32,
    ) -> Result<Opened, ScenarioError> {
        let (mut scenario, places) = Scenario::read_unchecked(registry, document)?;
        let mut run = registry.build_checked(&scenario, &places, budget)?;
        let ambiguity = upgrade(registry, &mut scenario, budget);
        if ambiguity.is_some_and(|ambiguity| ambiguity.plays_earlier) {
            run = registry.build(&scenario, budget)?;
        }
        Ok(Opened { scenario, run, ambiguity, registry: registry.clone(), budget })
    }

    /// The same for JSON text.
    ///
    /// # Errors
    /// Where the scenario is wrong, or the text is not JSON.
    pub fn parse(text: &str, budget: u32) -> Result<Opened, ScenarioError> {
        Opened::read(json_of(text)?, budget)
    }

    /// Whether the document is of version 1 and leaves an option open whose default has changed.
    pub fn is_ambiguous(&self) -> bool {
        self.ambiguity.is_some()
    }

    /// Which default Synod has chosen for an ambiguous document. `None` if that makes no difference up to the time that the
    /// run shows.
    pub fn earlier_default(&self) -> Option<EarlierDefault> {
        self.ambiguity?.explain(&self.registry, &self.scenario, self.run.as_ref(), self.budget)
    }

    /// Continues the run until its end, and returns [`Opened::report`].
    ///
    /// # Errors
    /// When the run is longer than its budget.
    pub fn finish(&mut self) -> Result<Report, ScenarioError> {
        super::advance(self.run.as_mut(), self.scenario.until)?;
        Ok(self.report())
    }

    /// The report on a run that has ended, with all notes.
    pub fn report(&self) -> Report {
        self.report_with(&|_| true)
    }

    /// The same with only the milestones that the expectations need. In a busy store, milestones take most of a report's memory.
    #[doc(hidden)]
    pub fn brief_report(&self) -> Report {
        self.report_with(&|kind| self.scenario.expect.as_ref().is_some_and(|it| it.reads(kind)))
    }

    fn report_with(&self, lists: &dyn Fn(&str) -> bool) -> Report {
        let mut report = Report::at_end(self.run.as_ref(), lists);
        let version = self.earlier_default().map(|earlier| earlier.text);
        let advice = advise_latest(&self.registry, &self.scenario, &report, self.budget);
        let first: Vec<String> = version
            .into_iter()
            .chain(advice.or_else(|| earlier_rules(&self.scenario, self.run.as_ref())))
            .collect();
        report.notes.splice(..0, first);
        notes::conclude(&self.registry, &self.scenario, &mut report);
        report
    }
}
