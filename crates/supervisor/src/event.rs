//! What a cluster reports.

use std::{error::Error, fmt, process::ExitStatus, time::Duration};

/// Something that a node did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// The time since the cluster was made.
    pub time: Duration,
    /// The node's number.
    pub node: usize,
    /// What it did.
    pub kind: EventKind,
}

/// After any kind but `Output` and `Log`, the node is down.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EventKind {
    /// A line of standard output, without its end. Invalid UTF-8 is replaced.
    Output(String),
    /// A line of standard error, without its end. The reader decides what invalid UTF-8 means in it.
    Log(Vec<u8>),
    /// The node's first process ended.
    Exit(ExitStatus),
    /// The node kept the processor busy, and did not answer.
    Spinning,
    /// The node produced too much.
    Flood(Flood),
    /// The node used too much memory.
    Memory {
        /// Its resident memory.
        bytes: u64,
    },
}

/// What a node produced too much of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flood {
    /// Standard output without a line end.
    LongLine,
    /// Lines of standard output.
    Output,
    /// Lines of standard error.
    Log,
    /// Threads or processes.
    Threads,
}

impl fmt::Display for Flood {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::LongLine => "it printed a line that does not end",
            Self::Output => "it wrote to standard output without stopping",
            Self::Log => "it wrote to standard error without stopping",
            Self::Threads => "it started thousands of threads or processes",
        })
    }
}

/// A node has reached for something outside itself, for which virtual time does not wait. This is
/// the inner error of [`Cluster::advance`](crate::Cluster::advance). The node has sent nothing yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutsideContact {
    /// The node's number.
    pub node: usize,
    /// An IP address with its port, or the path of a socket.
    pub address: String,
}

impl fmt::Display for OutsideContact {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { node, address } = self;
        write!(formatter, "node {node} talks to {address}, which needs real time")
    }
}

impl Error for OutsideContact {}
