//! Decides whether sets and counters had the time to converge before a read.
//!
//! These workloads promise a value only "in the end". A read that lacks it is wrong only if the network was healed, and no
//! client has sent an update, for long enough. Maelstrom always waits 10 s. With a latency of 3 s, a correct broadcast along a
//! line of five nodes needs 12 s. Such a read proves nothing, so its failure becomes the undecided problem `unsettled`.

use super::history::{History, MILLISECOND, Operation};
use super::problem::{Problem, Severity};
use super::test::Test;
use crate::report::judgement::Answer;

pub(super) const UNSETTLED: &str = "unsettled";

/// The pause before the final reads is 10 s, but a real clock may show a little less.
const PAUSE_NS: u64 = 9000 * MILLISECOND;
/// A hop may need a question and its reply, and a delay may be above the mean.
const DELAYS_IN_HOP: u64 = 3;

impl Test {
    /// How long the latency alone may keep a value from a node. The value may have to pass all other nodes.
    pub fn crossing_ns(&self) -> u64 {
        let delays = DELAYS_IN_HOP * self.nodes.len() as u64;
        self.latency_ms.saturating_mul(delays * MILLISECOND)
    }
}

impl Problem {
    /// Whether later reads could clear the program of this, without contradicting a failure that Maelstrom rightly finds.
    pub fn may_settle(&self) -> bool {
        [UNSETTLED, "missing-on-node", "final-reads-differ"].contains(&&*self.kind)
    }
}

/// Returns the failure that `read` shows, or an undecided problem if the read came too early.
pub(super) fn if_settled(history: &History<'_>, read: &Operation, failure: Problem) -> Problem {
    // Another tool's history need not have a pause. Maelstrom's own rule then applies as it is.
    let needs_pause = history.test.is_by_synod || failure.maelstrom == Answer::Yes;
    let needed_ns = history.test.crossing_ns().max(if needs_pause { PAUSE_NS } else { 0 });
    let updates = history.operations.iter().filter(|it| it.function != "read");
    let last_update_ns = updates.map(|it| it.end.time_ns).max().unwrap_or(0);
    let since_ns = read.healthy_since_ns.map_or(u64::MAX, |healed| healed.max(last_update_ns));
    let quiet_ns = read.call.time_ns.saturating_sub(since_ns);
    if quiet_ns >= needed_ns || !read.call.has_time {
        return failure;
    }
    let text = format!(
        "{} An update may still have been on its way: the network had been healed and quiet for only {} s.",
        failure.text,
        quiet_ns / (1000 * MILLISECOND)
    );
    Problem { kind: UNSETTLED.to_owned(), severity: Severity::Unknown, text, ..failure }
}
