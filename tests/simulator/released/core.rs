//! A protocol of its own: each node counts what it is asked for, and tells the others.

use std::fmt;
use std::sync::Arc;
use synod::base::{
    Class, ClientId, Context, Core, Draws, Effects, Input, Judgement, Membership, Micros,
    Milestone, Misfit, Monitor, NodeId, RequestId, Violation, Wire,
};
use synod::sim::{Action, Clients, Conditions, Entry, Run, Setup, Simulation};

#[derive(Clone, Debug)]
struct Counter {
    others: Vec<NodeId>,
    count: u64,
}

#[derive(Clone, Debug, PartialEq, Hash, serde::Serialize)]
struct Count(u64);

impl fmt::Display for Count {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Count {}", self.0)
    }
}

impl Wire for Count {
    const KINDS: &'static [&'static str] = &["Count"];
    fn kind(&self) -> usize {
        0
    }
    fn is_reply(&self) -> bool {
        false
    }
    fn epoch(&self) -> u64 {
        self.0
    }
    fn garbage(luck: &mut Draws) -> Count {
        Count(luck.between(1, 9))
    }
}

impl Milestone for Count {
    fn kind(&self) -> &'static str {
        "counted"
    }
    fn class(&self) -> Class {
        Class::Decision
    }
    fn sentence(&self, node: NodeId) -> String {
        format!("Node {node} has counted {}", self.0)
    }
}

#[derive(Clone, Default)]
struct BelowThree;

impl Monitor<Counter> for BelowThree {
    const NAMES: &'static [&'static str] = &["below three"];
    fn observe(&mut self, node: NodeId, _: &Counter, fact: &Count, found: &mut Vec<Violation>) {
        if fact.0 >= 3 {
            found.push(Violation { invariant: 0, nodes: vec![node], text: fact.sentence(node) });
        }
    }
}

impl Core for Counter {
    type Options = ();
    type Disk = u64;
    type Message = Count;
    type Timer = ();
    type Op = String;
    type Reply = u64;
    type Memory = ();
    type Stamp = ();
    type Milestone = Count;
    type View = u64;
    type Invariants = BelowThree;

    const GLANCE: &'static [&'static str] = &["role", "epoch"];
    const ROLES: &'static [&'static str] = &["counter"];
    const WORKLOADS: &'static [&'static str] = &["count"];
    const TIMERS: &'static [()] = &[()];

    fn check_options((): &(), _: usize) -> Result<(), Misfit> {
        Ok(())
    }
    fn boot(_: &Arc<()>, count: u64, ctx: &mut Context, _: &mut Effects<Counter>) -> Counter {
        let others = ctx.members.iter().copied().filter(|it| *it != ctx.id);
        Counter { others: others.collect(), count }
    }
    fn handle(&mut self, input: Input<Counter>, _: &mut Context, out: &mut Effects<Counter>) {
        match input {
            Input::Message { message, .. } => self.count = self.count.max(message.0),
            Input::Request { id, .. } => {
                self.count += 1;
                out.reply(id, self.count);
                out.milestone(Count(self.count));
                for to in &self.others {
                    out.send(*to, Count(self.count));
                }
            }
            Input::Timer(()) | Input::Conduct(_) => out.ignore("of no use"),
        }
    }
    fn into_disk(self) -> u64 {
        self.count
    }
    fn view(&self) -> u64 {
        self.count
    }
    fn glance(&self, out: &mut Vec<f64>) {
        out.extend([0.0, self.count as f64]);
    }
    fn workload(_: usize, (): &(), _: ClientId, _: u64, _: &mut Draws) -> String {
        "count".to_owned()
    }
    fn stamp((): &(), (): &(), _: RequestId, _: &String) {}
    fn judge((): &(), (): &mut (), _: RequestId, replies: &[(NodeId, u64)], _: usize) -> Judgement {
        match replies {
            [] => Judgement::Wait,
            _ => Judgement::Done,
        }
    }
    fn membership(_: Membership) -> Option<String> {
        None
    }
}

#[test]
fn a_core_runs_in_the_world() {
    let setup = Setup::<Counter> {
        seed: 1,
        options: Arc::new(()),
        members: NodeId::first(3).collect(),
        conditions: Conditions::default(),
        manual: false,
        clients: Clients { count: 0, ..Clients::default() },
        workload: 0,
        watch: true,
    };
    let ask = |at| Entry {
        at: Micros::from_ms(at),
        after: 0,
        action: Action::Request { node: Some(NodeId(1)), client: None, op: "count".into() },
    };
    let script = [100, 200, 300].map(ask).to_vec();
    let mut run = Run::new(setup, script, Run::<Counter>::BUDGET);
    run.advance(Micros::from_ms(250)).expect("within budget");
    assert_eq!(run.violations().len(), 0);
    run.advance(Micros::from_ms(400)).expect("within budget");
    assert_eq!(run.node(NodeId(2)).map(|node| node.view), Some(3.into()));
    assert_eq!(run.violations()[0].invariant, "below three");
}
