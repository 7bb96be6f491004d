//! The hunt's access to the built-in protocols, as free functions.

use super::builtin::registry;
use super::format::Scenario;
use crate::base::{Draws, Pace, ScenarioError, TestSetup};
use crate::sim::Walk;

/// Builds the run of a scenario for a search: see [`build`](super::build).
///
/// # Errors
/// The scenario does not fit its protocol.
pub fn build_walk(scenario: &Scenario, budget: u32) -> Result<Box<dyn Walk>, ScenarioError> {
    registry().build_walk(scenario, budget)
}

/// Draws a test setup of a protocol: see [`Core::ground`](crate::base::Core::ground).
///
/// # Errors
/// There is no protocol of that name.
pub fn test_setup(
    protocol: &str,
    mutant: Option<&str>,
    pace: Pace,
    rng: &mut Draws,
) -> Result<TestSetup, ScenarioError> {
    registry().test_setup(protocol, mutant, pace, rng)
}
