//! The limits of a position, and the checks that all systems share.

use super::error::PositionError;
use super::names::Names;
use crate::base::printable;
use std::ops::RangeInclusive;

/// The most nodes of any position.
pub const NODES_MAX: usize = 7;
/// The fewest nodes of Raft and of Paxos.
pub const NODES_MIN: usize = 3;
/// The most entries of a Raft log.
pub const ENTRIES_MAX: usize = 20;
/// The highest Raft term.
pub const TERM_MAX: u32 = 99;
/// The most versions of a key.
pub const VERSIONS_MAX: usize = 26;
/// The most writers in the vectors of a key.
pub const WRITERS_MAX: usize = 12;
/// The most characters in the name of a node, a value, a version or a writer.
pub const NAME_MAX: usize = 24;
/// The most bytes of a position's text.
pub const TEXT_MAX: usize = 64 * 1024;

/// Checks the number of nodes and their names. Afterwards `names` has one item for each node.
pub(super) fn check_nodes(
    names: &mut Names,
    count: usize,
    allowed: RangeInclusive<usize>,
) -> Result<(), PositionError> {
    if !allowed.contains(&count) {
        let (min, max) = allowed.into_inner();
        let cause = format!("A position has {min} to {max} nodes, and this one has {count}.");
        return Err(PositionError {
            node: (count > max).then_some(max),
            ..PositionError::new(cause)
        });
    }
    if names.0.len() > count {
        return Err(PositionError::new("There are more names than nodes."));
    }
    names.0.resize(count, None);
    for node in 0..count {
        let refuse = |cause| PositionError::at_node(node, cause);
        names.typed(node).map_or(Ok(()), check_node_name).map_err(refuse)?;
        let name = names.subject(node);
        if (0..node).any(|earlier| names.subject(earlier) == name) {
            return Err(refuse(format!("Two nodes have the name {name}.")));
        }
    }
    Ok(())
}

/// Checks that a node's name can stand before a colon.
fn check_node_name(name: &str) -> Result<(), String> {
    let is_allowed = |it: char| it.is_alphanumeric() || " _-.'()#".contains(it);
    let is_tidy = name == name.trim() && !name.contains("  ") && !name.starts_with('#');
    if !name.chars().all(is_allowed) || !name.contains(char::is_alphanumeric) || !is_tidy {
        return Err(format!("{} is not a name. Use letters and digits.", quoted(name)));
    }
    check_length(name)
}

/// Checks the name of a value, a version or a writer. `noun` says which it is.
pub(super) fn check_word(word: &str, noun: &str) -> Result<(), String> {
    let is_allowed = |it: char| it.is_alphanumeric() || "_-.'".contains(it);
    if !word.chars().all(is_allowed) || !word.contains(char::is_alphanumeric) {
        return Err(format!(
            "{} is not a {noun}. Use one word of letters and digits.",
            quoted(word)
        ));
    }
    check_length(word)
}

fn check_length(name: &str) -> Result<(), String> {
    match name.chars().count() > NAME_MAX {
        true => Err(format!("{} has more than {NAME_MAX} characters.", quoted(name))),
        false => Ok(()),
    }
}

/// The user's text within a message: in quotes, escaped, and cut if it is long.
pub(super) fn quoted(text: &str) -> String {
    format!("“{}”", printable(&crate::base::words::shortened(text, 32)))
}
