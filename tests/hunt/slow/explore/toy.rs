//! A protocol whose handler is a plain function, so that a test can write a small protocol in a few lines.

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::hash::Hash;
use synod::Protocol;
use synod::base::{
    CallId, DescribeFacts, DescribeMessages, DescribeOptions, Draws, Micros, Node, NodeId, OneRole,
    Properties, Violation,
};
use synod::hunt::explore::Search;

/// A delay that never ends in a replay.
pub const LATER: Micros = Micros::from_ms(100_000);

/// The memory of a node, with its only handler.
pub trait Behaviour: Clone + Default + Eq + Hash + Serialize + Send + Sync + 'static {
    const TIMERS: &'static [u8] = &[0, 1];

    fn on(&mut self, node: &mut Node<Toy<Self>>, event: Event);
}

#[derive(Clone, Copy, Debug, Hash)]
pub enum Event {
    Start,
    Message(NodeId, u32),
    Timer(u8),
    Request(CallId),
}

#[derive(Clone, Default, PartialEq, Eq, Hash, Serialize)]
pub struct Toy<B>(B);

#[derive(Clone, Debug, PartialEq, Hash, Serialize, DescribeMessages)]
pub enum Message {
    /// Any number.
    Number(u32),
}

#[derive(Clone, Debug, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Request {
    Go,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, DescribeFacts)]
#[serde(rename_all = "snake_case")]
pub enum Fact {
    /// All decisions must be equal.
    #[describe(Decision)]
    #[predicate("decides {_0}")]
    Decided(u8),
    /// The monitor only remembers it.
    #[describe(Step)]
    #[predicate("notes {_0}")]
    Noted(u8),
}

#[derive(Clone, Debug, Default, Serialize, Deserialize, DescribeOptions)]
#[serde(default)]
pub struct Options {
    /// Chooses among the protocols that a behaviour stands for.
    #[describe("Variant", group = "Toy")]
    pub variant: u32,
}

#[derive(Clone, Default, PartialEq, Eq, Hash)]
pub struct Agreement {
    decided: Option<u8>,
    notes: BTreeSet<(NodeId, u8)>,
    /// It makes the monitor depend on the order of notes.
    last_note: Option<u8>,
}

impl Properties<Fact> for Agreement {
    const NAMES: &'static [&'static str] = &["agreement"];

    fn check(&mut self, node: NodeId, fact: &Fact) -> Result<(), Violation> {
        match *fact {
            Fact::Decided(value) if *self.decided.get_or_insert(value) != value => {
                return Err(Violation::new(0, [node], "two decisions differ".to_owned()));
            }
            Fact::Decided(_) => {}
            Fact::Noted(note) => {
                self.notes.insert((node, note));
                self.last_note = Some(note);
            }
        }
        Ok(())
    }
}

impl<B: Behaviour> Protocol for Toy<B> {
    type Disk = u8;
    type Message = Message;
    type Timer = u8;
    type Request = Request;
    type Fact = Fact;
    type Role = OneRole;
    type Options = Options;
    type Properties = Agreement;

    const TIMERS: &'static [u8] = B::TIMERS;

    fn start(&mut self, node: &mut Node<Self>) {
        self.0.on(node, Event::Start);
    }

    fn on_message(
        &mut self,
        node: &mut Node<Self>,
        from: NodeId,
        Message::Number(number): Message,
    ) {
        self.0.on(node, Event::Message(from, number));
    }

    fn on_timer(&mut self, node: &mut Node<Self>, timer: u8) {
        self.0.on(node, Event::Timer(timer));
    }

    fn on_request(&mut self, node: &mut Node<Self>, call: CallId, _: Request) {
        self.0.on(node, Event::Request(call));
    }

    fn example(_: &mut Draws) -> Request {
        Request::Go
    }
}

/// A search of a toy. Unless `changes` says otherwise, it has two nodes, one request and no crashes.
pub fn search<B: Behaviour>(changes: Value) -> Search {
    let mut bounds = json!({ "protocol": "toy", "nodes": 2, "requests": ["go"], "crashes": false });
    for (name, value) in changes.as_object().expect("an object") {
        bounds[name] = value.clone();
    }
    Search::of::<Toy<B>>("toy", &super::bounds(bounds)).expect("valid bounds")
}
