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
mod lines;
#[doc(hidden)]
pub mod logical_time;
mod marks;
mod meaning;
mod network;
mod node;
mod reasons;
mod run;
mod script;
mod setup;
mod simulation;
mod sites;
mod spacetime;
mod step;
mod timings;
mod trace;
mod traffic;
mod uplink;
#[cfg(feature = "hunt")]
mod walk;
mod words;
mod world;

pub use action::{Action, Entry, Pick};
pub use client::{ClientSummary, OpenRequest, RequestRecord, RequestStatus};
pub use meaning::{EventExplanation, MessageRequest};
pub use network::Conditions;
pub use run::OverBudget;
pub(crate) use script::{Checked, Script};
pub use setup::Clients;
pub(crate) use setup::Setup;
pub use simulation::{
    Counts, IdleEntry, MessageDetail, MessageFate, MilestoneRecord, NodeDetail, Operation,
    PeerRecord, Progress, Simulation, Status, Tally, TimerRecord, TraceEvent, ViolationRecord,
};
pub(crate) use sites::Sites;
pub use sites::{Site, SiteSummary};
pub(crate) use step::{BANDWIDTH_MAX, SEED_MAX};
pub(crate) use step::{Step, check_nodes};
pub use timings::{Outage, Timing, Timings};
pub use traffic::Traffic;

#[cfg(feature = "hunt")]
pub(crate) use node::timer_name;
#[cfg(feature = "hunt")]
pub(crate) use walk::{Choice, Walk};

// Only our own crates need these.
#[doc(hidden)]
pub use {
    act::NODES_MAX,
    client::CLIENTS_MAX,
    lines::SourceLine,
    run::Run,
    simulation::MarkCode,
    trace::{Body, Event, NONE, Peer, Reply, Request, Trace},
};

#[cfg(test)]
mod tests;
