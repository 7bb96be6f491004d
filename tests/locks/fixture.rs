//! A lock table without a cluster: a test applies commands one by one, and nothing else happens.

use std::collections::BTreeMap;
use synod::base::{ClientId, Micros, RequestId};
use synod::protocol::locks::{Fact, LockOp, LockOutput, LockTable, Options};
use synod::protocol::machine::{INTERNAL, Outcome, Replicated, StateMachine, Step};

#[derive(Default)]
pub struct Fixture {
    pub options: Options,
    pub state: Replicated<LockTable>,
    pub index: u64,
    pub serials: BTreeMap<ClientId, u64>,
    /// The responses to requests that had to wait, in order.
    pub answers: Vec<(ClientId, LockOutput)>,
    pub facts: Vec<Fact>,
}

/// An operation as a scenario writes it.
pub fn op(text: &str) -> LockOp {
    serde_json::from_str(text).unwrap_or_else(|error| panic!("{text}: {error}"))
}

pub fn json(output: &LockOutput) -> String {
    serde_json::to_string(output).expect("JSON")
}

impl Fixture {
    pub fn new(options: Options) -> Fixture {
        Fixture { options, ..Fixture::default() }
    }

    pub fn table(&self) -> &LockTable {
        &self.state.machine
    }

    pub fn apply(&mut self, id: RequestId, op: &LockOp) -> Outcome<LockOutput> {
        self.index += 1;
        let mut step = Step::new(&self.options, self.index, Micros::ZERO);
        let outcome = self.state.apply(&mut step, id, op, true);
        self.facts.extend(step.facts);
        self.answers.extend(step.answers.into_iter().map(|(id, output)| (id.client, output)));
        outcome
    }

    /// A client asks; nothing comes back while it waits.
    pub fn ask(&mut self, client: ClientId, text: &str) -> Option<LockOutput> {
        let serial = *self.serials.entry(client).and_modify(|last| *last += 1).or_insert(1);
        match self.apply(RequestId { client, serial }, &op(text)) {
            Outcome::New(output) => Some(output),
            Outcome::Later { again: false } => None,
            other => panic!("{other:?}"),
        }
    }

    /// The immediate response to a client, in JSON.
    pub fn response(&mut self, client: ClientId, text: &str) -> String {
        let output = self.ask(client, text);
        output.as_ref().map_or_else(|| "waits".to_owned(), json)
    }

    /// The token of a grant that comes at once.
    pub fn granted(&mut self, client: ClientId, text: &str) -> u64 {
        match self.ask(client, text) {
            Some(LockOutput::Granted { token, .. }) => token,
            other => panic!("client {client}, {text}: {other:?}"),
        }
    }

    /// The waiting clients that have got a lock since the last call, with their tokens.
    pub fn served(&mut self) -> Vec<(ClientId, u64)> {
        let granted = |(client, output)| match output {
            LockOutput::Granted { token, .. } => Some((client, token)),
            _ => None,
        };
        std::mem::take(&mut self.answers).into_iter().filter_map(granted).collect()
    }

    /// What a leader proposes by its clock.
    pub fn propose(&mut self, op: &LockOp) {
        self.apply(INTERNAL, op);
    }

    pub fn expire(&mut self, client: ClientId) {
        let renewed = self.table().session(client).map_or(0, |session| session.renewed);
        self.propose(&LockOp::Expire { client, renewed });
    }

    /// What the leader's clock tells it to propose.
    pub fn due(&self, clocks: &mut <LockTable as StateMachine>::Clocks, ms: u64) -> Vec<String> {
        let due = self.table().due(&self.options, clocks, Micros::from_ms(ms));
        due.iter().map(LockOp::to_string).collect()
    }
}
