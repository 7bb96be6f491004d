//! The options of a scenario that are not part of [`Options`]: where the storage is, and how
//! clients behave.

use super::{Locks, Options};
use crate::base::{Core, DescribeChoices, DescribeOptions, InvalidValue, NodeId, Schema};
use crate::protocol::raft;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};
use std::sync::Arc;

/// The options of the lock manager that a real lock service lacks.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize, DescribeOptions, Schema)]
#[serde(default)]
pub(super) struct SimulatedLocks {
    /// Whether clients reach the storage through the lock service.
    #[describe("The storage is", group = "Sessions and tokens")]
    pub design: Design,
    /// A client that holds a lock or waits for one renews its session three times in each lease,
    /// unless it is paused. These requests are in no history.
    #[describe("Clients renew their lease")]
    pub keep_alive: bool,
}

/// How clients reach the storage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[derive(Serialize, Deserialize, DescribeChoices, Schema)]
#[schemars(rename = "LockDesign")]
#[serde(rename_all = "snake_case")]
pub(super) enum Design {
    /// The storage is part of the replicated state, so writes and reads pass through the lock service.
    #[default]
    #[describe("part of the lock service")]
    SharedLog,
    /// The last of at least two nodes is the storage, and clients send writes and reads straight to
    /// it. A write renews no lease. So a holder can lose the lock service and still reach the storage.
    #[describe("a node of its own")]
    SeparateStorage,
}

/// The options of Raft and the lock table, with those of the storage and the clients beside them.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct DesignedOptions {
    #[serde(flatten)]
    pub(super) raft: Arc<raft::Options<Options>>,
    #[serde(flatten)]
    pub(super) simulated: SimulatedLocks,
    /// The node that is the storage, once the size of the cluster is known.
    #[serde(skip)]
    pub(super) storage: Option<NodeId>,
}

impl DesignedOptions {
    /// Reads a scenario's `options`. Serde cannot refuse unknown fields beside flattened ones, so this splits them first.
    pub(super) fn read(mut json: Value) -> Result<DesignedOptions, InvalidValue> {
        let names = || SimulatedLocks::DESCRIBED.iter().map(|option| option.name);
        let own: Map<_, _> =
            names().filter_map(|name| json.as_object_mut()?.remove_entry(name)).collect();
        let raft = Locks::read_options(json).map_err(|mut invalid| {
            if invalid.found == format!("an unknown field `{}`", invalid.path) {
                invalid.expected.extend(names().map(|name| format!(", `{name}`")));
            }
            invalid
        })?;
        let simulated = InvalidValue::read(own.into())?;
        Ok(DesignedOptions { raft: Arc::new(raft), simulated, storage: None })
    }

    /// The options as [`DesignedOptions::read`] reads them.
    pub(super) fn written(&self) -> Value {
        let mut json = Locks::write_options(&self.raft);
        json["design"] = json!(self.simulated.design);
        json["keep_alive"] = json!(self.simulated.keep_alive);
        json
    }

    /// How many nodes are not part of the lock service.
    pub(super) fn storage_nodes(&self) -> usize {
        usize::from(self.simulated.design == Design::SeparateStorage)
    }

    /// The first members of the lock service, among the first nodes of a run.
    pub(super) fn service<'a>(&self, founders: &'a [NodeId]) -> &'a [NodeId] {
        &founders[..founders.len().saturating_sub(self.storage_nodes())]
    }
}
