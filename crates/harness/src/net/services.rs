//! The services that nodes can build on: three key-value stores and a source of timestamps.

use super::wire::{self, Fields};
use crate::random::Random;
use serde_json::Value;
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Service {
    LinKv,
    SeqKv,
    LwwKv,
    LinTso,
}

impl Service {
    pub const ALL: [Service; 4] = [Service::LinKv, Service::SeqKv, Service::LwwKv, Service::LinTso];

    pub fn name(self) -> &'static str {
        match self {
            Service::LinKv => "lin-kv",
            Service::SeqKv => "seq-kv",
            Service::LwwKv => "lww-kv",
            Service::LinTso => "lin-tso",
        }
    }
}

/// A service's reply.
pub struct Reply {
    pub body: String,
    pub stale: Option<Stale>,
}

/// A read that `seq-kv` answered with an old value. The fields are JSON.
#[derive(Clone, Debug)]
pub struct Stale {
    pub key: String,
    pub returned: Option<String>,
    pub newest: String,
}

/// The state of all services.
#[derive(Default)]
pub struct Services {
    linearizable: BTreeMap<String, String>,
    sequential: Sequential,
    /// The replicas of `lww-kv`. As in Maelstrom's code, they never merge.
    replicas: [BTreeMap<String, String>; 2],
    timestamps: u64,
}

impl Services {
    /// Serves a request. An unknown request gets no reply.
    pub fn serve(
        &mut self,
        service: Service,
        caller: &str,
        body: &str,
        random: Random,
    ) -> Option<Reply> {
        let mut request = Request(serde_json::from_str(body).ok()?);
        let (fields, stale) = match service {
            Service::LinKv => (request.run_on(&mut self.linearizable)?, None),
            Service::SeqKv => self.sequential.serve(caller, &request, random)?,
            Service::LwwKv => {
                request.0.remove("create_if_not_exists");
                (request.run_on(&mut self.replicas[random.index(2)])?, None)
            }
            Service::LinTso if request.field("type") == r#""ts""# => {
                self.timestamps += 1;
                (format!(r#""type":"ts_ok","ts":{}"#, self.timestamps - 1), None)
            }
            Service::LinTso => return None,
        };
        Some(Reply {
            body: format!(r#"{{{fields},"in_reply_to":{}}}"#, request.field("msg_id")),
            stale,
        })
    }
}

struct Request<'a>(Fields<'a>);

impl Request<'_> {
    fn field(&self, name: &str) -> &str {
        self.0.get(name).map_or("null", |value| value.get())
    }

    /// The key, spelt in the same way for all equal keys.
    fn key(&self) -> String {
        wire::value(self.field("key")).to_string()
    }

    /// The fields of the reply if the key has the value `current`, and the value to store.
    fn run(&self, current: Option<&str>) -> Option<(String, Option<&str>)> {
        let error = |code: u8, text: &str| {
            (format!(r#""type":"error","code":{code},"text":{}"#, Value::from(text)), None)
        };
        let stored =
            |kind: &str, field| (format!(r#""type":"{kind}_ok""#), Some(self.field(field)));
        let creates = !matches!(self.field("create_if_not_exists"), "null" | "false");
        let from = self.field("from");
        Some(match (self.field("type").trim_matches('"'), current) {
            ("read", Some(value)) => (format!(r#""type":"read_ok","value":{value}"#), None),
            ("write", _) => stored("write", "value"),
            ("cas", Some(value)) if are_equal(value, from) => stored("cas", "to"),
            ("cas", Some(value)) => error(22, &format!("current value {value} is not {from}")),
            ("cas", None) if creates => stored("cas", "to"),
            ("read" | "cas", None) => error(20, "key does not exist"),
            _ => return None,
        })
    }

    fn run_on(&self, map: &mut BTreeMap<String, String>) -> Option<String> {
        let key = self.key();
        let (reply, written) = self.run(map.get(&key).map(String::as_str))?;
        map.extend(written.map(|value| (key, value.to_owned())));
        Some(reply)
    }
}

fn are_equal(first: &str, second: &str) -> bool {
    first == second || wire::value(first) == wire::value(second)
}

/// `seq-kv`. It numbers the states of the whole map. A caller that is new may still see any of them.
#[derive(Default)]
struct Sequential {
    /// Each key's values, with the number of the first state that has them.
    versions: BTreeMap<String, Vec<(u64, String)>>,
    newest: u64,
    positions: BTreeMap<String, u64>,
}

impl Sequential {
    fn serve(
        &mut self,
        caller: &str,
        request: &Request,
        random: Random,
    ) -> Option<(String, Option<Stale>)> {
        let position = self.positions.entry(caller.to_owned()).or_default();
        let versions = self.versions.entry(request.key()).or_default();
        let state = *position + random.below(self.newest - *position + 1);
        let past = &versions[..versions.partition_point(|(first, _)| *first <= state)];
        let [old, newest] =
            [past.last(), versions.last()].map(|it| it.map(|(_, value)| value.as_str()));
        let is_old = |value: &str| old.is_some_and(|old| are_equal(old, value));

        let (reply, written) = request.run(old)?;
        if written.is_none_or(is_old) {
            *position = state;
            let missed =
                newest.filter(|newest| request.field("type") == r#""read""# && !is_old(newest));
            let stale = missed.map(|newest| Stale {
                key: request.key(),
                returned: old.map(String::from),
                newest: newest.to_owned(),
            });
            return Some((reply, stale));
        }
        let (reply, written) = request.run(newest)?;
        self.newest += 1;
        *position = self.newest;
        versions.extend(written.map(|value| (self.newest, value.to_owned())));
        Some((reply, None))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;
    use std::collections::BTreeSet;

    fn connect(service: Service) -> impl FnMut(&str, Value) -> Value {
        let (mut services, mut calls) = (Services::default(), 0);
        move |caller, body| {
            calls += 1;
            let reply = services.serve(service, caller, &body.to_string(), Random::new(calls));
            reply.map_or(Value::Null, |reply| wire::value(&reply.body))
        }
    }

    #[test]
    fn lin_kv_compares_and_sets() {
        let mut ask = connect(Service::LinKv);
        let cas = |from, creates| json!({"type": "cas", "key": [1], "from": from, "to": from + 1, "create_if_not_exists": creates});
        assert_eq!(ask("a", cas(1, false))["code"], 20);
        assert_eq!(ask("a", cas(1, true))["type"], "cas_ok");
        assert_eq!(ask("a", cas(1, true))["code"], 22);
        assert_eq!(ask("a", cas(2, false))["type"], "cas_ok");
        assert_eq!(
            ask("b", json!({"type": "read", "key": [1], "msg_id": 7})),
            json!({"type": "read_ok", "value": 3, "in_reply_to": 7})
        );
        assert_eq!(ask("a", json!({"type": "ts"})), Value::Null);
        assert!(are_equal(r#"{"a":1,"b":2}"#, r#"{"b":2,"a":1}"#));
    }

    #[test]
    fn seq_kv_is_stale_but_never_goes_back_and_a_new_value_catches_up() {
        let mut ask = connect(Service::SeqKv);
        for value in 1..=100 {
            ask("a", json!({"type": "write", "key": "x", "value": value}));
        }
        let read = json!({"type": "read", "key": "x"});
        let seen: Vec<_> = (0..30).map(|_| ask("b", read.clone())["value"].as_u64()).collect();
        assert!(seen.is_sorted() && seen[0] < Some(100) && seen[29] == Some(100), "{seen:?}");
        ask("c", json!({"type": "write", "key": "y", "value": 0}));
        assert_eq!(ask("c", read)["value"], 100);
    }

    #[test]
    fn lww_kv_writes_to_one_of_two_replicas() {
        let mut ask = connect(Service::LwwKv);
        ask("a", json!({"type": "write", "key": 0, "value": 1}));
        let seen: BTreeSet<_> = (0..20)
            .map(|_| ask("a", json!({"type": "read", "key": 0}))["value"].as_u64())
            .collect();
        assert_eq!(seen, [None, Some(1)].into());
        assert_eq!(
            ask("a", json!({"type": "cas", "key": 1, "create_if_not_exists": true}))["code"],
            20
        );
    }

    #[test]
    fn lin_tso_counts_from_zero() {
        let mut ask = connect(Service::LinTso);
        assert_eq!(
            ["a", "b"].map(|caller| ask(caller, json!({"type": "ts"}))["ts"].clone()),
            [0, 1]
        );
    }
}
