//! Converts the operations in a run's report (docs/reference/scenario.md) to calls to a model.

use crate::model::fenced_resource::{FencedCall, FencedResult};
use crate::model::register::{KvCall, KvResult};
use crate::search::history::Call;
use crate::search::sessions::{Access, AccessKind, Clock, Dot, Version};
use serde::Deserialize;
use serde_json::Value;
use synod_types::words::plain_words;
use synod_types::{ClientId, InvalidValue, Micros};

/// An operation of a report.
#[derive(Clone, Copy, Debug)]
pub struct ReportedCall<'a> {
    /// The client.
    pub client: ClientId,
    /// The operation, in the protocol's JSON format.
    pub op: &'a Value,
    /// The time of the call.
    pub called: Micros,
    /// The time of the response.
    pub returned: Option<Micros>,
    /// The response, in the protocol's JSON format.
    pub result: &'a Value,
    /// Whether the operation was refused, so that it had no effect.
    pub refused: bool,
}

impl ReportedCall<'_> {
    fn call<O, R>(&self, op: O, result: R) -> Call<O, R> {
        Call {
            client: self.client,
            op,
            called: self.called,
            returned: self.returned.map(|at| (at, result)),
        }
    }
}

/// The name and the arguments of an operation.
fn verb(op: &Value) -> Option<(&str, &Value)> {
    let (verb, of) = op.as_object()?.iter().next()?;
    Some((verb, of))
}

/// A proposal to a consensus object. The value of any other operation than `propose` is its description.
pub fn proposal(reported: &ReportedCall<'_>) -> Option<Call<String, String>> {
    if reported.refused {
        return None;
    }
    let proposed = reported.op.get("propose").unwrap_or(reported.op);
    Some(reported.call(plain_words(proposed), plain_words(reported.result)))
}

/// An operation on a key-value store; `None` for one that concerns the cluster, or was refused.
pub fn key_value(reported: &ReportedCall<'_>) -> Option<Call<KvCall, KvResult>> {
    if reported.refused {
        return None;
    }
    let op = key_value_op(reported.op)?;
    let result = match (&op, reported.result) {
        (KvCall::Get(_), value) => KvResult::Value(value.as_i64()),
        (KvCall::Cas(..), Value::Bool(swapped)) => KvResult::Swapped(*swapped),
        _ => KvResult::Ok,
    };
    Some(reported.call(op, result))
}

/// Parses an operation on a key-value store. `None` for any other operation.
pub(crate) fn key_value_op(op: &Value) -> Option<KvCall> {
    let (verb, of) = verb(op)?;
    let text = |value: &Value| value.as_str().map(str::to_owned);
    Some(match verb {
        "put" => KvCall::Put(text(of.get(0)?)?, of.get(1)?.as_i64()?),
        "get" => KvCall::Get(text(of)?),
        "cas" => KvCall::Cas(text(of.get(0)?)?, of.get(1)?.as_i64(), of.get(2)?.as_i64()?),
        "delete" => KvCall::Delete(text(of)?),
        _ => return None,
    })
}

/// An operation on locks with fencing tokens and on the resources that they guard; `None` for one that
/// has nothing to do with tokens.
pub(crate) fn fenced(reported: &ReportedCall<'_>) -> Option<Call<FencedCall, FencedResult>> {
    let (verb, of) = verb(reported.op)?;
    let name = of.as_str().or_else(|| of.get(0)?.as_str())?;
    let resource = || format!("resource {name}");
    let op = match verb {
        "acquire" | "try_acquire" => FencedCall::Acquire(format!("lock {name}")),
        "write" => FencedCall::Write(resource(), of.get(1)?.as_u64()?, of.get(2)?.as_i64()?),
        "read" => FencedCall::Read(resource()),
        _ => return None,
    };
    let token = |of: &Value| of.get("token").and_then(Value::as_u64);
    let result = match &op {
        _ if reported.returned.is_none() => FencedResult::Written, // unused without a response
        FencedCall::Acquire(_) => {
            let grant = reported.result.get("granted")?;
            let again = grant.get("count").and_then(Value::as_u64) > Some(1);
            let token = token(grant)?;
            FencedResult::Granted { token, again }
        }
        FencedCall::Write(..) if reported.result.get("written").is_some() => FencedResult::Written,
        FencedCall::Write(..) => {
            reported.result.get("refused")?.get("old_token")?;
            FencedResult::TooOld
        }
        FencedCall::Read(_) => {
            let read = reported.result.get("value")?;
            FencedResult::Value(read.get("value").and_then(Value::as_i64), token(read)?)
        }
    };
    Some(reported.call(op, result))
}

/// The causal context in a store's response.
#[derive(Deserialize)]
struct Context {
    key: String,
    clock: Clock,
    /// The writes that the clock was made for.
    #[serde(default)]
    read: Vec<String>,
}

/// The response to a read.
#[derive(Deserialize)]
struct Found {
    context: Context,
    versions: Vec<FoundVersion>,
}

/// A version as a read shows it.
#[derive(Deserialize)]
struct FoundVersion {
    id: String,
    dot: Option<String>,
}

/// Parses the response of a store with siblings to a client's `id`-th request. `None` if there is no result.
///
/// # Errors
/// The response is malformed. The path in the error is relative to the response.
pub(crate) fn access(reported: &ReportedCall<'_>, id: u64) -> Result<Option<Access>, InvalidValue> {
    let Some(returned) = reported.returned.filter(|_| !reported.refused) else {
        return Ok(None);
    };
    let (key, kind) = if let Some(found) = reported.result.get("found") {
        let found: Found = InvalidValue::read(found.clone()).map_err(|it| it.under("found"))?;
        let versions = found.versions.iter().enumerate().map(|(n, shown)| {
            version(shown).map_err(|it| it.under(&format!("found.versions[{n}]")))
        });
        let versions = versions.collect::<Result<_, _>>()?;
        let Context { key, clock, .. } = found.context;
        (key, AccessKind::Read(clock, versions))
    } else if let Some(stored) = reported.result.get("stored") {
        let context: Context =
            InvalidValue::read(stored.clone()).map_err(|it| it.under("stored"))?;
        let name = format!("c{}#{id}", reported.client);
        let dot = own_dot(&name, reported.client, &context);
        (context.key, AccessKind::Write(name, dot))
    } else {
        return Ok(None);
    };
    Ok(Some(Access { client: reported.client, key, returned, kind }))
}

/// The name of a write is the id of its request: `c1#4` for the version `c1#4@2/1200.500`.
fn name_of(id: &str) -> &str {
    id.split('@').next().unwrap_or(id)
}

/// Finds the dot of a write in the context that it returned. The dot is the clock's entry for the coordinator, or for
/// the client if clients are the actors. `None` if the context does not include the write.
fn own_dot(name: &str, client: ClientId, context: &Context) -> Option<Dot> {
    let id = context.read.iter().find(|id| name_of(id) == name)?;
    let (_, taken) = id.split_once('@')?;
    let (node, _) = taken.split_once('/')?;
    let counts = |actor: &str| {
        let by_client = actor.strip_prefix('c') == Some(&client.to_string());
        by_client || name_of(actor) == node
    };
    // A node that lost its disk is a new actor, whose name includes its start time.
    let life = |actor: &str| {
        let began = actor.split_once('@').map(|(_, began)| began.parse());
        began.and_then(Result::ok).unwrap_or(0.0_f64)
    };
    let own = context.clock.iter().filter(|(actor, _)| counts(actor));
    let last = own.max_by(|(a, _), (b, _)| life(a).total_cmp(&life(b)));
    last.map(|(actor, count)| (actor.clone(), *count))
}

fn version(shown: &FoundVersion) -> Result<Version, InvalidValue> {
    let dot = shown.dot.as_deref().map(|dot| {
        let parts = dot.rsplit_once(':');
        let parts = parts.and_then(|(actor, count)| Some((actor.to_owned(), count.parse().ok()?)));
        let expected = "an actor and a count, such as 0:1";
        parts.ok_or_else(|| InvalidValue::new("dot", format!("{dot:?}"), expected))
    });
    Ok(Version { name: name_of(&shown.id).to_owned(), dot: dot.transpose()? })
}
