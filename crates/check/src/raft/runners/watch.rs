//! The tester's failures alone, for callers that read no states.

use super::{Ending, Events, Kind, Said, Tester};
use std::collections::BTreeSet;

/// Follows the output of a tester while it arrives.
#[derive(Default)]
pub struct Watch {
    events: Events,
    tester: Tester,
    told: BTreeSet<(u32, String)>,
}

impl Watch {
    /// What the next line tells of a failure, or of the tester's end. Each comes with the number of its line.
    pub fn read(&mut self, line: &str) -> Vec<(u32, String)> {
        let output = self.events.output_of(line);
        let line = output.as_deref().unwrap_or(line);
        let has_state = line.starts_with('{') || line.ends_with('}') && line.contains("\"role\"");
        let said = self.tester.read(self.tester.line.saturating_add(1), line, has_state);
        let is_news = |it: &&Said| {
            matches!(
                it.kind,
                Kind::Build | Kind::Close | Kind::Verdict(Ending::Failed | Ending::Crashed, _)
            )
        };
        // A test may hang after a panic, so that is told before its verdict.
        let waiting = self.tester.reasons.values().chain(&self.tester.last_exception);
        let panics = waiting.filter(|it| it.is_error() && !has_state);
        let all = said.iter().filter(is_news).chain(panics);
        all.map(|it| (it.line, it.text.clone())).filter(|it| self.told.insert(it.clone())).collect()
    }
}

/// Whether a text begins as the output of a test runner or a compiler does.
pub fn is_testers(text: &str) -> bool {
    let mut watch = Watch::default();
    text.lines().take(10_000).any(|line| !watch.read(line).is_empty())
}
