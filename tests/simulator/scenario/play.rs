//! Helpers that play a scenario document.

use serde_json::Value;
use synod::scenario::{BUDGET, Opened, Report, ScenarioError};

/// The document's scenario and run, played to the end.
pub fn played(document: Value) -> Opened {
    let mut opened = Opened::read(document, BUDGET).unwrap_or_else(|error| panic!("{error}"));
    opened.run.advance(opened.scenario.until).expect("within budget");
    opened
}

pub fn report(document: Value) -> Report {
    played(document).report()
}

/// The expectations of the document that its run does not meet.
pub fn unmet(document: Value) -> Vec<String> {
    let opened = played(document);
    let expect = opened.scenario.expect.as_ref().expect("it has expectations");
    expect.unmet(&opened.report(), opened.scenario.clients.count)
}

pub fn refusal(document: Value) -> ScenarioError {
    Opened::read(document, BUDGET).err().expect("it is refused")
}
