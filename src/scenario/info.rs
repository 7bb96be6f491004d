//! The description of a protocol: its roles, messages, options and mutants.

use super::format::described;
use crate::base::{
    Chance, Class, Core, Details, Draws, Membership, Monitor, Named, NodeId, OptionInfo, Wire,
};
use serde::Serialize;
use serde_json::Value;

/// What a page or a tool may know of a protocol before a run.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct ProtocolInfo {
    /// Its name in scenarios.
    pub name: String,
    /// The numbers that a frame holds of each node, in order.
    pub glance: Vec<String>,
    /// The roles that a node can have.
    pub roles: Vec<String>,
    /// The kinds of messages.
    pub kinds: Vec<String>,
    /// The built-in clients' workloads.
    pub workloads: Vec<String>,
    /// An example of each kind of request that built-in clients make.
    pub requests: Vec<Value>,
    /// The options with their defaults.
    pub options: Value,
    /// The safety properties watched.
    pub invariants: Vec<String>,
    /// The ways in which a node can misbehave.
    pub conducts: Vec<String>,
    /// The protocol's mutants, as its option `mutant` takes them.
    pub mutants: Vec<String>,
    /// Whether nodes can join and leave.
    pub membership: bool,
    /// Whether a node can join as a learner, which never votes.
    pub learners: bool,
    /// The model that the clients' history is checked against under the default options, if there
    /// is one.
    pub model: Option<String>,
    /// All of that in words, as a page shows it.
    pub details: Details,
    /// The settings that the scenarios of all protocols have, by their place in the document.
    pub common: Vec<OptionInfo>,
}

pub(super) fn info<C: Core>(name: &str) -> ProtocolInfo {
    let owned = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect();
    let details = details::<C>();
    ProtocolInfo {
        name: name.to_owned(),
        glance: owned(C::GLANCE),
        roles: owned(C::ROLES),
        kinds: owned(C::Message::KINDS),
        workloads: owned(C::WORKLOADS),
        requests: examples::<C>(),
        options: serde_json::to_value(C::Options::default()).unwrap_or_default(),
        invariants: owned(C::Invariants::NAMES),
        conducts: owned(C::CONDUCTS),
        mutants: C::mutants(),
        membership: C::membership(Membership::Join(NodeId(0))).is_some(),
        learners: C::learner(NodeId(0)).is_some(),
        model: C::model(&C::Options::default()).map(str::to_owned),
        common: common(details.nodes_most),
        details,
    }
}

/// An example of each kind of request, found among the first that built-in clients would make.
fn examples<C: Core>() -> Vec<Value> {
    /// The number of requests to draw from each workload.
    const SAMPLES: u64 = 32;
    let kind_of = |request: &Value| match request {
        Value::Object(fields) => fields.keys().next().cloned(),
        other => other.as_str().map(str::to_owned),
    };
    let mut random = Draws::new(Chance::from_seed(0));
    let mut examples: Vec<Value> = Vec::new();
    for (workload, n) in (0..C::WORKLOADS.len()).flat_map(|it| (0..SAMPLES).map(move |n| (it, n))) {
        let request = C::sample(workload, 0, n, &mut random);
        let request = serde_json::to_value(request).unwrap_or_default();
        if examples.iter().all(|known| kind_of(known) != kind_of(&request)) {
            examples.push(request);
        }
    }
    examples
}

/// The options common to all protocols, with `nodes` limited to the given maximum.
fn common(nodes_max: u16) -> Vec<OptionInfo> {
    let mut common = described();
    for option in common.iter_mut().filter(|option| option.name == "nodes") {
        option.greatest = Some(f64::from(nodes_max));
    }
    common
}

/// The description of a protocol. Messages, roles and conducts without one get their names.
fn details<C: Core>() -> Details {
    let mut details = C::details();
    for (described, names) in [
        (&mut details.messages, C::Message::KINDS),
        (&mut details.roles, C::ROLES),
        (&mut details.conducts, C::CONDUCTS),
    ] {
        if described.is_empty() {
            described.extend(names.iter().copied().map(Named::plain));
        }
    }
    details.facts.retain(|fact| fact.class != Class::Quiet);
    details
}
