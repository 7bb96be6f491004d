//! What a run will do. A plan and a program decide a run in virtual time completely.

mod challenges;
mod faults;
pub mod flags;
pub mod script;
mod settings;
pub mod topology;

pub use faults::{Fault, FaultKind};
pub use settings::{Distribution, Limits, Nemesis, Settings};

use self::script::Script;
use crate::random::Random;
use serde::{Deserialize, Serialize};
use synod_types::{InvalidValue, Unique};

/// The latest version of `plan.json`. Version 2 added hunts, and 3 the second final reads.
const VERSION: u64 = 3;

/// A plan without a version has the first one.
fn first_version() -> u64 {
    1
}

/// The content of `plan.json`. It does not name the program, so replaying somebody's plan runs only your own code.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Plan {
    #[serde(rename = "synod_plan", default = "first_version")]
    pub version: u64,
    #[serde(rename = "flags")]
    pub settings: Settings,
    pub faults: Vec<Fault>,
    /// The worker that starts last in the final phase. Maelstrom's checker of sets trusts its read.
    pub last_worker: usize,
    /// The requests of the main phase. A new plan has none: they depend on which workers are free, so the run generates them.
    pub requests: Option<Vec<Request>>,
    /// In a run of a hunt, a partition also drops the messages in flight, and only wrong answers count.
    #[serde(rename = "hunted", default, skip_serializing_if = "std::ops::Not::not")]
    pub is_hunted: bool,
    /// A shrunk run asks only whether one failure returns, so it may pass with very few requests.
    #[serde(rename = "shrunk", default, skip_serializing_if = "std::ops::Not::not")]
    pub is_shrunk: bool,
    /// Adds faults and requests during the run. The plan of the finished run has those instead.
    #[serde(skip)]
    pub script: Option<Script>,
}

/// An operation that a worker starts at a time of the main phase, or as soon after it as the worker is free.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Request {
    /// The key of its random choices.
    pub id: u64,
    pub time_ns: u64,
    pub worker: usize,
    pub action: Action,
}

/// What a worker does in one operation.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Action {
    Echo(String),
    Generate,
    Broadcast(u64),
    ReadMessages,
    AddElement(u64),
    ReadSet,
    AddDelta(i64),
    ReadCounter,
    Read {
        key: u64,
    },
    Write {
        key: u64,
        value: u64,
    },
    Cas {
        key: u64,
        from: u64,
        to: u64,
    },
    Txn(Vec<Step>),
    Send {
        key: String,
        message: u64,
    },
    Poll,
    Assign(Vec<String>),
    /// Assigns keys at offset 0, without asking the node.
    Rewind(Vec<String>),
    /// Replaces the worker's client.
    Crash,
}

impl Action {
    /// The key of a request of `lin-kv`.
    pub fn register(&self) -> Option<u64> {
        match *self {
            Action::Read { key } | Action::Write { key, .. } | Action::Cas { key, .. } => Some(key),
            _ => None,
        }
    }
}

/// A key, and the value to write to it or append to it. A step without a value reads.
pub type Step = (u64, Option<u64>);

impl Plan {
    pub fn new(settings: Settings) -> Plan {
        let random = Random::new(settings.seed);
        Plan {
            version: VERSION,
            faults: faults::generate(&settings, random.of("faults")),
            last_worker: random.of("last worker").index(settings.concurrency),
            requests: None,
            is_hunted: false,
            is_shrunk: false,
            script: None,
            settings,
        }
    }

    /// A plan that has only the faults and requests of its script.
    pub fn hunted(settings: Settings, script: Option<Script>) -> Plan {
        Plan {
            version: VERSION,
            faults: Vec::new(),
            last_worker: Random::new(settings.seed).of("last worker").index(settings.concurrency),
            requests: script.is_none().then(Vec::new),
            is_hunted: true,
            is_shrunk: false,
            script,
            settings,
        }
    }

    /// Reads a plan, which may have been edited by hand.
    pub fn parse(json: &str) -> Result<Plan, String> {
        InvalidValue::read_text::<Unique>(json).map_err(|error| error.to_string())?;
        check_version(json)?;
        let plan: Plan = serde_json::from_str(json).map_err(|error| error.to_string())?;
        let Settings { concurrency, time_limit_ns, nodes, .. } = &plan.settings;
        if plan.last_worker >= *concurrency {
            return Err(format!("there is no worker {}", plan.last_worker));
        }
        if let Some(request) = plan
            .requests()
            .iter()
            .find(|it| it.worker >= *concurrency || it.time_ns > *time_limit_ns)
        {
            return Err(format!(
                "request {} has an unknown worker, or is after the time limit",
                request.id
            ));
        }
        if plan
            .faults
            .iter()
            .any(|it| !it.kind.fits(nodes.len()) || it.start_ns > it.end_ns.min(*time_limit_ns))
        {
            return Err("each fault must list known nodes in order, and start before its end and the time limit".to_owned());
        }
        Ok(plan)
    }

    /// Whether the run may repeat its final reads. An older plan must give the history that was stored with it.
    pub fn may_read_again(&self) -> bool {
        self.version >= 3
    }

    pub fn requests(&self) -> &[Request] {
        self.requests.as_deref().unwrap_or_default()
    }
}

/// Reads only the version, because another version may have other fields.
fn check_version(json: &str) -> Result<(), String> {
    #[derive(Deserialize)]
    struct Versioned {
        synod_plan: u64,
    }
    match serde_json::from_str(json) {
        Ok(Versioned { synod_plan: other }) if !(1..=VERSION).contains(&other) => Err(format!(
            "this plan has version {other}, and this Synod reads version {VERSION}. Update Synod."
        )),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_plan_without_a_version_keeps_its_meaning_and_a_newer_one_is_refused() {
        let plan = Plan::new(Settings::of("--node-count 3 --nemesis partition"));
        let json = serde_json::to_string(&plan).unwrap();
        let fields = json.strip_prefix(r#"{"synod_plan":3,"#).expect("the version comes first");
        assert_eq!(Plan::parse(&format!("{{{fields}")), Ok(Plan { version: 1, ..plan }));
        let twice = Plan::parse(&format!(r#"{{"faults":[],{fields}"#)).unwrap_err();
        assert_eq!(twice, "line 1: found `faults` twice, expected each name once");
        let error = Plan::parse(r#"{"new_field":[],"synod_plan":4}"#).unwrap_err();
        assert!(error.contains("has version 4") && error.ends_with("Update Synod."), "{error}");
    }
}
