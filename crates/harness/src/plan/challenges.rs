//! The challenges of Gossip Glomers.

use super::settings::Limits;

pub const NAMES: [&str; 14] =
    ["1", "2", "3a", "3b", "3c", "3d", "3e", "4", "5a", "5b", "5c", "6a", "6b", "6c"];

pub const LIMITS: [Limits; 2] = [
    Limits {
        challenge: "3d",
        messages_per_operation: 30,
        latency_ms_median: 400,
        latency_ms_max: 600,
    },
    Limits {
        challenge: "3e",
        messages_per_operation: 20,
        latency_ms_median: 1000,
        latency_ms_max: 2000,
    },
];

const BROADCAST: &str = "-w broadcast --time-limit 20";
const KAFKA: &str = "-w kafka --concurrency 2n --time-limit 20 --rate 1000";
const TXN: &str =
    "-w txn-rw-register --concurrency 2n --time-limit 20 --rate 1000 --consistency-models";
const ALWAYS_AVAILABLE: &str = "--availability total --nemesis partition";

/// The flags of each test of a challenge. Only 6b has two.
pub fn tests(challenge: &str) -> Vec<String> {
    let flags = match challenge {
        "1" => "-w echo --node-count 1 --time-limit 10".to_owned(),
        "2" => {
            format!("-w unique-ids --node-count 3 --time-limit 30 --rate 1000 {ALWAYS_AVAILABLE}")
        }
        "3a" => format!("{BROADCAST} --node-count 1 --rate 10"),
        "3b" => format!("{BROADCAST} --node-count 5 --rate 10"),
        "3c" => format!("{BROADCAST} --node-count 5 --rate 10 --nemesis partition"),
        "3d" | "3e" => format!("{BROADCAST} --node-count 25 --rate 100 --latency 100"),
        "4" => {
            "-w g-counter --node-count 3 --time-limit 20 --rate 100 --nemesis partition".to_owned()
        }
        "5a" => format!("{KAFKA} --node-count 1"),
        "5b" | "5c" => format!("{KAFKA} --node-count 2"),
        "6a" => format!("{TXN} read-uncommitted --node-count 1 --availability total"),
        "6b" => {
            let calm = format!("{TXN} read-uncommitted --node-count 2");
            return vec![calm.clone(), format!("{calm} {ALWAYS_AVAILABLE}")];
        }
        "6c" => format!("{TXN} read-committed --node-count 2 {ALWAYS_AVAILABLE}"),
        _ => String::new(),
    };
    vec![flags]
}
