//! Expectations about the facts that nodes report.

use super::report::Report;
use crate::base::{FactInfo, InvalidValue, NodeId, counted};
use crate::sim::MilestoneRecord;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use std::mem::discriminant;
use std::ops::RangeInclusive;

/// A fact that occurs, matched by its fields.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct ExpectFact {
    /// Its kind.
    pub kind: String,
    /// At which node; any when left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<NodeId>,
    /// Values that its fields must have. Fields that are left out may have any value, also within an object.
    #[serde(default, skip_serializing_if = "Map::is_empty")]
    pub fields: Map<String, Value>,
    /// The minimum count; 1 when both limits are left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at_least: Option<usize>,
    /// The maximum count.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at_most: Option<usize>,
}

/// A fact that occurs, matched by its sentence. Sentences may change between releases; `facts` does not depend on them.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct ExpectMilestone {
    /// Its kind.
    pub kind: String,
    /// At which node; any when left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<NodeId>,
    /// Words that its sentence contains.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub says: Option<String>,
    /// The minimum count; 1 when both limits are left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at_least: Option<usize>,
    /// The maximum count.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at_most: Option<usize>,
}

impl ExpectFact {
    fn counts(&self) -> RangeInclusive<usize> {
        let least = self.at_least.unwrap_or(usize::from(self.at_most.is_none()));
        least..=self.at_most.unwrap_or(usize::MAX)
    }

    /// The facts of this kind at this node.
    fn candidates<'a>(&self, report: &'a Report) -> Vec<&'a MilestoneRecord> {
        let is_candidate = |fact: &&MilestoneRecord| {
            fact.kind == self.kind && self.node.is_none_or(|node| node == fact.node)
        };
        report.milestones.iter().filter(is_candidate).collect()
    }

    pub(super) fn unmet(&self, report: &Report) -> Option<String> {
        let candidates = self.candidates(report);
        // A value of the wrong type matches nothing, so an upper limit on it would always hold.
        for (name, wanted) in self.fields.iter().filter(|(_, wanted)| !wanted.is_null()) {
            let found = candidates.iter().filter_map(|fact| fact.fields.get(name));
            let mut found = found.filter(|value| !value.is_null()).peekable();
            if let Some(&example) = found.peek()
                && found.all(|value| discriminant(value) != discriminant(wanted))
            {
                let kind = &self.kind;
                return Some(format!(
                    "the field `{name}` of `{kind}` has values such as {example}, never {wanted}"
                ));
            }
        }
        let count = candidates.iter().filter(|fact| has_fields(&fact.fields, &self.fields)).count();
        let condition = match self.fields.is_empty() {
            true => String::new(),
            false => format!(" with the fields {}", Value::from(self.fields.clone())),
        };
        self.wrong_count(report, "fact", &condition, count)
    }

    /// A sentence about `count`, if that is not as expected or says nothing.
    fn wrong_count(
        &self,
        report: &Report,
        noun: &str,
        condition: &str,
        count: usize,
    ) -> Option<String> {
        if let Some(node) = self.node.filter(|node| node.index() >= report.final_nodes.len()) {
            return Some(format!(
                "the {noun} `{}` is about node {node}, which does not exist",
                self.kind
            ));
        }
        if self.counts().contains(&count) {
            return None;
        }
        let place = self.node.map_or(String::new(), |node| format!(" at node {node}"));
        let wanted = often(*self.counts().start() as u64, self.at_most.map(|most| most as u64));
        let (kind, count) = (&self.kind, counted(count, "time"));
        Some(format!(
            "the {noun} `{kind}`{place}{condition} occurred {count}, and should occur {wanted}"
        ))
    }
}

impl ExpectMilestone {
    fn without_words(&self) -> ExpectFact {
        let ExpectMilestone { kind, node, at_least, at_most, says: _ } = self.clone();
        ExpectFact { kind, node, fields: Map::new(), at_least, at_most }
    }

    pub(super) fn counts(&self) -> RangeInclusive<usize> {
        self.without_words().counts()
    }

    pub(super) fn unmet(&self, report: &Report) -> Option<String> {
        let expected = self.without_words();
        let candidates = expected.candidates(report);
        let Some(words) = &self.says else {
            return expected.wrong_count(report, "milestone", "", candidates.len());
        };
        let count = candidates.iter().filter(|fact| fact.text.contains(words)).count();
        let unmet = expected.wrong_count(
            report,
            "milestone",
            &format!(" with the words “{words}”"),
            count,
        )?;
        let least = *expected.counts().start();
        let only_words_differ = count < least && candidates.len() >= least;
        // `max_by_key` takes the last of equals, and the first fact is wanted.
        let closest = candidates.iter().rev().max_by_key(|fact| shared_words(words, &fact.text));
        let Some(MilestoneRecord { text, fields, .. }) = closest.filter(|_| only_words_differ)
        else {
            return Some(unmet);
        };
        let by_fields = serde_json::to_string(&ExpectFact { fields: fields.clone(), ..expected });
        Some(format!(
            "{unmet}. The sentence may have been reworded. The closest one today is “{text}”. \
             To match its fields, put this into expect.facts and keep the fields that matter: {}",
            by_fields.unwrap_or_default()
        ))
    }
}

/// Refuses a kind or a field that is not among the `known` facts. An upper limit on it would always hold.
pub(super) fn check_names(expected: &[ExpectFact], known: &[FactInfo]) -> Result<(), InvalidValue> {
    let one_of = |path: String, name: &str, mut names: Vec<&str>| {
        if names.is_empty() || names.contains(&name) {
            return Ok(());
        }
        names.dedup();
        Err(InvalidValue::new(path, format!("{name:?}"), format!("one of {}", names.join(", "))))
    };
    for (place, ExpectFact { kind, fields, .. }) in expected.iter().enumerate() {
        one_of(
            format!("expect.facts[{place}].kind"),
            kind,
            known.iter().map(|it| it.name).collect(),
        )?;
        let own = known.iter().filter(|fact| fact.name == kind).flat_map(|fact| fact.fields);
        for name in fields.keys() {
            one_of(
                format!("expect.facts[{place}].fields"),
                name,
                own.clone().map(|it| it.name).collect(),
            )?;
        }
    }
    Ok(())
}

/// How many of `words` occur in `sentence`. A number counts twice, because rewording keeps numbers.
fn shared_words(words: &str, sentence: &str) -> usize {
    let is_separator = |sign: char| !sign.is_alphanumeric();
    let is_shared = |word: &&str| sentence.split(is_separator).any(|other| other == *word);
    let weight = |word: &str| 1 + usize::from(word.starts_with(char::is_numeric));
    words.split(is_separator).filter(|word| !word.is_empty()).filter(is_shared).map(weight).sum()
}

fn has_fields(found: &Map<String, Value>, wanted: &Map<String, Value>) -> bool {
    wanted.iter().all(|(name, wanted)| found.get(name).is_some_and(|found| fits(found, wanted)))
}

/// Whether `found` equals `wanted`, apart from further fields in objects. 7.0 equals 7.
fn fits(found: &Value, wanted: &Value) -> bool {
    match (found, wanted) {
        (Value::Object(found), Value::Object(wanted)) => has_fields(found, wanted),
        (Value::Array(found), Value::Array(wanted)) => {
            found.len() == wanted.len() && found.iter().zip(wanted).all(|(a, b)| fits(a, b))
        }
        (Value::Number(a), Value::Number(b)) if a.is_f64() || b.is_f64() => {
            a.as_f64() == b.as_f64()
        }
        _ => found == wanted,
    }
}

/// How often something should be, in words.
pub(super) fn often(least: u64, most: Option<u64>) -> String {
    match most {
        None => format!("at least {}", counted(least, "time")),
        Some(most) if most == least => format!("exactly {}", counted(most, "time")),
        Some(most) if least == 0 => format!("at most {}", counted(most, "time")),
        Some(most) => format!("{least} to {}", counted(most, "time")),
    }
}
