//! The versions of one key in a run of the store as a position.

use super::shown::{Labels, Shown, items, number};
use crate::position::names::with_verb;

use crate::base::words::{joined, plain_words};
use crate::position::limits::{NODES_MAX, VERSIONS_MAX, WRITERS_MAX};
use serde_json::{Map, Value, json};
use std::collections::{BTreeMap, BTreeSet};

pub(super) fn text(shown: &mut Shown, key: Option<&str>) -> Result<String, String> {
    let stored = shown.views.iter().flat_map(|view| items(&view["keys"]));
    let first = stored.filter_map(|item| item["key"].as_str()).min();
    let key = key.or(first).unwrap_or_default().to_owned();
    let kept = shown.views.iter().map(|view| kept(view, &key)).collect::<Result<Vec<_>, _>>()?;
    let replicas = replicas(shown, &key, &kept);
    if !(1..=NODES_MAX).contains(&replicas.len()) {
        let count = replicas.len();
        return Err(format!("A position has 1 to {NODES_MAX} replicas, and this key has {count}."));
    }
    let mut writer = Writer::new(shown);
    let mut text = format!("R = {}\n", (number(&shown.options["r"]) as usize).min(replicas.len()));
    for node in &replicas {
        let versions: Vec<String> =
            items(&kept[*node]["versions"]).iter().map(|it| writer.version(it)).collect();
        let versions = if versions.is_empty() { "-".to_owned() } else { versions.join("; ") };
        text += &format!("Node {node}: {versions}\n");
    }
    if writer.versions.len() > VERSIONS_MAX || writer.writers.len() > WRITERS_MAX {
        return Err(format!(
            "A position has at most {VERSIONS_MAX} versions by {WRITERS_MAX} writers, and this key has {} by {}.",
            writer.versions.len(),
            writer.writers.len()
        ));
    }
    warn_of_options(shown);
    warn_of_other_copies(shown, &writer, &replicas, &kept);
    Ok(text)
}

/// What a node stores of a key, or null.
fn kept(view: &Value, key: &str) -> Result<Value, String> {
    let listed = items(&view["keys"]);
    match listed.iter().find(|item| item["key"] == key) {
        Some(item) => Ok(item.clone()),
        None if view["key_count"] == listed.len() => Ok(Value::Null),
        // A view lists its first keys by name.
        None if listed.last().is_some_and(|last| last["key"].as_str() > Some(key)) => {
            Ok(Value::Null)
        }
        None => Err(format!("Synod can take only the first {} keys of a node.", listed.len())),
    }
}

/// The nodes that are meant to store a key, in rising order.
fn replicas(shown: &Shown, key: &str, kept: &[Value]) -> Vec<usize> {
    let by_members = shown.run.cluster_facts(&json!({ "replicas": key }));
    // If all nodes are down, only their disks can tell.
    let mut lists = [&by_members].into_iter().chain(kept.iter().map(|item| &item["replicas"]));
    let nodes = lists.find(|list| list.is_array()).map(items).unwrap_or_default();
    let nodes: BTreeSet<usize> = nodes.iter().map(|node| number(node) as usize).collect();
    nodes.into_iter().collect()
}

fn warn_of_options(shown: &mut Shown) {
    shown.warn_of_faults();
    if shown.options["clocks"] == "server_vv" {
        shown.warn("This run has one plain vector for all versions of a replica. The position gives each version its own, with a dot.");
    }
    if shown.options["resolver"] == "lww" {
        shown.warn("In this run the last writer wins. The answers are for a store that keeps concurrent versions.");
    }
}

fn warn_of_other_copies(shown: &mut Shown, writer: &Writer, replicas: &[usize], kept: &[Value]) {
    let holders = (0..kept.len()).filter(|node| !kept[*node].is_null());
    let others: Vec<usize> = holders.filter(|node| !replicas.contains(node)).collect();
    if !others.is_empty() {
        let subject = with_verb(&others, "stores", "store");
        shown.warn(format!("{subject} this key too, but the position has only its replicas."));
    }
    let is_news = shown.under_way.iter().filter(|it| replicas.contains(&it.to)).any(|message| {
        let has =
            |id: &String| items(&kept[message.to]["versions"]).iter().any(|it| it["id"] == *id);
        writer.versions.iter().any(|id| !has(id) && carries(&message.body, id))
    });
    if is_news {
        shown.warn("Messages under way carry versions of this key. The position leaves them out.");
    }
    if writer.has_deletion {
        shown.warn("The position counts a deletion as a version, with the name “deleted”.");
    }
}

/// Whether a message's body holds the version with this id.
fn carries(body: &Value, id: &str) -> bool {
    match body {
        Value::Object(fields) => body["id"] == id || fields.values().any(|it| carries(it, id)),
        Value::Array(parts) => parts.iter().any(|part| carries(part, id)),
        _ => false,
    }
}

/// Writes versions with their own vectors. A replica keeps only one vector for all its versions, so these come from the
/// milestones of the writes.
struct Writer {
    writes: BTreeMap<String, Map<String, Value>>,
    labels: Labels,
    /// The ids of the versions that it has written.
    versions: BTreeSet<String>,
    writers: BTreeSet<String>,
    has_deletion: bool,
}

impl Writer {
    fn new(shown: &Shown) -> Writer {
        let writes = shown.run.milestones().into_iter().filter(|fact| fact.kind == "wrote");
        let by_id = |fields: Map<String, Value>| {
            Some((fields.get("version")?["id"].as_str()?.to_owned(), fields))
        };
        Writer {
            writes: writes.filter_map(|fact| by_id(fact.fields)).collect(),
            labels: Labels::default(),
            versions: BTreeSet::new(),
            writers: BTreeSet::new(),
            has_deletion: false,
        }
    }

    fn version(&mut self, version: &Value) -> String {
        let id = version["id"].as_str().unwrap_or_default();
        self.versions.insert(id.to_owned());
        let is_deletion = version["value"].is_null();
        self.has_deletion |= is_deletion;
        let value = if is_deletion { "deleted".to_owned() } else { plain_words(&version["value"]) };
        let name = self.labels.of(id, &value);
        if version["clock"].is_object() {
            return format!("{name} {}", self.vector(&version["clock"]));
        }
        let write = Value::Object(self.writes.get(id).cloned().unwrap_or_default());
        let (actor, count) =
            write["dot"].as_str().and_then(|dot| dot.split_once(':')).unwrap_or_default();
        format!(
            "{name} {} + {}:{count}",
            self.vector(&write["context"]["clock"]),
            self.actor(actor)
        )
    }

    fn vector(&mut self, clock: &Value) -> String {
        let entries = clock.as_object().into_iter().flatten();
        format!(
            "{{{}}}",
            joined(entries.map(|(actor, count)| format!("{}:{count}", self.actor(actor))), " ")
        )
    }

    /// `n2` for node 2, `n2-1200` for node 2 after it lost its disk at 1,200 ms, and `c7` for client 7.
    fn actor(&mut self, actor: &str) -> String {
        let name = if actor.starts_with('c') {
            actor.to_owned()
        } else {
            format!("n{}", actor.replace('@', "-"))
        };
        self.writers.insert(name.clone());
        name
    }
}
