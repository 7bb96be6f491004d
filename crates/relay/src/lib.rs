//! The server of `synod relay`. It stores and forwards opaque bytes between the members of a room.
//! docs/reference/relay-protocol.md describes the protocol.
//!
//! One thread runs all connections. They check each frame, and pass it to the hub. The hub's thread owns the rooms and the
//! database. It commits all waiting writes together, and never waits for a client.

// The network.
mod connection;
mod listener;
mod outbox;
mod routes;

// The protocol.
mod frames;
mod parts;
mod requests;

// The rooms.
mod hub;
mod room;
mod store;

// Resources.
mod limits;
mod memory;

pub use limits::Limits;
pub use listener::{public_address, serve};
pub use routes::Relay;

/// Notifies the operator. Unlike `eprintln!`, it does not panic if the log's disk is full.
fn warn(message: &str) {
    use std::io::Write;
    let _ = writeln!(std::io::stderr(), "{message}");
}
