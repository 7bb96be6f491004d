//! What a Raft core needs to run as a real process. `synod node` and `synod locks` share it.

pub mod change;
pub mod driver;
pub mod wire;
