//! An independent judge: the model checker Stateright searches the same core of Paxos, and must count the same states.

use crate::stateright_paxos;
use serde_json::json;
use synod::hunt::explore::{Reductions, Search, Verdict};

#[test]
fn stateright_counts_the_same_states() {
    for (ballots, crashes) in [(&[1, 1][..], true), (&[2, 1], false), (&[1, 0, 0], true)] {
        let bounds = json!({ "protocol": "paxos", "nodes": ballots.len(), "ballots": ballots, "crashes": crashes });
        let bounds = serde_json::from_value(bounds).expect("bounds");
        let ours =
            Search::new(&bounds).expect("valid bounds").with_reductions(Reductions::NONE).finish();
        assert_eq!(ours.verdict, Verdict::Holds);
        assert_eq!(
            ours.progress.states,
            stateright_paxos::count_states(ballots, crashes),
            "{ballots:?}"
        );
    }
}
