//! A service of its own on Raft's log: a total.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::sync::Arc;
use synod::base::{Class, ClientId, Draws, Micros, NodeId, RequestId, Violation};
use synod::protocol::machine::{Answer, Fact, StateMachine, Step, Switches, Watch};
use synod::protocol::raft::{Op, Options, Raft};
use synod::sim::{Clients, Conditions, Run, Setup, Simulation};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, JsonSchema)]
struct Total(u64);

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
struct Add(u64);

impl fmt::Display for Add {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "add {}", self.0)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
struct Rounding {
    up: bool,
}

impl Switches for Rounding {}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, JsonSchema)]
struct Reached(u64);

impl Fact for Reached {
    fn kind(&self) -> &'static str {
        "reached"
    }
    fn class(&self) -> Class {
        Class::Step
    }
    fn sentence(&self) -> String {
        format!("the total is {}", self.0)
    }
}

#[derive(Clone, Default)]
struct Grows(u64);

impl Watch<Total> for Grows {
    const NAMES: &'static [&'static str] = &["totals grow"];
    fn observe(&mut self, _: NodeId, index: u64, _: &Reached, _: &mut Vec<Violation>) {
        self.0 = self.0.max(index);
    }
}

impl StateMachine for Total {
    type Op = Add;
    type Output = u64;
    type Options = Rounding;
    type Fact = Reached;
    type Watch = Grows;
    type Clocks = ();
    type Dials = ();
    type Memory = ();
    type Stamp = ();

    const MODEL: Option<&'static str> = None;
    const WORKLOADS: &'static [&'static str] = &["sums"];

    fn apply(&mut self, step: &mut Step<'_, Total>, _: RequestId, op: &Add) -> Answer<u64> {
        self.0 += op.0 + u64::from(step.options.up);
        step.state(Reached(self.0));
        Answer::Now(self.0)
    }
    fn is_read(_: &Add) -> bool {
        false
    }
    fn query(&self, _: &Add) -> u64 {
        self.0
    }
    fn workload(_: usize, (): &(), _: ClientId, _: u64, luck: &mut Draws) -> Add {
        Add(luck.between(1, 9))
    }
    fn dials(&self, _: &Rounding, (): &(), _: Micros) {}
    fn stamp((): &(), _: Option<&Add>) {}
}

#[test]
fn a_service_stands_on_raft() {
    let setup = Setup::<Raft<Total>> {
        seed: 2,
        options: Arc::new(Options::default()),
        members: NodeId::first(3).collect(),
        conditions: Conditions::default(),
        manual: false,
        clients: Clients { count: 2, ..Clients::default() },
        workload: 0,
        watch: true,
    };
    let mut run = Run::new(setup, Vec::new(), Run::<Raft<Total>>::BUDGET);
    run.advance(Micros::from_ms(2_000)).expect("within budget");
    let facts = run.milestones();
    assert!(facts.iter().any(|fact| fact.kind == "reached"), "{facts:?}");
    assert_eq!(run.violations().len(), 0);
    assert_eq!(Op::<Add>::Machine(Add(3)).to_string(), "add 3");
}
