//! A client: what it remembers of each key, how it handles responses, and the built-in workloads.

use super::{
    Basis, Context, Delete, Found, FoundVersion, Item, Op, Put, Reply, Resolver, Value, position_of,
};
use crate::base::{ClientId, Draws, Judgement, explain};
use crate::protocol::machine::registers::fresh_value;
use std::collections::BTreeMap;
use std::sync::Arc;

/// What a client remembers of each key: what it has read or written last.
#[derive(Clone, Debug, Default)]
pub struct Memory {
    /// By the key's position on the ring, which compares faster than its text. Keys may share a position.
    keys: Arc<BTreeMap<u64, Vec<Known>>>,
}

#[derive(Clone, Debug)]
struct Known {
    context: Arc<Context>,
    /// The values of the last read.
    values: Arc<[Value]>,
}

impl Memory {
    /// The context of `key`, if the client has read or written it.
    pub fn context(&self, key: &str) -> Option<&Arc<Context>> {
        self.known(key).map(|known| &known.context)
    }

    fn known(&self, key: &str) -> Option<&Known> {
        self.keys.get(&position_of(key))?.iter().find(|known| *known.context.key == *key)
    }

    fn learn(&mut self, context: &Arc<Context>, values: Option<&Arc<[Value]>>) {
        let here = Arc::make_mut(&mut self.keys).entry(position_of(&context.key)).or_default();
        let Some(known) = here.iter_mut().find(|known| known.context.key == context.key) else {
            let values = values.cloned().unwrap_or_default();
            return here.push(Known { context: Arc::clone(context), values });
        };
        known.context = Arc::clone(context);
        if let Some(values) = values {
            known.values = Arc::clone(values);
        }
    }

    /// The context that the client sends along with an operation: that of its last read, unless the
    /// operation says otherwise.
    pub(super) fn stamp(&self, op: &Op) -> Option<Arc<Context>> {
        explain::reached();
        match (op.key(), op.basis()) {
            (Some(key), Some(Basis::LastRead)) => self.context(key).map(Arc::clone),
            _ => None,
        }
    }

    /// What the client concludes from a response.
    pub(super) fn judge(&mut self, reply: Option<&Reply>) -> Judgement {
        explain::reached();
        match reply {
            None => return Judgement::Wait,
            Some(Reply::AskAnother) => return Judgement::Redirect(None),
            Some(Reply::Refused(why)) => return Judgement::Refused(why.to_string()),
            Some(Reply::Stored(context)) => self.learn(context, None),
            Some(Reply::Found(found)) => self.learn(&found.context, Some(&found.values)),
            Some(Reply::Changed) => {}
        }
        Judgement::Done
    }
}

/// The response to a read that has found `item`: the values after the resolver has merged them, and
/// the context of all versions.
pub(super) fn found(resolver: Resolver, item: &Item) -> Found {
    let values = resolved(resolver, item);
    // If there is a value, a client cannot choose a deletion.
    let siblings = item.siblings();
    let versions = siblings.iter().enumerate().map(|(place, version)| FoundVersion {
        id: version.id(),
        value: version.value().cloned(),
        dot: siblings.dot(place),
    });
    let mut versions: Vec<FoundVersion> = versions.collect();
    if !item.is_deleted() {
        versions.retain(|version| version.value.is_some());
    }
    Found { versions, context: Arc::new(item.context()), conflict: values.len() > 1, values }
}

/// The values of an item after the resolver has merged them.
fn resolved(resolver: Resolver, item: &Item) -> Arc<[Value]> {
    // Most items have one version.
    if item.siblings().len() == 1
        && let Some(value) = item.siblings().iter().find_map(|version| version.value())
    {
        return Arc::new([value.clone()]);
    }
    let values = item.values();
    match resolver {
        Resolver::Union if values.len() > 1 => {
            [Value::set(values.into_iter().flat_map(Value::members).cloned())].into()
        }
        Resolver::Max => {
            let numbers = values.iter().filter(|value| matches!(value, Value::Number(_)));
            let greatest = numbers.max().or(values.iter().max());
            greatest.map(|value| (*value).clone()).into_iter().collect()
        }
        Resolver::Siblings | Resolver::Lww | Resolver::Union => {
            values.iter().map(|value| (*value).clone()).collect()
        }
    }
}

/// The built-in workloads.
pub(super) const WORKLOADS: &[&str] = &["mixed", "cart", "blind", "reads"];

/// `mixed`: reads, writes and sometimes a deletion of a few keys; each write replaces what its client
/// has read last. `cart`: reads a cart and adds an item. `blind`: reads one key, and writes it
/// without having read it. `reads`: nine reads for each write.
pub(super) fn workload(
    workload: usize,
    memory: &Memory,
    client: ClientId,
    n: u64,
    rng: &mut Draws,
) -> Op {
    const NAMES: [&str; 3] = ["x", "y", "z"];
    let fresh = fresh_value(client, n);
    let part = rng.between(0, 99);
    let put = |key: &str, value: Value, basis: Basis| {
        let key = key.into();
        Op::Put(Put { key, value, basis })
    };
    if workload == 1 {
        // Reads and writes alternate, so that each write follows a read.
        let Some(known) = memory.known("cart").filter(|_| !n.is_multiple_of(2)) else {
            return Op::Get("cart".into());
        };
        let new = Value::Text(format!("c{client}-{}", n / 2 + 1).into());
        let items = known.values.iter().flat_map(Value::members).cloned();
        return put("cart", Value::set(items.chain([new])), Basis::LastRead);
    }
    let name = match workload {
        2 => "x",
        _ => NAMES[rng.between(0, 2) as usize],
    };
    match (workload, part) {
        (2, 0..60) => put(name, Value::Number(fresh), Basis::Nothing),
        (2, _) => Op::Get(name.into()),
        (3, 0..10) => put(name, Value::Number(fresh), Basis::LastRead),
        (3, _) => Op::Get(name.into()),
        (_, 0..45) => put(name, Value::Number(fresh), Basis::LastRead),
        (_, 45..93) => Op::Get(name.into()),
        _ => Op::Delete(Delete { key: name.into(), basis: Basis::LastRead }),
    }
}
