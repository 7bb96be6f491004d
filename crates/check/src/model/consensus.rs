//! Consensus: the sequential specification, and a verdict that needs no search.

use crate::search::history::{Call, History};
use crate::search::model::Model;

/// A consensus object. The first proposal sets its value, and every proposal returns that value (Herlihy, *Wait-Free
/// Synchronization*, 1991).
#[derive(Clone, Copy, Debug, Default)]
pub struct Consensus;

impl Model for Consensus {
    type State = Option<String>;
    type Op = String;
    type Outcome = String;

    fn init(&self) -> Option<String> {
        None
    }

    fn step(
        &self,
        state: &Option<String>,
        op: &String,
        outcome: Option<&String>,
    ) -> Option<Option<String>> {
        let decided = state.as_ref().unwrap_or(op);
        outcome.is_none_or(|outcome| outcome == decided).then(|| Some(decided.clone()))
    }

    fn is_read(&self, _op: &String) -> bool {
        false
    }

    fn part<'a>(&self, _op: &'a String) -> &'a str {
        "the value"
    }
}

impl Consensus {
    /// The index of the first response that makes the history not linearizable, if there is one. The history is
    /// linearizable if all responses have the same value, and a client proposed that value before the first response.
    #[must_use]
    pub fn wrong_answer(history: &History<Consensus>) -> Option<usize> {
        let first_answer = |counts: &dyn Fn(&str) -> bool| {
            let answers = history.iter().enumerate().filter_map(|(place, call)| {
                let (at, answer) = call.returned.as_ref()?;
                counts(answer).then_some((*at, place, answer))
            });
            answers.min()
        };
        let (at, place, decided) = first_answer(&|_| true)?;
        // A proposal at that very instant is too late once its own client has a response.
        let own_answer = |proposal: usize| {
            let Call { client, called, .. } = history[proposal];
            (0..history.len()).take_while(|_| called == at).find(|place| {
                let call = &history[*place];
                call.client == client
                    && call.returned.is_some()
                    && (call.called, *place) < (called, proposal)
            })
        };
        let mut proposals = (0..history.len())
            .filter(|it| history[*it].called <= at && history[*it].op == *decided);
        let unproposed = proposals.try_fold(place, |last, it| Some(last.max(own_answer(it)?)));
        let other = first_answer(&|answer| answer != decided).map(|(at, place, _)| (at, place));
        other.into_iter().chain(unproposed.map(|place| (at, place))).min().map(|(_, place)| place)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_consensus_object_is_written_once() {
        let step = |state: Option<&str>, op: &str, outcome: Option<&str>| {
            let state = state.map(str::to_owned);
            let outcome = outcome.map(str::to_owned);
            Consensus.step(&state, &op.to_owned(), outcome.as_ref())
        };
        let after = |text: &str| Some(Some(text.to_owned()));
        assert_eq!(step(None, "A", Some("A")), after("A"));
        assert_eq!(step(None, "A", Some("B")), None, "nobody proposed B yet");
        assert_eq!(step(Some("B"), "A", Some("B")), after("B"));
        assert_eq!(step(Some("B"), "A", Some("A")), None, "it stays what it is");
        assert_eq!(step(None, "A", None), after("A"));
    }
}
