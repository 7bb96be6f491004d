//! The initial state of a run, read from a valid scenario.

use super::network::Conditions;
use super::sites::Sites;
use crate::base::{Core, DescribeOptions, Micros, NodeId};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The built-in clients. Each sends a request, waits for the response, pauses, and goes on.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, DescribeOptions)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[describe(under = "clients")]
#[serde(default, deny_unknown_fields)]
pub struct Clients {
    /// How many clients send requests on their own.
    #[cfg_attr(not(target_arch = "wasm32"), schemars(range(max = 1000)))]
    #[describe("Clients", group = "Clients and their requests", to = 1_000)]
    pub count: u16,
    /// How long a client waits between a response and its next request.
    #[describe("Pause between requests")]
    #[serde(rename = "think_ms")]
    pub think: [Micros; 2],
    /// How long a client waits for a response. Then it gives up, unless it has another attempt.
    #[describe("Client timeout")]
    #[serde(rename = "timeout_ms")]
    pub timeout: Micros,
    /// How often a client sends a request before it gives up. The operation may still take effect
    /// afterwards. With 0 it gives up only for its next request.
    pub attempts: u32,
    /// Least and greatest latency between clients and nodes, in milliseconds.
    #[serde(rename = "latency_ms")]
    pub latency: [Micros; 2],
    /// The name of their workload; the protocol's first one when left out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub workload: Option<String>,
}

impl Default for Clients {
    /// No built-in clients. Requests from the script or from a user time out after half a second.
    fn default() -> Clients {
        Clients {
            count: 0,
            think: [Micros::from_ms(20), Micros::from_ms(60)],
            timeout: Micros::from_ms(500),
            attempts: 8,
            latency: [Micros::from_ms(2), Micros::from_ms(6)],
            workload: None,
        }
    }
}

/// The settings that stay fixed during a run.
#[derive(Clone, Debug)]
pub struct Setup<C: Core> {
    /// The random seed.
    pub seed: u64,
    /// The protocol's options.
    pub options: Arc<C::Options>,
    /// The first members, 0 to n - 1.
    pub members: Vec<NodeId>,
    /// How links carry messages at the start.
    pub conditions: Conditions,
    /// Whether messages wait for manual delivery at the start.
    pub manual: bool,
    /// The sites at the start.
    pub sites: Sites,
    /// The built-in clients.
    pub clients: Clients,
    /// Index into [`Core::WORKLOADS`].
    pub workload: usize,
    /// Whether the monitor checks the protocol's properties.
    pub watch: bool,
}
