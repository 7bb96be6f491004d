//! Finds the states in one line of a log, and checks their fields.

use super::run::{Index, NUMBER_MAX, Role, Term};
use crate::read::formats::cleaned;
use crate::read::values::{named, shortened};
use serde::de::{Deserialize, Deserializer, IgnoredAny, MapAccess, Visitor};
use serde_json::Value;
use std::fmt;

/// An object with the first [`NEEDED`] of these is a state.
const FIELDS: [&str; 11] =
    ["node", "term", "role", "commit", "log", "vote", "nodes", "snapshot", "from", "boot", "ms"];
const NEEDED: usize = 5;
/// So many objects are tried in a line. Each try may read the whole line.
const TRIES_MAX: usize = 64;

pub const EXAMPLE: &str =
    r#"{"node":1,"nodes":3,"term":4,"role":"follower","vote":2,"commit":3,"log":[1,1,2,4]}"#;

/// What is wrong, and what to print.
pub type Problem = (String, String);

/// An entry's term, and its command as JSON.
type Item = (Term, Option<Box<str>>);

/// What an object in a line is, if it has to do with Raft.
pub enum Found {
    State(Box<Fields>),
    /// It lacks a field. With fields that no state has, it is probably the program's own message.
    Lacking {
        field: &'static str,
        is_state: bool,
    },
    /// It has the fields of a state, and is not JSON.
    Broken {
        is_cut: bool,
    },
}

/// The values of [`FIELDS`], whose names may have any case.
#[derive(Default)]
pub struct Fields {
    values: [Option<Value>; FIELDS.len()],
    has_others: bool,
}

/// A state as the node printed it.
#[derive(Default)]
pub struct State {
    pub node: String,
    pub role: Role,
    pub term: Term,
    pub commit: Index,
    pub log: Vec<Item>,
    /// The empty name is no vote.
    pub vote: Option<String>,
    pub nodes: Option<u32>,
    pub snapshot: Option<Index>,
    pub from: Option<Index>,
    pub boot: Option<String>,
    pub ms: Option<f64>,
}

/// A lone CR ends a line only in a file without LF. In others it redraws a line, and editors do not count it.
pub fn lines_of(text: &str) -> impl Iterator<Item = &str> {
    text.split_terminator(if text.contains('\n') { '\n' } else { '\r' })
}

/// Two threads can write into one line, and a prefix can have braces too. So each object of the line is tried.
pub fn objects_in(line: &str) -> Vec<Found> {
    let line = cleaned(line.into());
    let (mut rest, mut found) = (&*line, Vec::new());
    for _ in 0..TRIES_MAX {
        let starts_object = |at: &usize| rest[at + 1..].trim_start().starts_with(['"', '\'', '\\']);
        let Some(start) = memchr::memchr_iter(b'{', rest.as_bytes()).find(starts_object) else {
            break;
        };
        rest = &rest[start..];
        let mut objects = serde_json::Deserializer::from_str(rest).into_iter::<Fields>();
        let object = match objects.next() {
            Some(Ok(fields)) => fields.classify(),
            // A logger that writes JSON has put the line into a string.
            _ if rest.starts_with("{\\\"") => {
                found.extend(unquoted(rest).iter().flat_map(|inner| objects_in(inner)));
                break;
            }
            error => {
                let is_cut = matches!(error, Some(Err(error)) if error.is_eof());
                looks_like_state(rest).then_some(Found::Broken { is_cut })
            }
        };
        let is_state = matches!(object, Some(Found::State(_)));
        rest = &rest[if is_state { objects.byte_offset() } else { 1 }..];
        found.extend(object);
    }
    found
}

/// The content of a JSON string, given what follows its opening quote.
fn unquoted(rest: &str) -> Option<String> {
    serde_json::Deserializer::from_str(&format!("\"{rest}\"")).into_iter().next()?.ok()
}

/// Whether a broken object has most fields of a state, or ends early with nothing but such fields.
fn looks_like_state(object: &str) -> bool {
    let own = object[1..].split('{').next().unwrap_or_default();
    let quoted =
        own.rsplit(':').skip(1).filter_map(|piece| piece.trim_end().strip_suffix(['"', '\'']));
    let names = quoted.filter_map(|piece| Some(piece.rsplit_once(['"', '\''])?.1));
    let places: Vec<Option<usize>> = names.map(place_of).collect();
    let needed = (0..NEEDED).filter(|place| places.contains(&Some(*place))).count();
    let is_start = places.len() > 1 || places == [Some(0)];
    needed >= NEEDED - 1 || is_start && !own.contains('}') && !places.contains(&None)
}

fn place_of(name: &str) -> Option<usize> {
    FIELDS.iter().position(|field| field.eq_ignore_ascii_case(name))
}

impl Fields {
    fn classify(self) -> Option<Found> {
        let lacking = Vec::from_iter((0..NEEDED).filter(|place| self.values[*place].is_none()));
        let [node, _, role, ..] = &self.values;
        let is_down = node.is_some() && role.as_ref().and_then(role_of) == Some(Role::Down);
        if lacking.is_empty() || is_down {
            return Some(Found::State(Box::new(self)));
        }
        let is_state = lacking.len() == 1 && !self.has_others;
        (lacking.len() <= 2).then(|| Found::Lacking { field: FIELDS[lacking[0]], is_state })
    }

    pub fn node(&self) -> Option<String> {
        self.values[0].as_ref().and_then(name_of).filter(|name| !name.is_empty())
    }

    pub fn into_state(self) -> Result<State, Problem> {
        let name = self.node();
        let [node, term, role, commit, log, vote, nodes, snapshot, from, boot, ms] = self.values;
        let node = field("node", &node, "the node's number or name", |_| name)?;
        let roles = "\"follower\", \"candidate\" or \"leader\", or else \"precandidate\", \"learner\" or \"down\"";
        let role = field("role", &role, roles, role_of)?;
        if role == Role::Down {
            return Ok(State { node, role, ms: ms.and_then(|it| it.as_f64()), ..State::default() });
        }
        let count = |name, value, what| field(name, value, what, number_of);
        let optional = |name, value, what| match value {
            &None | &Some(Value::Null) => Ok(None),
            value => count(name, value, what).map(Some),
        };
        let commits = "the number of committed entries: entries count from 1, so 0 means none";
        let votes = "the vote as that node prints `node`, or null";
        let vote = vote.is_some().then(|| field("vote", &vote, votes, name_of)).transpose()?;
        Ok(State {
            node,
            role,
            term: count("term", &term, "the current term as a whole number")?,
            commit: count("commit", &commit, commits)?,
            log: log_of(log.unwrap_or_default())?,
            vote: vote.map(|name| if name == "-1" { String::new() } else { name }),
            nodes: optional("nodes", &nodes, "the size of the cluster")?,
            snapshot: optional("snapshot", &snapshot, "the last index in the snapshot, or 0")?,
            from: optional("from", &from, "the index of the first item of `log`")?,
            boot: boot.filter(|it| !it.is_null()).map(|it| name_of(&it).unwrap_or(it.to_string())),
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

fn role_of(value: &Value) -> Option<Role> {
    let word = value.as_str()?.replace(['-', '_'], "");
    Role::ALL.into_iter().find(|role| role.name().eq_ignore_ascii_case(&word))
}

fn log_of(log: Value) -> Result<Vec<Item>, Problem> {
    let wrong = |verb, value: Value| {
        let advice = "Print a list with the term of each entry, or with [term, command] for each.";
        (format!("`log` {verb} {}", shortened(&value.to_string())), advice.to_owned())
    };
    let entry_of = |item: &mut Value| match item.as_array_mut().map(Vec::as_mut_slice) {
        None => Some((number_of(item)?, None)),
        Some([term] | [term, Value::Null]) => Some((number_of(term)?, None)),
        Some([term, command]) => {
            drop_zero_fractions(command);
            command.sort_all_objects();
            Some((number_of(term)?, Some(serde_json::to_string(command).ok()?.into())))
        }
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
            match place_of(&name) {
                Some(place) => self.values[place] = Some(map.next_value()?),
                None => self.has_others = map.next_value::<IgnoredAny>().map(|_| true)?,
            }
        }
        Ok(self)
    }
}
