//! Takes a position from a moment of a real run, and says what the position leaves out.

mod kv;
mod paxos;
mod raft;
mod shown;

use super::error::PositionError;
use super::script::registry;
use crate::scenario::BUDGET;
use serde::Serialize;
use serde_json::Value;
use shown::Shown;

/// The position at one moment of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Capture {
    /// The position as text.
    pub text: String,
    /// Where the run differs from what the answers assume, in sentences.
    pub warnings: Vec<String>,
}

/// Plays a scenario of Raft, Paxos or the key-value store up to a number of events, and returns the position there.
///
/// The store has a position for each key. The default `key` is the first.
///
/// # Errors
/// The scenario is invalid, or no position can show the moment. For example, the members of a Raft cluster have changed.
pub fn of_run(scenario: Value, events: u32, key: Option<&str>) -> Result<Capture, PositionError> {
    let protocol = scenario["protocol"].as_str().unwrap_or_default().to_owned();
    let refuse = |cause: String| {
        PositionError::new(format!("Synod cannot make a position of this moment. {cause}"))
    };
    let text_of: fn(&mut Shown, Option<&str>) -> Result<String, String> = match protocol.as_str() {
        "raft" => |shown, _| raft::text(shown),
        "paxos" => |shown, _| paxos::text(shown),
        "kv" => kv::text,
        _ => {
            return Err(refuse(
                "Only Raft, Paxos and the key-value store have positions.".to_owned(),
            ));
        }
    };
    let mut run = registry().open(scenario, BUDGET).map_err(|it| refuse(it.to_string()))?.run;
    while run.position() < events && run.step().map_err(|it| refuse(it.to_string()))? {}
    let mut shown = Shown::of(&*run);
    let text = text_of(&mut shown, key).map_err(refuse)?;
    Ok(Capture { text, warnings: shown.warnings })
}
