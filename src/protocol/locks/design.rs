//! The options of a scenario that are not part of [`Options`]: where the storage is, and how
//! clients behave.

use super::Options;
use crate::base::further::FurtherOptions;
use crate::base::{DescribeChoices, DescribeOptions, InvalidValue, NodeId, Schema};
use crate::protocol::raft;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The options of the lock manager that only scenarios have.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize, DescribeOptions, Schema)]
#[serde(default)]
pub(super) struct FurtherLocks {
    /// Whether clients reach the storage through the lock service.
    #[describe("The storage is", group = "Sessions and tokens")]
    pub design: Design,
    /// A client that holds a lock or waits for one renews its session three times in each lease,
    /// unless it is paused. These requests are in no history.
    #[describe("Clients renew their lease")]
    pub keep_alive: bool,
}

impl FurtherOptions<DesignedOptions> for FurtherLocks {
    fn join(&self, own: &mut DesignedOptions) -> Result<(), InvalidValue> {
        own.further = *self;
        Ok(())
    }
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

/// The options of Raft and the lock table, and what follows from the further ones.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(transparent)]
pub(crate) struct DesignedOptions {
    pub(super) raft: Arc<raft::Options<Options>>,
    #[serde(skip)]
    pub(super) further: FurtherLocks,
    /// The node that is the storage, once the size of the cluster is known.
    #[serde(skip)]
    pub(super) storage: Option<NodeId>,
}

impl DesignedOptions {
    /// How many nodes are not part of the lock service.
    pub(super) fn storage_nodes(&self) -> usize {
        usize::from(self.further.design == Design::SeparateStorage)
    }

    /// The first members of the lock service, among the first nodes of a run.
    pub(super) fn service<'a>(&self, founders: &'a [NodeId]) -> &'a [NodeId] {
        &founders[..founders.len().saturating_sub(self.storage_nodes())]
    }
}
