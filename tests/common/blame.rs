//! Whether a violation names the right nodes.

use std::collections::BTreeSet;
use synod::scenario::Report;
use synod::sim::ViolationRecord;

/// The nodes that a sentence names: "node 3", "Nodes 0 and 1".
fn named(text: &str) -> Vec<u16> {
    let number = |word: &str| word.trim_matches(|c: char| !c.is_ascii_digit()).parse::<u16>().ok();
    let words: Vec<&str> = text.split_whitespace().collect();
    let mut named = Vec::new();
    for (place, word) in words.iter().enumerate() {
        let at = |after: usize| words.get(place + after).and_then(|word| number(word));
        match word.trim_matches('(').to_lowercase().as_str() {
            "node" => named.extend(at(1)),
            "nodes" => named.extend(at(1).into_iter().chain(at(3))),
            _ => {}
        }
    }
    named
}

/// Fails unless the nodes of a violation are distinct, and those that its sentence names are among
/// them. "Nodes 0 and 0" names nobody twice.
pub fn check_nodes(violation: &ViolationRecord) {
    check(violation, &violation.text);
}

/// Fails unless each violation has nodes, among them those with which its sentence begins.
pub fn check_names(report: &Report) {
    for violation in &report.violations {
        assert!(!violation.nodes.is_empty(), "{violation:?}");
        let words = if violation.text.starts_with("Nodes") { 4 } else { 2 };
        check(violation, &violation.text.split_inclusive(' ').take(words).collect::<String>());
    }
}

fn check(violation: &ViolationRecord, text: &str) {
    let nodes: BTreeSet<u16> = violation.nodes.iter().map(|node| node.0).collect();
    assert_eq!(nodes.len(), violation.nodes.len(), "{violation:?}");
    let named = named(text);
    assert!(named.iter().all(|node| nodes.contains(node)), "{violation:?}");
    let twice = violation.text.starts_with("Nodes") && named[0] == named[1];
    assert!(!twice, "{violation:?}");
}
