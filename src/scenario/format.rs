//! The scenario's format: the one JSON document that a run is a function of.

use super::expect::Expect;
use super::facts::check_names;
use super::registry::Registry;
use super::versions::upgrade;
use super::{BUDGET, builtin};
use crate::base::{
    DescribeOptions, InvalidValue, Micros, OptionInfo, Ratio, ScenarioError, beyond_limits, join,
};
use crate::sim::{
    Action, BANDWIDTH_MAX, Checked, Clients, Conditions, Entry, NODES_MAX, SEED_MAX, Site, Sites,
    check_nodes,
};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize, Serializer};
use serde_json::{Map, Value, json};

/// The version of the format that this build writes. It also reads all earlier ones. Changing a default needs a new version,
/// and so does a rule that changes runs in which nothing goes wrong.
pub const FORMAT_VERSION: u32 = crate::base::LATEST_VERSION;

/// The version of a document that names none.
const FIRST_VERSION: u32 = 1;

/// The most entries that a script may have.
pub const SCRIPT_MAX: usize = 100_000;

/// A scenario: protocol, cluster, options, seed, and a script of what is done to them.
/// Everything that Synod shows is a function of it.
#[derive(Clone, Debug, PartialEq, Serialize, DescribeOptions)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[cfg_attr(not(target_arch = "wasm32"), schemars(deny_unknown_fields, transform = fill_in))]
pub struct Scenario {
    /// The format's version: 4. Earlier versions keep their rules. Version 1 is assumed when this is left out.
    #[cfg_attr(not(target_arch = "wasm32"), schemars(range(min = 1, max = 4)))]
    pub version: u32,
    /// The protocol's name.
    pub protocol: String,
    /// A title.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// A paragraph on what the run shows.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub about: Option<String>,
    /// One sentence: what to watch for.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub watch: Option<String>,
    /// Where the page opens the run, in milliseconds: shortly before what `watch` describes.
    #[serde(rename = "open_ms", skip_serializing_if = "Option::is_none")]
    pub open: Option<Micros>,
    /// How many nodes there are at first.
    #[cfg_attr(not(target_arch = "wasm32"), schemars(range(min = 1, max = 101)))]
    #[describe("Nodes", group = "Cluster", from = 1, to = 101)]
    pub nodes: u16,
    /// The seed decides everything that is random. The same seed gives the same run.
    #[cfg_attr(not(target_arch = "wasm32"), schemars(range(max = 9007199254740991_u64)))]
    #[describe("Random seed", to = SEED_MAX)]
    pub seed: u64,
    /// The protocol's options; the protocol's defaults fill the rest.
    #[cfg_attr(not(target_arch = "wasm32"), schemars(with = "Map<String, Value>"))]
    pub options: Value,
    /// The network at first.
    pub network: Network,
    /// The built-in clients.
    pub clients: Clients,
    /// Where the nodes and clients are at first: at most 16 sites, with the distances between them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub sites: Vec<Site>,
    /// Whether the protocol's invariants are watched.
    pub invariants: bool,
    /// The actions, in order of time.
    pub script: Vec<ScriptEntry>,
    /// How long the run lasts, in milliseconds.
    #[serde(rename = "until_ms")]
    pub until: Micros,
    /// The expected results, for tests.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expect: Option<Expect>,
}

/// How the network carries messages at first; actions may change it link by link.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize, DescribeOptions)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[cfg_attr(not(target_arch = "wasm32"), schemars(transform = with_bandwidth))]
#[describe(under = "network")]
#[serde(default, deny_unknown_fields)]
pub struct Network {
    /// How long a message travels. Each message gets a random time in this range.
    #[describe("Latency", group = "Network")]
    #[serde(rename = "latency_ms")]
    pub latency: [Micros; 2],
    /// The share of messages that are lost.
    ///
    /// Those of clients too.
    #[describe("Loss")]
    pub loss: Ratio,
    /// The share of messages that arrive twice.
    #[describe("Duplication")]
    pub duplicate: Ratio,
    /// The share of messages that may overtake others.
    ///
    /// All others keep their order.
    #[describe("Reordering")]
    pub reorder: Ratio,
    /// Messages between nodes wait until you deliver them.
    ///
    /// By script or hand.
    #[describe("Manual delivery")]
    pub manual: bool,
}

impl Default for Network {
    fn default() -> Network {
        let Conditions { latency, loss, duplicate, reorder } = Conditions::default();
        Network { latency, loss, duplicate, reorder, manual: false }
    }
}

impl Network {
    /// The conditions of each link.
    pub fn conditions(&self) -> Conditions {
        let Network { latency, loss, duplicate, reorder, manual: _ } = *self;
        Conditions { latency, loss, duplicate, reorder }
    }
}

/// An entry of the script: a moment and an action, in one object.
#[derive(Clone, Debug, PartialEq)]
pub struct ScriptEntry(pub Entry);

impl Serialize for ScriptEntry {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Entry { at, after, optional, action } = &self.0;
        let mut object = Map::new();
        object.insert("at_ms".into(), number(at.as_ms()));
        if *after > 0 {
            object.insert("after".into(), (*after).into());
        }
        if *optional {
            object.insert("optional".into(), true.into());
        }
        object.extend(action_object(action));
        object.serialize(serializer)
    }
}

/// Converts to a JSON number, without a fraction if the value is whole.
fn number(value: f64) -> Value {
    if value.fract() == 0.0 { (value as u64).into() } else { value.into() }
}

/// An action as an object whose `do` names it.
pub fn action_object(action: &Action) -> Map<String, Value> {
    let mut object = Map::new();
    object.insert("do".into(), action.name().into());
    if let Ok(Value::Object(tagged)) = serde_json::to_value(action) {
        for (_, fields) in tagged {
            if let Value::Object(fields) = fields {
                object.extend(fields);
            }
        }
    }
    object
}

/// Reads an action from an object whose `do` names it. `parent` is the path of the object.
pub fn read_action(parent: &str, mut object: Map<String, Value>) -> Result<Action, InvalidValue> {
    let name = match object.remove("do") {
        Some(Value::String(name)) => name,
        other => {
            let found = other.map_or("nothing".to_owned(), |other| other.to_string());
            return Err(InvalidValue::new(join(parent, "do"), found, "the name of an action"));
        }
    };
    if name == "join"
        && let Some(learner) = object.remove("learner")
        && read::<bool>(&join(parent, "learner"), learner)?
    {
        object.insert("do".into(), name.into());
        return read_action(parent, object).map(|_| Action::JoinLearner);
    }
    let mut tagged = Map::new();
    tagged.insert(name.clone(), Value::Object(object));
    read::<Action>("", Value::Object(tagged)).map_err(|error| {
        let inner = error.path.strip_prefix(&name).unwrap_or(&error.path);
        let inner = inner.strip_prefix('.').unwrap_or(inner);
        let unknown = inner.is_empty() && error.found.starts_with('`');
        let inner = if unknown { "do" } else { inner };
        InvalidValue::new(join(parent, inner), error.found, error.expected)
    })
}

/// The descriptions of the settings that all protocols share, each with its path in the scenario.
pub(super) fn described() -> Vec<OptionInfo> {
    [Scenario::DESCRIBED, Network::DESCRIBED, Clients::DESCRIBED].concat()
}

/// The document before its script is parsed.
#[derive(Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Document {
    version: u32,
    protocol: Option<String>,
    title: Option<String>,
    about: Option<String>,
    watch: Option<String>,
    #[serde(rename = "open_ms")]
    open: Option<Micros>,
    nodes: u16,
    seed: u64,
    options: Map<String, Value>,
    network: Network,
    clients: Clients,
    sites: Vec<Site>,
    invariants: bool,
    script: Vec<Map<String, Value>>,
    #[serde(rename = "until_ms")]
    until: Micros,
    expect: Option<Expect>,
}

impl Default for Document {
    fn default() -> Document {
        Document {
            version: FIRST_VERSION,
            protocol: None,
            title: None,
            about: None,
            watch: None,
            open: None,
            nodes: 5,
            seed: 1,
            options: Map::new(),
            network: Network::default(),
            clients: Clients::default(),
            sites: Vec::new(),
            invariants: true,
            script: Vec::new(),
            until: Micros::from_ms(5_000),
            expect: None,
        }
    }
}

impl Scenario {
    /// Reads a scenario and checks its script. Its options are checked when it is built: see
    /// [`super::build`]. [`Opened::read`](super::Opened::read) does both, and decodes each operation only once.
    ///
    /// A document of version 1 becomes one of version 2. To upgrade an ambiguous document, this
    /// may play its run: see [`super::Opened`].
    ///
    /// # Errors
    /// Where it is wrong, what was found and what was expected.
    pub fn read(value: Value) -> Result<Scenario, ScenarioError> {
        builtin::registry().read(value)
    }

    pub(super) fn read_in(registry: &Registry, value: Value) -> Result<Scenario, InvalidValue> {
        let (mut scenario, places) = Scenario::read_unchecked(registry, value)?;
        let check =
            |entry: &ScriptEntry| registry.check_action(&scenario.protocol, &entry.0.action);
        scenario.check_script(&places, scenario.script.iter().map(check).collect())?;
        upgrade(registry, &mut scenario, BUDGET);
        Ok(scenario)
    }

    /// Reads the parts that all protocols share. Also returns each entry's place in the file, since
    /// the script is sorted by time.
    pub(super) fn read_unchecked(
        registry: &Registry,
        mut value: Value,
    ) -> Result<(Scenario, Vec<usize>), InvalidValue> {
        if !value.is_object() {
            return Err(InvalidValue::new("", brief(&value), "an object"));
        }
        check_objects(&value)?;
        let bandwidth = take_bandwidth(&mut value)?;
        let document: Document = read("", value)?;
        document.check()?;
        let Some(protocol) = document.protocol else {
            return Err(InvalidValue::new("protocol", "nothing", "the name of a protocol"));
        };
        if let Some(expect) = document.expect.as_ref().filter(|it| !it.facts.is_empty()) {
            check_names(&expect.facts, &registry.facts_of(&protocol))?;
        }
        let (mut places, mut script) = read_script(document.script)?;
        if bandwidth.is_some() {
            let limit = Entry::new(Micros::ZERO, Action::Bandwidth { mbps: bandwidth });
            script.insert(0, ScriptEntry(limit));
            places.insert(0, 0); // It is valid, so no error names it.
        }
        let scenario = Scenario {
            version: document.version,
            protocol,
            title: document.title,
            about: document.about,
            watch: document.watch,
            open: document.open,
            nodes: document.nodes,
            seed: document.seed,
            options: Value::Object(document.options),
            network: document.network,
            clients: document.clients,
            sites: document.sites,
            invariants: document.invariants,
            script,
            until: document.until,
            expect: document.expect,
        };
        Ok((scenario, places))
    }

    /// Reports the first invalid entry by its place in the file. Then checks the sites, and that the site
    /// and the nodes of each entry exist, which depends on the earlier joins.
    pub(super) fn check_script(
        &self,
        places: &[usize],
        checked: Vec<Checked>,
    ) -> Result<(), InvalidValue> {
        let at = |place: &usize, invalid: InvalidValue| invalid.under(&format!("script[{place}]"));
        let errors =
            places.iter().zip(&checked).filter_map(|(place, it)| Some((place, it.as_ref().err()?)));
        if let Some((place, invalid)) = errors.min_by_key(|(place, _)| **place) {
            return Err(at(place, invalid.clone()));
        }
        let sites = Sites::new(&self.sites, self.nodes)?;
        let mut count = usize::from(self.nodes);
        for ((ScriptEntry(entry), place), newcomer) in self.script.iter().zip(places).zip(checked) {
            if entry.action.starts_node() {
                count = NODES_MAX.min(count + 1);
            }
            check_nodes(&entry.action, newcomer?, count).map_err(|invalid| at(place, invalid))?;
            sites.move_of(&entry.action).map_err(|invalid| at(place, invalid))?;
        }
        Ok(())
    }

    /// Reads a scenario from JSON text.
    ///
    /// # Errors
    /// As [`Scenario::read`], or with the line and column where the text is not JSON.
    pub fn parse(text: &str) -> Result<Scenario, ScenarioError> {
        Scenario::read(json_of(text)?)
    }
}

pub(super) fn json_of(text: &str) -> Result<Value, InvalidValue> {
    let read = serde_json::from_str(text).or_else(|error| match error.is_data() {
        true => InvalidValue::read_text(text),
        false => Err(InvalidValue::new("", format!("invalid JSON ({error})"), "a JSON document")),
    });
    read.map(|synod_types::Unique(value)| value)
}

impl Document {
    fn check(&self) -> Result<(), InvalidValue> {
        let within = |path: &str, found: u64, low: u64, high: u64| {
            if (low..=high).contains(&found) {
                return Ok(());
            }
            let expected = format!("a number from {low} to {high}");
            Err(InvalidValue::new(path, found.to_string(), expected))
        };
        if !(FIRST_VERSION..=FORMAT_VERSION).contains(&self.version) {
            let expected =
                format!("a version that this build reads: {FIRST_VERSION} to {FORMAT_VERSION}");
            return Err(InvalidValue::new("version", self.version.to_string(), expected));
        }
        let (nodes, seed, clients) = (self.nodes, self.seed, &self.clients);
        let settings = json!({ "nodes": nodes, "seed": seed, "clients": clients });
        if let Some(invalid) = beyond_limits(&settings, &described()) {
            return Err(invalid);
        }
        within("script", self.script.len() as u64, 0, SCRIPT_MAX as u64)?;
        ordered("network.latency_ms", self.network.latency)?;
        ordered("clients.latency_ms", self.clients.latency)?;
        ordered("clients.think_ms", self.clients.think)
    }
}

/// Rejects an array where an object is required. Serde would accept it and read its items as fields.
fn check_objects(value: &Value) -> Result<(), InvalidValue> {
    let check = |path: String, value: &Value| match value {
        Value::Array(_) => Err(InvalidValue::new(path, brief(value), "an object")),
        _ => Ok(()),
    };
    for part in ["network", "clients", "expect"] {
        value.get(part).map_or(Ok(()), |inner| check(part.to_owned(), inner))?;
    }
    let expected =
        ["facts", "milestones", "tallies", "nodes", "results"].map(|it| join("expect", it));
    for list in expected.iter().map(String::as_str).chain(["sites"]) {
        let items = list.split('.').fold(value, |part, key| &part[key]).as_array();
        for (place, item) in items.into_iter().flatten().enumerate() {
            check(format!("{list}[{place}]"), item)?;
        }
    }
    Ok(())
}

/// Takes `bandwidth_mbps` out of a scenario's network. It is a short way to write the action that sets
/// the limit at the beginning.
fn take_bandwidth(scenario: &mut Value) -> Result<Option<u32>, InvalidValue> {
    const PATH: &str = "network.bandwidth_mbps";
    let network = scenario.get_mut("network").and_then(Value::as_object_mut);
    let Some(found) = network.and_then(|network| network.remove("bandwidth_mbps")) else {
        return Ok(None);
    };
    let limit = found.as_u64().and_then(|mbps| u32::try_from(mbps).ok());
    match limit {
        Some(1..=BANDWIDTH_MAX) => Ok(limit),
        None if found.is_null() => Ok(None),
        _ => {
            let expected = format!("a whole number from 1 to {BANDWIDTH_MAX}");
            Err(InvalidValue::new(PATH, brief(&found), expected))
        }
    }
}

/// The schema of what [`take_bandwidth`] reads.
#[cfg(not(target_arch = "wasm32"))]
fn with_bandwidth(schema: &mut schemars::Schema) {
    if let Some(Value::Object(properties)) = schema.get_mut("properties") {
        let bandwidth = json!({
            "description": "How much each node can send to the others, in megabits a second; no limit when left out.",
            "type": ["integer", "null"], "minimum": 1, "maximum": BANDWIDTH_MAX,
        });
        properties.insert("bandwidth_mbps".into(), bandwidth);
    }
}

fn ordered(path: &str, span: [Micros; 2]) -> Result<(), InvalidValue> {
    InvalidValue::of_range(path, span).map_or(Ok(()), Err)
}

/// Reads the script and sorts it by time. Returns the places in the file, and the entries.
fn read_script(
    script: Vec<Map<String, Value>>,
) -> Result<(Vec<usize>, Vec<ScriptEntry>), InvalidValue> {
    let mut entries = Vec::new();
    for (place, object) in script.into_iter().enumerate() {
        entries.push((place, ScriptEntry(read_entry(&format!("script[{place}]"), object)?)));
    }
    entries.sort_by_key(|(_, ScriptEntry(entry))| entry.at);
    Ok(entries.into_iter().unzip())
}

/// Reads script entries, and keeps their order.
pub fn read_entries(objects: Vec<Map<String, Value>>) -> Result<Vec<Entry>, ScenarioError> {
    let read = |(place, object)| read_entry(&format!("script[{place}]"), object);
    objects.into_iter().enumerate().map(read).collect()
}

fn read_entry(path: &str, mut object: Map<String, Value>) -> Result<Entry, InvalidValue> {
    let Some(at) = object.remove("at_ms") else {
        let expected = "the moment in milliseconds";
        let path = join(path, "at_ms");
        return Err(InvalidValue::new(path, "nothing", expected));
    };
    let at: Micros = read(&join(path, "at_ms"), at)?;
    let after = object.remove("after").map_or(Ok(0), |after| read(&join(path, "after"), after))?;
    let optional =
        object.remove("optional").map_or(Ok(false), |it| read(&join(path, "optional"), it))?;
    let action = read_action(path, object)?;
    Ok(Entry { at, after, optional, action })
}

/// A value in a few words, for an error.
pub(super) fn brief(value: &Value) -> String {
    match value {
        Value::Null => "null".into(),
        Value::Array(items) => format!("a list of {}", items.len()),
        Value::Object(_) => "an object".into(),
        other => other.to_string().chars().take(80).collect(),
    }
}

/// Adds the defaults to the schema. Only the protocol is required.
#[cfg(not(target_arch = "wasm32"))]
fn fill_in(schema: &mut schemars::Schema) {
    schema.insert("required".into(), serde_json::json!(["protocol"]));
    let least = Scenario::read_unchecked(&Registry::new(), json!({ "protocol": "" }))
        .map(|(scenario, _)| scenario);
    let Ok(Ok(Value::Object(filled))) = least.map(serde_json::to_value) else {
        return;
    };
    let Some(Value::Object(properties)) = schema.get_mut("properties") else {
        return;
    };
    for (name, value) in filled.into_iter().filter(|(name, _)| name != "protocol") {
        if let Some(Value::Object(property)) = properties.get_mut(&name) {
            property.insert("default".into(), value);
        }
    }
}

#[cfg(not(target_arch = "wasm32"))]
impl schemars::JsonSchema for ScriptEntry {
    fn schema_name() -> std::borrow::Cow<'static, str> {
        "ScriptEntry".into()
    }
    fn json_schema(generator: &mut schemars::SchemaGenerator) -> schemars::Schema {
        let at = generator.subschema_for::<Micros>();
        generator.subschema_for::<Action>();
        let mut schema = <Action as schemars::JsonSchema>::json_schema(generator);
        let about = "An entry of the script: a moment and an action, in one object.";
        schema.insert("description".into(), about.into());
        let Some(Value::Array(variants)) = schema.get_mut("oneOf") else {
            return schema;
        };
        for variant in variants {
            let Some(variant) = variant.as_object_mut() else {
                continue;
            };
            let properties =
                variant.entry("properties").or_insert_with(|| Value::Object(Map::new()));
            if let Value::Object(properties) = properties {
                properties.insert("at_ms".into(), at.clone().into());
                let after = "Among what happens in the same microsecond: after that many arrivals, timers and alarms of the run.";
                properties.insert(
                    "after".into(),
                    serde_json::json!({ "type": "integer", "minimum": 0, "maximum": u32::MAX, "description": after }),
                );
                properties.insert("optional".into(), serde_json::json!({ "type": "boolean" }));
            }
            if let Some(Value::Array(required)) = variant.get_mut("required") {
                required.push("at_ms".into());
            }
        }
        schema
    }
}

/// Reads a `T` from `value`, whose path is `parent` in the scenario.
fn read<T: DeserializeOwned>(parent: &str, value: Value) -> Result<T, InvalidValue> {
    InvalidValue::read(value).map_err(|invalid| invalid.under(parent))
}
