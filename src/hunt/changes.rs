//! Small changes to a scenario that may preserve its violation.

use super::manual::{STEP_TIME, controls_delivery};
use crate::base::{Chance, Draws, Micros, NodeId, Pace};
use crate::scenario::{Registry, Scenario, ScriptEntry};
use crate::sim::{Action, Entry, Pick};
use serde_json::Value;

/// The time between script entries with automatic delivery. It is enough for a round trip.
const PAUSE: Micros = Micros::from_ms(100);

/// How long a run continues after its last entry.
const TAIL: Micros = Micros::from_ms(2_000);

/// Switches a manual scenario to automatic delivery from the entry at `place` on.
pub(super) fn automatic_from(scenario: &Scenario, place: usize) -> Scenario {
    let mut changed = scenario.clone();
    let rest = changed.script.split_off(place);
    let mut at = changed.script.last().map_or(Micros::ZERO, |last| last.0.at);
    let mut put = |script: &mut Vec<ScriptEntry>, after: Micros, action| {
        at += after;
        script.push(ScriptEntry(Entry::new(at, action)));
    };
    match place {
        0 => changed.network.manual = false,
        _ => put(&mut changed.script, STEP_TIME, Action::Manual { on: false }),
    }
    for entry in rest {
        if !controls_delivery(&entry.0.action) {
            put(&mut changed.script, PAUSE, entry.0.action);
        }
    }
    changed.until = at + TAIL;
    changed
}

/// Converts a manual scenario to automatic delivery in phases. Each phase has a partition that connects only the nodes
/// which exchanged messages in that part of the script. `rng` decides the length of the phases, and whether nodes retry
/// during a phase.
pub(super) fn in_phases(scenario: &Scenario, rng: &mut Draws) -> Scenario {
    let mut changed = scenario.clone();
    changed.network.manual = false;
    changed.script.clear();
    if let (Value::Object(options), true) = (&mut changed.options, rng.coin()) {
        options.retain(|name, _| !name.ends_with("_ms"));
    }
    changed.seed = rng.between(1, 1_000);
    let pause = Micros::from_ms(rng.one(&[40, 60, 100, 150]));
    let mut nodes = usize::from(scenario.nodes);
    let mut current: Vec<Vec<NodeId>> = Vec::new();
    let mut at = Micros::ZERO;
    let mut put = |at, action| {
        changed.script.push(ScriptEntry(Entry::new(at, action)));
    };
    let mut rest = &scenario.script[..];
    let mut automatic = false;
    while let Some((first, others)) = rest.split_first() {
        let own = others.iter().take_while(|it| controls_delivery(&it.0.action));
        let next = own.take_while(|_| rng.between(0, 7) > 0).count();
        let (own, later) = others.split_at(next);
        rest = later;
        at += pause;
        let is_delivery = controls_delivery(&first.0.action);
        let deliveries = is_delivery.then_some(first).into_iter().chain(own);
        automatic |= deliveries.clone().any(turns_automatic);
        let groups = match automatic {
            true => Vec::new(),
            false => partition_for(deliveries, nodes),
        };
        nodes += usize::from(first.0.action.starts_node());
        if groups != current {
            let action = match groups.is_empty() {
                true => Action::Heal {},
                false => Action::Partition { groups: groups.clone() },
            };
            put(at, action);
            current = groups;
        }
        if !is_delivery {
            put(at + STEP_TIME, first.0.action.clone());
        }
    }
    changed.until = at + TAIL;
    changed
}

/// Whether an entry turns on automatic delivery.
fn turns_automatic(entry: &ScriptEntry) -> bool {
    matches!(entry.0.action, Action::Manual { on: false })
}

/// The finest partition that allows `deliveries`. The last group is implicit.
fn partition_for<'a>(
    deliveries: impl Iterator<Item = &'a ScriptEntry>,
    nodes: usize,
) -> Vec<Vec<NodeId>> {
    let mut groups: Vec<Vec<NodeId>> = NodeId::first(nodes).map(|node| vec![node]).collect();
    for entry in deliveries {
        let Action::Deliver(Pick { from, to, .. }) = &entry.0.action else {
            continue;
        };
        let of = |node| groups.iter().position(|group| group.contains(node));
        let both = (from.as_ref().and_then(of), to.as_ref().and_then(of));
        if let (Some(a), Some(b)) = both
            && a != b
        {
            let joined = groups.remove(a.max(b));
            groups[a.min(b)].extend(joined);
            groups[a.min(b)].sort();
        }
    }
    groups.pop();
    groups
}

/// The scenario without its mutant, or `None` if it has no mutant.
pub(super) fn without_mutant(scenario: &Scenario) -> Option<Scenario> {
    let mut whole = scenario.clone();
    let Value::Object(options) = &mut whole.options else {
        return None;
    };
    options.remove("mutant").filter(|mutant| !mutant.is_null())?;
    Some(whole)
}

/// Copies all options about time from the protocol's test setup for hunts that deliver each message themselves.
pub(super) fn use_long_timeouts(registry: &Registry, scenario: &mut Scenario) {
    let Value::Object(options) = &mut scenario.options else {
        return;
    };
    let mutant = options.get("mutant").and_then(Value::as_str);
    let mutant = mutant.map(str::to_owned);
    let mut rng = Draws::new(Chance::from_seed(0));
    let name = &scenario.protocol;
    if let Ok(setup) = registry.test_setup(name, mutant.as_deref(), Pace::ByHand, &mut rng) {
        let times = setup.options.into_iter();
        options.extend(times.filter(|(name, _)| name.ends_with("_ms")));
    }
}

/// All variants of the scenario in which the Byzantine entry at `place` has one behaviour less.
pub(super) fn with_one_behaviour_less(scenario: &Scenario, place: usize) -> Vec<Scenario> {
    let Some(Action::Conduct { ways, .. }) = scenario.script.get(place).map(|it| &it.0.action)
    else {
        return Vec::new();
    };
    let several = if ways.len() > 1 { ways.len() } else { 0 };
    let less = |way| {
        let mut changed = scenario.clone();
        if let Action::Conduct { ways, .. } = &mut changed.script[place].0.action {
            ways.remove(way);
        }
        changed
    };
    (0..several).rev().map(less).collect()
}

/// Removes a node and renumbers the later ones. `None` if the script refers to that node.
pub(super) fn without_node(
    registry: &Registry,
    scenario: &Scenario,
    gone: u16,
) -> Option<Scenario> {
    let mut changed = scenario.clone();
    changed.nodes -= 1;
    for site in &mut changed.sites {
        site.nodes.retain(|node| node.0 != gone);
        site.nodes.iter_mut().for_each(|node| node.0 -= u16::from(node.0 > gone));
    }
    let mut document = serde_json::to_value(&changed.script).ok()?;
    let entries = document.as_array_mut()?;
    for entry in entries.iter_mut() {
        let object = entry.as_object_mut()?;
        for field in ["node", "from", "to"] {
            if let Some(number) = object.get_mut(field).filter(|it| it.is_u64()) {
                *number = moved(number, gone)?;
            }
        }
        if let Some(groups) = object.get_mut("groups").and_then(Value::as_array_mut) {
            groups.iter_mut().for_each(|group| renumber(group, gone));
        }
        if let Some(nodes) = object.get_mut("nodes") {
            renumber(nodes, gone);
        }
    }
    let mut whole = serde_json::to_value(&changed).ok()?;
    whole["script"] = document;
    registry.read(whole).ok()
}

/// Removes the node `gone` from a list of nodes, and renumbers the later ones.
fn renumber(nodes: &mut Value, gone: u16) {
    if let Value::Array(nodes) = nodes {
        *nodes = nodes.iter().filter_map(|node| moved(node, gone)).collect();
    }
}

fn moved(number: &Value, gone: u16) -> Option<Value> {
    let node = number.as_u64()?;
    let gone = u64::from(gone);
    (node != gone).then(|| Value::from(node - u64::from(node > gone)))
}

/// Removes the delivery at `place`. Later entries on the same link skip one more message, so that they still pick the
/// same messages. The second result also accounts for the reply that is no longer sent.
pub(super) fn undelivered(scenario: &Scenario, place: usize) -> Option<[Scenario; 2]> {
    let Action::Deliver(gone) = &scenario.script.get(place)?.0.action else {
        return None;
    };
    let mut one = scenario.clone();
    one.script.remove(place);
    let mut two = one.clone();
    for (changed, answers) in [(&mut one, false), (&mut two, true)] {
        for entry in changed.script.iter_mut().skip(place) {
            let (Action::Deliver(pick) | Action::Drop(pick) | Action::Duplicate(pick)) =
                &mut entry.0.action
            else {
                continue;
            };
            let same = (pick.from, pick.to, &pick.kind) == (gone.from, gone.to, &gone.kind);
            if same && pick.skip >= gone.skip {
                pick.skip += 1;
            } else if answers && (pick.from, pick.to) == (gone.to, gone.from) {
                pick.skip = pick.skip.saturating_sub(1);
            }
        }
    }
    Some([one, two])
}

/// Numbers in operations up to this value may be tokens or versions that the protocol issued.
const COUNTED_MAX: u64 = 99;

/// Subtracts `gone` from the small numbers in operations from `place` on. When earlier entries are removed, the
/// protocol issues lower tokens and versions. `None` if nothing changes.
pub(super) fn counted_down(scenario: &Scenario, place: usize, gone: usize) -> Option<Scenario> {
    let gone = u64::try_from(gone).ok()?;
    let mut changed = scenario.clone();
    let mut any = false;
    for entry in changed.script.iter_mut().skip(place) {
        if let Action::Request { op, .. } = &mut entry.0.action {
            any |= count_down(op, gone);
        }
    }
    any.then_some(changed)
}

fn count_down(op: &mut Value, gone: u64) -> bool {
    match op {
        Value::Array(all) => all.iter_mut().fold(false, |any, it| count_down(it, gone) | any),
        Value::Object(all) => all.values_mut().fold(false, |any, it| count_down(it, gone) | any),
        Value::Number(number) => {
            match number.as_u64().filter(|n| (gone + 1..=COUNTED_MAX).contains(n)) {
                Some(n) => {
                    *op = Value::from(n - gone);
                    true
                }
                None => false,
            }
        }
        _ => false,
    }
}

/// Removes the last argument of the operation at `place`. `None` if it has fewer than two.
pub(super) fn without_last_argument(scenario: &Scenario, place: usize) -> Option<Scenario> {
    let mut changed = scenario.clone();
    let Action::Request { op, .. } = &mut changed.script.get_mut(place)?.0.action else {
        return None;
    };
    let Value::Object(verb) = op else {
        return None;
    };
    let arguments = verb.values_mut().find_map(Value::as_array_mut)?;
    if arguments.len() < 2 {
        return None;
    }
    arguments.pop();
    Some(changed)
}

/// Smaller is better.
pub(super) fn size(scenario: &Scenario) -> (usize, u16, u16) {
    let Scenario { script, nodes, clients, .. } = scenario;
    // A built-in client counts as three entries.
    let asking = 3 * usize::from(clients.count);
    (script.len() + asking, clients.count, *nodes)
}

/// Advances `places` to the next combination of indices below `end`. Returns false after the last one.
pub(super) fn next_choice(places: &mut [usize], end: usize) -> bool {
    let many = places.len();
    for which in (0..many).rev() {
        if places[which] + many - which < end {
            let first = places[which] + 1;
            for (place, value) in places[which..].iter_mut().zip(first..) {
                *place = value;
            }
            return true;
        }
    }
    false
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scenario(script: &str) -> Scenario {
        let text = format!(
            r#"{{ "protocol": "locks", "nodes": 3, "network": {{ "manual": true }}, "script": {script} }}"#
        );
        Scenario::parse(&text).expect("it is sound")
    }

    fn script(scenario: &Scenario) -> Value {
        serde_json::to_value(&scenario.script).expect("it can be written")
    }

    #[test]
    fn a_node_that_is_removed_leaves_its_site() {
        let text = r#"{ "protocol": "raft", "nodes": 4, "script": [{ "at_ms": 1, "do": "move", "node": 3, "site": "A" }],
            "sites": [{ "name": "A", "nodes": [0, 2] }, { "name": "B", "nodes": [1, 3], "distance_ms": { "A": 9 } }] }"#;
        let scenario = Scenario::parse(text).expect("it is sound");
        let less = without_node(&Registry::builtin(), &scenario, 1).expect("nothing needs node 1");
        assert_eq!(less.sites[0].nodes, [NodeId(0), NodeId(1)]);
        assert_eq!(less.sites[1].nodes, [NodeId(2)]);
        assert_eq!(script(&less)[0]["node"], 2);
    }

    #[test]
    fn tokens_decrease_when_entries_are_removed() {
        let scenario = scenario(
            r#"[
            { "at_ms": 1, "do": "request", "op": { "acquire": ["a", { "mode": "exclusive" }] } },
            { "at_ms": 2, "do": "request", "op": { "write": ["a", 3, 2004] } },
            { "at_ms": 3, "do": "request", "op": { "release": ["a", 1] } }]"#,
        );
        let less = counted_down(&scenario, 1, 2).expect("there are numbers");
        let is = script(&less);
        assert_eq!(is[1]["op"]["write"], serde_json::json!(["a", 1, 2004]), "a value is no count");
        assert_eq!(is[2]["op"]["release"][1], 1, "there is no token 0, let alone below");
        assert_eq!(counted_down(&scenario, 2, 1), None, "nothing to count down");
    }

    #[test]
    fn later_deliveries_are_of_the_same_messages_as_before() {
        let scenario = scenario(
            r#"[
            { "at_ms": 1, "do": "deliver", "from": 0, "to": 1, "kind": "RequestVote" },
            { "at_ms": 2, "do": "deliver", "from": 0, "to": 2, "kind": "RequestVote" },
            { "at_ms": 3, "do": "deliver", "from": 0, "to": 1, "kind": "RequestVote", "skip": 1 },
            { "at_ms": 4, "do": "deliver", "from": 1, "to": 0, "kind": "RequestVoteReply", "skip": 1 }]"#,
        );
        let [one, two] = undelivered(&scenario, 0).expect("it is a delivery");
        for (changed, reply) in [(one, serde_json::json!(1)), (two, Value::Null)] {
            let is = script(&changed);
            assert_eq!(is[0]["skip"], Value::Null, "it goes another way");
            assert_eq!(is[1]["skip"], 2, "one more is on its way");
            assert_eq!(is[2]["skip"], reply);
        }
        assert_eq!(undelivered(&scenario, 4), None);
    }

    #[test]
    fn partitions_connect_the_nodes_that_exchange_messages() {
        let scenario = scenario(
            r#"[
            { "at_ms": 1, "do": "timeout", "node": 0 },
            { "at_ms": 2, "do": "deliver", "from": 0, "to": 1, "kind": "RequestVote" },
            { "at_ms": 3, "do": "deliver", "from": 1, "to": 0, "kind": "RequestVoteReply" },
            { "at_ms": 4, "do": "timeout", "node": 2 },
            { "at_ms": 5, "do": "timeout", "node": 1 },
            { "at_ms": 6, "do": "manual", "on": false },
            { "at_ms": 7, "do": "request", "node": 0, "op": { "release": ["a"] } }]"#,
        );
        let lone = NodeId::first(3).map(|node| vec![node]);
        let lone: Vec<_> = lone.collect();
        assert_eq!(partition_for([].iter(), 3), lone[..2], "the last is in no group");
        let votes = partition_for(scenario.script[..3].iter(), 3);
        assert_eq!(votes, [vec![NodeId(0), NodeId(1)]]);

        let mut rng = Draws::new(Chance::from_seed(1));
        for _ in 0..100 {
            let phases = in_phases(&scenario, &mut rng);
            assert!(!phases.network.manual);
            let is = script(&phases);
            let entries = is.as_array().expect("it is a list");
            let timeouts = entries.iter().filter(|entry| entry["do"] == "timeout");
            let nodes: Vec<u64> = timeouts.filter_map(|entry| entry["node"].as_u64()).collect();
            assert_eq!(nodes, [0, 2, 1], "in their order");
            assert!(entries.iter().all(|entry| entry["do"] != "deliver"));
            // The partition heals when automatic delivery starts.
            let current = entries.iter().rposition(|entry| entry["do"] == "partition");
            let healed = entries.iter().rposition(|entry| entry["do"] == "heal");
            assert!(healed.is_some() && current < healed, "{is}");
        }
    }

    #[test]
    fn one_byzantine_behaviour_is_removed() {
        let text = r#"{ "protocol": "pbft", "nodes": 4, "script": [
            { "at_ms": 1, "do": "conduct", "node": 2, "ways": ["forge", "slow", "silent"] },
            { "at_ms": 2, "do": "conduct", "node": 3, "ways": ["slow"] }] }"#;
        let scenario = Scenario::parse(text).expect("it is sound");
        let less = with_one_behaviour_less(&scenario, 0);
        let ways: Vec<Value> = less.iter().map(|it| script(it)[0]["ways"].clone()).collect();
        assert_eq!(
            Value::from(ways),
            serde_json::json!([["forge", "slow"], ["forge", "silent"], ["slow", "silent"]])
        );
        let none = with_one_behaviour_less(&scenario, 1);
        assert!(none.is_empty(), "without the last it would be another entry");
        assert!(with_one_behaviour_less(&scenario, 2).is_empty());
    }
}
