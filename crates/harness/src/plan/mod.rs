//! What a run will do. A plan and a program decide a run in virtual time completely.

mod challenges;
mod faults;
pub mod flags;
mod settings;
pub mod topology;

pub use faults::{Fault, FaultKind};
pub use settings::{Distribution, Limits, Settings};

use crate::random::Random;
use serde::{Deserialize, Serialize};

/// The content of `plan.json`. It does not name the program, so replaying somebody's plan runs only your own code.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Plan {
    #[serde(rename = "flags")]
    pub settings: Settings,
    pub faults: Vec<Fault>,
    /// The worker that starts last in the final phase. Maelstrom's checker of sets trusts its read.
    pub last_worker: usize,
    /// The requests of the main phase. A new plan has none: they depend on which workers are free, so the run generates them.
    pub requests: Option<Vec<Request>>,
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

/// A key, and the value to write to it or append to it. A step without a value reads.
pub type Step = (u64, Option<u64>);

impl Plan {
    pub fn new(settings: Settings) -> Plan {
        let random = Random::new(settings.seed);
        Plan {
            faults: faults::generate(&settings, random.of("faults")),
            last_worker: random.of("last worker").index(settings.concurrency),
            requests: None,
            settings,
        }
    }

    /// Reads a plan, which may have been edited by hand.
    pub fn parse(json: &str) -> Result<Plan, String> {
        let plan: Plan = serde_json::from_str(json.trim_start_matches('\u{feff}'))
            .map_err(|error| error.to_string())?;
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

    pub fn requests(&self) -> &[Request] {
        self.requests.as_deref().unwrap_or_default()
    }
}
