//! The server of `synod relay`. It stores and forwards opaque bytes between the members of a room.
//! docs/reference/relay-protocol.md describes the protocol. `synod serve` also serves its page with this crate.
//!
//! Two editors on different machines are seldom online together, so a server must keep their updates. They need not trust it
//! with their text: browsers encrypt each payload, and a room is only a numbered log. The relay has no accounts either. A room's
//! id is a hash of its public keys, so a signature proves the right to write.
//!
//! One thread runs all connections. They check each frame, and pass it to the hub. The hub's thread owns the rooms and the
//! database. It commits all waiting writes together, and never waits for a client.
//!
//! For example, a writer appends an update. `requests.rs` checks the frame, and the hub stores it as entry 8. After the commit,
//! the writer gets its ack, and the other members get the entry. A member who joins later loads it with the log.
//!
//! What must stay true: nobody sees an entry or its ack before it is on disk, and a slow client delays no other (`outbox.rs`).

// Only our own crates need this one.
#![doc(hidden)]

// The network.
mod address;
mod connection;
mod files;
mod listener;
mod origins;
mod outbox;
mod routes;

// The protocol.
mod frames;
mod parts;
mod requests;

// The rooms.
mod hub;
mod removals;
mod room;
mod store;
mod stored;

// Resources.
mod limits;
mod memory;

pub use address::public_address;
pub use files::Files;
pub use limits::Limits;
pub use listener::serve;
pub use routes::Relay;
pub use stored::{StoredRoom, list_rooms, remove_rooms};

/// Notifies the operator. Unlike `eprintln!`, it does not panic if the log's disk is full.
fn warn(message: &str) {
    use std::io::Write;
    let _ = writeln!(std::io::stderr(), "{message}");
}
