//! The state machine of the workload lin-kv: a map whose keys and values are any JSON.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;
use synod::base::{ClientId, Draws, Micros, RequestId};
use synod::protocol::machine::{Answer, NoFact, StateMachine, Step};

/// Maelstrom's error codes. Each of these means that the request has no effect.
#[derive(Clone, Copy)]
pub enum ErrorCode {
    NotSupported = 10,
    TemporarilyUnavailable = 11,
    MalformedRequest = 12,
    KeyDoesNotExist = 20,
    PreconditionFailed = 22,
}

impl ErrorCode {
    /// Returns the body of a reply with this error.
    pub fn reply(self, text: &str) -> Value {
        json!({ "type": "error", "code": self as u8, "text": text })
    }
}

/// The body of a client's request.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(tag = "type", rename_all = "snake_case")]
pub enum Request {
    Read { key: Value },
    Write { key: Value, value: Value },
    Cas { key: Value, from: Value, to: Value },
}

impl Request {
    /// Reads the body of a message. The error is the reply for the client.
    pub fn parse(body: &Value) -> Result<Request, Value> {
        if !matches!(body["type"].as_str(), Some("read" | "write" | "cas")) {
            return Err(ErrorCode::NotSupported.reply("this node serves only the workload lin-kv"));
        }
        Request::deserialize(body)
            .map_err(|error| ErrorCode::MalformedRequest.reply(&error.to_string()))
    }
}

impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Request::Read { key } => write!(f, "read {key}"),
            Request::Write { key, value } => write!(f, "write {key} {value}"),
            Request::Cas { key, from, to } => write!(f, "cas {key} {from} {to}"),
        }
    }
}

/// The values, by the JSON text of their keys.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Store(Arc<BTreeMap<String, Value>>);

impl StateMachine for Store {
    type Op = Request;
    /// The body of the reply.
    type Output = Value;
    type Options = ();
    type Fact = NoFact;
    type Watch = ();
    type Clocks = ();
    type Dials = ();
    type Memory = ();
    type Stamp = ();

    const MODEL: Option<&'static str> = None;
    const WORKLOADS: &'static [&'static str] = &["writes"];

    fn apply(&mut self, _: &mut Step<'_, Store>, _: RequestId, request: &Request) -> Answer<Value> {
        let reply = self.query(request);
        if let Request::Write { key, value } | Request::Cas { key, to: value, .. } = request
            && reply["type"] != "error"
        {
            Arc::make_mut(&mut self.0).insert(key.to_string(), value.clone());
        }
        Answer::Now(reply)
    }

    fn is_read(request: &Request) -> bool {
        matches!(request, Request::Read { .. })
    }

    fn query(&self, request: &Request) -> Value {
        let (Request::Read { key } | Request::Write { key, .. } | Request::Cas { key, .. }) =
            request;
        match (request, self.0.get(&key.to_string())) {
            (Request::Write { .. }, _) => json!({ "type": "write_ok" }),
            (_, None) => ErrorCode::KeyDoesNotExist.reply("the key does not exist"),
            (Request::Read { .. }, Some(value)) => json!({ "type": "read_ok", "value": value }),
            (Request::Cas { from, .. }, Some(value)) if from == value => {
                json!({ "type": "cas_ok" })
            }
            (Request::Cas { from, .. }, Some(value)) => {
                ErrorCode::PreconditionFailed.reply(&format!("the value is {value}, not {from}"))
            }
        }
    }

    fn dials(&self, (): &(), (): &(), _: Micros) {}

    fn workload(_: usize, (): &(), client: ClientId, n: u64, _: &mut Draws) -> Request {
        Request::Write { key: client.into(), value: n.into() }
    }

    fn stamp((): &(), _: Option<&Request>) {}
}
