//! Keeps each client's [own order](crate::search::own_order) across the parts of an object.
//!
//! Let A write x from 0 to 10 and read y from 10 to 20, and let B do the same with y and x. If both read nothing, each key
//! has a valid order, but the two keys have none together. So parts whose orders cannot be merged are searched as one.

use super::{Blame, Finding, PartVerdict, Search, Searcher, WHOLE};
use crate::search::history::History;
use crate::search::limits::{Limits, OnProgress, Work};
use crate::search::model::Model;
use crate::search::own_order::{merged, predecessors_in};
use std::collections::BTreeSet;

/// Some parts of an object as one part. Their names are sorted.
struct Joint<'a, M>(&'a M, Vec<&'a str>);

impl<M: Model> Model for Joint<'_, M> {
    type State = Vec<M::State>;
    type Op = M::Op;
    type Outcome = M::Outcome;

    fn init(&self) -> Self::State {
        vec![self.0.init(); self.1.len()]
    }

    fn step(&self, all: &Self::State, op: &M::Op, out: Option<&M::Outcome>) -> Option<Self::State> {
        let part = self.1.binary_search(&self.0.part(op)).ok()?;
        let (after, mut all) = (self.0.step(&all[part], op, out)?, all.clone());
        all[part] = after;
        Some(all)
    }

    fn is_read(&self, op: &M::Op) -> bool {
        self.0.is_read(op)
    }

    fn weight(&self, all: &Self::State) -> usize {
        all.iter().map(|state| size_of_val(state) + self.0.weight(state)).sum()
    }

    fn part<'a>(&self, _: &'a M::Op) -> &'a str {
        ""
    }
}

/// If each part has an order, makes these orders fit together, or withdraws them. The parts are sorted by name.
pub(super) fn reconciled<M: Model>(
    model: &M,
    history: &History<M>,
    (mut limits, go_on): (Limits, OnProgress<'_>),
    (mut parts, mut work): (Vec<PartVerdict<M::State>>, Work),
) -> (Vec<PartVerdict<M::State>>, Work) {
    let predecessors = predecessors_in(if parts.len() > 1 { history } else { &[] });
    let name = |place: usize| model.part(&history[place].op);
    let mut tangled = BTreeSet::new();
    limits.steps = limits.steps.saturating_sub(work.steps);
    while !predecessors.is_empty()
        && let Some(orders) = parts.iter().map(|it| it.finding.order()).collect::<Option<Vec<_>>>()
        && let Err(waiting) = merged(history, &orders, &predecessors)
    {
        tangled.extend(waiting);
        let joint = Joint(model, tangled.iter().map(|it| name(parts[*it].places[0])).collect());
        let mut places = Vec::from_iter(tangled.iter().flat_map(|it| &parts[*it].places).copied());
        places.sort_unstable();
        let mut searcher = Searcher::new(&joint, history, limits, go_on);
        searcher.work = work;
        // The search keeps a state for each operation in its order.
        searcher.ended = places.len().saturating_mul(joint.weight(&joint.init())) > limits.bytes;
        let found = searcher.order(&places, WHOLE);
        let wrong = match found {
            Search::None(furthest) => searcher.shortest(&places, furthest as usize),
            _ => None,
        };
        for at in &tangled {
            let PartVerdict { part, finding, .. } = &mut parts[*at];
            *finding = match (&found, &wrong) {
                (Search::Found(all), _) => {
                    Finding::Ordered(all.iter().copied().filter(|it| name(*it) == part).collect())
                }
                (_, Some(it)) if name(it.cut.1) == part => {
                    Finding::Broken(Blame::of(it.cut.1, it.certain))
                }
                _ => Finding::Unknown,
            };
        }
        (limits.steps, work) = (searcher.left, searcher.work);
    }
    (parts, work)
}
