//! How long requests and messages take, and the sites that make them slow.

use super::super::to_js;
use super::{WebSimulation, moment};
use crate::base::NodeId;
use crate::scenario::Availability;
use crate::sim::PeerRecord;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

#[wasm_bindgen(js_class = Simulation)]
impl WebSimulation {
    /// The `availability` of a report that ends at `until_ms`, or at `end_ms` if that is earlier. The run does not move.
    ///
    /// # Errors
    /// Never: all of it are plain numbers.
    #[wasm_bindgen(unchecked_return_type = "Report['availability']")]
    pub fn availability(&self, until_ms: f64) -> Result<JsValue, JsValue> {
        to_js(&Availability::of(&self.run.timings(Some(moment(until_ms)))))
    }

    /// The requests that `availability` counts, in order of the calls. Each has six numbers: the times of its call and its
    /// end in milliseconds, its status, its client, and the events of its call and its end. The status is 0 waiting,
    /// 1 answered, 2 refused or 3 given up. While it waits, both numbers of its end are -1.
    pub fn timings(&self, until_ms: f64) -> Vec<f64> {
        let mut numbers = Vec::new();
        for it in self.run.timings(Some(moment(until_ms))).requests {
            let (ended, end) = it.end.map_or((-1.0, -1.0), |(id, at)| (id.into(), at.as_ms()));
            let (status, client) = (f64::from(it.status as u8), f64::from(it.client));
            numbers.extend([it.call.1.as_ms(), end, status, client, it.call.0.into(), ended]);
        }
        numbers
    }

    /// The sites with the nodes and clients that are there now, and with the distance to each site in this order.
    ///
    /// # Errors
    /// Never: all of it are texts and numbers.
    #[wasm_bindgen(
        unchecked_return_type = "{ name: string; nodes: number[]; clients: number[]; distance_ms: number[] }[]"
    )]
    pub fn sites(&self) -> Result<JsValue, JsValue> {
        to_js(&self.run.sites())
    }

    /// The least and greatest latency of a link now, with the distance between sites. Empty if there is no such link.
    /// Client c is -c - 1.
    pub fn latency_ms(&self, from: i32, to: i32) -> Vec<f64> {
        let peer = |end: i32| match u32::try_from(end) {
            Ok(node) => PeerRecord::Node(NodeId(u16::try_from(node).unwrap_or(u16::MAX))),
            Err(_) => PeerRecord::Client(end.unsigned_abs() - 1),
        };
        self.run.latency(peer(from), peer(to)).iter().flatten().map(|it| it.as_ms()).collect()
    }

    /// The links between nodes that an action has made slower than `network` says: pairs of sender and receiver.
    pub fn slow_links(&self) -> Vec<u16> {
        self.run.slow_links().as_flattened().iter().map(|node| node.0).collect()
    }
}
