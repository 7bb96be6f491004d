//! The requests of clients and administrators, and the responses.

use crate::base::{Display, HashAs, InvalidValue, NodeId, Schema, SerializeAs};
use serde::{Deserialize, Deserializer, Serialize, de};
use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

/// A client's request: an operation of the state machine, or a change of the cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Schema, Display)]
#[schemars(rename = "RaftOp")]
#[serde(untagged)]
pub enum Op<O> {
    /// An operation of the replicated state machine.
    #[display("{_0}")]
    Machine(O),
    /// A change of the cluster.
    #[display("{_0}")]
    Admin(Admin),
}

impl<O> Op<O> {
    /// The operation of the machine, if it is one.
    pub fn of_machine(&self) -> Option<&O> {
        match self {
            Op::Machine(op) => Some(op),
            Op::Admin(_) => None,
        }
    }
}

/// A change of the cluster that a client asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, Schema, Display)]
#[serde(rename_all = "snake_case")]
pub enum Admin {
    /// The leader hands over to a node (thesis, 3.10).
    #[display("transfer to {_0}")]
    Transfer(NodeId),
    /// A node becomes a voter, after it has learnt the log (section 6).
    #[display("add node {_0}")]
    Add(NodeId),
    /// A node leaves the cluster (section 6).
    #[display("remove node {_0}")]
    Remove(NodeId),
    /// A node gets the log, and no vote until it is added with `add`.
    #[display("add node {_0} as a learner")]
    AddLearner(NodeId),
}

impl<'de, O: de::DeserializeOwned> Deserialize<'de> for Op<O> {
    /// The field name decides the kind. So an error describes the kind that was meant.
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Op<O>, D::Error> {
        let value = serde_json::Value::deserialize(deserializer)?;
        let is_admin = ["transfer", "add", "remove", "add_learner"]
            .iter()
            .any(|name| value.get(name).is_some());
        if is_admin {
            InvalidValue::read_within(value).map(Op::Admin)
        } else {
            InvalidValue::read_within(value).map(Op::Machine)
        }
    }
}

/// A node's response to a client.
#[derive(Clone, Debug, PartialEq, Eq, HashAs, SerializeAs, Display)]
pub enum Reply<T> {
    /// The machine's output.
    #[display("{_0}")]
    #[json(_0)]
    Done(T),
    /// The requested change of the cluster is done.
    #[display("ok")]
    #[json("ok")]
    Changed,
    /// Ask another node: the leader, if one is known.
    #[display(if _0.is_none(), "ask another node")]
    #[display("ask node {}", _0.unwrap_or_default())]
    #[json({ not_leader: _0 })]
    NotLeader(Option<NodeId>),
    /// The node refuses the request. The reason is not hashed, so that its words can change
    /// without changing a trace hash.
    #[display("refused: {_0}")]
    #[json({ refused: _0 })]
    #[hash()]
    Refused(&'static str),
}

impl<T> Reply<T> {
    /// A refusal that names a node, as in "`subject`: node 3 `does`". A reason has to be static, so each
    /// different one is allocated once and never freed.
    pub(super) fn refused_for(subject: &'static str, node: NodeId, does: &'static str) -> Self {
        static REASONS: Mutex<BTreeSet<&'static str>> = Mutex::new(BTreeSet::new());
        let mut reasons = REASONS.lock().unwrap_or_else(PoisonError::into_inner);
        let text = format!("{subject}: node {node} {does}");
        let reason = reasons.get(text.as_str()).copied().unwrap_or_else(|| text.leak());
        reasons.insert(reason);
        Reply::Refused(reason)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::machine::{KvOp, KvOutput};

    #[test]
    fn operations_are_distinguished_by_name() {
        let op = |text: &str| serde_json::from_str::<Op<KvOp>>(text);
        assert_eq!(op(r#"{ "put": ["x", 1] }"#).expect("a put").to_string(), "put x 1");
        assert_eq!(
            op(r#"{ "remove": 3 }"#).expect("a removal"),
            Op::Admin(Admin::Remove(NodeId(3)))
        );
        let wrong = op(r#"{ "putt": ["x", 1] }"#).expect_err("no such operation");
        assert!(wrong.to_string().contains("putt"), "{wrong}");
        let text = serde_json::to_string(&op(r#"{ "transfer": 2 }"#).expect("a transfer"));
        assert_eq!(text.expect("JSON"), r#"{"transfer":2}"#);
    }

    #[test]
    fn the_words_of_a_refusal_are_not_hashed() {
        let hash = |reply: Reply<u8>| crate::base::Digest::of(&reply);
        assert_eq!(hash(Reply::Refused("no")), hash(Reply::Refused("never")));
        assert_ne!(hash(Reply::Refused("no")), hash(Reply::Changed));
    }

    #[test]
    fn replies_are_short_in_json() {
        let json = |reply: Reply<KvOutput>| serde_json::to_string(&reply).expect("JSON");
        assert_eq!(json(Reply::Done(KvOutput::Value(None))), "null");
        assert_eq!(json(Reply::NotLeader(Some(NodeId(2)))), r#"{"not_leader":2}"#);
        assert_eq!(json(Reply::Refused("no")), r#"{"refused":"no"}"#);
    }
}
