//! The description of a protocol: its options, messages, roles and facts, each with a label and a
//! help text. The derives build these tables from the types and their doc comments.

use super::chance::Ratio;
use super::core::NodeId;
use super::milestone::Class;
use serde::Serialize;
use serde_json::Value;
use synod_types::{InvalidValue, Micros};

pub use synod_macros::{DescribeChoices, DescribeFacts, DescribeMessages, DescribeOptions};

/// The shortest time above zero, in milliseconds.
const SHORTEST_MS: f64 = 0.001;

/// The description of a protocol, for the page.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[cfg_attr(not(target_arch = "wasm32"), schemars(rename = "ProtocolDetails"))]
pub struct Details {
    /// What the protocol calls its epoch, after which nodes and messages are coloured: term, ballot, view.
    pub epoch: &'static str,
    /// The names of the heartbeat messages, for the reader; empty if the protocol has none.
    pub heartbeats: &'static str,
    /// The most nodes that a cluster may begin with.
    pub nodes_most: u16,
    /// The options, in the order in which a page lists them.
    pub options: Vec<OptionInfo>,
    /// The kinds of messages, in their order.
    pub messages: Vec<Named>,
    /// The roles of a node, in their order.
    pub roles: Vec<Named>,
    /// The ways in which a node can misbehave. The label says what it does: "sends nothing".
    pub conducts: Vec<Named>,
    /// The reasons for ignoring a message that mean that it is forged or breaks the protocol. Other
    /// ignored messages are only late or useless.
    pub refusals: Vec<&'static str>,
    /// The facts that the page shows.
    pub facts: Vec<FactInfo>,
}

impl Default for Details {
    fn default() -> Details {
        Details {
            epoch: "epoch",
            heartbeats: "",
            nodes_most: 101,
            options: Vec::new(),
            messages: Vec::new(),
            roles: Vec::new(),
            conducts: Vec::new(),
            refusals: Vec::new(),
            facts: Vec::new(),
        }
    }
}

/// The description of a choice, a mutant, a kind of message, a role or a way to misbehave.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct Named {
    /// Its name in scenarios, events and frames.
    pub name: &'static str,
    /// Its name on the page.
    pub label: &'static str,
    /// The help text. For a mutant: what goes wrong.
    pub help: &'static str,
    /// For a mutant: the source of the rule that it leaves out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub source: Option<&'static str>,
    /// For a kind of message: whether it is a response.
    #[serde(skip_serializing_if = "is_false")]
    pub reply: bool,
}

fn is_false(value: &bool) -> bool {
    !value
}

impl Named {
    /// A description that has only a name.
    pub const fn plain(name: &'static str) -> Named {
        Named { name, label: name, help: "", source: None, reply: false }
    }
}

/// The description of an option and its valid values.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct OptionInfo {
    /// Its path in a scenario's `options`, such as `machine.ttl_ms`.
    pub name: &'static str,
    /// Its name on the page.
    pub label: &'static str,
    /// What it does, in sentences.
    pub help: &'static str,
    /// The heading of its group.
    pub group: &'static str,
    /// The type of its value.
    pub kind: OptionKind,
    /// What a number counts, such as `ms`.
    pub unit: Option<&'static str>,
    /// The least that is accepted, whatever the other options say.
    pub least: Option<f64>,
    /// The most that is accepted, whatever the other options say.
    pub greatest: Option<f64>,
    /// The choices.
    pub choices: &'static [Named],
    /// Whether null is accepted too: none of the choices.
    pub optional: bool,
}

/// The type of an option's value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum OptionKind {
    /// True or false.
    Switch,
    /// A number.
    Number,
    /// Two numbers, the least first.
    Range,
    /// One of the choices, by its name.
    Choice,
    /// A list of nodes, by their numbers.
    Nodes,
}

impl OptionInfo {
    const fn of(kind: OptionKind) -> OptionInfo {
        OptionInfo {
            name: "",
            label: "",
            help: "",
            group: "",
            kind,
            unit: None,
            least: None,
            greatest: None,
            choices: &[],
            optional: false,
        }
    }

    const fn number(greatest: f64) -> OptionInfo {
        OptionInfo {
            least: Some(0.0),
            greatest: Some(greatest),
            ..OptionInfo::of(OptionKind::Number)
        }
    }

    /// An option with these choices, without label and help.
    pub const fn choice(choices: &'static [Named]) -> OptionInfo {
        OptionInfo { choices, ..OptionInfo::of(OptionKind::Choice) }
    }

    /// Describes the valid values, if `number` is outside the limits.
    fn beyond(&self, number: f64) -> Option<String> {
        let least = self.least.filter(|least| number < *least);
        let greatest = self.greatest.filter(|greatest| number > *greatest);
        Some(match (self.unit, least, greatest) {
            (_, None, None) => return None,
            (None, ..) => {
                let [least, greatest] = [self.least, self.greatest].map(Option::unwrap_or_default);
                format!("a whole number from {least} to {greatest}")
            }
            (_, Some(SHORTEST_MS), _) => "more than 0".to_owned(),
            (_, Some(least), _) => format!("at least {least}"),
            (_, None, Some(greatest)) => format!("at most {greatest}"),
        })
    }
}

/// Returns the error for the first `described` option that is outside its limits.
pub fn beyond_limits<'a>(
    options: &impl Serialize,
    described: impl IntoIterator<Item = &'a OptionInfo>,
) -> Option<InvalidValue> {
    let options = serde_json::to_value(options).unwrap_or_default();
    let beyond = |path: String, value: &Value, option: &OptionInfo| {
        let number = value.as_f64()?;
        let expected = option.beyond(number)?;
        Some(InvalidValue::new(path, number.to_string(), expected))
    };
    described.into_iter().find_map(|option| {
        let mut places = option.name.split('.');
        let name = || option.name.to_owned();
        match places.try_fold(&options, |within, place| within.get(place))? {
            Value::Array(list) => list
                .iter()
                .enumerate()
                .find_map(|(place, value)| beyond(format!("{}[{place}]", name()), value, option)),
            value => beyond(name(), value, option),
        }
    })
}

/// The names of the mutants: the choices of the option `mutant`.
pub fn mutants_of(described: &[OptionInfo]) -> Vec<String> {
    let option = described.iter().find(|option| option.name == "mutant");
    let mutants = option.into_iter().flat_map(|option| option.choices);
    mutants.map(|mutant| mutant.name.to_owned()).collect()
}

/// An enum whose variants are described: messages, roles and other choices.
pub trait Kinds {
    /// The names of the variants.
    const NAMES: &'static [&'static str];
    /// The description of each.
    const DESCRIBED: &'static [Named];

    /// The index of this value's variant in both tables.
    fn place(&self) -> usize;
}

/// A struct of options. The derive `DescribeOptions` implements this.
pub trait OptionTable {
    /// The description of each.
    const DESCRIBED: &'static [OptionInfo];
}

/// An enum of facts. The derive `DescribeFacts` implements this.
pub trait FactTable {
    /// The description of each.
    const FACTS: &'static [FactInfo];
}

/// A type that an option can have.
pub trait Setting {
    /// An option of this type, without label and help.
    const PLAIN: OptionInfo;
}

impl Setting for bool {
    const PLAIN: OptionInfo = OptionInfo::of(OptionKind::Switch);
}

impl Setting for u16 {
    const PLAIN: OptionInfo = OptionInfo::number(u16::MAX as f64);
}

impl Setting for u32 {
    const PLAIN: OptionInfo = OptionInfo::number(u32::MAX as f64);
}

impl Setting for u64 {
    const PLAIN: OptionInfo = OptionInfo::number(u64::MAX as f64);
}

/// A share, from 0 to 1.
impl Setting for Ratio {
    const PLAIN: OptionInfo = OptionInfo::number(1.0);
}

impl Setting for Micros {
    const PLAIN: OptionInfo = OptionInfo { unit: Some("ms"), ..OptionInfo::number(Micros::MAX_MS) };
}

impl Setting for [Micros; 2] {
    const PLAIN: OptionInfo = OptionInfo { kind: OptionKind::Range, ..Micros::PLAIN };
}

impl Setting for [u64; 2] {
    const PLAIN: OptionInfo = OptionInfo { kind: OptionKind::Range, ..u64::PLAIN };
}

impl Setting for Vec<NodeId> {
    const PLAIN: OptionInfo = OptionInfo::of(OptionKind::Nodes);
}

impl<T: Setting> Setting for Option<T> {
    const PLAIN: OptionInfo = OptionInfo { optional: true, ..T::PLAIN };
}

/// A kind of fact in words.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct FactInfo {
    /// Its kind, as events and reports name it. Two facts may share one.
    pub name: &'static str,
    /// Under which key an event's `fact` has its fields.
    pub key: &'static str,
    /// Its importance on the page. If that depends on its fields, the highest one.
    pub class: Class,
    /// What has happened.
    pub help: &'static str,
    /// Its fields.
    pub fields: &'static [FieldInfo],
}

/// A field of a fact.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct FieldInfo {
    /// Its name.
    pub name: &'static str,
    /// Its meaning.
    pub help: &'static str,
}

#[cfg(test)]
mod tests {
    use super::*;

    /// An example of choices.
    #[derive(Clone, Copy, Serialize, DescribeChoices)]
    #[serde(rename_all = "snake_case")]
    enum Sight {
        /// It is seen from
        /// afar.
        ///
        /// Only readers of the code see this paragraph.
        #[describe("a far one", source = "section 2")]
        FarAway,
        /// It is near.
        Near,
    }

    #[test]
    fn a_choice_has_the_name_that_serde_reads() {
        #[derive(Serialize, DescribeChoices)]
        #[serde(rename_all = "snake_case")]
        enum Rule {
            /// Has an acronym.
            NoCASRetry,
            /// Has a digit.
            Phase2B,
        }
        assert_eq!(crate::base::names_of(&Rule::ALL), Rule::NAMES);
    }

    #[derive(Serialize, DescribeOptions)]
    #[describe(under = "inner")]
    struct Options {
        /// How long it takes.
        #[describe("Time", group = "First", from = 0.001, to = 50)]
        #[serde(rename = "wait_ms")]
        wait: Micros,
        /// How much there is.
        #[describe("Share", unit = "ppm", to = 10)]
        share: u32,
        /// From where it is seen.
        #[describe("Sight", group = "Second", name = "sight")]
        sight: Option<Sight>,
        unlisted: u8,
    }

    #[test]
    fn a_type_describes_itself() {
        assert_eq!(Sight::NAMES, ["far_away", "near"]);
        let [far, near] = Sight::DESCRIBED else {
            panic!("there are two");
        };
        assert_eq!((far.label, far.source), ("a far one", Some("section 2")));
        assert_eq!(far.help, "It is seen from afar.");
        assert_eq!((near.label, near.source), ("near", None));
        let [wait, share, sight] = Options::DESCRIBED else {
            panic!("three have a label");
        };
        assert_eq!(wait.name, "inner.wait_ms");
        assert_eq!((wait.unit, wait.greatest), (Some("ms"), Some(50.0)));
        assert_eq!((share.group, share.least), ("First", Some(0.0)));
        assert_eq!((sight.name, sight.group), ("sight", "Second"));
        assert_eq!(sight.choices, Sight::DESCRIBED);
    }

    #[test]
    fn what_lies_beyond_a_limit_is_refused_where_it_stands() {
        let said = |wait, share| {
            let inner =
                Options { wait: Micros(wait), share, sight: Some(Sight::Near), unlisted: 0 };
            let options = serde_json::json!({ "inner": inner });
            beyond_limits(&options, Options::DESCRIBED).map(|invalid| invalid.to_string())
        };
        assert_eq!(said(1, 0), None);
        assert_eq!(said(50_000, 10), None);
        let said = |wait, share| said(wait, share).expect("it lies beyond");
        assert_eq!(said(0, 0), "inner.wait_ms: found 0, expected more than 0");
        assert_eq!(said(50_001, 0), "inner.wait_ms: found 50.001, expected at most 50");
        assert_eq!(said(1, 11), "inner.share: found 11, expected at most 10");
    }
}
