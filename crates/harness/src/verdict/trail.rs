//! Follows a lost value through the messages.
//!
//! Bodies between nodes are free, so Synod must guess which of their numbers are values of the set. It rules out each
//! field that ever holds a number which no client had added by then, such as a counter.

use crate::net::wire;
use crate::recording::{ActorId, Fate, FaultKind, Message, Recording, Role};
use crate::text::times;
use crate::time::seconds;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// The number of messages to sample when looking for the fields that hold values.
const SAMPLE: usize = 3000;
const LINKS_SHOWN: usize = 3;

/// Where a value went.
pub struct Trail<'a> {
    run: &'a Recording,
    /// The messages that carry the value to a node or a service.
    carriers: Vec<&'a Message>,
}

impl<'a> Trail<'a> {
    pub fn of(run: &'a Recording, value: u64) -> Trail<'a> {
        let adds = run.operations.iter().filter(|operation| operation.function != "read");
        let added: BTreeMap<u64, u64> =
            adds.filter_map(|add| Some((add.value.parse().ok()?, add.start))).collect();
        let inward = run.messages.iter().filter(|it| run.role_of(it.to) != Role::Client);
        let mut ruled_out = BTreeSet::new();
        for message in inward.clone().take(SAMPLE) {
            visit_numbers(message, &mut |field, number| {
                if added.get(&number).is_none_or(|&start| start > message.sent) {
                    ruled_out.insert(field.to_owned());
                }
            });
        }
        let digits = value.to_string();
        let carries = |message: &&Message| {
            let mut is_found = false;
            visit_numbers(message, &mut |field, number| {
                is_found |= number == value && !ruled_out.contains(field)
            });
            is_found
        };
        Trail {
            run,
            carriers: inward.filter(|it| it.body.contains(&digits)).filter(carries).collect(),
        }
    }

    /// The first message that brought the value to a node.
    pub fn arrival(&self, node: ActorId) -> Option<&Message> {
        let delivered =
            self.carriers.iter().filter(|it| it.to == node && it.fate == Fate::Delivered);
        delivered.min_by_key(|message| message.ended).copied()
    }

    /// Whether some message with the value was lost on its way to a node.
    pub fn has_loss(&self, node: ActorId) -> bool {
        self.carriers.iter().any(|it| it.to == node && it.fate != Fate::Delivered)
    }

    /// Says why a node lacks the value.
    pub fn sentences(&self, node: ActorId) -> Vec<String> {
        let name = self.run.name_of(node);
        if let Some(arrival) = self.arrival(node) {
            let got = format!(
                "{name} got it from {} at {}.",
                self.run.name_of(arrival.from),
                seconds(arrival.ended)
            );
            let mut faults = self.run.faults.iter();
            let kill =
                faults.find(|it| it.time >= arrival.ended && it.kind == FaultKind::Kill(node));
            let kill = kill.map(|kill| {
                format!("Synod killed {name} at {}, which erased its memory.", seconds(kill.time))
            });
            return [got].into_iter().chain(kill).collect();
        }
        let is_direct = self.has_loss(node);
        let reached: BTreeSet<_> =
            self.carriers.iter().filter(|it| it.fate == Fate::Delivered).map(|it| it.to).collect();
        let mut links: BTreeMap<_, Vec<&Message>> = BTreeMap::new();
        for message in &self.carriers {
            if message.to == node || !is_direct && !reached.contains(&message.to) {
                links.entry((message.from, message.to)).or_default().push(message);
            }
        }
        let unsent = (!is_direct).then(|| format!("Synod finds it in no message to {name}."));
        // The page draws the earliest loss.
        let mut links: Vec<_> = links.into_values().collect();
        links.sort_by_key(|lost| lost[0].sent);
        let losses = links.iter().take(LINKS_SHOWN).map(|lost| self.loss(lost, is_direct));
        unsent.into_iter().chain(losses).collect()
    }

    /// Describes the messages that were lost on one link.
    fn loss(&self, lost: &[&Message], is_direct: bool) -> String {
        let (first, last) = (lost[0], lost[lost.len() - 1]);
        let (sender, receiver) = (self.run.name_of(first.from), self.run.name_of(first.to));
        let to = if is_direct { String::new() } else { format!(" to {receiver}") };
        let [start, end] = [first.sent, last.sent].map(seconds);
        let when =
            if start == end { format!("at {start}") } else { format!("from {start} to {end}") };
        let reasons = [
            (Fate::Partitioned, "during a partition".to_owned()),
            (Fate::ReceiverDown, format!("while {receiver} was down")),
            (Fate::InFlight, "too late to arrive".to_owned()),
        ];
        let reasons =
            reasons.into_iter().filter(|(fate, _)| lost.iter().any(|it| it.fate == *fate));
        let why = reasons.map(|(_, reason)| reason).collect::<Vec<_>>().join(" or ");
        format!("{sender} sent it{to} {}, {when}, {why}.", times(lost.len()))
    }
}

/// Visits each whole number in a body, with the message's type and the keys that lead to the number.
fn visit_numbers(message: &Message, visit: &mut dyn FnMut(&str, u64)) {
    let body = wire::value(&message.body);
    visit_within(&body, body["type"].as_str().unwrap_or_default(), visit);
}

fn visit_within(value: &Value, field: &str, visit: &mut dyn FnMut(&str, u64)) {
    match value {
        Value::Array(items) => items.iter().for_each(|item| visit_within(item, field, visit)),
        Value::Object(entries) => {
            for (key, value) in
                entries.iter().filter(|(key, _)| *key != "msg_id" && *key != "in_reply_to")
            {
                // Go programs often send a set as the keys of a map.
                let number = key.parse().inspect(|&number| visit(field, number));
                visit_within(
                    value,
                    &format!("{field}/{}", if number.is_ok() { "" } else { key }),
                    visit,
                );
            }
        }
        Value::String(text) => text.parse().into_iter().for_each(|number| visit(field, number)),
        _ => value.as_u64().into_iter().for_each(|number| visit(field, number)),
    }
}
