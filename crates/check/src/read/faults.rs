//! Pairs the events of a Jepsen test's nemesis: one starts a fault, and a later one ends it.

use super::record::{Fault, Moment};

/// An event that is not of a client.
#[derive(Debug)]
pub(crate) struct Disturbance {
    pub process: String,
    pub verb: String,
    /// The value as text. Empty for nil.
    pub value: String,
    /// Whether its type is `:fail`.
    pub has_failed: bool,
    pub line: usize,
    /// The number of clients' events before it.
    pub after: u32,
}

impl Disturbance {
    pub(crate) fn is_of_nemesis(&self) -> bool {
        self.process.ends_with("nemesis")
    }
}

/// The steps that start and end a fault, as `jepsen.nemesis`, its `combined` and its `time` define them. Tests add their
/// own steps, whose names say nothing certain: `start-node` is a repair, and `start-partition` a fault.
const PAIRS: [(&str, &str); 7] = [
    ("start", "stop"),
    ("start-partition", "stop-partition"),
    ("start-packet", "stop-packet"),
    ("kill", "start"),
    ("pause", "resume"),
    ("bump-clock", "reset-clock"),
    ("bump", "reset"),
];

/// The pairs that a history uses in Jepsen's sense. If a pair's end never comes, a step of the test's own may be its end.
fn pairs_in(events: &[Disturbance]) -> Vec<(&'static str, &'static str)> {
    let first = |verb: &str| events.iter().position(|it| it.verb == verb);
    let is_known = |it: &Disturbance| {
        PAIRS
            .iter()
            .any(|(start, end)| it.verb == *start || it.verb == *end && first(start).is_some())
    };
    let is_plain = events.iter().all(is_known);
    // `start` also restarts nodes, after `kill` or `stop`. The combined nemesis gives it `:all`.
    let restarts = first("kill").is_some()
        || first("stop").is_some_and(|stop| Some(stop) < first("start"))
        || first("start").is_some_and(|start| events[start].value == ":all");
    let is_used = |(start, end): &(&str, &str)| {
        (is_plain || first(end).is_some()) && !(*start == "start" && restarts)
    };
    PAIRS.into_iter().filter(is_used).collect()
}

/// A step with a list of nodes, such as `resume ["n1"]`, does not end a fault that names only other nodes.
fn is_about(end: &Disturbance, fault: &Fault) -> bool {
    let mut nodes = end.value.split('"').skip(1).step_by(2);
    !end.value.starts_with("[\"")
        || !fault.detail.contains('"')
        || nodes.any(|node| fault.detail.contains(&format!("\"{node}\"")))
}

/// Whether the first of these events belongs to a step that has failed, and so has had no effect.
fn has_failed(events: &[Disturbance]) -> bool {
    events.iter().take(2).any(|it| it.has_failed && it.verb == events[0].verb)
}

/// The faults in order of their starts, and the events that belong to none. `at` gives the time of an event.
pub(crate) fn pair(
    events: &[Disturbance],
    at: impl Fn(&Disturbance) -> Moment,
) -> (Vec<Fault>, Vec<&Disturbance>) {
    let pairs = pairs_in(events);
    let (mut faults, mut others) = (Vec::<Fault>::new(), Vec::new());
    let mut open: [Vec<usize>; PAIRS.len()] = Default::default();
    // Jepsen logs the call and the end of each step. This has the last call, and the faults that it ended.
    let (mut call, mut ended) = (None::<&Disturbance>, Vec::<usize>::new());
    for (place, event) in events.iter().enumerate() {
        let now = at(event);
        let starts = pairs.iter().position(|(start, _)| event.verb == *start);
        let ends = pairs.iter().position(|(_, end)| event.verb == *end);
        // Two results in a row are two steps, in a history that has no calls of the nemesis.
        let is_result = |it: &Disturbance| it.value.starts_with("[:") || it.value.starts_with('{');
        let is_end_of_call = call
            .take()
            .is_some_and(|it| it.verb == event.verb && !(is_result(it) && is_result(event)));
        if starts.or(ends).is_none() || has_failed(&events[place..]) || !event.is_of_nemesis() {
            others.push(event);
        } else if is_end_of_call {
            ended.drain(..).for_each(|number| faults[number].to = Some(now));
            if let Some(fault) = faults.last_mut().filter(|_| starts.is_some()) {
                fault.in_force.0 = now;
                if !event.value.is_empty() {
                    fault.detail.clone_from(&event.value);
                }
            }
        } else {
            (call, ended) = (Some(event), Vec::new());
            // A new fault of the network replaces the open one. The others add up.
            if let Some(kind) = starts.filter(|_| event.verb.starts_with("start")).or(ends) {
                ended.extend(
                    open[kind]
                        .extract_if(.., |it| starts.is_some() || is_about(event, &faults[*it])),
                );
            }
            for number in &ended {
                (faults[*number].to, faults[*number].in_force.1) = (Some(now), Some(now));
            }
            if let Some(kind) = starts {
                open[kind].push(faults.len());
                let (name, detail) = (event.verb.clone(), event.value.clone());
                faults.push(Fault { name, detail, from: now, to: None, in_force: (now, None) });
            }
        }
    }
    if faults.is_empty() {
        others = events.iter().collect();
    }
    (faults, others)
}
