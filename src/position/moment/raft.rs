//! The logs of a Raft run as a position.

use super::shown::{Message, Shown, check_size, items, number};
use crate::base::words::counted;
use crate::position::limits::{ENTRIES_MAX, TERM_MAX};
use crate::position::raft::Position;
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// Logs that lose their beginning keep up to this many of the entries that all nodes have.
const COMMON_KEPT: u64 = 3;

pub(super) fn text(shown: &mut Shown) -> Result<String, String> {
    check_size(shown.views.len(), "nodes")?;
    if have_members_changed(&shown.views) {
        return Err(
            "The members of this cluster have changed, and those of a position are fixed.".into()
        );
    }
    shown.warn_of_faults();
    warn_of_stale_leaders(shown);
    let effective =
        shown.under_way.iter().filter(|it| can_change_answers(it, &shown.views)).count();
    if effective > 0 {
        shown.warn(format!(
            "The position leaves out {} under way that could change a log or elect a leader.",
            counted(effective, "message")
        ));
    }
    let first = first_entry(&shown.views)?;
    if first > 1 {
        shown.warn(format!(
            "Entry 1 of the position is entry {first} of the run. All nodes have the same entries before it."
        ));
    }
    let terms = |view: &Value| {
        (first..=number(&view["log"]["last"])).filter_map(|index| term_at(view, index)).collect()
    };
    let logs = within_term_limit(shown.views.iter().map(terms).collect(), shown);
    let position = Position::new(logs, shown.down.clone()).map_err(|error| error.cause)?;
    Ok(crate::position::Position::Raft(position).settled_text())
}

fn have_members_changed(views: &[Value]) -> bool {
    let all = json!((0..views.len()).collect::<Vec<_>>());
    views.iter().any(|view| {
        let is_change = |entry: &Value| entry["kind"] == "config";
        view["config"]["voters"] != all || items(&view["log"]["entries"]).iter().any(is_change)
    })
}

/// A leader of the latest term can do nothing that it could not do after winning again. One of an older term can.
fn warn_of_stale_leaders(shown: &mut Shown) {
    let latest = shown.views.iter().map(|view| number(&view["term"])).max().unwrap_or_default();
    for node in 0..shown.views.len() {
        let term = number(&shown.views[node]["term"]);
        if shown.views[node]["role"] == "leader" && term < latest {
            shown.warn(format!(
                "Node {node} still acts as the leader of term {term}, although term {latest} has begun. \
                 The answers assume that it has restarted. New entries of this leader could change them."
            ));
        }
    }
}

fn can_change_answers(Message { from, to, kind, body }: &Message, views: &[Value]) -> bool {
    let term = number(&body["term"]);
    let stands = |node: usize| views[node]["role"] == "candidate" && views[node]["term"] == term;
    let is_current = term >= number(&views[*to]["term"]);
    match kind.as_str() {
        "RequestVote" => is_current && stands(*from),
        "RequestVoteReply" => body["granted"] == true && stands(*to),
        "AppendEntries" => is_current && !items(&body["entries"]).is_empty(),
        "InstallSnapshot" => is_current,
        _ => false,
    }
}

/// Returns the index of the run at which the position begins. That is 1, unless the logs are too long or a snapshot has
/// replaced entries. Entries that all nodes have change no answer about later ones, so the position can leave them out.
fn first_entry(views: &[Value]) -> Result<u64, String> {
    let greatest = |field: fn(&Value) -> &Value| views.iter().map(field).map(number).max();
    let longest = greatest(|view| &view["log"]["last"]).unwrap_or_default();
    let compacted = greatest(|view| &view["log"]["snapshot"]["index"]).unwrap_or_default();
    let needed = (longest + 1).saturating_sub(ENTRIES_MAX as u64).max(compacted);
    if needed <= 1 {
        return Ok(1);
    }
    let is_common = |index: &u64| {
        let term = term_at(&views[0], *index);
        term.is_some() && views.iter().all(|view| term_at(view, *index) == term)
    };
    match (needed..=longest).take_while(is_common).last() {
        Some(common) => Ok(needed.max((common + 1).saturating_sub(COMMON_KEPT))),
        None if needed == compacted => Err(format!(
            "A snapshot has replaced the entries up to {compacted}, and not all nodes have them."
        )),
        None => Err(format!(
            "The logs differ in more than the {ENTRIES_MAX} entries that a position can show."
        )),
    }
}

fn term_at(view: &Value, index: u64) -> Option<u64> {
    let mut known = items(&view["log"]["entries"]).iter().chain([&view["log"]["snapshot"]]);
    known.find(|entry| entry["index"] == index)?["term"].as_u64()
}

/// Numbers the terms again if they are too high. A gap stays a gap, because leaders without entries may have had it.
fn within_term_limit(logs: Vec<Vec<u64>>, shown: &mut Shown) -> Vec<Vec<u32>> {
    let terms: BTreeSet<u64> = logs.iter().flatten().copied().collect();
    let is_too_high = terms.last().is_some_and(|last| *last > u64::from(TERM_MAX));
    if is_too_high {
        shown.warn(format!("The terms of this run go above {TERM_MAX}, so the position has lower ones in the same order."));
    }
    let widest_gap =
        if is_too_high { (u64::from(TERM_MAX) / terms.len() as u64).max(1) } else { u64::MAX };
    let renumbered = |term: &u64| {
        let earlier = [&0].into_iter().chain(&terms);
        let gaps = terms.range(..=term).zip(earlier).map(|(term, earlier)| term - earlier);
        gaps.map(|gap| gap.min(widest_gap)).sum::<u64>() as u32
    };
    logs.iter().map(|log| log.iter().map(renumbered).collect()).collect()
}
