//! The fields of one JSON object: whether they are a state, and what they say.

use super::run::{Index, NUMBER_MAX, Role, Term};
use crate::read::values::{named, shortened};
use serde::de::{Deserialize, Deserializer, IgnoredAny, MapAccess, Visitor};
use serde_json::Value;
use std::fmt;

/// An object with the first [`NEEDED`] of these is a state. The last one counts as `vote` where that is absent.
const FIELDS: [&str; 12] = [
    "node", "term", "role", "commit", "log", "vote", "nodes", "snapshot", "from", "boot", "ms",
    "votedFor",
];
pub const NEEDED: usize = 5;

/// Names that people give a field, and that do not look like its own.
const SYNONYMS: [(&str, &[&str]); 4] = [
    ("node", &["id", "me", "name", "server"]),
    ("role", &["state", "status"]),
    ("log", &["entries", "terms"]),
    ("snapshot", &["lastincludedindex"]),
];
/// An object with one of these says what has happened, so it is a program's own message.
const MESSAGE_KEYS: [&str; 4] = ["msg", "message", "event", "type"];

pub const EXAMPLE: &str =
    r#"{"node":1,"nodes":3,"term":4,"role":"follower","vote":2,"commit":3,"log":[1,1,2,4]}"#;

pub const COMMITS: &str = "the number of committed entries: entries count from 1, so 0 means none";

/// What is wrong, and what to print.
pub type Problem = (String, String);

/// An entry's term, and its command as JSON.
pub type Item = (Term, Option<Box<str>>);

/// The values of [`FIELDS`], whose names may have any case.
#[derive(Default)]
pub struct Fields {
    values: [Option<Value>; FIELDS.len()],
    /// The other keys that may be a field under a wrong name. They are never read as that field.
    lookalikes: Vec<(String, Value)>,
    /// A program's own messages have this key too, with any value. So it is not among the fields that mark a state.
    applied: Option<Index>,
    /// The same holds for this one.
    at: Option<Box<str>>,
    cluster: Cluster,
    has_others: bool,
    has_message: bool,
    /// A field with two different values.
    repeated: Option<usize>,
}

/// The fields `run` and `group`. States that differ in one of them belong to different runs.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Cluster {
    pub run: Option<String>,
    pub group: Option<String>,
}

/// What `nodes` says.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Size {
    Fixed(u32),
    Changing,
}

impl fmt::Display for Size {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        match self {
            Size::Fixed(size) => write!(out, "{size}"),
            Size::Changing => write!(out, "\"changing\""),
        }
    }
}

/// A state as the node printed it.
#[derive(Clone, Default)]
pub struct State {
    pub cluster: Cluster,
    pub node: String,
    pub role: Role,
    pub term: Term,
    pub commit: Index,
    /// A `commit` below 0. The reader decides whether that is the node's fault or the printer's.
    pub negative_commit: Option<i64>,
    pub applied: Option<Index>,
    pub log: Vec<Item>,
    /// The empty name is no vote.
    pub vote: Option<String>,
    pub nodes: Option<Size>,
    pub snapshot: Option<Index>,
    pub from: Option<Index>,
    pub boot: Option<String>,
    pub ms: Option<f64>,
    pub at: Option<Box<str>>,
    /// A key that seems to hold the vote, in a state without `vote`.
    pub misnamed_vote: Option<String>,
    /// The keys that look like an absent `snapshot` or `boot`: that field, the key, and its value.
    pub misnamed: Vec<(&'static str, String, Value)>,
}

impl State {
    /// Where the log ends.
    pub fn last(&self) -> Index {
        let snapshot = self.snapshot.unwrap_or(0);
        let from = self.from.unwrap_or(snapshot + 1);
        from.saturating_add(self.log.len() as Index).saturating_sub(1).max(snapshot)
    }
}

/// Whether a key that a whole state has besides its fields may be a field, or one under a wrong name.
pub fn may_hide_field(key: &str) -> bool {
    ["vote", "snapshot", "boot"].iter().any(|field| resembles(key, field))
}

/// Compares names. They are so short that the call of `memcmp` behind `==` would take a tenth of the time for a line.
pub fn is_same(one: &str, other: &str) -> bool {
    one.bytes().rev().eq(other.bytes().rev())
}

pub fn place_of(name: &str) -> Option<usize> {
    let name = if name.eq_ignore_ascii_case("voted_for") { "votedFor" } else { name };
    FIELDS.iter().position(|field| field.eq_ignore_ascii_case(name))
}

/// Whether a key may be meant as a field, as `commitIndex` and `comit` are.
fn resembles(key: &str, field: &str) -> bool {
    let key = key.to_ascii_lowercase().replace(['_', '-'], "");
    key.contains(field)
        || key.starts_with(&field[..1]) && strsim::osa_distance(&key, field) == 1
        || SYNONYMS.iter().any(|(it, names)| *it == field && names.contains(&key.as_str()))
}

/// Whether a value has the type of a needed field.
fn fits(field: &str, value: &Value) -> bool {
    match field {
        "node" => value.is_number() || value.is_string(),
        "role" => role_of(value).is_some(),
        "log" => value.is_array() || value.is_null(),
        _ => value.is_number(),
    }
}

impl Fields {
    /// Whether the value of a field has this sign.
    pub fn has(&self, sign: &str) -> bool {
        self.values.iter().flatten().any(|value| value.to_string().contains(sign))
    }

    /// The needed fields that the object lacks.
    pub fn lacking(&self) -> Vec<&'static str> {
        let [node, _, role, ..] = &self.values;
        let is_down = node.is_some() && role.as_ref().and_then(role_of) == Some(Role::Down);
        let places = (0..NEEDED).filter(|place| !is_down && self.values[*place].is_none());
        places.map(|place| FIELDS[place]).collect()
    }

    /// Whether an object that lacks one or two fields is meant as a state, and is not one of the program's own messages.
    ///
    /// It is a state if it has those fields under other names, or if it has nothing but fields of a state. A message can
    /// look like the second kind too, as in `elected {"node":1,"term":2,"role":"leader"}`. But it has words before it.
    pub fn is_meant_as_state(&self, has_prefix: bool) -> bool {
        let lacking = self.lacking();
        let is_renamed = |field: &&str| self.named_like(field).any(|(_, it)| fits(field, it));
        let [_, _, role, _, _, _, nodes, _, _, boot, ..] = &self.values;
        let is_no_message = !has_prefix || nodes.is_some() || boot.is_some();
        match self.has_others {
            true => !self.has_message && lacking.iter().all(is_renamed),
            false => lacking.len() == 1 || role.is_some() && is_no_message,
        }
    }

    fn named_like(&self, field: &str) -> impl Iterator<Item = &(String, Value)> {
        self.lookalikes.iter().filter(move |(key, _)| resembles(key, field))
    }

    /// A candidate votes for itself. That tells a key with the vote from one that counts votes.
    fn misnamed_vote(&self, node: &str, role: Role) -> Option<String> {
        let counts =
            |key: &str| ["votes", "voters", "count", "term"].iter().any(|it| key.contains(it));
        let (key, _) = self.named_like("vote").find(|(key, value)| {
            name_of(value).as_deref() == Some(node) && !counts(&key.to_ascii_lowercase())
        })?;
        (!role.follows()).then(|| shortened(key))
    }

    fn misnamed(&self) -> Vec<(&'static str, String, Value)> {
        let is_absent = |field| place_of(field).is_some_and(|place| self.values[place].is_none());
        let fields = ["snapshot", "boot"].into_iter().filter(|field| is_absent(field));
        let keys =
            |field| self.named_like(field).map(move |it| (field, it.0.clone(), it.1.clone()));
        fields.flat_map(keys).collect()
    }

    fn node(&self) -> Option<String> {
        self.values[0].as_ref().and_then(name_of).filter(|name| !name.is_empty())
    }

    pub fn into_state(mut self) -> Result<State, Problem> {
        if let Some(place) = self.repeated {
            let problem = format!("a state has two values for `{}`", FIELDS[place]);
            return Err((problem, "Print each field once.".to_owned()));
        }
        let (name, misnamed) = (self.node(), self.misnamed());
        let [node, term, role, commit, log, vote, nodes, snapshot, from, boot, ms, voted_for] =
            std::mem::take(&mut self.values);
        let vote = vote.or(voted_for);
        let node = field("node", &node, "the node's number or name", |_| name)?;
        let roles = "\"follower\", \"candidate\" or \"leader\", or else \"precandidate\", \"learner\" or \"down\"";
        let role = field("role", &role, roles, role_of)?;
        if role == Role::Down {
            let (cluster, ms) = (self.cluster, ms.and_then(|it| it.as_f64()));
            return Ok(State { cluster, node, role, ms, ..State::default() });
        }
        let count = |name, value, what| field(name, value, what, number_of);
        let optional = |name, value, what| match value {
            &None | &Some(Value::Null) => Ok(None),
            value => count(name, value, what).map(Some),
        };
        let negative_commit = commit.as_ref().and_then(Value::as_i64).filter(|it| *it < 0);
        let votes = "the vote as that node prints `node`, or null";
        let vote = vote.is_some().then(|| field("vote", &vote, votes, name_of)).transpose()?;
        let sizes = "the size of the cluster, or \"changing\"";
        let nodes = match nodes.as_ref().and_then(Value::as_str) {
            Some("changing") => Some(Size::Changing),
            _ => optional("nodes", &nodes, sizes)?.map(Size::Fixed),
        };
        Ok(State {
            misnamed_vote: self.misnamed_vote(&node, role).filter(|_| vote.is_none()),
            misnamed,
            cluster: self.cluster,
            node,
            role,
            term: count("term", &term, "the current term as a whole number")?,
            commit: if negative_commit.is_some() { 0 } else { count("commit", &commit, COMMITS)? },
            negative_commit,
            applied: self.applied,
            at: self.at,
            log: log_of(log.unwrap_or_default())?,
            vote: vote.map(|name| if name == "-1" { String::new() } else { name }),
            nodes,
            snapshot: optional("snapshot", &snapshot, "the last index in the snapshot, or 0")?,
            from: optional("from", &from, "the index of the first item of `log`")?,
            boot: boot.and_then(mark_of),
            ms: ms.and_then(|it| it.as_f64()),
        })
    }
}

fn field<T>(
    name: &str,
    value: &Option<Value>,
    what: &str,
    read: impl FnOnce(&Value) -> Option<T>,
) -> Result<T, Problem> {
    let value = value.as_ref().unwrap_or(&Value::Null);
    read(value).ok_or_else(|| {
        let is_large = value.as_f64().is_some_and(|it| it > NUMBER_MAX.into());
        let limit = if is_large { format!(" The limit is {NUMBER_MAX}.") } else { String::new() };
        (format!("`{name}` is {}", shortened(&value.to_string())), format!("Print {what}.{limit}"))
    })
}

fn number_of(value: &Value) -> Option<u32> {
    u32::try_from(value.as_u64()?).ok().filter(|number| *number <= NUMBER_MAX)
}

fn name_of(value: &Value) -> Option<String> {
    match value {
        Value::Null => Some(String::new()),
        other => named("", other).ok(),
    }
}

/// The field `at`, such as `AppendEntries raft.go:150`. Each line keeps its own, so a long one is cut.
pub fn origin(text: &str) -> Option<Box<str>> {
    (!text.is_empty()).then(|| text[..text.floor_char_boundary(200)].into())
}

/// A value that only has to differ from others.
fn mark_of(value: Value) -> Option<String> {
    (!value.is_null()).then(|| name_of(&value).unwrap_or_else(|| value.to_string()))
}

fn role_of(value: &Value) -> Option<Role> {
    role_named(value.as_str()?)
}

pub fn role_named(word: &str) -> Option<Role> {
    let find = |word: &str| Role::ALL.into_iter().find(|it| it.name().eq_ignore_ascii_case(word));
    find(word).or_else(|| find(&word.replace(['-', '_'], "")))
}

/// A command as JSON that is the same for equal commands.
pub fn command_of(command: &mut Value) -> Option<Box<str>> {
    drop_zero_fractions(command);
    command.sort_all_objects();
    (!command.is_null()).then(|| command.to_string().into())
}

fn log_of(log: Value) -> Result<Vec<Item>, Problem> {
    let wrong = |verb, value: Value| {
        let advice = "Print a list with the term of each entry, or with [term, command] for each.";
        (format!("`log` {verb} {}", shortened(&value.to_string())), advice.to_owned())
    };
    let entry_of = |item: &mut Value| match item.as_array_mut().map(Vec::as_mut_slice) {
        None => Some((number_of(item)?, None)),
        Some([term]) => Some((number_of(term)?, None)),
        Some([term, command]) => Some((number_of(term)?, command_of(command))),
        Some(_) => None,
    };
    match log {
        // That is how Go prints an empty slice.
        Value::Null => Ok(Vec::new()),
        Value::Array(items) => items
            .into_iter()
            .map(|mut item| entry_of(&mut item).ok_or_else(|| wrong("has the item", item)))
            .collect(),
        other => Err(wrong("is", other)),
    }
}

/// A follower may print as 1.0 what its leader prints as 1.
fn drop_zero_fractions(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(drop_zero_fractions),
        Value::Object(fields) => fields.values_mut().for_each(drop_zero_fractions),
        Value::Number(number) => {
            let whole = number.as_f64().filter(|it| it.fract() == 0.0 && it.abs() < 9e15);
            *number = whole.map_or(number.clone(), |it| (it as i64).into());
        }
        _ => {}
    }
}

impl<'de> Deserialize<'de> for Fields {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Fields, D::Error> {
        deserializer.deserialize_map(Fields::default())
    }
}

impl<'de> Visitor<'de> for Fields {
    type Value = Fields;

    fn expecting(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(mut self, mut map: A) -> Result<Fields, A::Error> {
        while let Some(name) = map.next_key::<String>()? {
            if let Some(place) = place_of(&name) {
                let earlier = self.values[place].replace(map.next_value()?);
                if earlier.is_some() && earlier != self.values[place] {
                    self.repeated = Some(place);
                }
                continue;
            }
            if name.eq_ignore_ascii_case("run") {
                self.cluster.run = mark_of(map.next_value()?);
                continue;
            } else if name.eq_ignore_ascii_case("group") {
                self.cluster.group = mark_of(map.next_value()?);
                continue;
            }
            self.has_others = true;
            self.has_message |= MESSAGE_KEYS.iter().any(|key| key.eq_ignore_ascii_case(&name));
            let mut fields = FIELDS[..NEEDED].iter().chain(&["vote", "snapshot", "boot"]);
            if name.eq_ignore_ascii_case("applied") {
                self.applied = number_of(&map.next_value()?);
            } else if name.eq_ignore_ascii_case("at") {
                self.at = map.next_value::<Value>()?.as_str().and_then(origin);
            } else if fields.any(|field| resembles(&name, field)) {
                self.lookalikes.push((name, map.next_value()?));
            } else {
                map.next_value::<IgnoredAny>()?;
            }
        }
        Ok(self)
    }
}
