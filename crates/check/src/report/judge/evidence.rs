//! Describes the few operations that prove a violation, and the nodes and faults around them.

use super::sentences::{are_few, brief};
use super::{Checker, Found};
use crate::read::record::{Fault, Moment, Shown, Status};
use crate::report::examination::{Evidence, Exhibit};
use crate::report::judgement::BlameRecord;
use crate::search::excerpt::{EXCERPT_MAX, Excerpt};
use std::cmp::Ordering;
use std::collections::BTreeSet;
use synod_types::words::listed;

/// How many keys get evidence.
pub(super) const KEYS_MAX: usize = 10;

/// How many open faults a sentence names.
const FAULTS_MAX: usize = 3;

/// The excerpt for a key.
pub(super) struct Proof {
    /// `None` if no small one was found.
    pub excerpt: Option<Excerpt>,
    /// A failed write of the value that the blamed response shows. It has no call, so the excerpt lacks it.
    pub failed: Option<usize>,
}

impl Checker<'_> {
    /// The evidence for the first violations. It also improves the explanations that list too many states.
    pub(super) fn evidence(&self, found: &mut Found) -> Vec<Evidence> {
        let blames = found.keys.iter_mut().filter_map(|it| Some((&it.key, it.blame.as_mut()?)));
        let each = blames.take(KEYS_MAX).map(|(key, blame)| {
            let circumstances = self.circumstances(blame.operation);
            let (mut excerpt, mut text, mut history) = (Vec::new(), None, None);
            match found.proofs.get(key) {
                None => {}
                Some(Proof { excerpt: None, .. }) => {
                    let size = format!("at most {EXCERPT_MAX} operations");
                    text = Some(format!("Synod found no set of {size} that proves this."));
                }
                Some(Proof { excerpt: Some(calls), failed }) => {
                    excerpt = self.exhibits(calls, *failed, blame);
                    let places = Vec::from_iter(excerpt.iter().map(|it| it.operation));
                    history = self.excerpt_history(&places, calls, found.initial.as_deref());
                    let size = places.len();
                    text = (size > 1).then(|| {
                        format!("These {size} operations cannot be ordered, whatever the others returned:")
                    });
                }
            }
            Evidence { key: key.clone(), excerpt, text, circumstances, history }
        });
        each.collect()
    }

    fn exhibits(
        &self,
        excerpt: &Excerpt,
        failed: Option<usize>,
        blame: &mut BlameRecord,
    ) -> Vec<Exhibit> {
        let operations = &self.record.operations;
        let [source, successor] =
            [excerpt.source, excerpt.successor].map(|call| Some(self.record.places[call?]));
        if let Some(place) =
            successor.filter(|_| blame.against.is_empty() && !are_few(&blame.states))
        {
            let (wrong, who) = (self.describe(blame.operation), self.who(place));
            let update = brief(&operations[place].op);
            let effect = if excerpt.is_distant {
                "was confirmed before it"
            } else {
                "had replaced that value"
            };
            blame.text = format!("No order explains that {wrong}: {who}’s {update} {effect}.");
        }
        let calls = self.shown(excerpt.calls.iter().copied());
        let mut places = Vec::from_iter(BTreeSet::from_iter(calls.into_iter().chain(failed)));
        let call = |place: &usize| operations[*place].call;
        places.sort_by(|one, other| call(one).partial_cmp(&call(other)).unwrap_or(Ordering::Equal));
        let is_late = |place| Some(call(&place)) > operations[blame.operation].end;
        let role = |place: usize| match Some(place) {
            _ if place == blame.operation && successor.is_some() => Some("saw the old value"),
            _ if place == blame.operation => Some("fits no order"),
            it if it == source && is_late(place) => Some("wrote the value only later"),
            it if it == source => Some("wrote the value"),
            it if it == successor && excerpt.is_distant => Some("is the last confirmed write"),
            it if it == successor && source.is_none() => Some("replaced the initial value"),
            it if it == successor => Some("replaced the value"),
            it if it == failed => Some("had no effect"),
            _ => None,
        };
        places.iter().map(|place| self.exhibit(*place, role(*place))).collect()
    }

    fn exhibit(&self, place: usize, role: Option<&str>) -> Exhibit {
        let Shown { call, end, .. } = self.record.operations[place];
        let span = match (self.record.context.lines.get(place), end) {
            (Some(line), _) => format!("line {line}"),
            (None, Some(end)) if self.record.unit == "line" => format!("lines {call} and {end}"),
            (None, None) if self.record.unit == "line" => format!("line {call}"),
            (None, _) => self.span(call, end),
        };
        let node = self.node(place).map(|node| format!("on {node}"));
        let faults = BTreeSet::from_iter(self.open_faults(place).map(|fault| &fault.name));
        let during = (!faults.is_empty())
            .then(|| format!("during {}", listed(faults.iter().take(FAULTS_MAX))));
        let facts = [Some(self.describe(place)), node.clone(), during];
        let facts = Vec::from_iter(facts.into_iter().flatten()).join(", ");
        let role_sentence = role.map(|role| format!(" It {role}.")).unwrap_or_default();
        Exhibit {
            operation: place,
            label: Vec::from_iter(role.into_iter().chain(node.as_deref())).join(", "),
            text: format!("{span}: {facts}.{role_sentence}"),
        }
    }

    fn node(&self, place: usize) -> Option<&str> {
        let context = &self.record.context;
        Some(&context.node_names[(*context.nodes.get(place)?)? as usize])
    }

    /// The faults that overlap an operation, the latest first.
    fn open_faults(&self, place: usize) -> impl Iterator<Item = &Fault> {
        let Shown { call, end, .. } = self.record.operations[place];
        let overlaps =
            move |it: &&Fault| it.from <= end.unwrap_or(call) && it.to.is_none_or(|to| call <= to);
        self.record.context.faults.iter().rev().filter(overlaps)
    }

    /// Names the node that gave a response, and the faults that were open, or else the nemesis's last step.
    fn circumstances(&self, place: usize) -> Option<String> {
        let (steps, node) = (&self.record.context.steps, self.node(place));
        let answered =
            node.map_or("The response came".to_owned(), |it| format!("Node {it} answered"));
        let open =
            Vec::from_iter(self.open_faults(place).take(FAULTS_MAX).map(|it| self.fault(it)));
        let Shown { end, status, .. } = self.record.operations[place];
        match steps.iter().rfind(|(at, ..)| Some(*at) < end) {
            _ if status != Status::Ok => None,
            _ if steps.is_empty() => node.map(|_| format!("{answered}.")),
            _ if !open.is_empty() => Some(format!("{answered} during {}.", listed(open))),
            Some((_, step, line)) => {
                Some(format!("{answered} after the nemesis’s step `{step}`, in line {line}."))
            }
            None => Some(format!("{answered} before the nemesis’s first step.")),
        }
    }

    /// "the fault `pause :all` (from line 3 to line 9)".
    pub(super) fn fault(&self, Fault { name, detail, from, to, .. }: &Fault) -> String {
        let step = format!("{name} {detail}");
        format!("the fault `{}` ({})", step.trim_end(), self.span(*from, *to))
    }

    /// "from line 3 to line 9", "from 3 to 9 ms", "from 3 ms on".
    fn span(&self, from: Moment, to: Option<Moment>) -> String {
        let unit = format!(" {}", self.record.unit);
        match (to, unit.trim_end()) {
            (Some(to), " line") => format!("from line {from} to line {to}"),
            (None, " line") => format!("from line {from} on"),
            (Some(to), unit) => format!("from {from} to {to}{unit}"),
            (None, unit) => format!("from {from}{unit} on"),
        }
    }
}
