//! Finds a counter's lost update: a node reads a sum from a service, and writes over a newer one.

use crate::net::wire;
use crate::recording::{Failure, Message, Operation, Recording, Role};
use crate::text::shortened;
use crate::time::seconds;
use std::collections::BTreeMap;

pub const ADVICE: &[&str] = &[
    "Another write can come between a read and a write, even if the read is fresh. Use cas, and read again if it fails.",
];

/// A sum, and the index of the message that carries it.
type Sum = (i64, usize);

/// Adds the first lost update to the failure. Returns whether there is one.
pub fn add_first(failure: &mut Failure, run: &Recording) -> bool {
    let Some((key, [(read, _), (lost, lost_by), (written, write)])) = find(run) else {
        return false;
    };
    let [earlier, later] = [lost_by, write].map(|id| &run.messages[id]);
    failure.details.push(format!(
        "{} overwrote an update in {} at {}: it read {read} for key {} and wrote {written}, but {} had stored {lost}.",
        run.name_of(later.from), run.name_of(later.to), seconds(later.ended), shortened(&key, 60), run.name_of(earlier.from)
    ));
    failure.messages.push(write);
    true
}

/// Returns the key, and the sums that were read, overwritten and written.
fn find(run: &Recording) -> Option<(String, [Sum; 3])> {
    let (mut requests, mut reads, mut stored) = (BTreeMap::new(), BTreeMap::new(), BTreeMap::new());
    // A service replies in the order in which the requests take effect.
    for (id, Message { from, to, body, .. }) in run.messages.iter().enumerate() {
        if run.role_of(*to) == Role::Service {
            let request = wire::value(body);
            requests.insert((from, to, request["msg_id"].to_string()), (id, request));
        }
        // The replicas of lww-kv lose updates with cas too.
        if !["lin-kv", "seq-kv"].contains(&run.name_of(*from)) {
            continue;
        }
        let reply = wire::value(body);
        let Some((asked, request)) = requests.remove(&(to, from, reply["in_reply_to"].to_string()))
        else {
            continue;
        };
        let key = request["key"].to_string();
        let is_write = request["type"] == "write";
        if request["type"] == "read" {
            reads.insert((to, from, key), (reply["value"].as_i64().unwrap_or(0), id));
        } else if reply["type"] != "error"
            && let Some(sum) = request[if is_write { "value" } else { "to" }].as_i64()
            && let Some(lost) = stored.insert((from, key.clone()), (sum, asked))
            && let Some(&read) = reads.get(&(to, from, key.clone()))
            && is_write
            && read.0 != lost.0
            && run.operations.iter().any(|add| leads_from(add, read, (sum, asked), run))
        {
            return Some((key, [read, lost, (sum, asked)]));
        }
    }
    None
}

/// Whether the node computed the written sum from the read one, during this operation.
fn leads_from(add: &Operation, (old, read): Sum, (new, write): Sum, run: &Recording) -> bool {
    let [read, write] = [read, write].map(|id| &run.messages[id]);
    add.node == write.from
        && add.start <= read.sent
        && write.sent <= add.end
        && add.function == "add"
        && add.value.parse() == Ok(new.wrapping_sub(old))
}
