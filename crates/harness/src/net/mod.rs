//! Messages: their form, their way through the network, and the services that answer them.

mod network;
pub mod services;
pub mod wire;

pub use network::Network;
