//! The simulated world in which protocol cores run: virtual time, network, disks, clocks, faults,
//! clients, the trace and keyframes. It depends only on the traits of [`crate::base`] and names no
//! protocol.

mod act;
mod action;
mod agenda;
mod client;
mod clock;
mod detail;
mod explanations;
mod forger;
mod idle;
mod in_flight;
mod json;
mod keyframes;
mod marks;
mod meaning;
mod network;
mod node;
mod reasons;
mod run;
mod script;
mod setup;
mod simulation;
mod spacetime;
mod step;
mod trace;
mod traffic;
mod uplink;
#[cfg(feature = "hunt")]
mod walk;
mod words;
mod world;

pub use crate::base::ActionError;
pub use act::NODES_MAX;
pub use action::{Action, Entry, Pick};
pub use client::{CLIENTS_MAX, ClientSummary, OpenRequest, RequestRecord, RequestStatus};
pub use clock::DRIFT_PPM_MAX;
pub use meaning::{EventExplanation, MessageRequest};
pub use network::{Conditions, Loss};
pub use run::{OverBudget, Run};
pub(crate) use script::{Checked, Script};
pub use setup::{Clients, Setup};
#[doc(hidden)]
pub use simulation::MarkCode;
pub use simulation::{
    Counts, IdleEntry, MessageDetail, MessageFate, MilestoneRecord, NodeDetail, Operation,
    PeerRecord, Progress, Simulation, Status, Tally, TimerRecord, TraceEvent, ViolationRecord,
};
pub use step::{BANDWIDTH_MAX, SEED_MAX};
pub(crate) use step::{Step, check_nodes};
#[doc(hidden)]
pub use trace::{Body, Event, Flight, Mark, NONE, PackedActor, Peer, Place, Reply, Request};
pub use trace::{EventKind, Trace};
pub use traffic::Traffic;

#[cfg(feature = "hunt")]
pub(crate) use node::timer_name;
#[cfg(feature = "hunt")]
pub use walk::{Choice, Walk};

#[cfg(test)]
mod tests;
