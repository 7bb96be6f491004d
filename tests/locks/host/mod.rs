//! The parts of `synod locks` that have neither clock nor sockets. tests/cli/locks has the real processes.

/// The program is no library, so its modules are compiled again here.
#[expect(dead_code, reason = "the program uses the rest")]
#[path = "../../../src/cli/commands"]
mod commands {
    pub mod host {
        #[expect(clippy::disallowed_types, reason = "the program has a real clock")]
        pub mod driver;

        pub mod change;
        pub mod wire;
    }
    pub mod locks {
        pub mod command;
        pub mod digests;
        pub mod identity;
        pub mod journal;
        pub mod pace;
        pub mod recent;
        pub mod replica;
        pub mod report;
        pub mod service;
        pub mod survey;
    }
}

mod catch_up;
mod device;
mod empty_nodes;
mod forgotten;
mod journal;
mod late_requests;
mod links;
mod lost_disks;
mod lost_entries;
mod network;
mod power_cuts;
mod service;

use commands::locks::command::{Command, Grant, Wish};
use synod::protocol::locks::Mode;

fn wish(client: &str, lock: &str) -> Wish {
    let (client, lock) = (client.into(), lock.into());
    Wish { client, lock, mode: Mode::Exclusive, ttl_ms: 3_600_000, wait_ms: None, parent: None }
}

fn acquire(client: &str, lock: &str) -> Command {
    Command::Acquire(wish(client, lock))
}

fn grant(client: &str, lock: &str, token: u64) -> Grant {
    Grant { client: client.into(), lock: lock.into(), token }
}
