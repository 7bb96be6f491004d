//! The options of a scenario that are not part of [`Options`]: where the storage is, and how
//! clients behave. They cannot be fields of it. That would break programs which build the options
//! with a struct literal.

use super::{Locks, Options};
use crate::base::{Core, InvalidValue, NodeId};
use crate::protocol::raft;
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use serde_json::Value;
use std::sync::Arc;

/// How clients reach the storage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Design {
    /// The storage is part of the replicated state, so writes pass through the lock service.
    #[default]
    SharedLog,
    /// The last of the first nodes is the storage. The others are the lock service.
    SeparateStorage,
}

impl Design {
    fn is_shared_log(&self) -> bool {
        *self == Design::SharedLog
    }
}

/// The options of Raft and the lock table, and those of the design.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct DesignedOptions {
    #[serde(flatten)]
    pub(super) raft: Arc<raft::Options<Options>>,
    #[serde(default, skip_serializing_if = "Design::is_shared_log")]
    pub(super) design: Design,
    /// A client that holds a lock or waits for one renews its session by itself.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) keep_alive: bool,
    /// The node that is the storage, once the size of the cluster is known.
    #[serde(skip)]
    pub(super) storage: Option<NodeId>,
}

impl DesignedOptions {
    pub(super) fn read(mut json: Value) -> Result<DesignedOptions, InvalidValue> {
        Ok(DesignedOptions {
            design: take(&mut json, "design")?,
            keep_alive: take(&mut json, "keep_alive")?,
            raft: Arc::new(Locks::read_options(json)?),
            storage: None,
        })
    }

    /// The options as [`DesignedOptions::read`] reads them. Those of the design are left out while
    /// they have their defaults.
    pub(super) fn written(&self) -> Value {
        let mut json = Locks::write_options(&self.raft);
        if self.design != Design::SharedLog {
            json["design"] = serde_json::to_value(self.design).unwrap_or_default();
        }
        if self.keep_alive {
            json["keep_alive"] = true.into();
        }
        json
    }

    /// How many nodes are not part of the lock service.
    pub(super) fn storage_nodes(&self) -> usize {
        usize::from(self.design == Design::SeparateStorage)
    }

    /// The first members of the lock service, among the first nodes of a run.
    pub(super) fn service<'a>(&self, founders: &'a [NodeId]) -> &'a [NodeId] {
        &founders[..founders.len().saturating_sub(self.storage_nodes())]
    }
}

/// Removes an option from `json`, and reads it.
fn take<T: DeserializeOwned + Default>(json: &mut Value, name: &str) -> Result<T, InvalidValue> {
    match json.as_object_mut().and_then(|fields| fields.remove(name)) {
        Some(value) => InvalidValue::read(value).map_err(|invalid| invalid.under(name)),
        None => Ok(T::default()),
    }
}
